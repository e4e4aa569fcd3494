#include "tools/files/warnings.h"

#include <cstdio>
#include <utility>

namespace ordain {
namespace {

std::function<void(const std::string&)>& warning_handler() {
  static std::function<void(const std::string&)> handler;
  return handler;
}

}  // namespace

void set_warning_handler(std::function<void(const std::string&)> handler) {
  warning_handler() = std::move(handler);
}

void report_warning(const std::string& text) {
  if (warning_handler()) return warning_handler()(text);
  std::fprintf(stderr, "warning: %s\n", text.c_str());
}

}  // namespace ordain
