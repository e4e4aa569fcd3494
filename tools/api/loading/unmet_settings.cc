#include "tools/api/loading/unmet_settings.h"

#include <algorithm>
#include <span>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/request/setting_names.h"
#include "sim/scenario/swarm/pinned_settings.h"
#include "tools/api/loading/scenario_candidates.h"
#include "tools/files/warnings.h"

namespace ordain {
namespace {

bool is_swept(const TreeSetting& setting) { return setting.option == "--sweep"; }

// No change of the command would keep a value that a sweep sets.
void warn_with_change(const std::string& text, bool is_of_sweep, const CommandChange& change) {
  report_warnings({{text, is_of_sweep ? std::nullopt : std::optional(change)}});
}

// A sweep's text has no value, so that its points share one warning.
std::string typed_setting(const TreeSetting& setting) {
  const std::string text = setting.text();
  return setting.option + " " +
         shortened(is_swept(setting) ? text.substr(0, text.find('=')) : text, 60);
}

bool has_key_within(const Value* tree, const std::string& key) {
  return tree != nullptr &&
         (tree->find(key) != nullptr ||
          std::any_of(tree->items.begin(), tree->items.end(),
                      [&](const Value& item) { return has_key_within(&item, key); }));
}

void warn_if_sampled(const Scenario& scenario, const TreeSetting& setting) {
  const Value* swarm = (scenario.unexpanded ? *scenario.unexpanded : scenario.tree).find("swarm");
  if (swarm == nullptr) return;
  if (Value pinned = *swarm; !pin_setting(pinned, setting.pointer)) return;
  const std::string name = join(pointer_steps(setting.pointer), ".");
  warn_with_change("the swarm replaces " + setting.pointer + " in some runs, unless you write " +
                       name + "=VALUE",
                   is_swept(setting),
                   {"to keep your value",
                    {{setting.option, setting.text()}},
                    {{"--set", name + "=" + setting.value.value_or("")}}});
}

// A repeated option is meant to override its earlier value, and gets no warning.
void warn_if_replaced(const TreeSetting& setting, std::span<const TreeSetting> later) {
  for (const TreeSetting& other : later) {
    const bool is_around = !is_swept(other) && setting.pointer.starts_with(other.pointer + "/");
    if (!is_around && (other.pointer != setting.pointer || other.option == setting.option))
      continue;
    if (!setting.is_named() && !other.is_named()) continue;  // edits of the file, in their order
    warn_with_change(typed_setting(setting) + " is ignored with " + typed_setting(other),
                     is_swept(other), {"to keep your value", {{other.option, other.text()}}});
  }
}

// Further losses do not contradict a rate of loss, unless it is 0.
bool has_link_faults(const Scenario& scenario, const std::string& key) {
  if (key != "delay" && (key != "loss" || scenario.network.all.loss.num > 0)) return false;
  const Value* rules = scenario.tree.at_pointer("/swarm/faults");
  return rules != nullptr &&
         std::any_of(rules->items.begin(), rules->items.end(),
                     [&](const Value& rule) { return has_key_within(rule.find("link"), key); });
}

// All settings of the network share one warning, and one command.
void warn_if_links_differ(const Scenario& scenario, const SettingList& settings,
                          bool has_own_faults) {
  const Value& tree = scenario.tree;
  const Value* links = tree.at_pointer("/network/links");
  const bool has_own_links = links != nullptr && links->place.line == 0;  // from an option
  std::vector<std::string> options, causes;
  bool by_rules = false, by_swarm = false;
  std::optional<std::string> delay;  // if the regions override it
  for (const TreeSetting& setting : settings) {
    const std::string key = pointer_steps(setting.pointer).back();
    const bool is_sampled = has_key_within(tree.at_pointer("/swarm/config/~1network~1links"), key);
    const bool rules =
        (!has_own_links && has_key_within(links, key)) || (has_own_faults && is_sampled);
    const bool swarm = !has_own_faults && (is_sampled || has_link_faults(scenario, key));
    const bool regions =
        key == "delay" && !has_own_links && has_key_within(tree.find("regions"), "latency");
    if (rules || swarm || regions) options.push_back(typed_setting(setting));
    if (regions) delay = setting.value;
    by_rules |= rules;
    by_swarm |= swarm;
  }
  CommandChange change{"to prevent that"};
  if (by_rules) {
    causes.emplace_back("the rules in network.links");
    change.added = {{"--set", "network.links=[]"}};
  }
  if (delay) {
    causes.emplace_back("the latencies of the regions");
    change.added = {{"--set", "network.links=[{}]"}, {"--set", "network.links.0.delay=" + *delay}};
  }
  if (by_swarm) {
    causes.emplace_back("random faults");
    change.dropped = {{"--faults"}, {"--nemesis"}};
    change.added.push_back({"--faults", "none"});
  }
  if (causes.empty()) return;
  warn_with_change(
      join(options, " and ") + " may be overridden on some links by " + join(causes, " and "),
      std::any_of(settings.begin(), settings.end(), is_swept), change);
}

void warn_if_ring_is_listed(const Scenario& scenario, const TreeSetting& size) {
  const Value* members = scenario.tree.at_pointer("/config/members");
  if (!lists_ring_members(scenario.protocol) || members == nullptr ||
      !members->is(Value::Kind::array) || members->place.line == 0)
    return;
  report_warning(typed_setting(size) +
                 R"( does not change the ring, because the scenario lists its "members")");
}

void warn_if_servers_differ(const Scenario& scenario, const TreeSetting& setting) {
  const Value* servers = scenario.tree.find("servers");
  const std::string key = setting.pointer.substr(std::string_view("/config").size());
  std::vector<std::string> names;
  CommandChange change{"for all servers"};
  for (size_t i = 0; servers != nullptr && i < servers->keys.size(); ++i) {
    const Value* own = servers->items[i].at_pointer(key);
    if (own == nullptr || own->place.line == 0) continue;
    names.push_back(servers->keys[i].name);
    change.added.push_back({"--set", "/servers" + pointer_step(names.back()) + key + "=" +
                                         setting.value.value_or("")});
  }
  if (names.empty()) return;
  warn_with_change(
      typed_setting(setting) + " is overridden by \"servers\" for " + join(names, ", "),
      is_swept(setting), change);
}

}  // namespace

void warn_of_unmet_settings(const Scenario& scenario, const ScenarioRequest& request,
                            const Registry& registry) {
  const SettingList settings = resolve_setting_names(request.settings, scenario.tree, registry);
  SettingList of_network;
  for (size_t i = 0; i < settings.size(); ++i) {
    const TreeSetting& setting = settings[i];
    const std::vector<std::string> steps = pointer_steps(setting.pointer);
    warn_if_replaced(setting, std::span(settings).subspan(i + 1));
    if (!setting.is_named()) warn_if_sampled(scenario, setting);
    if (!setting.is_named() && !is_swept(setting)) continue;  // it only edits the file
    if (steps.size() == 2 && steps[0] == "network") of_network.push_back(setting);
    if (setting.is_within("nodes")) warn_if_ring_is_listed(scenario, setting);
    if (steps.size() > 1 && steps[0] == "config") warn_if_servers_differ(scenario, setting);
    if (setting.is_named() && setting.is_within("clients") && scenario.groups.size() == 1 &&
        scenario.group().plan.workload.empty())
      report_warning(typed_setting(setting) + " is ignored, because " + scenario.protocol +
                     " takes no clients");
  }
  warn_if_links_differ(scenario, of_network,
                       !request.faults.empty() && !is_listed("auto", request.faults));
}

Warnings idle_network_warnings(const Scenario& scenario, const ScenarioRequest& request,
                               const Registry& registry) {
  Warnings out;
  for (const TreeSetting& setting :
       resolve_setting_names(request.settings, scenario.tree, registry)) {
    if (setting.is_within("network"))
      out.push_back({typed_setting(setting) + " had no effect in this run: no message was sent"});
  }
  return out;
}

void warn_of_plain_scenario(const std::string& word, const Scenario& plain,
                            const ScenarioRequest& request, const Registry& registry,
                            const RequestTrial& fits_swarm, const RequestTrial& fits_plain) {
  const bool is_ring = lists_ring_members(plain.protocol);
  std::vector<std::string> unfit;
  CommandChange without{"for the usual scenario"};
  ScenarioRequest fitting = request;
  fitting.settings.clear();
  for (const TreeSetting& setting : resolve_setting_names(request.settings, plain.tree, registry)) {
    fitting.settings.push_back(setting);
    if (!(is_ring && setting.is_within("nodes")) && fits_swarm(fitting)) continue;
    fitting.settings.pop_back();
    unfit.push_back(setting.option + " " + shortened(setting.text(), 60));
    without.dropped.push_back({setting.option, setting.text()});
  }
  const bool has_joins = is_ring && plain.tree.at_pointer("/config/changes") != nullptr;
  const std::string text = "the usual scenario of " + word + " does not fit " + join(unfit, " ") +
                           ", so Ordain uses a cluster with default settings" +
                           (is_ring && !has_joins ? ", in which no server joins or leaves" : "");
  if (has_joins || is_swept(request.settings.back())) return report_warning(text);
  const std::string joins = R"(changes=[{"after":"1s","leave":"n2"},{"after":"1s","join":"n2"}])";
  ScenarioRequest with_joins = request;
  with_joins.add_settings({joins});
  const CommandChange rejoining{"to let one leave and join", {}, {{"--set", joins}}};
  report_warnings({{text, is_ring && fits_plain(with_joins) ? rejoining : without}});
}

}  // namespace ordain
