#include "sim/scenario/group_reader.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/scenario/examples.h"
#include "sim/scenario/migration.h"
#include "sim/scenario/request/requested_mutants.h"
#include "sim/scenario/server_kinds.h"
#include "sim/scenario/standard_form.h"
#include "sim/scenario/story/story_reader.h"
#include "sim/scenario/systems.h"

namespace ordain {
namespace {

using scenario_text::Clients;

class GroupReader {
 public:
  GroupReader(const At& at, const scenario_text::GroupText& text, const Registry& registry,
              Reading& reading, uint32_t parties)
      : at_(at), text_(text), registry_(registry), reading_(reading), parties_(parties) {}

  ScenarioGroup read() {
    read_protocol();
    plan().inputs = text_.inputs;
    parties_ > 0 ? take_parties() : read_nodes();
    if (protocol_ != nullptr) plan().kinds = planned_kinds(*protocol_, plan().servers);
    read_clients();
    plan().stored_rules = rules_of_tree(root());  // its actions and its checks may ask for them
    if (text_.events.value != nullptr && protocol_ != nullptr) {
      if (protocol_->subject() == TestSubject::workload) preview_config();
      read_story_entries({text_.events.at(), protocol_, text_.clients.value, text_.parties,
                          text_.playground.value, rules_of_tree(at_.value)},
                         plan(), reading_);
    }
    reading_.set_nodes(Groups({{"", 0, plan().servers, plan().clients, Group::kEverybody}}));
    if (protocol_ != nullptr) {
      read_config();
      read_mutants();
      out_.scripted_steps = protocol_->scripted_steps;
      out_.job_warnings = protocol_->job_warnings;
      out_.partitions_data = protocol_->partitions_data;
    }
    return std::move(out_);
  }

 private:
  ClusterPlan& plan() { return out_.plan; }
  const Value& root() const {
    const At* at = &at_;
    while (at->parent != nullptr) at = at->parent;
    return at->value;
  }
  bool in_story() const { return root().find("events") != nullptr; }
  void read_protocol();
  void read_nodes();
  void take_parties();
  void check_size(const At& at, uint32_t servers, const char* what);
  const WorkloadEntry& default_workload() const;
  void read_clients();
  void read_workload(const At& at, const Clients& defaults);
  void preview_config();
  void read_config();
  void check_config();
  void read_mutants();

