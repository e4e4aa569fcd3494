// Reports warnings about files, which are not part of any result.
#pragma once

#include <functional>
#include <string>

namespace ordain {

// Replaces the receiver of warnings for the whole process. The default writes to stderr.
void set_warning_handler(std::function<void(const std::string&)> handler);
void report_warning(const std::string& text);

}  // namespace ordain
