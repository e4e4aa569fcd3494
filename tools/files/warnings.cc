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

void pass_to_warning_handler(const Warning& warning) {
  if (warning_handler()) return warning_handler()(warning.text);
  std::fprintf(stderr, "warning: %s\n", warning.text.c_str());
}

void set_warning_handler(std::function<void(const std::string&)> handler) {
  warning_handler() = std::move(handler);
}

}  // namespace ordain