  const At& at_;
  const scenario_text::GroupText& text_;
  const Registry& registry_;
  Reading& reading_;
  uint32_t parties_;
  const Protocol* protocol_ = nullptr;
  ScenarioGroup out_;
};

void GroupReader::read_protocol() {
  out_.protocol = text_.protocol;
  protocol_ = registry_.find(text_.protocol);
  const Value* value = at_.value.find("protocol");
  if (protocol_ != nullptr || value == nullptr || !value->is(Value::Kind::string)) return;
  reading_.problem(At{*value, &at_, "/protocol"}, "unknown protocol " + describe(*value),
                   allowed_protocols(registry_),
                   reading_.suggest(text_.protocol, system_names(registry_)));
}

void GroupReader::read_nodes() {
  const Value* nodes = at_.value.find("nodes");
  const uint32_t servers = text_.nodes;
  if (nodes == nullptr) {
    reading_.problem(at_, "the key \"nodes\" is missing",
                     R"(the number of servers, as in "nodes": 3)");
  } else if (servers > 0) {
    check_size(At{*nodes, &at_, "/nodes"}, servers, " nodes");
  }
  // Where the number is wrong itself, names of nodes are not held against it.
  plan().servers = servers > 0 ? servers : static_cast<uint32_t>(kMaxNodes);
}

void GroupReader::take_parties() {
  check_size(At{*at_.value.find("groups"), &at_, "/groups"}, parties_, " groups");
  plan().servers = parties_;
  out_.of_groups = true;
}

void GroupReader::check_size(const At& at, uint32_t servers, const char* what) {
  if (protocol_ == nullptr) return;
  if (servers >= protocol_->min_servers && servers <= protocol_->max_servers) return;
  const std::string least = std::to_string(protocol_->min_servers), kinds = kind_counts(*protocol_);
  const std::string sizes = protocol_->min_servers == protocol_->max_servers
                                ? least
                                : "from " + least + " to " + std::to_string(protocol_->max_servers);
  reading_.problem(at, protocol_->name + " does not run on " + std::to_string(servers) + what,
                   sizes + (kinds.empty() ? "" : ", for " + kinds));
}

// Returns the first workload that has the most of the story's actions.
const WorkloadEntry& GroupReader::default_workload() const {
  const Value* playground = text_.playground.value;
  const Value* entries = playground != nullptr ? playground->find("actions") : text_.events.value;
  if (entries == nullptr) entries = at_.value.at_pointer("/swarm/actions");
  const bool has_own_actions = at_.value.at_pointer("/config/driver/actions") != nullptr;
  if (entries == nullptr || has_own_actions) return protocol_->workloads.front();
  const auto matches = [&](const WorkloadEntry& workload) {
    return std::count_if(entries->items.begin(), entries->items.end(), [&](const Value& entry) {
      return action_in(entry, workload.actions) != nullptr;
    });
  };
  return *std::max_element(
      protocol_->workloads.begin(), protocol_->workloads.end(),
      [&](const WorkloadEntry& a, const WorkloadEntry& b) { return matches(a) < matches(b); });
}

void GroupReader::read_clients() {
  Clients clients;
  clients.count = 0;
  if (protocol_ != nullptr && !protocol_->workloads.empty()) {
    clients.workload = default_workload().name;
  }
  if (text_.clients.value != nullptr) return read_workload(text_.clients.at(), clients);
  if (clients.workload.empty()) return;
  plan().workload = clients.workload;
  const auto& options = default_workload().options;
  if (options) plan().workload_config = options->fresh();
}

void GroupReader::read_workload(const At& at, const Clients& defaults) {
  Clients clients;
  clients.workload = defaults.workload;
  const auto table = scenario_text::clients_table();
  if (protocol_ == nullptr) return table->read_known(at, &clients, reading_);
  if (protocol_->workloads.empty()) {
    if (!at.value.keys.empty()) reading_.problem(at, protocol_->name + " takes no clients");
    return;
  }
  if (!at.value.is(Value::Kind::object)) {
    return reading_.problem(
        at, "expected an object, got " + describe(at.value),
        with_example("workload", at.value, "the workload chooses the operations"));
  }
  table->read_known(at, &clients, reading_);
  const Value* named = at.value.find("workload");
  const WorkloadEntry* workload =
      known_entry(named != nullptr ? At{*named, &at, "/workload"} : at, clients.workload,
                  protocol_->workloads, "workload", protocol_->name, reading_);
  plan().clients = clients.count;
  plan().operations = clients.count == 0 ? 0 : clients.operations;
  plan().workload = clients.workload;
  if (workload == nullptr) return;
  std::vector<std::string> options;
  if (workload->options) {
    options = workload->options->keys();
    std::shared_ptr<void> config = workload->options->fresh();
    workload->options->read_known(at, config.get(), reading_);
    plan().workload_config = std::move(config);
  }
  table->check_keys(at, options, reading_);
}

// A program's story depends on the names of its servers, and on the actions of its driver.
void GroupReader::preview_config() {
  if (!protocol_->config || text_.config.value == nullptr) return;
  Reading reported_later;
  plan().config = protocol_->config->parse(text_.config.at(), reported_later);
}

void GroupReader::read_config() {
  const bool given = text_.config.value != nullptr;
  if (!protocol_->config) {
    if (given && !text_.config.value->keys.empty()) {
      reading_.problem(text_.config.at(), protocol_->name + " has no configuration");
    }
    return;
  }
  const size_t before = reading_.count();
  Value empty = Value::object();  // stands for an absent one, so that required keys are reported
  empty.place = at_.value.place;
  read_plan_config(given ? text_.config.at() : At{empty, &at_, "/config"}, *protocol_, plan(),
                   reading_);
  if (plan().story && !reading_.clean()) return;  // its configuration is then incomplete
  if (reading_.count() == before && text_.nodes + parties_ > 0) check_config();
}

void GroupReader::check_config() {
  if (!protocol_->check_config) return;
  for (const Problem& problem : protocol_->check_config(plan())) {
    const bool whole = problem.place.starts_with("/config") || problem.place.starts_with("/events");
    const std::string pointer = whole ? problem.place : "/config" + problem.place;
    const Value* value = at_.value.at_pointer(pointer);
    if (value == nullptr) value = at_.value.find("config");
    reading_.problem(value != nullptr ? value->place : at_.value.place, at_.pointer() + pointer,
                     problem.message, problem.allowed, problem.suggestion);
  }
}

void GroupReader::read_mutants() {
  if (text_.mutants.value == nullptr) return;
  const At list = text_.mutants.at();
  if (!codec::is_list(list, reading_)) return;
  // A mutant's conditions describe generated workloads. A story may trigger it in another way.
  const bool checks_arming = reading_.clean() && !text_.has_ranges && !in_story();
  for (size_t i = 0; i < list.value.items.size(); ++i) {
    const At at = list.element(i);
    if (!at.value.is(Value::Kind::string)) {
      reading_.expected(at, "the name of a mutant");
      continue;
    }
    const MutantEntry* mutant =
        known_entry(at, at.value.text, protocol_->mutants, "mutant", protocol_->name, reading_);
    if (mutant == nullptr) continue;
    if (const auto hidden = checks_arming ? why_hidden(*mutant, plan()) : std::nullopt)
      reading_.problem(at, hidden->message, hidden->allowed);
    auto& on = plan().mutants;
    if (std::find(on.begin(), on.end(), mutant->name) == on.end()) on.push_back(mutant->name);
  }
}

// Requires that the plan's configuration was parsed from `config`.
Value with_story_defaults(Value config, const Protocol& protocol, const ClusterPlan& plan) {
  migrate_story_config(config, protocol, plan);
  for (const auto& action : all_actions(protocol)) {
    const Value defaults = action->defaults != nullptr ? action->defaults(plan) : Value();
    for (size_t i = 0; i < defaults.keys.size(); ++i) {
      const std::string& key = defaults.keys[i].name;
      if (config.find(key) == nullptr) config.set(key, defaults.items[i]);
    }
  }
  return config;
}

}  // namespace

void detail::refuse_name(const At& at, std::string_view name, const std::vector<std::string>& names,
                         const std::string& what, const std::string& list,
                         const std::string& protocol, Reading& reading) {
  constexpr size_t kMostNames = 20;
  const std::string suggestion = reading.suggest(name, names);
  std::string allowed = names.empty() ? "it has none" : "one of: " + join(names, ", ");
  if (names.size() > kMostNames)
    allowed = suggestion.empty() ? "`ordain list " + protocol + " " + list + "` names them" : "";
  reading.problem(at,
                  protocol + " has no " + what + ' ' + describe(Value::string(std::string(name))),
                  allowed, suggestion);
}

void read_plan_config(const At& at, const Protocol& protocol, ClusterPlan& plan, Reading& reading) {
  plan.config = protocol.config->parse(at, reading);
  if (!plan.story || !reading.clean()) return;
  const Value config = with_story_defaults(at.value, protocol, plan);
  plan.config = protocol.config->parse({config, at.parent, at.step}, reading);
  if (protocol.config_for_story != nullptr) plan.config = protocol.config_for_story(plan);
}

ScenarioGroup read_group(const At& at, const scenario_text::GroupText& text, std::string name,
                         const Registry& registry, Reading& reading, uint32_t parties) {
  ScenarioGroup out = GroupReader(at, text, registry, reading, parties).read();
  out.name = std::move(name);
  return out;
}

}  // namespace ordain
