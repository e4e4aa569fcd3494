// A protocol that is not bundled contributes its own statements, to a simulation and to a live
// feed.
#include "tools/explorer/truth.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "protocols/builtin.h"
#include "protocols/ping/ping.h"
#include "tools/explorer/answers.h"
#include "tools/explorer/feed.h"

namespace ordain::explorer {
namespace {

struct Knows {
  NodeId peer;
  BOOST_DESCRIBE_CLASS(Knows, (), (peer), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "knows {peer}"};
};

// A server is blocked on a peer from its ping to the reply. It then knows the peer until it
// crashes.
Registry registry_with_statements() {
  Protocol protocol = *builtin_registry().find("ping");
  protocol.name = "acquaintance";
  protocol.declare_blocked(&ping::Sent::to, &ping::Heard::from);
  protocol.truth = [](const ClusterPlan&, Statements&) -> TruthRule {
    return [](const FactEvent& event, Statements& now) {
      if (!event.fact.is<ping::Heard>()) return;
      now.add(Knows{event.fact.as<ping::Heard>().from}, event.node,
              Statements::Lifetime::until_crash);
    };
  };
  Registry out;
  out.add(std::move(protocol));
  return out;
}

std::vector<std::string> statement_texts(const nlohmann::json& truth) {
  std::vector<std::string> out;
  for (const nlohmann::json& one : truth) {
    out.push_back(one["node"].get<std::string>() + " " +
                  one[one["is"] == "blocked" ? "is" : "text"].get<std::string>());
  }
  std::sort(out.begin(), out.end());
  return out;
}

class CustomStatements : public testing::Test {
 protected:
  std::vector<std::string> at(uint32_t step) {
    std::string text;
    write_at(run, step, text);
    return statement_texts(nlohmann::json::parse(text)["truth"]);
  }

  const Registry registry = registry_with_statements();
  OpenedRun run{load_scenario(R"({"protocol": "acquaintance", "nodes": 2, "liveness": false,
      "duration": "60ms", "network": {"delay": "5ms"},
      "faults": [{"at": "50ms", "crash": "n2"}]})",
                              "acquaintance.json", registry),
                1, registry};
};

TEST_F(CustomStatements, HoldFromTheirFactUntilTheirEndInAnyOrderOfRequests) {
  using Texts = std::vector<std::string>;
  const uint32_t last = run.timeline().steps();
  uint32_t crash = 0;
  while (run.timeline().at(crash).world().is_up(NodeId(1))) ++crash;
  EXPECT_EQ(at(last), Texts{"n1 knows n2"});
  EXPECT_EQ(at(0), (Texts{"n1 blocked", "n2 blocked"}));
  EXPECT_EQ(at(crash), Texts{"n1 knows n2"});
  EXPECT_EQ(at(crash - 1), (Texts{"n1 knows n2", "n2 knows n1"}));
}

TEST_F(CustomStatements, ReachALiveFeedWhenTheyChange) {
  std::vector<nlohmann::json> lines;
  Feed feed(run.scenario(), registry, run.names(),
            [&](const std::string& line) { lines.push_back(nlohmann::json::parse(line)); });
  run.timeline().replay(0, run.timeline().steps(), [&](const World& world, uint32_t) {
    for (const TraceEvent& event : world.trace().events()) feed.take(event);
    feed.finish(world.now());
  });
  std::vector<std::string> latest;
  size_t unchanged = 0;
  for (uint32_t step = 0; step < lines.size(); ++step) {
    if (lines[step].contains("truth")) {
      latest = statement_texts(lines[step]["truth"]);
    } else {
      ++unchanged;
    }
    EXPECT_EQ(latest, at(step)) << step;
  }
  EXPECT_GT(unchanged, 0U);
}

}  // namespace
}  // namespace ordain::explorer
