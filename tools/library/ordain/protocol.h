// Registers a protocol, so that scenarios can name it. It includes node.h and mutant.h. Include
// property.h or kv.h as well for their helpers, whose short names could clash with a program's own.
//
//   void register_protocol(Registry& registry) {
//     Protocol protocol = make_protocol<Server>("my_kv", "One sentence about it.");
//     kv::add_clients(protocol);
//     add_property<OneLeader>(protocol);
//     add_fact(protocol, [](const Elected& e) { return "leads term " + std::to_string(e.term); });
//     add_mutant(protocol, Mutant::skips_quorum, {.about = "...", .violates = "one_leader"});
//     protocol.declare_leader(&Elected::term);
//     registry.add(std::move(protocol));     // last; the name must not be in the registry yet
//   }
//
// Several kinds of server take one call each, and ctx.servers<Shard>() returns those of a kind:
//
//     Protocol protocol = make_protocol("bank", "One sentence about it.", settings);
//     add_servers<LockServer>(protocol, "locks", 1);
//     add_servers<Shard>(protocol, "shard");   // the rest of the scenario's "nodes"
//
// SETTINGS
//
// A Table maps the keys of a scenario's "config" to members of Config, whose initialisers are the
// defaults. A member's type decides its spelling, such as "150ms" for a Duration. at_least(),
// at_most() and required() apply to the preceding field.
//
//   Table<Config>("my_kv")
//       .field("heartbeat", &Config::heartbeat, "the time between heartbeats")
//       .at_least(milliseconds(1))
//       .range("timeout", &Config::timeout_low, &Config::timeout_high, "the election timeout")
//
// varies() lets the default swarm change the preceding field in a quarter of its runs. A number or
// duration takes 10% to 300% of the scenario's value, or as in varies(50, 200), unless --set fixes
// it. A switch or enumeration takes its other values, and varies_among("[1, 8]") lists the values;
// both apply only if the scenario omits the key. Values that check_config refuses are left out.
//
// Each duration is a time scale: some runs of the default swarm have faults that outlast it, and
// the grace period covers it. no_time_scale() exempts the preceding field.
//
// ACTIONS
//
// A story ("events") can ask for these. kv::add_clients() already adds put, get and cas.
//
//   add_action(protocol.actions, {.name = "step_down",
//                                 .about = "makes a server give up its leadership",
//                                 .example = R"({"step_down": "leader"})",
//                                 .read = [](ActionReader& in) {
//                                   in.subject(in.argument());
//                                   return std::any();
//                                 },
//                                 .performer = Performer::subject});
//
//   void Server::on_action(const ActionCall&, Ctx& ctx) {
//     become_follower(ctx);
//     finish_action(ctx);   // or in a later handler, with a result
//   }
//
// `read` returns the argument, which on_action() gets as call.as<T>(). in.argument() is the JSON
// under the action's name, and in.option(KEY) that of a key in `options`. in.key(), in.value() and
// in.server() read one as a uint64_t, an int64_t or a NodeId. With `.returns =
// ActionReturns::values`, finish_action(ctx, {.values = {7}}) meets "expect": 7. Each example is a
// button of the playground.
//
// in.list(AT) returns the elements of a list, and in.members(AT) the keys and values of an object
// such as {"x": 1}. in.fields(AT, "from", "to") returns those members, each as a std::optional, and
// refuses any other. A drawn story gives each in.value() a new number. Read a value that the action
// only compares with in.compared_value(), and it is often an earlier one.
//
// By default, a client carries out an action. The last ClusterPlan::story_clients clients belong to
// the story, and must issue no operations of their own.
//
// GENERIC CHECKS
//
// The first two are invariants over facts. Their rules and modifiers are in
// sim/scenario/monotonic_check.h and sim/scenario/quorum_check.h.
//
//   add_monotonic_check(protocol, {name, about}, &Voted::term)
//                                                         The field never decreases at a node.
//   add_quorum_check(protocol, {name, about}, &Elected::term, &Voted::term)
//                                                         The first fact needs the second one, with
//                                                         an equal field, from a majority.
//   add_idle_check(protocol, is_message_of<Ping, Pong>)   An idle cluster sends only these.
//   add_log_bound<Server>(protocol, Area::log, bound)     Its logs have at most bound(server, plan)
//                                                         records on disk.
//   add_admin_check(protocol, unfinished)                 unfinished(nodes, plan) becomes "".
//   add_response_check(protocol)                          No request is lost without a fault.
//
// DECLARATIONS
//
// These members of Protocol are optional. Functions receive a ClusterPlan, which has `servers`,
// `clients`, `operations`, `workload`, config_as<Config>() and servers_of<Server>().
//
//   declare_leader(&F::term)     The leader is the server that reported F with the highest term, or
//   declare_leader<F>()          most recently. Faults can then target "leader" and "follower".
//   declare_milestones<F...>()   Timelines highlight these facts.
//   leading_roles                The roles that lead others, for charts: {"sequencer"}.
//   declare_recovered<F>()       A restarted server counts as down until it reports F. A protocol
//                                that recovers from its peers needs this.
//   declare_blocked(&B::id, &E::id)   A node is blocked from fact B until the matching fact E.
//   truth                        Derives what is true at a step, such as a chosen value, from the
//                                facts so far. The explorer shows it (sim/check/statements.h).
//   declare_log<Server>(...)     The explorer draws the servers' logs as a grid; see below.
//   core                         Returns how many healthy servers progress needs; default: a
//                                majority. The liveness phase stops the others.
//   can_progress                 Returns whether the servers in a std::vector<NodeId> suffice;
//                                default: they have a majority of each kind.
//   tolerates                    The faults that "swarm": "default" injects. `loss`, `duplication`,
//                                `reordering`, `long_delays`, `partitions`, `pauses` and `crashes`
//                                are on; `corruption`, `slow_nodes`, `torn_writes`, `bit_rot`,
//                                `clock_skew` and `clock_drift` are off. `max_down` limits the
//                                servers that are down at once, by default to those that a quorum
//                                can spare. `liveness_bound` is the time allowed after healing.
//                                `client_pauses`, `client_crashes`, `workloads` and
//                                `cluster_sizes` are on. A client without a disk never restarts,
//                                except with `diskless_client_crashes`. `short_work` adds early
//                                faults. `settings`, `long_runs` and `buggify` are on too.
//   tolerates.byzantine          The number f of servers that may lie, such as
//                                FaultyServers::under_one_in(3) or at_most(1). `core` is then all
//                                but f by default. tolerated_byzantine(plan) returns f.
//   adjust_tolerance             Changes a copy of `tolerates` for one configuration.
//   stays_safe_under             Faults that may stop progress, such as {&Tolerance::bit_rot}. Some
//                                runs of a campaign have them, and check only safety.
//   min_servers, max_servers     Scenarios with other sizes are refused.
//   check_config                 Returns a std::vector<Problem> of invalid combinations, each as
//                                {"/key", "message", "what is allowed", "suggestion"}.
//   shrinkable                   The settings that the shrinker may lower: {{"/key"}, {"/other"}}.
//   assumes_synchrony            Returns whether a configuration is safe only with bounded delays.
//   cluster_settings             The keys that single servers may not override: {"key"}.
//   initial                      A register's value before its first write; default: nil.
//   eventually_consistent        Histories need not be linearizable.
//   handler_time                 The CPU time after which a call violates no_hang; default: 5s.
//   uses_project_scenarios       `fuzz NAME` runs all its swarms and scenarios in scenarios/.
//   coverage_exceptions          `fuzz NAME` is undecided if a message, timer, fact, probe or
//   record
//                                never occurs, except these: {.facts = {"x"}}. A property needs no
//                                such fact as its input either, so list one that is forbidden.
//   strict_campaigns             If false, `fuzz NAME` accepts all such gaps and actions without a
//                                response, and does not give up a run that has a livelock.
//
// A fact's own struct declares its sentence, kind, subject and peer (sim/core/fact_meaning.h).
//
// The functions below fill `config`, `build`, `workloads`, `properties`, `mutants`, `facts` and
// `tell`. A `build` of your own calls add_nodes<N>() for each type, servers first, and must make
// exactly the plan's numbers of servers and clients.
#pragma once

