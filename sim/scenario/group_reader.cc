#include "sim/scenario/group_reader.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/scenario/examples.h"
#include "sim/scenario/standard_form.h"
#include "sim/scenario/story_reader.h"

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
    read_clients();
    if (text_.events.value != nullptr && protocol_ != nullptr) {
      read_story_entries({text_.events.at(), protocol_, text_.clients.value, text_.parties,
                          text_.playground.value, rules_of_tree(at_.value)},
                         plan(), reading_);
    }
    reading_.set_nodes(Groups({{"", 0, plan().servers, plan().clients, Group::kEverybody}}));
    if (protocol_ != nullptr) {
      read_config();
      read_mutants();
      out_.unused_steps = protocol_->unused_steps;
      out_.partitions_data = protocol_->partitions_data;
    }
    return std::move(out_);
  }

 private:
  ClusterPlan& plan() { return out_.plan; }
  void read_protocol();
  void read_nodes();
  void take_parties();
  void check_size(const At& at, uint32_t servers, const char* what);
  const WorkloadEntry& default_workload() const;
  void read_clients();
  void read_workload(const At& at, const Clients& defaults);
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
                   "one of: " + join(registry_.names(), ", "),
                   reading_.suggest(text_.protocol, registry_.names()));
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
  reading_.problem(at, protocol_->name + " does not run on " + std::to_string(servers) + what,
                   "from " + std::to_string(protocol_->min_servers) + " to " +
                       std::to_string(protocol_->max_servers));
}

// Returns the first workload that has one of the story's actions, or else the first of all.
const WorkloadEntry& GroupReader::default_workload() const {
  const Value* playground = text_.playground.value;
  const Value* entries = playground != nullptr ? playground->find("actions") : text_.events.value;
  if (entries == nullptr) return protocol_->workloads.front();
  for (const WorkloadEntry& workload : protocol_->workloads) {
    for (const Value& entry : entries->items) {
      if (action_in(entry, workload.actions) != nullptr) return workload;
    }
  }
  return protocol_->workloads.front();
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
  plan().config =
      protocol_->config->parse(given ? text_.config.at() : At{empty, &at_, "/config"}, reading_);
  if (plan().story && protocol_->config_for_story != nullptr && reading_.clean())
    plan().config = protocol_->config_for_story(plan());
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
  const bool plan_is_final = reading_.clean() && !text_.has_ranges;
  for (size_t i = 0; i < list.value.items.size(); ++i) {
    const At at = list.element(i);
    if (!at.value.is(Value::Kind::string)) {
      reading_.expected(at, "the name of a mutant");
      continue;
    }
    const MutantEntry* mutant =
        known_entry(at, at.value.text, protocol_->mutants, "mutant", protocol_->name, reading_);
    if (mutant == nullptr) continue;
    const std::string reason =
        plan_is_final && mutant->refuse ? mutant->refuse(plan()) : std::string();
    if (!reason.empty()) {
      reading_.problem(at,
                       "this scenario cannot trigger the mutant " + mutant->name + ": " + reason,
                       mutant->armed_by.empty() ? "" : "it needs: " + mutant->armed_by);
    }
    auto& on = plan().mutants;
    if (std::find(on.begin(), on.end(), mutant->name) == on.end()) on.push_back(mutant->name);
  }
}

}  // namespace

ScenarioGroup read_group(const At& at, const scenario_text::GroupText& text, std::string name,
                         const Registry& registry, Reading& reading, uint32_t parties) {
  ScenarioGroup out = GroupReader(at, text, registry, reading, parties).read();
  out.name = std::move(name);
  return out;
}

}  // namespace ordain
