// The engine's version, part of a run's identity: same scenario, same seed, same version, same run.
// It changes whenever any run's digest does.
#pragma once

#include <string_view>

#include "sim/base/rule_versions.h"

namespace ordain {

inline constexpr std::string_view kEngineVersion = "0.15";

// Whether `version`, as a saved file gives it ("0.10"), is later than kEngineVersion.
constexpr bool is_newer_engine(std::string_view version) {
  return is_earlier_engine(kEngineVersion, version);
}
static_assert(!is_newer_engine(kRuleVersions.back()));

}  // namespace ordain