// IWYU pragma: begin_exports
#include <ordain/mutant.h>
#include <ordain/node.h>
#include <ordain/version.h>

#include "sim/check/hears.h"
#include "sim/check/node_states.h"
#include "sim/check/statements.h"
#include "sim/core/told.h"
#include "sim/scenario/actions.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/declared_log.h"
#include "sim/scenario/monotonic_check.h"
#include "sim/scenario/mutants.h"
#include "sim/scenario/probes.h"
#include "sim/scenario/properties.h"
#include "sim/scenario/protocol.h"
#include "sim/scenario/quorum_check.h"
#include "sim/scenario/work_checks.h"
// IWYU pragma: end_exports

namespace ordain {

// Enables the scenario's mutants in a Config. Only a Config that is given to its nodes as a shared
// pointer needs this call.
template <DescribedEnum Mutant>
void enable_mutants(Planted<Mutant>& config, const std::string& protocol, const ClusterPlan& plan) {
  detail::for_each_enabled(config, protocol, plan.mutants,
                           [&](Mutant mutant, const std::string&) { config.mutants.add(mutant); });
}

namespace detail {

// Adds nodes with the plan's mutants. `given` is their Config, or a shared pointer to it.
template <class N, class Given>
void add_planned_nodes(Given given, uint32_t count, const std::string& protocol,
                       const ClusterPlan& plan, std::vector<std::unique_ptr<NodeTable>>& to) {
  add_nodes<N>(std::move(given), count, to);
  enable_mutants_in(to, protocol, plan.mutants);
}

using AddTable = void (*)(const ClusterPlan&, uint32_t count,
                          std::vector<std::unique_ptr<NodeTable>>&);
void add_kind(Protocol& protocol, ServerKind kind, bool has_settings_type, AddTable add_table);

template <class Text, class F>
F phrased_fact(Text (*phrase)(const F&));

}  // namespace detail

// Returns a protocol without servers, for add_servers().
Protocol make_protocol(const std::string& name, const std::string& about);
// Does the same with `settings`, which has the keys of "config".
template <class Config>
Protocol make_protocol(const std::string& name, const std::string& about,
                       const Table<Config>& settings) {
  Protocol protocol = make_protocol(name, about);
  protocol.config = settings.share();
  return protocol;
}

// Adds a kind of server: `count` nodes of the type Server, numbered after those of earlier kinds.
// One kind may omit the count, and gets the rest of the scenario's "nodes", at least one. All kinds
// have the Config of the protocol's settings. Scenarios and reports call these servers `name`.
template <class Server>
void add_servers(Protocol& protocol, const std::string& name,
                 std::optional<uint32_t> count = std::nullopt) {
  using Config = typename Server::Config;
  if (!protocol.config) protocol.config = Table<Config>(protocol.name).share();
  const auto handles = [](const Payload& message) {
    return detail::is_one_of(message, static_cast<typename Server::Messages*>(nullptr));
  };
  detail::add_kind(protocol, {name, &kNodeType<Server>, count, {}, handles},
                   dynamic_cast<const Table<Config>*>(protocol.config.get()) != nullptr,
                   [](const ClusterPlan& plan, uint32_t size, auto& to) {
                     add_nodes<Server>(plan.config_as<Config>(), size, to);
                   });
}

// Returns a protocol whose servers are all of the type Server. `settings` has the keys of "config".
template <class Server>
Protocol make_protocol(const std::string& name, const std::string& about,
                       const Table<typename Server::Config>& settings) {
  Protocol protocol = make_protocol(name, about);
  protocol.config = settings.share();
  protocol.naming.kinds = {{"", &kNodeType<Server>}};
  protocol.build = [name](const ClusterPlan& plan) {
    std::vector<std::unique_ptr<NodeTable>> nodes;
    detail::add_planned_nodes<Server>(plan.config_as<typename Server::Config>(), plan.servers, name,
                                      plan, nodes);
    return nodes;
  };
  return protocol;
}
// Does the same for a protocol without settings.
template <class Server>
Protocol make_protocol(const std::string& name, const std::string& about) {
  return make_protocol<Server>(name, about, Table<typename Server::Config>(name));
}

namespace detail {
void imply_completion_check(Protocol& protocol, bool has_liveness_hook);
}

// Adds clients of your own type; kv.h has ready-made ones. `config_of(plan)` returns their Config,
// and is never called for a plan without clients. If that Config derives from Planted, it then gets
// the scenario's mutants. Call this function once, after `build` is set.
//
// The protocol gets the liveness property `operations_complete`. After healing, each healthy client
// must end the operations that are in flight, so it retries them. A client with on_liveness_phase()
// must also invoke one more if it is idle, and get a response to it: `ok`, or `failed` with
// `.fresh = true` for a refusal that is a real answer. A story's clients need not invoke any.
template <class Client, class ConfigOf>
void add_clients(Protocol& protocol, WorkloadEntry workload, ConfigOf config_of) {
  const std::type_info*& with_clients = protocol.registration.build_with_clients;
  if (with_clients != nullptr && *with_clients == protocol.build.target_type())
    protocol.registration.mistakes.insert(
        "add_clients() was called twice, so both sets of clients run");
  protocol.workloads.push_back(std::move(workload));
  protocol.build = [servers = protocol.build, name = protocol.name,
                    config_of](const ClusterPlan& plan) {
    std::vector<std::unique_ptr<NodeTable>> nodes = servers(plan);
    if (plan.clients > 0)
      detail::add_planned_nodes<Client>(config_of(plan), plan.clients, name, plan, nodes);
    return nodes;
  };
  with_clients = &protocol.build.target_type();
  protocol.registration.add_implied_checks = [](Protocol& registered) {
    detail::imply_completion_check(registered, detail::HasOnLivenessPhase<Client>);
  };
}

// Adds that property for clients that your own `build` makes. Each of them must invoke one more
// operation, with or without on_liveness_phase().
void add_completion_check(Protocol& protocol);

// Adds a property (property.h). It is constructed from the ClusterPlan if it has such a
// constructor.
template <class P>
void add_property(Protocol& protocol) {
  detail::check_added_property<P>();
  protocol.registration.note_own_property(P::kText.name);
  const auto make = [](const ClusterPlan& plan) -> std::unique_ptr<Property> {
    if constexpr (std::is_constructible_v<P, const ClusterPlan&>) {
      return std::make_unique<P>(plan);
    } else {
      return std::make_unique<P>();
    }
  };
  protocol.properties.push_back({std::string(P::kText.name), std::string(P::kText.about),
                                 P::kText.kind, make, P::kText.needs_simulator, false,
                                 detail::AdvisesHealing<P>});
}

struct InvariantText {
  std::string name;
  std::string about;
  bool symmetric = false;  // it treats all servers alike, so `explore` may use symmetry reduction
};

namespace detail {
using InvariantCheck = std::function<std::string(const NodeStates&, const ClusterPlan&)>;
void add_invariant_entry(Protocol& protocol, const InvariantText& text, InvariantCheck check);
void add_eventual_entry(Protocol& protocol, const InvariantText& text, InvariantCheck check,
                        Duration holds_for);

template <class Check>
InvariantCheck invariant_check(const InvariantText& text, Check check) {
  if constexpr (std::is_invocable_v<const Check&, const NodeStates&>) {
    return invariant_check(
        text, [check](const NodeStates& nodes, const ClusterPlan&) { return check(nodes); });
  } else if constexpr (std::is_invocable_r_v<std::string, const Check&, const NodeStates&,
                                             const ClusterPlan&>) {
    return check;
  } else if constexpr (requires(const Check& own, const NodeStates& nodes,
                                const ClusterPlan& plan) {
                         requires std::is_same_v < std::decay_t<decltype(own(nodes, plan))>,
                         bool > ;
                       }) {
    return [check, denial = "it is not true that " + text.about](const NodeStates& nodes,
                                                                 const ClusterPlan& plan) {
      return check(nodes, plan) ? "" : denial;
    };
  } else {
    static_assert(sizeof(Check) == 0,
                  "an invariant takes (const NodeStates&) or (const NodeStates&, const "
                  "ClusterPlan&), is not mutable, and returns bool or std::string");
    return {};
  }
}
}  // namespace detail

// Adds an invariant over the nodes' states (property.h). `check` takes a const NodeStates&, and
// optionally the ClusterPlan. It returns whether the invariant holds, or else a string with the
// reason for a violation, which is empty if there is none.
template <class Check>
void add_invariant(Protocol& protocol, const InvariantText& text, Check check) {
  detail::add_invariant_entry(protocol, text, detail::invariant_check(text, check));
}

// Adds such an invariant that must come to hold after healing, and keep holding. `holds_for` says
// for how long; by default, it follows the protocol's timeouts (property.h).
template <class Check>
void add_eventual_invariant(Protocol& protocol, const InvariantText& text, Check check,
                            Duration holds_for = {}) {
  detail::add_eventual_entry(protocol, text, detail::invariant_check(text, check), holds_for);
}

// Declares the log of each Server, which the explorer draws as a grid with a row for each server.
// `slots(server, plan)` returns a std::vector<LogSlot> (sim/scenario/declared_log.h), in any order
// and with any gaps. It runs only for a run that is shown, and not in `live`. Call this after
// setting `truth`, which it extends.
//
//   declare_log<Server>(protocol, [](const Server& server, const ClusterPlan&) {
//     std::vector<LogSlot> slots;
//     for (const auto& [index, entry] : server.log)
//       slots.push_back({.index = index, .label = entry.text, .committed = index <=
//       server.commit});
//     return slots;
//   });
template <class Server, class Slots>
void declare_log(Protocol& protocol, Slots slots) {
  detail::declare_log_reader(protocol, [slots](const ClusterPlan& plan) -> detail::LogReader {
    return [slots, plan](const NodeTable& table,
                         uint32_t slot) -> std::optional<std::vector<LogSlot>> {
      const auto* servers = dynamic_cast<const TypedNodes<Server>*>(&table);
      if (servers == nullptr) return std::nullopt;
      return slots(servers->node(slot), plan);
    };
  });
}

// Adds a coverage probe that counts the facts of type F. The texts must be string literals.
template <class F>
void add_probe(Protocol& protocol, const char* name, const char* about) {
  protocol.registration.note_entry(name);
  add_probes({{name, about, &kFactType<F>}}, protocol.properties);
}

// Adds a fact type, so that it can trigger faults. Only verbose timelines show it.
template <class F>
void add_fact(Protocol& protocol) {
  protocol.facts.push_back(&kFactType<F>);
}
// Adds a fact type with its line in the timeline. `phrase` is a function, or a lambda without
// captures, that takes the fact by const reference and returns the words after the node's name.
template <class Phrase>
void add_fact(Protocol& protocol, Phrase phrase) {
  using F = decltype(detail::phrased_fact(+phrase));
  add_fact<F>(protocol);
  protocol.tell = [others = protocol.tell, phrase](const FactEvent& event) -> std::string {
    if (event.fact.is<F>()) return phrase(event.fact.as<F>());
    return others ? others(event) : "";
  };
}

struct MutantText {
  std::string about;     // what the mutated code does
  std::string violates;  // the name of the property that detects it
};

// Adds an effect mutator (mutant.h) under the name "PROTOCOL.NAME".
void add_mutant(Protocol& protocol, std::string_view name, Slip mutator, MutantText text);
// Adds an enumerator of a node's Config under the name "PROTOCOL.ENUMERATOR". Requires a
// protocol from make_protocol() that still has its name.
template <DescribedEnum Mutant>
void add_mutant(Protocol& protocol, Mutant mutant, MutantText text) {
  add_mutant(protocol, enum_name(mutant), nullptr, std::move(text));
}

}  // namespace ordain
