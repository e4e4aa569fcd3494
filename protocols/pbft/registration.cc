#include "protocols/pbft/registration.h"

#include "protocols/pbft/display.h"
#include "protocols/pbft/explain.h"
#include "protocols/pbft/fact_checks.h"
#include "protocols/pbft/properties.h"
#include "protocols/pbft/replica.h"

namespace ordain::bundled_pbft {
namespace {

struct MutantRow {
  Mutant mutant;
  const char* violates;
  const char* section;
  const char* about;
};

constexpr MutantRow kMutants[] = {
    {Mutant::unsigned_request, "validity", "4.2",
     "a replica does not verify the client's signature on a request"},
    {Mutant::second_pre_prepare, "accept_once", "4.2",
     "a backup accepts a second request for the same view and sequence number"},
    {Mutant::ignores_digest, "prepared_agreement", "4.2",
     "a replica counts prepares and commits without comparing their digests"},
    {Mutant::small_prepare_quorum, "prepared_agreement", "4.2",
     "a request prepares with the votes of f + 1 replicas"},
    {Mutant::quorum_2f_plus_1, "prepared_agreement", "3",
     "a quorum has 2f + 1 replicas even if there are more than 3f + 1"},
    {Mutant::no_commit_phase, "commit_quorum", "4.2",
     "a replica commits a request as soon as it has prepared"},
    {Mutant::small_commit_quorum, "commit_quorum", "4.2",
     "a request commits with the votes of f + 1 replicas"},
    {Mutant::volatile_log, "accept_once", "4.2",
     "a restarted replica forgets the pre-prepares that it has accepted"},
    {Mutant::unchecked_state, "checkpoint_agreement", "4.3",
     "a replica does not compare a fetched state with the checkpoint's digest"},
    {Mutant::omits_prepared, "views_keep_commits", "4.4",
     "a view-change message leaves out the prepared requests"},
    {Mutant::unchecked_certificate, "views_keep_commits", "4.4",
     "a replica does not verify the prepared certificates in a view-change message"},
    {Mutant::small_view_quorum, "views_keep_commits", "4.4",
     "a view begins with f + 1 view-change messages"},
    {Mutant::unchecked_new_view, "views_keep_commits", "4.4",
     "a backup does not recompute the pre-prepares of a new-view message"},
    {Mutant::oldest_view, "views_keep_commits", "4.4",
     "of two prepared certificates, a new view follows the older one"},
    {Mutant::no_null_requests, "operations_complete", "4.4",
     "a new view leaves the gaps between prepared requests unfilled"},
    {Mutant::no_new_view_timer, "operations_complete", "4.5.2",
     "a replica waits for the new primary without a timeout"}};

void add_mutants(Protocol& protocol) {
  for (const MutantRow& row : kMutants) {
    add_mutant(protocol, row.mutant, {.about = row.about, .violates = row.violates});
    MutantEntry& entry = protocol.mutants.back();
    entry.source = std::string("Castro and Liskov, section ") + row.section;
    entry.scenario = "scenarios/mutants/pbft/" + std::string(enum_name(row.mutant)) + ".json";
  }
}

Table<Config> settings() {
  Table<Config> table("pbft");
  table
      .field("checkpoint_period", &Config::checkpoint_period,
             "sequence numbers between checkpoints; the water marks are twice as far apart")
      .at_least(1)
      .at_most(128)
      .varies_among("[1, 2, 8]")
      .field("view_timeout", &Config::view_timeout,
             "how long a backup waits for a request to execute before it asks for the next view; "
             "doubles while views fail")
      .at_least(microseconds(1))
      .at_most(seconds(36'000))
      .varies(20, 200)
      .field("status_interval", &Config::status_interval,
             "time without progress after which a replica requests missing messages")
      .at_least(microseconds(1));
  return table;
}

std::string execution_phrase(const Executed& fact) {
  const std::string number = " as number " + std::to_string(fact.sequence);
  if (!fact.client.valid()) return "executes the null request" + number;
  return "executes a request of " + name_of(fact.client) + number;
}

void add_facts(Protocol& protocol) {
  add_fact<PrePrepared>(protocol);
  add_fact<Prepared>(protocol);
  add_fact<Committed>(protocol);
  add_fact(protocol, execution_phrase);
  add_fact<CheckpointTaken>(protocol);
  add_fact(protocol, [](const CheckpointStable& fact) {
    return "discards its log up to the stable checkpoint " + std::to_string(fact.sequence);
  });
  add_fact(protocol, [](const StateFetched& fact) {
    return "fetches checkpoint " + std::to_string(fact.sequence) + " from " + name_of(fact.source);
  });
  add_fact(protocol, [](const ViewChangeStarted& fact) {
    return "asks for view " + std::to_string(fact.view);
  });
  add_fact(protocol, [](const BecamePrimary& fact) {
    return "is the primary of view " + std::to_string(fact.view);
  });
  add_fact(protocol, [](const BecameBackup& fact) {
    return "enters view " + std::to_string(fact.view) + " as a backup of " + name_of(fact.primary);
  });
  protocol.declare_leader(&BecamePrimary::view);
  protocol.declare_milestones<BecamePrimary, StateFetched>();
  protocol.explain = explain;
  protocol.declare_reporters(ReportedBy::servers, protocol.facts);
  protocol.field_meanings = {{"digest", FieldMeaning::hash},
                             {"operation", FieldMeaning::hash},
                             {"key", FieldMeaning::key}};
  add_probe<BecameBackup>(protocol, "view_changed", "a backup enters a new view");
  add_probe<StateFetched>(protocol, "state_fetched", "a replica fetches a checkpoint's state");
}

}  // namespace

void register_protocol(Registry& registry) {
  Protocol protocol = make_protocol<Replica>(
      "pbft", "PBFT replicates a key-value store on 3f + 1 servers, of which f may lie.",
      settings());
  protocol.paper = "Castro and Liskov, Practical Byzantine Fault Tolerance, OSDI 1999";
  protocol.min_servers = 4;
  protocol.max_servers = NodeBits::kMost;
  protocol.core = [](const ClusterPlan& plan) { return quorum_size(plan.servers); };
  protocol.tolerates.byzantine = kFaultyReplicas;
  protocol.tolerates.max_down = MaxDown::kUnlimited;
  protocol.cluster_settings = {"checkpoint_period"};
  protocol.shrinkable = {{"/checkpoint_period"}};
  protocol.state_layouts = {
      {.has = "view_changes",
       .main = R"(^(role|view|last_executed|stable\.sequence|store\.values)\b)",
       .routine = "is_timer_running|timeouts",
       .items = {{"values", "k"}, {"log", "number "}}}};
  declare_log<Replica>(protocol, shown_log);
  add_safety_properties(protocol);
  add_fact_checks(protocol);
  kv::add_byzantine_clients(protocol, kv::FirstAttempt::leader);
  add_facts(protocol);
  add_mutants(protocol);
  protocol.registration.is_reviewed = false;  // like the other bundled systems
  registry.add(std::move(protocol));
}

}  // namespace ordain::bundled_pbft
