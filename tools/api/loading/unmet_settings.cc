#include "tools/api/loading/unmet_settings.h"

#include <algorithm>
#include <array>
#include <span>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/request/setting_names.h"
#include "sim/scenario/swarm/pinned_settings.h"
#include "tools/api/loading/scenario_candidates.h"
#include "tools/files/typed_command.h"

namespace ordain {
namespace {

bool is_swept(const TreeSetting& setting) { return setting.option == "--sweep"; }

std::string typed_setting(const TreeSetting& setting) {
  return setting.option + " " + shortened(setting.text(), 60);
}

[[noreturn]] void refuse_setting(const TreeSetting& setting, const std::string& message,
                                 const std::string& remedy) {
  throw InputError(typed_setting(setting), Problem{"", message, "", remedy});
}

bool has_key_within(const Value* tree, const std::string& key) {
  return tree != nullptr &&
         (tree->find(key) != nullptr ||
          std::any_of(tree->items.begin(), tree->items.end(),
                      [&](const Value& item) { return has_key_within(&item, key); }));
}

void refuse_if_sampled(const Scenario& scenario, const TreeSetting& setting) {
  const Value* swarm = (scenario.unexpanded ? *scenario.unexpanded : scenario.tree).find("swarm");
  if (swarm == nullptr) return;
  if (Value pinned = *swarm; !pin_setting(pinned, setting.pointer)) return;
  refuse_setting(
      setting, "the swarm would replace this value in some runs",
      "to keep it, write " + setting.option + " " +
          shell_word(shortened(
              join(pointer_steps(setting.pointer), ".") + "=" + setting.value.value_or(""), 60)));
}

// A repeated option is meant to override its earlier value.
void refuse_if_replaced(const TreeSetting& setting, std::span<const TreeSetting> later) {
  for (const TreeSetting& other : later) {
    const bool is_around = !is_swept(other) && setting.pointer.starts_with(other.pointer + "/");
    if (!is_around && (other.pointer != setting.pointer || other.option == setting.option))
      continue;
    if (!setting.is_named() && !other.is_named()) continue;  // edits of the file, in their order
    refuse_setting(setting, typed_setting(other) + " would replace this value",
                   "leave out one of them");
  }
}

std::string for_the_others(const TreeSetting& setting) {
  return ", or write " + setting.pointer + "=VALUE for the others alone";
}

void refuse_if_links_differ(const Value& tree, const TreeSetting& setting) {
  const Value* links = tree.at_pointer("/network/links");
  if (links != nullptr && links->place.line == 0) return;  // an option has set them
  const std::string key = pointer_steps(setting.pointer).back();
  if (has_key_within(links, key)) {
    refuse_setting(setting, "the rules in network.links override this on some links",
                   "add --set 'network.links=[]'" + for_the_others(setting));
  }
  if (key == "delay" && has_key_within(tree.find("regions"), "latency")) {
    refuse_setting(setting, "the latencies of the regions override this on some links",
                   R"(write --set 'network.links=[{"delay": VALUE}]')" + for_the_others(setting));
  }
}

void refuse_if_ring_is_listed(const Scenario& scenario, const TreeSetting& size) {
  const Value* members = scenario.tree.at_pointer("/config/members");
  if (!lists_ring_members(scenario.protocol) || members == nullptr ||
      !members->is(Value::Kind::array) || members->place.line == 0)
    return;
  refuse_setting(size, R"(this does not change the ring, because the scenario lists its "members")",
                 "set members too");
}

void refuse_if_servers_differ(const Value& tree, const TreeSetting& setting) {
  const Value* servers = tree.find("servers");
  const std::string key = setting.pointer.substr(std::string_view("/config").size());
  for (size_t i = 0; servers != nullptr && i < servers->keys.size(); ++i) {
    const Value* own = servers->items[i].at_pointer(key);
    if (own == nullptr || own->place.line == 0) continue;
    const std::string& name = servers->keys[i].name;
    refuse_setting(setting, R"("servers" overrides this for )" + name,
                   "set /servers" + pointer_step(name) + key + " too" + for_the_others(setting));
  }
}

void refuse_faults_of_links(const Scenario& scenario, const FaultSelection& named) {
  Value ranges = scenario.tree.find("swarm") != nullptr ? *scenario.tree.find("swarm") : Value();
  if (scenario.nodes.servers().size() > 1 || pin_setting(ranges, "/nodes")) return;
  for (const SelectedFault& fault : named.all()) {
    if (!is_listed(fault.row->kind,
                   std::array{NemesisKind::partition, NemesisKind::hold, NemesisKind::link}))
      continue;
    throw InputError(named.flag() + " " + fault.word,
                     Problem{"", "this fault needs two servers, and there is only one", "",
                             "choose another fault, or raise --nodes"});
  }
}

}  // namespace

void refuse_unmet_settings(const Scenario& scenario, const ScenarioRequest& request,
                           const Registry& registry) {
  refuse_faults_of_links(scenario, request.selected_faults());
  const SettingList settings = resolve_setting_names(request.settings, scenario.tree, registry);
  for (size_t i = 0; i < settings.size(); ++i) {
    const TreeSetting& setting = settings[i];
    const std::vector<std::string> steps = pointer_steps(setting.pointer);
    refuse_if_replaced(setting, std::span(settings).subspan(i + 1));
    if (!setting.is_named()) {  // it only edits the file
      refuse_if_sampled(scenario, setting);
      continue;
    }
    if (steps.size() == 2 && steps[0] == "network") refuse_if_links_differ(scenario.tree, setting);
    if (setting.is_within("nodes")) refuse_if_ring_is_listed(scenario, setting);
    if (steps.size() > 1 && steps[0] == "config") refuse_if_servers_differ(scenario.tree, setting);
    if (setting.is_within("clients") && scenario.groups.size() == 1 &&
        scenario.group().plan.workload.empty())
      refuse_setting(setting, scenario.protocol + " takes no clients", "remove it");
  }
}

Warning plain_scenario_warning(const std::string& word, const Scenario& plain,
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
  if (has_joins || is_swept(request.settings.back())) return {text};
  const std::string joins = R"(changes=[{"after":"1s","leave":"n2"},{"after":"1s","join":"n2"}])";
  ScenarioRequest with_joins = request;
  with_joins.add_settings({joins});
  const CommandChange rejoining{"to let one leave and join", {}, {{"--set", joins}}};
  return {text, is_ring && fits_plain(with_joins) ? rejoining : without};
}

}  // namespace ordain
