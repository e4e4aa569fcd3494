#include "protocols/pbft/fact_checks.h"

#include "protocols/pbft/config.h"
#include "protocols/pbft/facts.h"

namespace ordain::bundled_pbft {
namespace {

struct OrderedRequest {
  uint64_t view = 0;
  uint64_t sequence = 0;
  uint64_t digest = 0;
  friend auto operator<=>(const OrderedRequest&, const OrderedRequest&) = default;
  BOOST_DESCRIBE_CLASS(OrderedRequest, (), (view, sequence, digest), (), ())
};

template <class F>
OrderedRequest ordered_request(const F& fact) {
  return {fact.view, fact.sequence, fact.digest};
}

template <class F>
RequiredQuorum replica_quorum(const F& /*fact*/, NodeId /*replica*/, const ClusterPlan& plan) {
  return {quorum_size(plan.servers), NodeBits::first(plan.servers)};
}

// Nobody asks for the first view.
RequiredQuorum view_quorum(const BecamePrimary& fact, NodeId replica, const ClusterPlan& plan) {
  return fact.view == 0 ? RequiredQuorum{} : replica_quorum(fact, replica, plan);
}

void add_counter_checks(Protocol& protocol) {
  add_monotonic_check(protocol,
                      {.name = "view_monotonic",
                       .about = "an honest replica never returns to an earlier view",
                       .needs_simulator = true},
                      &ViewChangeStarted::view, &BecamePrimary::view, &BecameBackup::view);
  add_monotonic_check(protocol,
                      {.name = "checkpoint_increases",
                       .about = "an honest replica's stable checkpoint only advances",
                       .needs_simulator = true},
                      &CheckpointStable::sequence)
      .strictly();
  add_monotonic_check(protocol,
                      {.name = "executed_in_order",
                       .about = "between restarts, an honest replica executes increasing numbers",
                       .needs_simulator = true},
                      &Executed::sequence)
      .strictly()
      .until_restart();
}

}  // namespace

// Prepared has no such check: after a crash within enter_view(), a replica may sign a Prepare for a
// request that it never reported as accepted.
void add_fact_checks(Protocol& protocol) {
  add_counter_checks(protocol);
  add_quorum_check(protocol,
                   {.name = "commit_certificate",
                    .about = "a committed request has prepared at a quorum, Byzantine or honest",
                    .needs_simulator = true},
                   &ordered_request<Committed>, &ordered_request<Prepared>)
      .of(&replica_quorum<Committed>);
  add_quorum_check(protocol,
                   {.name = "checkpoint_quorum",
                    .about = "a checkpoint is stable only after a quorum has taken it",
                    .needs_simulator = true},
                   &CheckpointStable::sequence, &CheckpointTaken::sequence)
      .of(&replica_quorum<CheckpointStable>);
  add_quorum_check(
      protocol,
      {.name = "view_quorum",
       .about = "an honest primary starts its view only after a quorum has asked for it",
       .needs_simulator = true},
      &BecamePrimary::view, &ViewChangeStarted::view)
      .of(view_quorum);
}

}  // namespace ordain::bundled_pbft
