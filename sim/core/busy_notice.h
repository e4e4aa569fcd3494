// The runner tells a lone command's report through its log that it has charged for busy time.
#pragma once

#include <string_view>

namespace ordain {

inline constexpr std::string_view kBusyNotice =
    "ordain: the command stays busy, so its work takes time (see busy_seconds)";

}  // namespace ordain
