#include <gtest/gtest.h>

#include "sim/base/quirks/protocols.h"
#include "sim/base/quirks/scenarios.h"
#include "sim/base/quirks/simulator.h"

namespace ordain {
namespace {

TEST(EngineRules, EachReleasedEngineHasItsRules) {
  for (const auto& [engine, name] : {std::pair{"0.1", "0.3"},
                                     {"0.3", "0.3"},
                                     {"0.4", "0.4"},
                                     {"0.7", "0.4"},
                                     {"0.8", "0.8"},
                                     {"0.10", "0.10"},
                                     {"0.11", "0.11"},
                                     {"0.12", "0.12"},
                                     {"0.13", "0.13"},
                                     {"0.14", "0.14"},
                                     {"0.15", "0.15"}}) {
    const EngineRules rules = EngineRules::of_engine(engine);
    EXPECT_EQ(rules.name(), name);
    EXPECT_EQ(rules.has(quirk::faults_end_together), rules.name() == "0.3");
    EXPECT_EQ(rules.has(quirk::no_aimed_faults), rules.name() == "0.3" || rules.name() == "0.4");
    EXPECT_EQ(rules.has(quirk::long_bank_search), is_earlier_engine(engine, "0.10"));
    EXPECT_EQ(rules.has(quirk::overrides_limit_sampling), is_earlier_engine(engine, "0.11"));
  }
  EXPECT_FALSE(EngineRules::of_engine("").are_old());
}

TEST(EngineRules, LeavingAQuirkOutRaisesOnlyOlderRules) {
  EXPECT_EQ(EngineRules::of_engine("0.3").without(quirk::ended_by("0.8")).name(), "0.8");
  EXPECT_EQ(EngineRules::of_engine("0.11").without(quirk::ended_by("0.8")).name(), "0.11");
}

constexpr auto kWithNextVersion = [] {
  std::array<std::string_view, kRuleVersions.size() + 1> out{};
  std::copy(kRuleVersions.begin(), kRuleVersions.end(), out.begin());
  out.back() = "0.100";
  return out;
}();

TEST(EngineRules, TheNextVersionLeavesSavedRunsTheirBehaviour) {
  using Next = RulesAmong<kWithNextVersion>;
  constexpr Quirk kEndedNext = Next::ended_by("0.100");
  for (const std::string_view engine : kRuleVersions) {
    const Next saved = Next::of_engine(engine);
    EXPECT_TRUE(saved.are_old() && saved.has(kEndedNext)) << engine;
    for (const std::string_view end : kRuleVersions) {
      EXPECT_EQ(saved.has(Next::ended_by(end)),
                EngineRules::of_engine(engine).has(quirk::ended_by(end)))
          << engine << ' ' << end;
    }
  }
  EXPECT_FALSE(Next().has(kEndedNext));
  EXPECT_FALSE(Next::of_engine("0.100").has(kEndedNext));
}

}  // namespace
}  // namespace ordain
