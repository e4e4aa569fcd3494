#include "sim/explore/campaign/campaign.h"
#include "sim/explore/strategy/aimed.h"
#include "sim/explore/strategy/delay_bounded.h"
#include "sim/explore/strategy/guided.h"
#include "sim/explore/strategy/pct.h"
#include "sim/explore/strategy/pctcp.h"
#include "sim/explore/strategy/portfolio.h"
#include "sim/explore/strategy/pos.h"
#include "sim/explore/strategy/random_walk.h"

namespace ordain {
namespace {

template <class S>
std::unique_ptr<SearchStrategy> make() {
  return std::make_unique<S>();
}

template <class... Members>
std::unique_ptr<SearchStrategy> make_portfolio() {
  std::vector<std::unique_ptr<SearchStrategy>> members;
  (members.push_back(make<Members>()), ...);
  return std::make_unique<Portfolio>(std::move(members));
}

std::unique_ptr<SearchStrategy> make_default() { return std::make_unique<Aimed>(6); }

}  // namespace

const std::vector<StrategyEntry>& strategies() {
  static const std::vector<StrategyEntry> all{
      {kDefaultStrategy, "aimed, with one run in six left to random", make_default},
      {"aimed", "injects the scenario's faults at facts, rare steps and writes", make<Aimed>},
      // Saved campaigns depend on these members and their order.
      {"portfolio", "random, guided, pct, pctcp, pos and delay in turn",
       make_portfolio<RandomWalk, Guided, Pct, Pctcp, Pos, DelayBounded>},
      {"random", "a random walk: every choice is sampled from the seed", make<RandomWalk>},
      {"guided", "mutates runs that reached new abstract states (ModelFuzz, OOPSLA'25)",
       make<Guided>},
      {"pct", "random link priorities, lowered at a few change points (PCT, ASPLOS'10)", make<Pct>},
      {"pctcp", "PCT over causal chains of messages (PCTCP, OOPSLA'18)", make<Pctcp>},
      {"pos", "a random priority for each message (POS, CAV'18)", make<Pos>},
      {"delay", "minimum delay for all but a few messages (delay-bounded, POPL'11)",
       make<DelayBounded>}};
  return all;
}

const StrategyEntry* find_strategy(std::string_view name) {
  for (const StrategyEntry& entry : strategies()) {
    if (name == entry.name) return &entry;
  }
  return nullptr;
}

}  // namespace ordain
