// Recognises the protocols of <ordain/adapter.h>, which a browser cannot simulate.
#pragma once

#include <algorithm>

#include "protocols/adapter/registration.h"

namespace ordain {

inline bool runs_library(const Protocol& protocol) {
  return std::any_of(
      protocol.properties.begin(), protocol.properties.end(),
      [](const PropertyEntry& entry) { return entry.name == adapter::detail::kNoLibraryError; });
}

}  // namespace ordain
