#include "sim/scenario/loader.h"

#include <algorithm>
#include <set>

#include "sim/base/quirks/protocols.h"
#include "sim/base/quirks/scenarios.h"
#include "sim/base/quirks/simulator.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/run/engine_version.h"
#include "sim/run/run_bound.h"
#include "sim/scenario/additions.h"
#include "sim/scenario/always_checked.h"
#include "sim/scenario/config_tables.h"
#include "sim/scenario/fault_reader.h"
#include "sim/scenario/faults/fault_vocabulary.h"
#include "sim/scenario/faults/max_down.h"
#include "sim/scenario/group_list_reader.h"
#include "sim/scenario/group_reader.h"
#include "sim/scenario/key_advice.h"
#include "sim/scenario/migration.h"
#include "sim/scenario/reach_reader.h"
#include "sim/scenario/regions.h"
#include "sim/scenario/release_number.h"
#include "sim/scenario/server_names.h"
#include "sim/scenario/server_settings.h"
#include "sim/scenario/site_name.h"
#include "sim/scenario/story/story_reader.h"
#include "sim/scenario/swarm/drawn_story.h"
#include "sim/scenario/swarm/sampled_overrides.h"
#include "sim/scenario/swarm/setting_times.h"
#include "sim/scenario/swarm/story_swarm.h"
#include "sim/scenario/swarm_ranges.h"
#include "sim/scenario/systems.h"

namespace ordain {
namespace {

using scenario_text::Top;

// A name stands in one line of stories, traces and file names.
bool is_control(char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7F; }

// Reads one scenario. The parts are read in the order in which they need each other: the groups,
// then everything that names nodes or facts.
class Loader {
 public:
  Loader(Scenario& out, const Registry& registry, const SettingList& settings, InputSource* files)
      : out_(out), registry_(registry), files_(files), reading_(reading_with(settings)) {}

  void load() {
    const At root{out_.tree};
    scenario_text::top_table()->read(root, &top_, reading_);
    take_plain_values();
    configs_ = read_group_list(root, top_, registry_, reading_, out_);
    find_protocols(root);
    read_semantics();
    number_nodes();
    const bool sound_groups = reading_.clean();
    read_world();
    if (sound_groups) read_server_keys();
    read_configs();
    if (!protocols_.empty()) {
      read_faults_and_swarm(sound_groups);
      read_properties();
      read_expect();
      read_choices();
      read_explore();
      if (reading_.clean()) check_drawn_actions(out_, registry_, reading_);
    }
    if (!reading_.clean()) throw ScenarioError(out_.source, reading_.problems());
    migrate_scenario(out_, registry_);
    if (top_.disturbed) make_workload(out_, registry_);
  }

 private:
  void take_plain_values();
  void find_protocols(const At& root);
  void number_nodes();
  void read_semantics();
  void read_world();
  void read_server_keys();
  void read_configs();
  void read_faults_and_swarm(bool sound_groups);
  void read_properties();
  void read_property(const At& at);
  void read_expect();
  void read_choices();
  void read_explore();
  void check_symmetry(const At& explore);
  std::vector<std::string> names_of_properties() const;
  bool is_requested(const PropertyEntry& property, const Protocol& protocol,
                    const ClusterPlan& plan) const;
  Additions additions_of(const ScenarioGroup& group) const {
    const Protocol* protocol = registry_.find(group.protocol);
    return protocol != nullptr ? additions_to(*protocol, group.plan) : Additions{};
  }
  bool known_property(const At& at, std::string_view name);
  bool is_chosen(std::string_view property) const {
    return std::find(chosen_.begin(), chosen_.end(), property) != chosen_.end();
  }

