#include "sim/scenario/swarm/sampled_overrides.h"

#include <algorithm>

#include "sim/base/quirks/scenarios.h"
#include "sim/scenario/standard_form.h"
#include "sim/scenario/swarm_ranges.h"

namespace ordain {
namespace {

SiteNames site_names_of(const Scenario& scenario, const Registry& registry) {
  return SiteNames(make_cast(make_run_spec(scenario, registry)));
}

// The samples have the ends of each range, but not all their combinations. A link's two nodes are
// therefore looked up separately, each as a link to itself.
std::vector<std::string> single_node_names(const std::string& name) {
  const size_t arrow = name.find('>'), number = name.find('#', arrow);
  if (number == std::string::npos) return {name};
  const std::string from = name.substr(0, arrow), to = name.substr(arrow + 1, number - arrow - 1);
  return {from + '>' + from + name.substr(number), to + '>' + to + name.substr(number)};
}

}  // namespace

bool samples_before_overrides(const Value& tree) {
  return tree.find("overrides") != nullptr &&
         !rules_of_tree(tree).has(quirk::overrides_limit_sampling);
}

bool overrides_limit_sampling(const Scenario& scenario) {
  return !scenario.overrides.empty() && scenario.rules().has(quirk::overrides_limit_sampling);
}

std::vector<Key> remove_absent_overrides(Value& overrides, const SiteNames& names) {
  if (overrides.keys.empty()) return {};
  std::vector<Key> absent;
  Value kept = Value::object();
  for (size_t i = 0; i < overrides.keys.size(); ++i) {
    Problem ignored;
    const bool is_known = names.parse(overrides.keys[i].name, ignored).has_value();
    (is_known ? kept.keys : absent).push_back(overrides.keys[i]);
    if (is_known) kept.items.push_back(overrides.items[i]);
  }
  overrides = std::move(kept);
  return absent;
}

void override_sample(Scenario& sample, const Scenario& scenario, const Registry& registry) {
  if (!samples_before_overrides(scenario.tree)) return;
  Value all = *scenario.tree.find("overrides");
  Value& own = *sample.tree.find("overrides");
  for (size_t i = 0; i < own.keys.size(); ++i) all.set(own.keys[i].name, own.items[i]);
  own = std::move(all);
  const SiteNames names = site_names_of(sample, registry);
  sample.absent_overrides = remove_absent_overrides(own, names);
  Reading reading;
  sample.overrides = read_overrides({own, nullptr, "/overrides"}, names, reading);
  if (!reading.clean()) throw InputError(scenario.source, reading.problems());
}

void check_sampled_overrides(const Scenario& scenario, const Registry& registry, Reading& reading) {
  if (scenario.absent_overrides.empty() || !reading.clean()) return;
  std::vector<SiteNames> samples{site_names_of(scenario, registry)};
  for (const Scenario& sample : sample_ranges(scenario, registry)) {
    samples.push_back(site_names_of(sample, registry));
  }
  const Value& overrides = *scenario.tree.find("overrides");
  for (size_t i = 0; i < overrides.keys.size(); ++i) {
    Value one = Value::object().with(overrides.keys[i].name, overrides.items[i]);
    const Key& key = one.keys[0] = overrides.keys[i];
    const auto is_known = [&](const std::string& name) {
      Problem ignored;
      return std::any_of(samples.begin(), samples.end(), [&](const SiteNames& names) {
        return names.parse(name, ignored).has_value();
      });
    };
    const std::vector<std::string> parts = single_node_names(key.name);
    const At at{one, nullptr, "/overrides"};
    if (std::all_of(parts.begin(), parts.end(), is_known)) {
      read_override_value(at.key(0), reading);
    } else {
      read_overrides(at, samples.front(), reading);  // reports the name
    }
  }
}

}  // namespace ordain
