// Recognises a sanitizer's report in the output of a child process.
#pragma once

#include <string>
#include <string_view>

namespace ordain::platform {

// Returns text such as "AddressSanitizer: heap-buffer-overflow", without any address, or "". The
// first line of the report is enough.
std::string sanitizer_error(std::string_view output);

}  // namespace ordain::platform
