#include "sim/scenario/swarm/variants.h"

#include <algorithm>
#include <set>
#include <utility>

#include "sim/base/rng.h"
#include "sim/base/text.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/story/message_pattern.h"
#include "sim/scenario/swarm/default_ranges.h"

namespace ordain::default_swarm {
namespace {

// Times are in milliseconds, and suit timeouts of about 200 ms, like those of default_faults.h.
struct Rhythm {
  Range<int64_t> period;  // each run samples one
  Range<int64_t> lasts;
};
// A restart takes less than a message, so the server meets the answers to its former self.
constexpr Rhythm kQuickRestarts{{15, 80}, {1, 5}};
// An isolation lasts just long enough for an election, and the next one follows soon.
constexpr Rhythm kIsolatedLeaders{{300, 900}, {300, 600}};
// Any server may be in charge of something, so more of them must be isolated.
constexpr Rhythm kIsolatedServers{{100, 450}, {100, 1000}};
// The server misses several changes of leader.
constexpr Rhythm kWithheldType{{300, 1400}, {300, 3000}};
// The longest delays outlast several timeouts, and the shortest are a thousandth of them.
constexpr Duration kLongestSpreadDelay = milliseconds(1024);
constexpr int64_t kSpreadRatio = 1024;

class VariantBuilder {
 public:
  VariantBuilder(const Scenario& scenario, const Scenario& drawn, const Registry& registry,
                 TimeScale scale, uint64_t key)
      : scenario_(scenario),
        drawn_(drawn),
        registry_(registry),
        known_(*scenario.swarm_variants),
        scale_(scale),
        key_(key) {}

  std::vector<std::string> spread_delays() {
    if (known_.kinds.long_delays) add_spread_delays();
    if (known_.kinds.crashes) {
      const std::string& stop = known_.stops[under(known_.stops.size())];
      add_rule(kQuickRestarts, stop, Value::string("any"));
    }
    // Slow messages leave few operations in flight, unless the clients are busy.
    return under(2) == 0 ? settings() : with_clients(settings(), busy_clients(drawn_.duration));
  }

  std::vector<std::string> changing_leaders(bool withholds) {
    // The swarm has no range of loss if the scenario fixes the loss or leaves it out.
    const Ratio loss = drawn_.swarm.loss ? drawn_.swarm.loss->high : Ratio{};
    if (!known_.kinds.partitions || drawn_.nodes.servers().size() < 2) return {};
    add_rule(known_.has_leader ? kIsolatedLeaders : kIsolatedServers, "partition",
             Value::object().with("isolate", Value::string(known_.has_leader ? "leader" : "any")));
    if (withholds && known_.kinds.loss && !loss.zero()) add_withheld_types();
    std::vector<std::string> out = settings();
    if (rules_.size() == 1 && !loss.zero()) out.push_back("/network/loss=" + format_ratio(loss));
    // Each later write can repair a log or replace a lost value.
    Value few = Value::object();
    few.set("operations", Value::number(static_cast<int64_t>(4 + under(5))));
    few.set("count", Value::number(static_cast<int64_t>(1 + under(3))));
    few.set("keys", Value::number(1));
    few.set("think", Value::strings({"0ms", format_duration(drawn_.duration / 5)}));
    return with_clients(std::move(out), few);
  }

 private:
  std::vector<std::string> with_clients(std::vector<std::string> out, const Value& changes) const {
    if (out.empty()) return out;
    if (const std::optional<Value> clients = changed_clients(scenario_, drawn_, registry_, changes))
      out.push_back("/clients=" + write_value_inline(*clients));
    return out;
  }

  uint64_t under(uint64_t bound) { return below(draw(key_, draws_++), bound); }

  Value times(Duration low, Duration high) const {
    return Value::strings({format_duration(scale_.of(low)), format_duration(scale_.of(high))});
  }

  void add_rule(const Rhythm& rhythm, std::string_view action, Value argument) {
    const auto periods = static_cast<uint64_t>(rhythm.period.high - rhythm.period.low + 1);
    const Duration period = milliseconds(rhythm.period.low + static_cast<int64_t>(under(periods)));
    rules_.push_back(
        Value::object()
            .with("every", times(period / 2, period + period / 2))
            .with(action, std::move(argument))
            .with("for", times(milliseconds(rhythm.lasts.low), milliseconds(rhythm.lasts.high))));
  }

