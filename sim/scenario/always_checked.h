// The properties that nodes report themselves, so that "properties" cannot leave them out.
#pragma once

#include <string_view>

namespace ordain {

inline bool is_always_checked(std::string_view name) {
  return name == "no_crash" || name == "well_formed" || name == "no_library_error" ||
         name == "initializes" || name == "becomes_ready" || name == "no_forbidden_log";
}

}  // namespace ordain
