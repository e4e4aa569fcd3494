// One protocol with handlers and with procedures: both pass, and both have the same mutants found.
#include <gtest/gtest.h>
#include <ordain/api.h>

#include "tests/guide/bank/handlers.h"
#include "tests/guide/bank/procedures.h"
#include "tests/support/process.h"

namespace ordain::bank_test {
namespace {

class Bank : public testing::TestWithParam<std::string> {
 public:
  Bank() {
    bank::with_handlers::register_protocol(registry);
    bank::with_procedures::register_protocol(registry);
  }

  Scenario load(const std::string& members, const std::string& mutant = "") const {
    const std::string mutants = mutant.empty() ? "" : '"' + GetParam() + "." + mutant + '"';
    return api::load_text(registry, R"({"name": "bank", "nodes": 3, "protocol": ")" + GetParam() +
                                        R"(", "mutants": [)" + mutants + "], " + members + "}");
  }
  api::FuzzOutcome fuzz(const std::string& mutant) const {
    api::FuzzOptions options;
    options.campaign.runs = 100;
    options.campaign.until_failure = true;
    options.repros.folder = folder.path("failures");
    options.repros.shrink = false;
    return api::fuzz(registry, load(R"("swarm": "default")", mutant), options);
  }

  Registry registry;
  test::TemporaryFolder folder;
};

// The model checker's transactions all read the first key. A release overtakes the decision only if
// another shard coordinates, which takes a pick.
constexpr const char* kTwoClients =
    R"("clients": {"count": 2, "operations": 2}, "explore": {"timeouts": 2, "picks": 2})";
constexpr const char* kOneCrash =
    R"("clients": {"count": 1, "operations": 1}, "explore": {"timeouts": 2, "crashes": 1})";

TEST_P(Bank, Passes) {
  EXPECT_EQ(fuzz("").status, api::Status::passed);
  for (const char* search : {kTwoClients, kOneCrash})
    EXPECT_EQ(api::explore(registry, load(search)).status, api::Status::passed) << search;
}

TEST_P(Bank, HasEachMutantFoundByFuzzingAndByModelChecking) {
  for (const auto& [mutant, search] : {std::pair{"ignores_locks", kTwoClients},
                                       {"releases_early", kTwoClients},
                                       {"commits_on_timeout", kOneCrash},
                                       {"forgets_commit", kOneCrash}}) {
    SCOPED_TRACE(mutant);
    EXPECT_EQ(fuzz(mutant).status, api::Status::failed);
    const api::ExploreOutcome found = api::explore(registry, load(search, mutant));
    ASSERT_EQ(found.status, api::Status::failed);
    EXPECT_EQ(found.counterexamples.front().no_repro, "");
  }
}

TEST(BankStory, FailsIfTheClientIgnoresTheServerThatItNames) {
  Registry registry;
  bank::with_procedures::register_protocol(registry);
  const auto run = [&](const std::string& server) {
    return api::run(registry, api::load_text(registry, R"({"protocol": "procedures", "nodes": 2,
        "events": [{"put": {"x": 1}}, {"get": "x", "expect": 1, "to": ")" +
                                                           server + "\"}]}"));
  };
  EXPECT_EQ(run("shard").status, api::Status::passed);
  const api::RunOutcome outcome = run("locks");
  ASSERT_NE(outcome.violation(), nullptr);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "is for n2, but perform() has sent it nothing",
                      outcome.violation()->reason);
}

INSTANTIATE_TEST_SUITE_P(Styles, Bank, testing::Values("handlers", "procedures"),
                         [](const auto& style) { return style.param; });

}  // namespace
}  // namespace ordain::bank_test