  // Unlike the network's own delay, a rule ends at healing.
  void add_spread_delays() {
    const Distribution& usual = drawn_.network.all.delay;
    const Duration longest = std::max(scale_.of(kLongestSpreadDelay) / (int64_t{1} << under(2)),
                                      std::min(longest_usual_delay(usual) * 2, kMaxDuration));
    const Duration shortest = std::max({usual.shortest(), longest / kSpreadRatio, Duration{1}});
    Value table = Value::array();
    for (Duration delay = longest; delay >= shortest; delay = delay / 2) {
      for (const Duration each : {delay, std::max(shortest, delay / 4 * 3)})
        table.items.push_back(
            Value::array({Value::string(format_duration(each)), Value::number(1)}));
    }
    for (const auto& [from, to] :
         {std::pair("all", "all"), {"clients", "all"}, {"all", "clients"}}) {
      Value link = Value::object()
                       .with("from", Value::string(from))
                       .with("to", Value::string(to))
                       .with("delay", Value::object().with("table", table));
      rules_.push_back(
          Value::object().with("at", Value::string("0s")).with("link", std::move(link)));
      if (drawn_.nodes.clients().empty()) return;
    }
  }

  void add_withheld_types() {
    MessageCatalog catalog(drawn_, registry_);
    std::set<std::string> types;
    for (const MessageShape& type : catalog.types()) {
      const std::set<NodeId> handlers = catalog.handlers(type.name);
      if (handlers.empty() || drawn_.nodes.is_server(*handlers.begin())) types.emplace(type.name);
    }
    for (const std::string& type : types) {
      if (under(2) == 0) continue;
      Value drop =
          Value::object().with("message", Value::string(type)).with("to", Value::string("any"));
      add_rule(kWithheldType, "drop", std::move(drop));
    }
  }

  // The swarm stays, because it tells the shrinker what the protocol tolerates. Without a chance it
  // adds only its Byzantine servers, whose protocols have few bugs without them.
  std::vector<std::string> settings() const {
    if (rules_.empty()) return {};
    const Value* own = drawn_.tree.find("faults");
    Value faults = own != nullptr ? *own : Value::array();
    faults.items.insert(faults.items.end(), rules_.begin(), rules_.end());
    return {std::string(kSwarmOff), "/faults=" + write_value_inline(faults)};
  }

  const Scenario& scenario_;
  const Scenario& drawn_;
  const Registry& registry_;
  const detail::SwarmVariants& known_;
  TimeScale scale_;
  uint64_t key_, draws_ = 0;
  std::vector<Value> rules_;
};

}  // namespace

std::vector<std::string> variant_settings(Variant variant, const Scenario& scenario,
                                          const Scenario& drawn, const Registry& registry,
                                          uint64_t key) {
  const Value* rules = drawn.tree.at_pointer("/swarm/faults");
  if (!scenario.swarm_variants || rules == nullptr || drawn.swarm.chance.zero()) return {};
  const auto& scales = scenario.swarm_variants->scales;
  const std::string text = write_value_inline(*rules);
  const auto at = std::find_if(scales.begin(), scales.end(),
                               [&](const auto& each) { return each.rules == text; });
  if (at == scales.end()) return {};  // a range of the scenario has chosen other rules
  VariantBuilder builder(scenario, drawn, registry, at->scale, key);
  std::vector<std::string> out;
  if (variant == Variant::spread_delays) {
    out = builder.spread_delays();
  } else if (variant != Variant::safety_only) {
    out = builder.changing_leaders(variant == Variant::withheld_messages);
  } else if (at == scales.begin() && why_nothing_is_checked(drawn, registry, false).empty()) {
    out = scenario.swarm_variants->safety_only;
  }
  if (out.empty() || !keeps_tolerance(drawn, out, registry)) return {};
  return out;
}

}  // namespace ordain::default_swarm
