// The functions of <ordain/protocol.h> and <ordain/kv.h>.
#include <ordain/kv.h>

#include <algorithm>

#include "protocols/kv/client.h"
#include "protocols/kv/own_operations_complete.h"
#include "protocols/kv/voting_client.h"
#include "sim/base/strings.h"
#include "sim/check/eventual_invariant.h"
#include "sim/scenario/server_kinds.h"

namespace ordain {
namespace {

StateInvariant invariant_for(const ClusterPlan& plan, const InvariantText& text,
                             const detail::InvariantCheck& check) {
  return {text.name, [check, plan](const NodeStates& nodes) { return check(nodes, plan); },
          text.symmetric};
}

using Completion = kv::OwnOperationsComplete;

// The bundled clients bring their own property of that name, which is stricter.
void add_completion_entry(Protocol& protocol, Completion::Demand demand) {
  if (is_listed(Completion::kText.name, names_of(protocol.properties))) return;
  PropertyEntry& entry = protocol.properties.emplace_back();
  entry.name = Completion::kText.name;
  entry.about = Completion::kText.about;
  entry.kind = Completion::kText.kind;
  entry.is_implied = demand != Completion::Demand::always;
  entry.make = [demand](const ClusterPlan& plan) {
    kv::ClientConfig config;
    config.servers = plan.servers;
    config.clients = plan.clients;
    config.story_clients = plan.story_clients;
    return Completion(config, demand, plan.rules()).clone();
  };
  protocol.registration.note_entry(entry.name);
}

}  // namespace

Protocol make_protocol(const std::string& name, const std::string& about) {
  Protocol protocol;
  protocol.name = protocol.registration.first_name = name;
  protocol.about = about;
  protocol.registration.begin_review();
  protocol.build = [](const ClusterPlan&) { return std::vector<std::unique_ptr<NodeTable>>(); };
  return protocol;
}

void detail::add_kind(Protocol& protocol, ServerKind kind, bool has_settings_type,
                      AddTable add_table) {
  std::vector<ServerKind>& kinds = protocol.naming.kinds;
  Registration& registration = protocol.registration;
  registration.note_entry(kind.name);
  if (const std::string mistake = mistake_in_kind(kind, kinds, has_settings_type);
      !mistake.empty()) {
    registration.mistakes.insert("add_servers<" + std::string(*kind.type) + ">(): " + mistake);
    return;
  }
  const bool has_clients = registration.build_with_clients != nullptr;
  // The table goes before the clients', so the order of the calls does not matter.
  protocol.build = [others = protocol.build, place = kinds.size(),
                    add_table](const ClusterPlan& plan) {
    std::vector<std::unique_ptr<NodeTable>> tables = others(plan);
    const auto before = static_cast<ptrdiff_t>(tables.size());
    add_table(plan, static_cast<uint32_t>(plan.kinds.at(place).nodes.size()), tables);
    std::rotate(tables.begin() + std::min(static_cast<ptrdiff_t>(place), before),
                tables.begin() + before, tables.end());
    return tables;
  };
  if (has_clients) registration.build_with_clients = &protocol.build.target_type();
  kinds.push_back(std::move(kind));
}

void add_mutant(Protocol& protocol, std::string_view name, Slip mutator, MutantText text) {
  MutantEntry& entry = protocol.mutants.emplace_back();
  entry.name = protocol.name + "." + std::string(name);
  entry.about = std::move(text.about);
  entry.violates = std::move(text.violates);
  entry.slip = mutator;
  protocol.registration.note_entry(name);
  if (name == "?")
    protocol.registration.mistakes.insert("a mutant is missing from the description of its enum");
}

void add_completion_check(Protocol& protocol) {
  add_completion_entry(protocol, Completion::Demand::always);
}

void detail::imply_completion_check(Protocol& protocol, bool has_liveness_hook) {
  using enum Completion::Demand;
  add_completion_entry(protocol, has_liveness_hook ? if_idle : never);
}

void detail::declare_log_reader(Protocol& protocol,
                                std::function<LogReader(const ClusterPlan&)> make) {
  protocol.truth = [rule = protocol.truth, own = std::move(make)](const ClusterPlan& plan,
                                                                  Statements& initial) {
    if (auto* readers = dynamic_cast<LogReaders*>(&initial)) readers->add_log_reader(own(plan));
    return rule ? rule(plan, initial) : TruthRule();
  };
}

void detail::add_invariant_entry(Protocol& protocol, const InvariantText& text,
                                 InvariantCheck check) {
  const auto make = [text, own = std::move(check)](const ClusterPlan& plan) {
    return invariant_for(plan, text, own).clone();
  };
  protocol.registration.note_entry(text.name);
  protocol.properties.push_back({text.name, text.about, PropertyKind::always, make});
}

void detail::add_eventual_entry(Protocol& protocol, const InvariantText& text, InvariantCheck check,
                                Duration holds_for) {
  const auto make = [text, holds_for, own = std::move(check)](const ClusterPlan& plan) {
    return EventualInvariant(invariant_for(plan, text, own), holds_for).clone();
  };
  protocol.registration.note_entry(text.name);
  protocol.properties.push_back({text.name, text.about, PropertyKind::eventually, make});
}

}  // namespace ordain

