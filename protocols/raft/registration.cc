#include "protocols/raft/registration.h"

#include <algorithm>

#include "protocols/kv/client.h"
#include "protocols/kv/registration.h"
#include "protocols/raft/actions.h"
#include "protocols/raft/facts.h"
#include "protocols/raft/operator.h"
#include "protocols/raft/properties/all.h"
#include "protocols/raft/properties/probes.h"
#include "protocols/raft/server.h"
#include "protocols/raft/state_layout.h"
#include "protocols/raft/submitter.h"
#include "protocols/raft/tell.h"
#include "protocols/raft/truth.h"
#include "sim/base/quirks/simulator.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/codec_model.h"
#include "sim/scenario/monotonic_check.h"
#include "sim/scenario/mutants.h"
#include "sim/scenario/probes.h"
#include "sim/scenario/properties.h"
#include "sim/scenario/quorum_check.h"
#include "sim/scenario/work_checks.h"

namespace ordain::raft {
namespace {

std::shared_ptr<const Table<SnapshotConfig>> snapshot_table() {
  return Table<SnapshotConfig>("raft_snapshot")
      .field("every", &SnapshotConfig::every,
             "number of applied entries between snapshots; 0: no snapshots")
      .at_most(1'000'000'000)
      .varies_among("[5, 20]")
      .field("chunk", &SnapshotConfig::chunk,
             "number of keys and sessions per InstallSnapshot chunk")
      .at_least(1)
      .at_most(1'000'000)
      .varies_among("[2]")
      .share();
}

std::shared_ptr<const Table<MembershipConfig>> membership_table() {
  return Table<MembershipConfig>("raft_membership")
      .field("rule", &MembershipConfig::rule,
             "how membership changes: one server at a time (thesis, 4.1) or by joint consensus "
             "(section 6)")
      .field("voters", &MembershipConfig::voters,
             "the initial voters; the other servers are spares. Default: all servers")
      .field("fewest", &MembershipConfig::fewest,
             "minimum number of voters; a change that leaves fewer is rejected")
      .at_least(1)
      .field("catch_up", &MembershipConfig::catch_up,
             "whether new servers catch up on the log before they become voters (thesis, 4.2.1)")
      .field("strict", &MembershipConfig::strict,
             "whether a change is rejected unless a quorum of the new configuration is responsive")
      .field("identity", &MembershipConfig::identity,
             "whether servers record their identity on disk, so that a server with a wiped disk "
             "does not rejoin")
      .share();
}

std::shared_ptr<const Table<AdminStep>> admin_table() {
  static const auto table =
      Table<AdminStep>("admin step")
          .field("ask", &AdminStep::command, "the command to request")
          .required()
          .field("servers", &AdminStep::servers,
                 "the servers that the command applies to; default: a random server each time")
          .range("after", &AdminStep::after_low, &AdminStep::after_high,
                 "delay after the previous step completes, or after the start of the run")
          .no_time_scale()
          .at_least(Duration{})
          .field("times", &AdminStep::times, "number of repetitions; 0: repeat forever")
          .field("attempts", &AdminStep::attempts,
                 "attempts per server before the step is abandoned; the operator tries the servers "
                 "in turn, every 300ms")
          .at_least(1)
          .field(
              "wait", &AdminStep::wait,
              "whether the next step waits for this one to complete; false: the requests overlap")
          .share();
  return table;
}

std::shared_ptr<const Table<ScriptedRequest>> request_table() {
  static const auto table =
      Table<ScriptedRequest>("client request")
          .field("at", &ScriptedRequest::at, "when the request is sent, within \"duration\"")
          .no_time_scale()
          .at_least(Duration{})
          .required()
          .field("to", &ScriptedRequest::to, "the server that receives it first")
          .required()
          .field("value", &ScriptedRequest::value, "the value to write to key 0")
          .required()
          .field("timeout", &ScriptedRequest::timeout,
                 "time after which the request is recorded as indeterminate")
          .no_time_scale()
          .at_least(milliseconds(1))
          .share();
  return table;
}

std::shared_ptr<const Table<Demand>> demand_table() {
  static const auto table =
      Table<Demand>("demand")
          .field("max_outage", &Demand::max_outage,
                 "maximum time without a response while operations are pending (property "
                 "`available`); 0: no limit")
          .no_time_scale()
          .at_least(Duration{})
          .field("max_leaders", &Demand::max_leaders,
                 "maximum number of leaders elected (property `leader_stable`); 0: no limit")
          .share();
  return table;
}

std::shared_ptr<const AnyTable> config_table() {
  return Table<Config>("raft")
      .range("election_timeout", &Config::election_low, &Config::election_high,
             "how long a follower waits for a leader before it becomes a candidate (section 5.2)")
      .at_least(milliseconds(1))
      .field("heartbeat", &Config::heartbeat, "interval between a leader's heartbeats (5.2)")
      .at_least(microseconds(100))
      .varies(100, 200)
      .field("max_batch", &Config::max_batch, "maximum number of entries per AppendEntries")
      .at_least(1)
      .at_most(10'000)
      .varies_among("[1, 4]")
      .field("pipeline", &Config::pipeline,
             "whether a leader sends more entries before a follower has replied (thesis, 10.2.1)")
      .varies()
      .field("inflight", &Config::inflight,
             "with pipelining: maximum number of unacknowledged entries per follower")
      .at_least(1)
      .at_most(1'000'000)
      .field("no_op", &Config::no_op, "whether a new leader appends a no-op entry (section 8)")
      .object("snapshot", &Config::snapshot, snapshot_table(),
              "log compaction (section 7; thesis, chapter 5)")
      .object("membership", &Config::membership, membership_table(),
              "the initial voters and the rules for membership changes (section 6; thesis, chapter "
              "4); request changes in \"events\"")
      .field("batch_delay", &Config::batch_delay,
             "how long a leader batches commands before it sends them; 0: no batching delay")
      .at_least(Duration{})
      .field("pre_vote", &Config::pre_vote,
             "whether a server runs a PreVote round before it becomes a candidate (thesis, 9.6)")
      .varies()
      .field("check_quorum", &Config::check_quorum,
             "whether a leader steps down if no quorum replies within the maximum election timeout "
             "(thesis, 6.2)")
      .varies()
      .field("check_disk", &Config::check_disk,
             "whether a leader steps down if its disk completes no write within the maximum "
             "election timeout (Huang et al., Gray Failure, 2017)")
      .field("stickiness", &Config::stickiness,
             "whether a server ignores RequestVote while it has a current leader (thesis, 4.2.3)")
      .field(
          "reads", &Config::reads,
          "how reads are served: as log entries, by ReadIndex (thesis, 6.4) or by leases (6.4.1)")
      .field("follower_reads", &Config::follower_reads,
             "whether followers also serve reads, using the leader's read index (thesis, 6.4)")
      .field("clock_drift_ppm", &Config::clock_drift_ppm,
             "for leases: the assumed bound on clock drift, in parts per million")
      .at_least(int64_t{0})
      .at_most(900'000)
      .object("demand", &Config::demand, demand_table(),
              "availability requirements that are checked during the safety phase")
      .objects("admin", &Config::admin, admin_table(),
               "requests that an operator (an extra node after the clients) sends to the leader, "
               "in order, retrying each until it completes; replaced by `events`, except for "
               "random schedules")
      .objects("requests", &Config::requests, request_table(),
               "writes that an extra client sends; each follows one redirect and is not retried; "
               "replaced by `events`")
      .share();
}

const Config& config_of(const ClusterPlan& plan) { return plan.config_as<Config>(); }

std::vector<ScriptedStep> scripted_steps(const ClusterPlan& plan,
                                         const std::vector<FactEvent>& facts) {
  const std::vector<AdminStep>& steps = config_of(plan).admin;
  std::vector<ScriptedStep> out;
  Time earliest;
  for (std::string& why_idle : why_steps_were_idle(steps, facts)) {
    const AdminStep& step = steps[out.size()];
    earliest = earliest + step.after_low;
    out.push_back({"/admin/" + std::to_string(out.size()),
                   std::string(enum_name(step.command)) + " step", earliest, std::move(why_idle)});
  }
  const std::vector<ScriptedRequest>& requests = config_of(plan).requests;
  for (size_t i = 0; i < requests.size(); ++i)  // each is sent when its time comes
    out.push_back({"/requests/" + std::to_string(i), "request", Time{} + requests[i].at, ""});
  return out;
}

void check_admin(const ClusterPlan& plan, std::vector<Problem>& problems) {
  const Config& config = config_of(plan);
  if (!config.admin.empty() && config.admin.back().in_story) {
    if (!config.admin.front().in_story) problems.push_back(kv::competing_schedule("admin"));
    return;
  }
  for (size_t i = 0; i < config.admin.size(); ++i) {
    const AdminStep& step = config.admin[i];
    const std::string place = "/admin/" + std::to_string(i) + "/servers";
    for (NodeId server : step.servers) {
      if (server.value < plan.servers) continue;
      problems.push_back({place, "an admin command can name only servers",
                          "n1 to n" + std::to_string(plan.servers), ""});
    }
    if (step.command == AdminCommand::transfer && step.servers.size() > 1) {
      problems.push_back(
          {place, "a leadership transfer has only one target", "one server, or none", ""});
    }
  }
}

void check_requests(const ClusterPlan& plan, std::vector<Problem>& problems) {
  const std::vector<ScriptedRequest>& requests = config_of(plan).requests;
  if (requests.empty()) return;
  const kv::ClientConfig clients = kv::client_config(plan);
  if (clients.service != kv::Service::registers || clients.uses_transactions()) {
    problems.push_back({"/requests", "this workload has no plain writes to request",
                        "the workload kv without transactions, or register", ""});
  }
  for (size_t i = 0; i < requests.size(); ++i) {
    if (requests[i].to.value < plan.servers) continue;
    problems.push_back({"/requests/" + std::to_string(i) + "/to",
                        "a request can go only to a server",
                        "n1 to n" + std::to_string(plan.servers), ""});
  }
}

void check_membership(const ClusterPlan& plan, std::vector<Problem>& problems) {
  const MembershipConfig& membership = config_of(plan).membership;
  for (NodeId server : membership.voters) {
    if (server.value < plan.servers) continue;
    problems.push_back({"/membership/voters", "only servers can be voters",
                        "n1 to n" + std::to_string(plan.servers), ""});
  }
  const bool changes =
      std::any_of(config_of(plan).admin.begin(), config_of(plan).admin.end(),
                  [](const AdminStep& step) { return step.command != AdminCommand::transfer; });
  if ((changes || !membership.voters.empty()) && plan.servers > 64) {
    problems.push_back(
        {"/membership", "membership changes support at most 64 servers", "64 nodes or fewer", ""});
  }
}

void check_reads(const Config& config, std::vector<Problem>& problems) {
  if (config.reads == Reads::lease && !config.stickiness) {
    problems.push_back(
        {"/stickiness",
         "leases require that followers do not vote while they have a current leader",
         "true, with \"reads\": \"lease\"", ""});
  }
  if (config.reads != Reads::log && !config.no_op) {
    problems.push_back({"/no_op",
                        "a leader serves reads only after it has committed an entry of its own "
                        "term, which may never happen without a no-op",
                        "true, unless \"reads\" is \"log\"", ""});
  }
  if (config.follower_reads && config.reads == Reads::log) {
    problems.push_back({"/follower_reads", "followers cannot serve reads that go through the log",
                        "true with \"reads\": \"read_index\" or \"lease\"", ""});
  }
}

std::vector<Problem> check_config(const ClusterPlan& plan) {
  const Config& config = config_of(plan);
  std::vector<Problem> problems;
  if (config.heartbeat >= config.election_low) {
    problems.push_back({"/heartbeat",
                        "the heartbeat interval must be shorter than the minimum election timeout",
                        "below " + format_duration(config.election_low), ""});
  }
  const bool is_idle = plan.clients > 0 && !kv::client_config(plan).checks_liveness &&
                       !plan.rules().has(quirk::liveness_without_requests);
  if (is_idle && !config.no_op) {
    problems.push_back({"/no_op",
                        "without a no-op, only a request commits entries of earlier terms",
                        "true, unless the clients have \"liveness_requests\"", ""});
  }
  check_reads(config, problems);
  check_admin(plan, problems);
  check_requests(plan, problems);
  check_membership(plan, problems);
  return problems;
}

// Everything else treats servers alike: what a server knows of the others is a set, or by number.
std::string servers_differ(const ClusterPlan& plan) {
  const Config& config = config_of(plan);
  if (plan.clients > 0) return "clients try servers in numerical order";
  if (!config.requests.empty()) return "requests name specific servers";
  if (!config.admin.empty() || !config.membership.voters.empty()) {
    return "membership changes name specific servers";
  }
  if (planted_mutants(mutants(), plan).has(Mutant::prevote_mixed)) {
    return "prevote_mixed affects only odd-numbered servers";
  }
  return "";
}

// The operator and the submitter come last, if the configuration has work for them.
std::vector<std::unique_ptr<NodeTable>> build(const ClusterPlan& plan) {
  Config config = config_of(plan);
  config.mutants = planted_mutants(mutants(), plan);
  config.machine_mutants = kv::planted_mutants(plan);
  config.stored_rules = plan.rules();
  const OperatorConfig schedule = operator_config(config, plan.servers, plan.rules());
  kv::ClientConfig clients = kv::client_config(plan);
  clients.checks_every_server = config.follower_reads;
  const SubmitterConfig script{config.requests, clients.write};
  std::vector<std::unique_ptr<NodeTable>> out;
  add_nodes<Server>(std::move(config), plan.servers, out);
  add_nodes<kv::Client>(clients, plan.clients, out);
  add_nodes<Operator>(schedule, schedule.steps.empty() ? 0 : 1, out);
  add_nodes<Submitter>(script, script.requests.empty() ? 0 : 1, out);
  // A story's operator must be the last node.
  if (!script.requests.empty() && !kv::member_requests(plan).empty())
    std::swap(out.back(), out[out.size() - 2]);
  return out;
}

Setting setting_of(const ClusterPlan& plan) {
  return {plan.servers, std::static_pointer_cast<const Config>(plan.config), plan.rules(),
          is_playground(plan)};
}

bool is_heartbeat(const Payload& message) {
  if (message.is<AppendEntries>()) return message.as<AppendEntries>().entries.empty();
  return message.is<AppendEntriesReply>() && message.as<AppendEntriesReply>().success;
}

// A leader may postpone compaction for a follower that was behind (snapshot.cc).
uint64_t most_log_records(const Server& server, const ClusterPlan& plan) {
  uint64_t most = config_of(plan).snapshot.every;
  if (most == 0) return UINT64_MAX;
  for (const Progress& follower : server.progress) most = std::max(most, follower.log_allowance);
  return most;
}

struct Candidacy {
  uint64_t term = 0;
  NodeId candidate;
  friend auto operator<=>(const Candidacy&, const Candidacy&) = default;
  BOOST_DESCRIBE_CLASS(Candidacy, (), (term, candidate), (), ())
};

void add_fact_checks(Protocol& raft) {
  const auto won = [](const Elected& fact, NodeId leader, const ClusterPlan& /*plan*/) {
    return Candidacy{fact.term, leader};
  };
  const auto voted = [](const Voted& fact) { return Candidacy{fact.term, fact.candidate}; };
  add_quorum_check(
      raft,
      {.name = "elected_by_votes",
       .about = "each vote that a leader has counted was cast for it in its term (5.2)",
       .needs_simulator = true},
      won, voted)
      .of([](const Elected& fact) { return RequiredQuorum::all_of(fact.voters); });
  add_monotonic_check(raft,
                      {.name = "applied_increases",
                       .about = "lastApplied only increases, except at a restart (Figure 2)",
                       .needs_simulator = true},
                      &Applied::index, &SnapshotInstalled::index, &SnapshotLoaded::index)
      .strictly()
      .until_restart();
}

}  // namespace

void register_protocol(Registry& registry) {
  Protocol raft;
  raft.name = "raft";
  raft.about =
      "Raft: an elected leader replicates a log of commands, and every server applies the "
      "committed entries in order.";
  raft.paper =
      "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (Extended "
      "Version), 2014";
  raft.config = config_table();
  raft.cluster_settings = {"membership", "reads", "follower_reads", "demand", "admin", "requests"};
  raft.shrinkable = {{"/admin", true},    {"/requests", true}, {"/snapshot/every"},
                     {"/snapshot/chunk"}, {"/max_batch"},      {"/membership/voters"}};
  add_properties(properties(), setting_of, raft.properties);
  add_fact_checks(raft);
  raft.truth = committed_entries;
  raft.servers_differ = servers_differ;
  raft.mutants = mutant_entries(mutants(), "raft");
  kv::add_machine(raft, "raft");
  add_operator_actions(raft);
  kv::declare_executed(raft, kFactType<Applied>);
  add_idle_check(raft, is_heartbeat, CheckedWhen::on_request);
  add_log_bound<Server>(raft, Server::Area::log, most_log_records, CheckedWhen::on_request);
  add_response_check(raft);
  add_probes(probes(), raft.properties);
  raft.facts = fact_types<TermAdvanced, BecameCandidate, AskedForPreVotes, PreVoteGranted, Voted,
                          VoteRefused, Elected, SteppedDown, Appended, Truncated, BackedOff,
                          Matched, Committed, Applied, ReadServed, LeaseHeld, Recovered, Halted,
                          AdminAsked, AdminEnded, TransferBegan, HandedOver, TransferGivenUp,
                          SnapshotTaken, SnapshotInstalled, SnapshotLoaded, ConfigAppended,
                          Configured, ConfigCommitted, CaughtUp, AdminResumed, LeaderYielded>();
  raft.declare_reporters(ReportedBy::servers, raft.facts);
  // Aimed faults choose among `facts`, so listing this one there would change the runs of seeds.
  raft.declare_reporters(ReportedBy::servers, fact_types<ChangeBegan>());
  raft.declare_reporters(ReportedBy::clients, fact_types<AdminAsked, AdminEnded, AdminResumed>());
  raft.field_meanings = {{"key", FieldMeaning::key},
                         {"prefix_hash", FieldMeaning::hash},
                         {"state_hash", FieldMeaning::hash}};
  raft.max_servers = kMaxServers;
  raft.build = build;
  raft.key_facts = fact_types<Committed, Elected, Halted, ConfigCommitted, SteppedDown, Truncated,
                              SnapshotInstalled>();
  raft.role_of = [](const NodeTable& table, uint32_t slot) -> std::string_view {
    const auto* server = state_as<Server>(table, slot);
    if (server == nullptr) return "";
    if (server->halted) return "halted";
    return server->role == Role::pre_candidate ? "pre-candidate" : enum_name(server->role);
  };
  raft.check_config = check_config;
  raft.scripted_steps = {
      fact_types<AdminAsked, AdminEnded, AdminResumed, Elected, ConfigAppended>(), scripted_steps};
  raft.leading_roles = {"leader"};
  raft.tell = tell;
  raft.state_layouts = {server_layout()};
  raft.tell_with_mutants = tell_with_mutants;
  raft.explain = explain;
  raft.declare_milestones<Elected, Halted, ConfigCommitted>();
  raft.declare_leader(&Elected::term);
  raft.tolerates = Tolerance::everything();
  raft.adjust_tolerance = [](const ClusterPlan& plan, Tolerance& tolerance) {
    const Config& config = config_of(plan);
    if (config.reads == Reads::lease) tolerance.clock_drift = false;
    // A minority of the servers can be a majority of the voters.
    if (!config.admin.empty() || !config.membership.voters.empty()) tolerance.bit_rot = false;
  };
  registry.add(std::move(raft));
}

}  // namespace ordain::raft
