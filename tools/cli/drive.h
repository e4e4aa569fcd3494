// Forwarding header.
#pragma once

#include "tools/api/drive.h"
#include "tools/process/interrupt.h"

namespace ordain::cli {

using api::DriveOptions, api::kMostKeptEvents;

// An object, so that argument-dependent lookup does not also find api::drive.
inline constexpr auto drive = [](const RunSpec& spec, uint64_t seed, DriveOptions options) {
  if (!options.stop) options.stop = interrupted;
  return api::drive(spec, seed, options);
};

}  // namespace ordain::cli
