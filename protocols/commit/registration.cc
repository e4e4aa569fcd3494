#include "protocols/commit/registration.h"

#include "protocols/commit/deadlock_summary.h"
#include "protocols/commit/explain.h"
#include "protocols/commit/facts.h"
#include "protocols/commit/incarnation_check.h"
#include "protocols/commit/messages.h"
#include "protocols/commit/properties/atomicity.h"
#include "protocols/commit/properties/goals.h"
#include "protocols/commit/properties/healing.h"
#include "protocols/commit/state_layout.h"
#include "protocols/commit/tell.h"
#include "sim/scenario/actions.h"
#include "sim/scenario/monotonic_check.h"
#include "sim/scenario/probes.h"
#include "sim/scenario/properties.h"

namespace ordain::commit {
namespace {

uint32_t all_sites(const ClusterPlan& plan) { return plan.servers; }

bool committed(const Fact& fact) { return fact.as<Decided>().outcome == Outcome::commit; }
bool aborted(const Fact& fact) { return fact.as<Decided>().outcome == Outcome::abort; }
bool distributed(const Fact& fact) { return fact.as<VotesRequested>().participants.count() > 1; }
bool way_given(const Fact& fact) {
  const Reason reason = fact.as<RolledBack>().reason;
  return reason == Reason::in_the_way || reason == Reason::deadlock;
}
bool refused_vote(const Fact& fact) {
  return fact.is<Voted>() && fact.as<Voted>().reason == Reason::refused;
}
bool prepared(const Fact& fact) { return fact.as<Recovered>().in_doubt > 0; }

std::vector<PropertyEntry> properties(uint32_t (*core)(const ClusterPlan&)) {
  std::vector<PropertyEntry> out;
  add_properties(property_rows<uint32_t, Agreement, Irrevocable, CommitValidity, AbortValidity,
                               Termination, LocksReleased>(),
                 all_sites, out);
  for (PropertyEntry& entry : kv::transaction_properties()) out.push_back(std::move(entry));
  for (const auto& row : property_rows<ClusterSize, FreshTransactionCommits, LockTablesEmpty>()) {
    out.push_back(
        {std::string(row.text.name), std::string(row.text.about), row.text.kind,
         [make = row.make, core](const ClusterPlan& plan) {
           return make({plan.servers, core(plan), kv::client_config(plan).liveness_keys > 0});
         },
         row.text.needs_simulator});
  }
  add_probes(
      {{"distributed", "a transaction spanned several sites", &kFactType<VotesRequested>,
        distributed},
       {"committed", "a site recorded that a transaction committed", &kFactType<Decided>,
        committed},
       {"aborted", "a site recorded that a transaction aborted", &kFactType<Decided>, aborted},
       {"gave_way", "a transaction was aborted to prevent or break a deadlock",
        &kFactType<RolledBack>, way_given},
       {"in_doubt", "a participant was in doubt", &kFactType<InDoubt>},
       {"recovered_prepared", "a site restarted with a transaction in doubt", &kFactType<Recovered>,
        prepared}},
      out);
  return out;
}

ActionSpec vote_no_action() {
  const auto read = [](ActionReader& in) {
    in.subject(in.argument());
    return std::any();
  };
  return {.name = "vote_no",
          .about = "makes a site vote no on its next transaction, unless it restarts first",
          .example = R"({"vote_no": "n2"})",
          .read = read,
          .performer = Performer::subject,
          .shows_effect = refused_vote,
          .without_effect = "had no vote to change; only the sites of a transaction's keys vote"};
}

}  // namespace

bool is_liveness_poll(const Payload& message) {
  if (message.is<kv::Request>()) return message.as<kv::Request>().command.session == kPollSession;
  return message.is<kv::Reply>() && message.as<kv::Reply>().result.status == kv::Status::confirm;
}

// Each site holds data that no other has.
Protocol family() { return family(all_sites); }

Protocol family(uint32_t (*core)(const ClusterPlan&)) {
  Protocol out;
  out.workloads = kv::transaction_workloads();
  add_action(out.actions, vote_no_action());
  out.properties = properties(core);
  out.facts = fact_types<WorkBegan, RolledBack, LockAwaited, VotesRequested, Voted, Suspected,
                         Decided, InDoubt, DoubtEnded, Recovered, Halted, LivenessCheckBegan,
                         FreshCommitted, LockListed>();
  out.declare_reporters(ReportedBy::servers, out.facts);
  out.declare_reporters(ReportedBy::clients, fact_types<LivenessCheckBegan, FreshCommitted>());
  out.field_meanings = {{"key", FieldMeaning::key}};
  out.max_servers = NodeBits::kMost;
  out.core = core;
  out.declare_blocked(&InDoubt::txn, &DoubtEnded::txn, &DoubtEnded::lasted);
  out.partitions_data = true;
  out.tolerates = Tolerance::everything();
  out.tolerates.bit_rot = false;                 // no other site has a copy
  out.stays_safe_under = {&Tolerance::bit_rot};  // the site halts
  out.leading_roles = {"coordinator"};
  out.tell = tell;
  out.explain = explain;
  out.state_layouts = {site_layout()};
  out.key_facts = fact_types<Decided, InDoubt, DoubtEnded, VotesRequested, Halted, Voted, Suspected,
                             RolledBack>();
  out.turns = fact_types<RolledBack, InDoubt, Halted>();
  out.summary = [] { return std::make_unique<DeadlockSummary>(); };
  return out;
}

void add_incarnation_check(Protocol& protocol) {
  add_monotonic_check(protocol,
                      {.name = "incarnation_increases",
                       .about = "each restart of a site has a higher incarnation number",
                       .needs_simulator = true},
                      &Recovered::incarnation)
      .strictly();
}

}  // namespace ordain::commit
