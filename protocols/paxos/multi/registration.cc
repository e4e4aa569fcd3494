#include "protocols/paxos/multi/registration.h"

#include "protocols/kv/client.h"
#include "protocols/kv/membership.h"
#include "protocols/kv/registration.h"
#include "protocols/paxos/multi/explain.h"
#include "protocols/paxos/multi/facts.h"
#include "protocols/paxos/multi/operator.h"
#include "protocols/paxos/multi/properties/all.h"
#include "protocols/paxos/multi/properties/probes.h"
#include "protocols/paxos/multi/server.h"
#include "protocols/paxos/multi/state_layout.h"
#include "protocols/paxos/multi/tell.h"
#include "protocols/paxos/multi/truth.h"
#include "sim/base/quirks/protocols.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/codec_model.h"
#include "sim/scenario/monotonic_check.h"
#include "sim/scenario/mutants.h"
#include "sim/scenario/probes.h"
#include "sim/scenario/properties.h"
#include "sim/scenario/quorum_check.h"
#include "sim/scenario/work_checks.h"
#include "sim/story/story.h"

namespace ordain::multi_paxos {
namespace {

std::shared_ptr<const Table<Change>> change_table() {
  static const auto table =
      Table<Change>("change")
          .field("at", &Change::at, "when the change is proposed, by each server's local clock")
          .no_time_scale()
          .required()
          .field("members", &Change::members, "the members of the new configuration")
          .required()
          .share();
  return table;
}

std::shared_ptr<const Table<SnapshotConfig>> snapshot_table() {
  static const auto table =
      Table<SnapshotConfig>("snapshot")
          .field("every", &SnapshotConfig::every,
                 "number of executed slots between snapshots; 0: no snapshots")
          .at_most(1'000'000'000)
          .varies_among("[5, 20]")
          .share();
  return table;
}

std::shared_ptr<const AnyTable> config_table() {
  return Table<Config>("multi_paxos")
      .range("election_timeout", &Config::election_low, &Config::election_high,
             "how long a server waits for a leader before it starts phase 1")
      .at_least(milliseconds(1))
      .field("heartbeat", &Config::heartbeat,
             "interval between a leader's heartbeats and retransmissions")
      .at_least(microseconds(100))
      .varies(100, 200)
      .field("max_batch", &Config::max_batch, "maximum number of slots per message")
      .at_least(1)
      .at_most(10'000)
      .varies_among("[1, 4]")
      .field("batch_delay", &Config::batch_delay,
             "how long a leader batches commands before it proposes them, and reads before it "
             "confirms them; 0: no batching delay")
      .at_least(Duration{})
      .field("pipeline", &Config::pipeline,
             "whether a leader proposes new slots while earlier ones are undecided")
      .varies()
      .field("inflight", &Config::inflight,
             "maximum number of slots proposed but not yet executed; a new configuration takes "
             "effect this many slots after it is chosen (Paxos Made Simple's alpha, PMMC's WINDOW)")
      .at_least(1)
      .at_most(1'000'000)
      .object("snapshot", &Config::snapshot, snapshot_table(),
              "log compaction (PMMC, 4.2; Paxos Made Live, 5.5)")
      .field("reads", &Config::reads,
             "how reads are served: through the log, by a leader with a lease, by a leader that a "
             "quorum has confirmed, or by any replica with a read lease")
      .field("lease", &Config::lease,
             "how long an acceptor withholds promises from other proposers after it acknowledges a "
             "heartbeat")
      .at_least(milliseconds(1))
      .field("drift_bound_ppm", &Config::drift_bound_ppm,
             "for leases: the assumed bound on clock drift, in parts per million")
      .at_most(900'000)
      .field("members", &Config::members,
             "the members of the initial configuration; the other servers are non-voting replicas. "
             "Default: all servers")
      .objects("reconfigure", &Config::reconfigure, change_table(),
               "configuration changes, in order; replaced by `events`")
      .share();
}

const Config& config_of(const ClusterPlan& plan) { return plan.config_as<Config>(); }

bool names_a_stranger(const std::vector<NodeId>& members, const ClusterPlan& plan) {
  for (NodeId member : members) {
    if (member.value >= plan.servers) return true;
  }
  return false;
}

std::vector<Problem> check_config(const ClusterPlan& plan) {
  const Config& config = config_of(plan);
  std::vector<Problem> out;
  if (config.heartbeat >= config.election_low) {
    out.push_back({"/heartbeat",
                   "the heartbeat interval must be shorter than the minimum election timeout",
                   "below " + format_duration(config.election_low), ""});
  }
  if (config.leases() && config.lease <= config.heartbeat) {
    out.push_back({"/lease", "a lease must be longer than the heartbeat interval",
                   "above " + format_duration(config.heartbeat), ""});
  }
  if (config.story_reconfigures && !config.reconfigure.empty())
    out.push_back(kv::competing_schedule("reconfigure"));
  if (names_a_stranger(config.members, plan)) {
    out.push_back({"/members", "only servers can be members of a configuration", "servers", ""});
  }
  for (size_t i = 0; i < config.reconfigure.size(); ++i) {
    const std::vector<NodeId>& members = config.reconfigure[i].members;
    if (!members.empty() && !names_a_stranger(members, plan)) continue;
    out.push_back({"/reconfigure/" + std::to_string(i) + "/members",
                   "a configuration must have at least one member, and only servers", "servers",
                   ""});
  }
  return out;
}

std::vector<std::unique_ptr<NodeTable>> build(const ClusterPlan& plan) {
  Config config = config_of(plan);
  config.mutants = planted_mutants(mutants(), plan);
  config.machine_mutants = kv::planted_mutants(plan);
  config.stored_rules = plan.rules();
  std::vector<std::unique_ptr<NodeTable>> out;
  add_nodes<Server>(std::move(config), plan.servers, out);
  add_nodes<kv::Client>(kv::client_config(plan), plan.clients, out);
  if (!kv::member_requests(plan).empty()) add_nodes<Operator>(config_of(plan), 1, out);
  return out;
}

std::shared_ptr<const void> config_for_story(const ClusterPlan& plan) {
  Config config = config_of(plan);
  if (config.members.empty()) config.members = kv::initial_members(plan);
  for (const kv::MemberRequest& request : kv::member_requests(plan)) {
    if (request.change != kv::MemberChange::transfer) config.story_reconfigures = true;
  }
  return std::make_shared<const Config>(std::move(config));
}

void add_operator_actions(Protocol& protocol) {
  const auto add = [&](kv::MemberChange change, const char* about) {
    ActionSpec action = kv::member_action(change, about);
    action.why_unanswered = [](const ClusterPlan& plan, size_t call) {
      return kv::why_refused(plan, call, config_of(plan).members, 1);
    };
    if (change == kv::MemberChange::join) {
      action.starts_outside = [](const ClusterPlan& plan, NodeId server) {
        return kv::lacks_member(plan.config_as<Config>().members, server);
      };
    }
    add_action(protocol.actions, std::move(action));
  };
  add(kv::MemberChange::join, "adds a server, or a list of servers, to the configuration");
  add(kv::MemberChange::leave, "removes a server, or a list of servers, from the configuration");
  add(kv::MemberChange::transfer, "makes a server take over as the leader");
  protocol.config_for_story = config_for_story;
}

Setting setting_of(const ClusterPlan& plan) {
  const Config& config = config_of(plan);
  Setting out{
      plan.servers, config.inflight, NodeBits::of(config.members), {}, plan.servers + plan.clients};
  if (config.members.empty()) out.members = NodeBits::first(plan.servers);
  for (const Change& change : config.reconfigure) {
    out.changes.push_back(NodeBits::of(change.members));
  }
  out.rules = plan.rules();
  if (!plan.story || out.rules.has(quirk::healing_ignores_requested_members)) return out;
  for (const StoryEntry& entry : plan.story->entries) {
    const auto* request = std::any_cast<kv::MemberRequest>(&entry.call.argument);
    if (request != nullptr && request->change != kv::MemberChange::transfer)
      out.requested_changes += entry.repeats;
  }
  return out;
}

// Whether commands depend on time is the clients' doing, of whom mutants.cc does not know.
std::vector<MutantEntry> own_mutants() {
  std::vector<MutantEntry> out = mutant_entries(mutants(), "multi_paxos");
  for (size_t i = 0; i < out.size(); ++i) {
    if (mutants()[i].planting.asked != Mutant::restamp) continue;
    out[i].refuse = [refuse = out[i].refuse](const ClusterPlan& plan) {
      const std::string why = refuse(plan);
      if (!why.empty() || kv::client_config(plan).asks_timed()) return why;
      return std::string(
          "no command depends on time: set /clients/session_expiry, or workload to \"lock\" with "
          "a lease");
    };
  }
  return out;
}

// Each round may accept a slot again. A crash can prevent one truncation, and a slot that is in
// flight at a snapshot keeps the records after its own.
uint64_t most_journal_records(const Server& server, const ClusterPlan& plan) {
  const auto& config = plan.config_as<Config>();
  if (config.snapshot.every == 0) return UINT64_MAX;
  return 2 * (uint64_t{config.snapshot.every} + config.inflight) * server.promised.round;
}

std::string unfinished_change(const NodeStates& nodes, const ClusterPlan& plan) {
  size_t next = 1;
  for (const auto& server : nodes.running<Server>())
    next = std::max(next, server.state.configurations.size());
  if (next > plan.config_as<Config>().reconfigure.size()) return "";
  return "reconfiguration " + std::to_string(next);
}

// This costs less than the default, which searches the state's fields.
std::string_view role_of_server(const NodeTable& table, uint32_t slot) {
  const auto* server = state_as<Server>(table, slot);
  return server == nullptr ? "" : enum_name(server->role);
}

// A server learns its last life from a quorum of the configuration that it knows. After a
// reconfiguration, that quorum may have missed the life, so only fixed members are checked.
std::optional<uint64_t> life_among_fixed_members(const Rejoined& fact, NodeId /*server*/,
                                                 const ClusterPlan& plan) {
  if (plan.story || !config_of(plan).reconfigure.empty()) return std::nullopt;
  return fact.life;
}

void add_fact_checks(Protocol& multi) {
  // An acceptor reports no new promise for a ballot that it has recovered or rejoined with.
  add_quorum_check(multi,
                   {.name = "elected_by_promises",
                    .about = "each promise that a leader has counted was made for its ballot",
                    .needs_simulator = true},
                   &Elected::ballot, &Promised::ballot, &Recovered::ballot, &Rejoined::ballot)
      .of([](const Elected& fact) { return RequiredQuorum::all_of(fact.voters); });
  add_monotonic_check(multi,
                      {.name = "ballot_increases",
                       .about = "a server never reuses a ballot, unless it has lost its disk",
                       .needs_simulator = true},
                      &ScoutSpawned::round)
      .strictly();
  add_monotonic_check(
      multi,
      {.name = "life_increases",
       .about = "while the members are fixed, a server rejoins with a higher life each time",
       .needs_simulator = true},
      life_among_fixed_members)
      .strictly()
      .despite_disk_loss();
}

// Only their times are judged.
std::vector<ScriptedStep> scripted_changes(const ClusterPlan& plan, const std::vector<FactEvent>&) {
  std::vector<ScriptedStep> out;
  for (const Change& change : config_of(plan).reconfigure)
    out.push_back({"/reconfigure/" + std::to_string(out.size()), "change", Time{} + change.at, ""});
  return out;
}

}  // namespace

void register_protocol(Registry& registry) {
  Protocol multi;
  multi.name = "multi_paxos";
  multi.about =
      "Multi-Paxos: a leader runs phase 1 once for all slots and phase 2 for each slot. Replicas "
      "execute the chosen commands in order.";
  multi.paper =
      "van Renesse and Altinbuken, Paxos Made Moderately Complex, 2015; Lamport, Paxos Made "
      "Simple, 2001; Chandra, Griesemer and Redstone, Paxos Made Live, 2007";
  multi.config = config_table();
  multi.cluster_settings = {"reads", "members", "reconfigure"};
  multi.shrinkable = {{"/reconfigure", true}, {"/snapshot/every"}, {"/max_batch"}};
  add_properties(properties(), setting_of, multi.properties);
  add_fact_checks(multi);
  multi.truth = [](const ClusterPlan& plan, Statements&) -> TruthRule {
    return ChosenSlots(setting_of(plan));
  };
  multi.mutants = own_mutants();
  kv::add_machine(multi, "multi_paxos");
  add_operator_actions(multi);
  kv::declare_executed(multi, kFactType<Applied>);
  add_admin_check(multi, unfinished_change, CheckedWhen::on_request);
  add_idle_check(multi, is_message_of<Heartbeat, HeartbeatReply>, CheckedWhen::on_request);
  add_log_bound<Server>(multi, Server::Area::journal, most_journal_records,
                        CheckedWhen::on_request);
  add_response_check(multi);
  add_probes(probes(), multi.properties);
  multi.facts =
      fact_types<ScoutSpawned, Promised, PromiseWithheld, Elected, Preempted, Proposed, GapFilled,
                 Accepted, Chosen, Applied, CaughtUp, SnapshotTaken, SnapshotInstalled, ReadServed,
                 ReadConfirmed, ReadByReplica, LeaseAcquired, Reconfigured, Retired, Recovered,
                 DiskLost, Rejoined, Resigned>();
  multi.declare_reporters(ReportedBy::servers, multi.facts);
  multi.field_meanings = {{"key", FieldMeaning::key},
                          {"value", FieldMeaning::hash},
                          {"state_hash", FieldMeaning::hash}};
  multi.max_servers = kMaxServers;
  multi.build = build;
  multi.key_facts = fact_types<Chosen, Elected, Reconfigured, DiskLost, Preempted>();
  multi.check_config = check_config;
  multi.scripted_steps.judge = scripted_changes;
  multi.leading_roles = {"leader"};
  multi.tell = tell;
  multi.explain = explain;
  multi.role_of = role_of_server;
  multi.state_layouts = {server_layout()};
  multi.declare_leader(&Elected::ballot);
  multi.tolerates = Tolerance::everything();
  multi.adjust_tolerance = [](const ClusterPlan& plan, Tolerance& tolerance) {
    const auto& config = plan.config_as<Config>();
    if (config.leases()) tolerance.clock_drift = false;
    // A minority of the servers can be a majority of the members.
    if (config.reconfigures() || !config.members.empty()) tolerance.bit_rot = false;
  };
  registry.add(std::move(multi));
}

}  // namespace ordain::multi_paxos
