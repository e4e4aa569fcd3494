// Forwarding header.
#pragma once

#include "protocols/builtin.h"
#include "tools/api/catalogue.h"

namespace ordain::cli {

using api::catalogue_names;

inline Value catalogue(const std::string& what) { return api::catalogue(builtin_registry(), what); }

}  // namespace ordain::cli
