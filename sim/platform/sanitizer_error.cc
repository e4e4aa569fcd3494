#include "sim/platform/sanitizer_error.h"

#include <algorithm>

namespace ordain::platform {

// A report begins like "==7==ERROR: AddressSanitizer: attempting double-free on 0x6020".
std::string sanitizer_error(std::string_view output) {
  constexpr std::string_view kStart = "==ERROR: ", kTool = "Sanitizer: ";
  const size_t start = output.find(kStart);
  const size_t end = output.find('\n', start);
  if (end == output.npos) return "";
  const std::string_view line = output.substr(0, end).substr(start + kStart.size());
  const size_t tool = line.find(kTool);
  if (tool == line.npos) return "";
  size_t size = line.size();
  for (const std::string_view detail : {" on ", " 0x", " (", ":"})
    size = std::min(size, line.find(detail, tool + kTool.size()));
  return std::string(line.substr(0, size));
}

}  // namespace ordain::platform
