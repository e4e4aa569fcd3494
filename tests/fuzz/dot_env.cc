// A file .env: warnings name its lines in order, and its variables survive being written and read.
#include "tools/programs/clusters/dot_env.h"

#include <algorithm>
#include <cstdlib>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using ordain::clusters::parse_dot_env;
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  const auto parsed = parse_dot_env(text);
  int64_t last = 0;
  for (const auto& line : parsed.ignored) {
    if (line.number <= last) std::abort();
    last = line.number;
  }
  if (last > std::count(text.begin(), text.end(), '\n') + 1) std::abort();
  std::string written;
  for (const auto& [name, value] : parsed.variables) {
    written += name + "=\"";
    for (const char c : value) {
      if (c == '"' || c == '\\' || c == '\r') written += '\\';
      written += c == '\r' ? 'r' : c;
    }
    written += "\"\n";
  }
  const auto again = parse_dot_env(written);
  if (again.variables != parsed.variables || !again.ignored.empty()) std::abort();
  return 0;
}
