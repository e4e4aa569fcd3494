#include "sim/scenario/swarm/variants.h"

#include <algorithm>
#include <set>
#include <utility>

#include "sim/base/rng.h"
#include "sim/base/text.h"
#include "sim/fault/fault_table.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/story/message_pattern.h"
#include "sim/scenario/swarm/default_ranges.h"

namespace ordain::default_swarm {
namespace {

// The times suit timeouts of about 200 ms, like those of default_faults.h. Each run samples its own
// period from the range of "every".

// A restart takes less than a message, so the server meets the answers to its former self.
constexpr const char* kQuickRestarts = R"({"every": ["10ms", "60ms"], "for": ["1ms", "5ms"]})";
// An isolation lasts just long enough for an election, and the next one follows soon.
constexpr const char* kIsolatedLeaders =
    R"({"every": ["300ms", "900ms"], "partition": {"isolate": "leader"}, "for": ["300ms", "600ms"]})";
// Any server may be in charge of something, so more of them must be isolated.
constexpr const char* kIsolatedServers =
    R"({"every": ["100ms", "450ms"], "partition": {"isolate": "any"}, "for": ["100ms", "1s"]})";
// The server misses several changes of leader.
constexpr const char* kWithheldType = R"({"every": ["300ms", "1400ms"], "for": ["300ms", "3s"]})";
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
        known_(*scenario.detail_variants),
        scale_(scale),
        key_(key) {}

  std::vector<std::string> spread_delays() {
    if (known_.kinds.long_delays) add_spread_delays();
    if (known_.kinds.crashes) {
      const std::string& stop = known_.stops[under(known_.stops.size())];
      rules_.push_back(rule(kQuickRestarts).with(stop, Value::string("any")));
    }
    return settings();
  }

  std::vector<std::string> changing_leaders(bool withholds) {
    const Value* loss = drawn_.tree.at_pointer("/swarm/loss");
    if (!known_.kinds.partitions || drawn_.nodes.servers().size() < 2) return {};
    rules_.push_back(rule(known_.has_leader ? kIsolatedLeaders : kIsolatedServers));
    if (withholds && known_.kinds.loss) add_withheld_types();
    if (rules_.size() == 1 && loss != nullptr && loss->items.size() == 2)
      swarm_.set("loss", Value::array({loss->items[1], loss->items[1]}));
    std::vector<std::string> out = settings();
    // Each later write can repair a log or replace a lost value.
    const auto operations = static_cast<uint32_t>(4 + under(5));
    const auto clients = static_cast<uint32_t>(1 + under(3));
    if (const auto few = few_operations(scenario_, drawn_, registry_, operations, clients))
      out.push_back("/clients=" + write_value_inline(*few));
    return out;
  }

 private:
  uint64_t under(uint64_t bound) { return below(draw(key_, draws_++), bound); }
  Value rule(const char* text) const { return scale_.of(read_json(text, "the default swarm")); }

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
      rules_.push_back(rule(R"({"every": "1ms", "times": 1})").with("link", std::move(link)));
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
      rules_.push_back(rule(kWithheldType).with("drop", std::move(drop)));
    }
  }

  // The Byzantine servers stay, since their protocols have few bugs without them.
  std::vector<std::string> settings() {
    if (rules_.empty()) return {};
    const std::vector<Value>& usual = drawn_.tree.at_pointer("/swarm/faults")->items;
    for (size_t i = 0; i < usual.size() && usual.size() == drawn_.swarm.rules.size(); ++i) {
      const FaultRule& each = drawn_.swarm.rules[i];
      if (row_of(each.action).is_permanent && each.trigger.kind == TriggerKind::at)
        rules_.push_back(usual[i]);
    }
    swarm_.set("faults", Value::array(std::move(rules_)));
    return {"/swarm=" + write_value_inline(swarm_)};
  }

  const Scenario& scenario_;
  const Scenario& drawn_;
  const Registry& registry_;
  const detail::SwarmVariants& known_;
  TimeScale scale_;
  uint64_t key_, draws_ = 0;
  Value swarm_ = Value::object().with("chance", Value::string("100%"));
  std::vector<Value> rules_;
};

}  // namespace

std::vector<std::string> variant_settings(Variant variant, const Scenario& scenario,
                                          const Scenario& drawn, const Registry& registry,
                                          uint64_t key) {
  const Value* rules = drawn.tree.at_pointer("/swarm/faults");
  if (!scenario.detail_variants || rules == nullptr) return {};
  const auto& scales = scenario.detail_variants->scales;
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
    out = scenario.detail_variants->safety_only;
  }
  if (out.empty() || !keeps_tolerance(drawn, out, registry)) return {};
  return out;
}

}  // namespace ordain::default_swarm