namespace ordain::kv {
namespace {

void add_workloads(Protocol& protocol, Workloads offered) {
  protocol.registration.has_bundled_clients = true;
  if (offered == Workloads::all) {
    // The state machine's own mutants need the protocol's help, so they are left out.
    const size_t own_mutants = protocol.mutants.size();
    add_machine(protocol, protocol.name);
    protocol.mutants.resize(own_mutants);
    return;
  }
  protocol.workloads = workloads();
  for (PropertyEntry& entry : properties()) protocol.properties.push_back(std::move(entry));
}

}  // namespace

Store::Store() = default;
Store::Store(const Store& other) = default;
Store::Store(Store&& other) noexcept = default;
Store& Store::operator=(const Store& other) = default;
Store& Store::operator=(Store&& other) noexcept = default;
Store::~Store() = default;

Result Store::apply(const Command& command) { return machine.apply(command).result; }

const Result* Store::answered(const Command& command) const {
  return machine.answered(command.client, command.sequence);
}

void Store::encode(Encoder& out) const { ordain::encode(out, machine); }

// Leaves out the bookkeeping, which would fill a timeline's line before the values appear.
void Store::write_json(JsonWriter& out) const {
  out.begin_object();
  for_each_field(machine, [&](std::string_view name, const auto& field) {
    if constexpr (requires { field.empty(); }) {
      if (!field.empty() || name == "values") out.field(name, field);
    }
  });
  out.end_object();
}

Pending::Pending() = default;
Pending::Pending(const Pending& other) = default;
Pending::Pending(Pending&& other) noexcept = default;
Pending& Pending::operator=(const Pending& other) = default;
Pending& Pending::operator=(Pending&& other) noexcept = default;
Pending::~Pending() = default;

void Pending::add(const Command& command) {
  const auto is_same = [&](const Command& other) {
    return other.client == command.client && other.sequence == command.sequence;
  };
  if (std::none_of(commands.begin(), commands.end(), is_same)) commands.push_back(command);
}

void Pending::reply(const Store& committed, Ctx& ctx) {
  std::erase_if(commands, [&](const Command& command) {
    const Result* result = committed.answered(command);
    if (result != nullptr) ctx.send(command.client, Reply{command.sequence, *result, kNoNode});
    return result != nullptr;
  });
}

void add_clients(Protocol& protocol, Workloads offered) {
  add_clients(protocol, offered, Responders::any_server);
}

void add_clients(Protocol& protocol, Workloads offered, Responders responders) {
  ordain::add_clients<Client>(protocol, {}, [responders](const ClusterPlan& plan) {
    ClientConfig config = client_config(plan);
    config.checks_every_server = responders == Responders::every_server;
    return config;
  });
  add_workloads(protocol, offered);
}

void add_byzantine_clients(Protocol& protocol, FirstAttempt first, Workloads offered) {
  if (protocol.tolerates.byzantine.most == 0 && !protocol.adjust_tolerance) {
    throw InputError(protocol.name,
                     Problem{"", "the clients do not know how many servers may lie", "",
                             "set tolerates.byzantine before kv::add_byzantine_clients()"});
  }
  const auto declared = std::make_shared<const Protocol>(protocol);
  ordain::add_clients<VotingClient>(protocol, {}, [declared, first](const ClusterPlan& plan) {
    return VotingClient::Config{client_config(plan), declared->tolerated_byzantine(plan), first};
  });
  add_workloads(protocol, offered);
}

}  // namespace ordain::kv