  Scenario& out_;
  const Registry& registry_;
  InputSource* files_;
  Reading reading_;
  Top top_;
  std::vector<const Protocol*> protocols_;  // of the groups, each once
  std::vector<std::string> chosen_;         // properties
  std::vector<std::string> named_;          // those of them that "properties" names
  std::vector<const Value*> configs_;       // of the groups; null: none given
};

void Loader::take_plain_values() {
  out_.name = top_.name;
  out_.about = top_.about;
  out_.duration = top_.duration;
  out_.buggify = top_.buggify;
  out_.liveness = top_.liveness.spec;
  out_.limits = top_.limits;
  out_.seed = top_.seed;
  top_.group.events = top_.events;
  top_.group.playground = top_.playground;
  top_.group.has_ranges = has_ranges(out_.tree);
  if (Value* inputs = out_.tree.find("inputs")) {
    top_.group.inputs = read_inputs(*inputs, files_, reading_);
  }
  if (const Value* name = out_.tree.find("name"); name != nullptr && name->text.empty()) {
    reading_.problem(At{*name, nullptr, "/name"}, "a scenario needs a name");
  } else if (std::any_of(out_.name.begin(), out_.name.end(), is_control)) {
    reading_.problem(At{*name, nullptr, "/name"},
                     "the name " + describe(*name) + " contains a control character",
                     "letters, digits, spaces and punctuation");
  }
}

void Loader::read_semantics() {
  if (top_.fault_semantics.value == nullptr) return;
  const std::vector<std::string> versions(kRuleVersions.begin(), kRuleVersions.end());
  const std::string &typed = top_.fault_semantics.value->text, engine = engine_of_release(typed);
  // "0.1" is more likely a shortened "0.10".
  if (is_earlier_engine("0.1", engine) &&
      std::count(versions.begin(), versions.end(), typed) == 0) {
    const std::string name(EngineRules::of_engine(engine).name());
    return reading_.problem(
        top_.fault_semantics.at(), "no rules are named \"" + shortened(typed, 20) + '"',
        join(versions, ", "),
        is_newer_engine(engine) ? "upgrade Ordain to use the rules of a newer version"
                                : "that version has the rules \"" + name + '"');
  }
  const auto choice = codec::read_choice(top_.fault_semantics.at(), versions, reading_);
  if (!choice) return;
  out_.stored_rules = EngineRules::of_engine(versions[*choice]);
  for (ScenarioGroup& group : out_.groups) group.plan.stored_rules = out_.rules();
}

void Loader::find_protocols(const At& root) {
  for (const ScenarioGroup& group : out_.groups) {
    const Protocol* protocol = registry_.find(group.protocol);
    const bool known =
        std::find(protocols_.begin(), protocols_.end(), protocol) != protocols_.end();
    if (protocol != nullptr && !known) protocols_.push_back(protocol);
    if (protocol != nullptr) check_registration(*protocol);
    if (protocol != nullptr || !reading_.clean()) continue;
    const At named{*root.value.find("protocol"), &root, "/protocol"};  // the group inherits it
    reading_.problem(named, "unknown protocol " + describe(named.value),
                     allowed_protocols(registry_),
                     reading_.suggest(group.protocol, system_names(registry_)));
  }
}

// A protocol may bring nodes of its own behind its clients, so only building them tells how many
// there are; a plan with errors cannot be built, and its groups are numbered as if there were none.
void Loader::number_nodes() {
  std::vector<GroupSize> sizes;
  for (const ScenarioGroup& group : out_.groups) {
    const ClusterPlan& plan = group.plan;
    const uint32_t unbuilt = group.of_groups ? plan.servers : 0;
    const Protocol* protocol = registry_.find(group.protocol);
    const NodeNaming naming = protocol != nullptr ? naming_of(*protocol, plan) : NodeNaming{};
    auto size = static_cast<uint32_t>(plan.servers + plan.clients + naming.services.size());
    if (out_.groups.size() > 1 && reading_.clean()) {
      size = 0;
      for (const auto& table : protocol->build(plan)) size += table->size();
    }
    sizes.push_back({group.name, plan.servers, plan.clients, size - unbuilt, group.of_groups,
                     group.hosts, naming,
                     protocol != nullptr ? protocol->subject() : TestSubject{}});
  }
  out_.nodes = ordain::number_nodes(sizes);
  reading_.set_nodes(out_.nodes);
}

void Loader::read_world() {
  std::vector<LinkRule> latencies;
  if (top_.regions.value != nullptr) latencies = read_regions(top_.regions.at(), reading_);
  out_.nodes = reading_.nodes();
  if (top_.network.value != nullptr) out_.network = read_network(top_.network.at(), reading_);
  add_latencies(latencies, out_.tree.at_pointer("/network/links"), out_.network, reading_);
  if (top_.disk.value != nullptr) disk_table()->read(top_.disk.at(), &out_.disk, reading_);
  if (top_.machines.value != nullptr) {
    out_.machines = read_machines(top_.machines.at(), reading_);
  }
  if (top_.clocks.value != nullptr) clock_table()->read(top_.clocks.at(), &out_.clocks, reading_);
}

void Loader::read_server_keys() {
  if (top_.servers.value != nullptr) {
    read_server_settings(top_.servers.at(), configs_, registry_, out_.groups, reading_);
  }
  if (top_.max_down.value != nullptr) {
    out_.max_down = read_max_down(top_.max_down.at(), out_.groups, registry_, reading_);
  }
}

// Those of other protocols too: a typing error in one is found before it is compared with.
void Loader::read_configs() {
  if (top_.configs.value == nullptr) return;
  const At all = top_.configs.at();
  if (!all.value.is(Value::Kind::object)) return reading_.expected(all, "an object");
  for (size_t i = 0; i < all.value.items.size(); ++i) {
    const At at = all.key(i);
    const std::string& name = all.value.keys[i].name;
    const Protocol* protocol = registry_.find(name);
    if (protocol == nullptr) {
      reading_.problem(at, "unknown protocol " + describe(Value::string(name)),
                       allowed_protocols(registry_),
                       reading_.suggest(name, system_names(registry_)));
    } else if (protocol->config) {
      protocol->config->parse(at, reading_);
    }
  }
}

void Loader::read_faults_and_swarm(bool sound_groups) {
  FaultVocabulary vocabulary(out_, registry_);
  FaultContext context = vocabulary.context();
  if (!sound_groups) context.messages = nullptr;
  if (top_.disk.value != nullptr) check_disk_keys(top_.disk.at(), context, reading_);
  if (top_.faults.value != nullptr) {
    out_.faults = read_faults(top_.faults.at(), context, reading_);
  }
  if (top_.keep_faults.value != nullptr)
    check_kept_faults(top_.keep_faults.at(), out_.faults, reading_);
  if (top_.events.value != nullptr)
    read_story_rules(top_.events.at(), context, registry_, out_, reading_);
  if (top_.playground.value != nullptr && top_.groups.value != nullptr) {
    reading_.problem(top_.playground.at(), "a playground has only one group", "",
                     R"(use "nodes" instead of "groups")");
  }
  if (top_.swarm.value != nullptr) out_.swarm = read_swarm(top_.swarm.at(), context, reading_);
  out_.swarm.every_link = !out_.rules().has(quirk::swarm_spares_ruled_links);
  for (const FaultRule& rule : out_.faults) {
    if (out_.swarm.rules.empty() || rule.id == kByPlace || rule.id < kFirstSwarmRule) continue;
    reading_.problem(top_.faults.at(),
                     "the id " + std::to_string(rule.id) + " belongs to a fault of the swarm",
                     "below " + std::to_string(kFirstSwarmRule));
  }
}

std::vector<std::string> Loader::names_of_properties() const {
  std::vector<std::string> out;
  for (const Protocol* protocol : protocols_) {
    for (std::string& name : names_of(protocol->properties)) out.push_back(std::move(name));
    if (protocol->registration.has_own_clients()) out.emplace_back(detail::kWellFormed);
  }
  for (const ScenarioGroup& group : out_.groups) {
    for (const PropertyEntry& added : additions_of(group).properties) out.push_back(added.name);
  }
  return out;
}

bool Loader::is_requested(const PropertyEntry& property, const Protocol& protocol,
                          const ClusterPlan& plan) const {
  const auto needs_it = [&](const MutantEntry& mutant) {
    return mutant.violates == property.name && is_listed(mutant.name, plan.mutants);
  };
  const Value* expected = out_.tree.at_pointer("/expect/violates");
  return is_listed(property.name, named_) ||
         (expected != nullptr && expected->text == property.name) ||
         std::any_of(protocol.mutants.begin(), protocol.mutants.end(), needs_it);
}

bool Loader::known_property(const At& at, std::string_view name) {
  const std::vector<std::string> names = names_of_properties();
  if (std::find(names.begin(), names.end(), name) != names.end()) return true;
  detail::refuse_name(at, name, names, "property", "properties", protocols_.front()->name,
                      reading_);
  return false;
}

// Each group keeps those that its protocol has, in the protocol's order.
void Loader::read_properties() {
  chosen_ = names_of_properties();
  if (top_.properties.value != nullptr) {
    const At list = top_.properties.at();
    if (!codec::is_list(list, reading_)) return;
    const std::vector<Value>& items = list.value.items;
    // A list of exceptions alone ("-name") means all but those.
    if (items.empty() || items.front().text.substr(0, 1) != "-") chosen_.clear();
    for (size_t i = 0; i < items.size(); ++i) read_property(list.element(i));
  }
  if (top_.reach.value != nullptr) {
    const Additions added = out_.groups.empty() ? Additions{} : additions_of(out_.groups.back());
    out_.reach = read_reach(top_.reach.at(), protocols_, reading_, added.properties);
  }
  chosen_.insert(chosen_.end(), out_.reach.begin(), out_.reach.end());
  for (ScenarioGroup& group : out_.groups) {
    const Protocol* protocol = registry_.find(group.protocol);
    if (protocol == nullptr) continue;
    group.plan.checks_assertions = is_chosen("assertions");
    const bool lacks_checks =
        !group.plan.mutants.empty() && out_.rules().has(quirk::mutants_hide_fact_checks);
    for (const PropertyEntry& property : protocol->properties) {
      if (!is_chosen(property.name)) continue;
      const bool is_optional = property.on_request || (property.needs_simulator && lacks_checks) ||
                               (property.is_implied && out_.rules().has(quirk::checks_on_request));
      if (is_optional && !is_requested(property, *protocol, group.plan)) continue;
      const bool probe = property.kind == PropertyKind::sometimes;
      if (probe && reading_.clean() && !property.make(group.plan)) continue;  // it is ruled out
      group.properties.push_back(property.name);
    }
    for (const PropertyEntry& added : additions_of(group).properties) {
      if (is_bound(added.name, out_.nodes)) {
        chosen_.push_back(added.name);  // stating a bound selects it
        if (out_.groups.size() > 1 && reading_.clean())
          reading_.problem(top_.groups.at(), R"("bounds" supports only one group)");
      }
      const bool is_new =
          std::count(group.properties.begin(), group.properties.end(), added.name) == 0;
      if (is_new && is_chosen(added.name)) group.properties.push_back(added.name);
    }
  }
}

void Loader::read_property(const At& at) {
  if (!at.value.is(Value::Kind::string)) return reading_.expected(at, "the name of a property");
  std::string_view name = at.value.text;
  if (name == "all") {
    chosen_ = names_of_properties();
    return;
  }
  const bool leave_out = name.substr(0, 1) == "-";
  if (leave_out) name.remove_prefix(1);
  if (!known_property(at, name)) return;
  if (leave_out && is_bound(name, out_.nodes))
    return reading_.problem(at, "a stated bound always applies", "", R"(remove it from "bounds")");
  chosen_.erase(std::remove(chosen_.begin(), chosen_.end(), name), chosen_.end());
  if (leave_out) return;
  chosen_.emplace_back(name);
  named_.emplace_back(name);
}

void Loader::read_expect() {
  if (top_.expect.value == nullptr) return;
  const At at = top_.expect.at();
  scenario_text::Expect text;
  const size_t before = reading_.count();
  scenario_text::expect_table()->read(at, &text, reading_);
  const bool only_allows = (text.blocked || text.idle_faults) && !text.verdict && !text.violates;
  if (reading_.count() > before || only_allows) return;
  if (text.verdict.has_value() == text.violates.has_value()) {
    return reading_.problem(at, "\"expect\" must have exactly one expectation",
                            "{\"verdict\": \"pass\"} or {\"violates\": \"a property\"}");
  }
  if (text.verdict) {
    out_.expect.verdict = *text.verdict;
    return;
  }
  const At violates{*at.value.find("violates"), &at, "/violates"};
  out_.expect = {Verdict::violation, *text.violates};
  if (out_.story && *text.violates == kStoryProperty) return;
  if (!known_property(violates, *text.violates)) return;
  if (!is_always_checked(*text.violates) && !is_chosen(*text.violates)) {
    reading_.problem(violates, "\"properties\" leaves out " + *text.violates +
                                   ", so its violation cannot be detected");
  }
}

void Loader::read_choices() {
  if (top_.overrides.value == nullptr) return;
  // A plan with errors cannot be built; names of picks are then not checked this time.
  const bool sound = reading_.clean() && !top_.overrides.value->keys.empty();
  const SiteNames names =
      sound ? SiteNames(make_cast(make_run_spec(out_, registry_))) : SiteNames(out_.nodes);
  std::optional<Value> known;
  if (has_ranges(out_.tree) && samples_before_overrides(out_.tree)) {
    out_.absent_overrides = remove_absent_overrides(known.emplace(*top_.overrides.value), names);
  }
  out_.overrides = read_overrides({known ? *known : *top_.overrides.value, nullptr, "/overrides"},
                                  names, reading_);
}

void Loader::check_symmetry(const At& explore) {
  const Protocol& protocol = *protocols_.front();
  std::string why = protocol.servers_differ
                        ? protocol.servers_differ(out_.group().plan)
                        : protocol.name + " does not declare its servers symmetric";
  if (!out_.group().server_configs.empty())
    why = "\"servers\" gives some servers different settings";
  if (why.empty()) return;
  reading_.problem(At{*explore.value.find("symmetry"), &explore, "/symmetry"}, why, "false");
}

void Loader::read_explore() {
  Tolerance tolerance = protocols_.front()->tolerates;
  if (const auto& adjust = protocols_.front()->adjust_tolerance;
      adjust && out_.groups.size() == 1 && reading_.clean()) {
    adjust(out_.group().plan, tolerance);
  }
  out_.explore.partial_broadcasts = tolerance.partial_broadcasts;
  if (top_.explore.value == nullptr) return;
  const At at = top_.explore.at();
  if (out_.groups.size() > 1) {
    return reading_.problem(at, "exhaustive exploration supports only one group");
  }
  scenario_text::explore_table()->read(at, &out_.explore, reading_);
  if (out_.explore.symmetry && reading_.clean()) check_symmetry(at);
  if (out_.explore.timers.by_name.empty() || !reading_.clean()) return;
  std::vector<std::string> names;
  for (const auto& table : protocols_.front()->build(out_.group().plan)) {
    for (uint8_t timer = 0; table->timer_name(timer) != "?"; ++timer) {
      names.emplace_back(table->timer_name(timer));
    }
  }
  const At timers{*at.value.find("timers"), &at, "/timers"};
  for (const auto& [name, bound] : out_.explore.timers.by_name) {
    if (std::find(names.begin(), names.end(), name) != names.end()) continue;
    reading_.problem(timers,
                     out_.protocol + " has no timer " + describe(Value::string(std::string(name))),
                     names.empty() ? std::string("it has none") : "one of: " + join(names, ", "),
                     reading_.suggest(name, names));
  }
}

}  // namespace

Scenario decode_scenario(Value tree, const std::string& source, const Registry& registry,
                         const SettingList& settings, InputSource* files) {
  Scenario out;
  out.source = source;
  out.tree = std::move(tree);
  Loader(out, registry, settings, files).load();
  out.long_settings = setting_times(out, registry, kLongestOutlasted);
  return out;
}

}  // namespace ordain
