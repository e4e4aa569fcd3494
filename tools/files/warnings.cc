#include "tools/files/warnings.h"

#include <cstdio>
#include <utility>

#include "tools/files/warning_sink.h"

namespace ordain {
namespace {

std::function<void(const Warning&)>& warning_sink() {
  static std::function<void(const Warning&)> sink;
  return sink;
}

}  // namespace

void set_warning_sink(std::function<void(const Warning&)> sink) {
  warning_sink() = std::move(sink);
}

void report_warnings(const Warnings& warnings) {
  for (const Warning& warning : warnings) {
    if (warning_sink()) {
      warning_sink()(warning);
    } else {
      std::fprintf(stderr, "warning: %s\n", warning.text.c_str());
    }
  }
}

void set_warning_handler(std::function<void(const std::string&)> handler) {
  if (!handler) return set_warning_sink(nullptr);
  set_warning_sink(
      [handler = std::move(handler)](const Warning& warning) { handler(warning.text); });
}

void report_warning(const std::string& text) { report_warnings({{text}}); }

}  // namespace ordain
