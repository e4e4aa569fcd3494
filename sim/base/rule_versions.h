// The engines whose rules a saved run can select. Their differences are in sim/base/quirks.h.
#pragma once

#include "sim/base/engine_rules.h"

namespace ordain {

// The values of a scenario's "fault_semantics". The first also stands for all earlier engines.
inline constexpr auto kRuleVersions = std::to_array<std::string_view>(
    {"0.3", "0.4", "0.8", "0.10", "0.11", "0.12", "0.13", "0.14", "0.15"});
using EngineRules = RulesAmong<kRuleVersions>;

namespace quirk {
constexpr Quirk ended_by(std::string_view version) { return EngineRules::ended_by(version); }
}  // namespace quirk

}  // namespace ordain
