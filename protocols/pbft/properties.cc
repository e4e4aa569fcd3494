#include "protocols/pbft/properties.h"

#include <ordain/property.h>

#include "protocols/pbft/config.h"
#include "protocols/pbft/facts.h"
#include "protocols/pbft/request_names.h"

namespace ordain::bundled_pbft {
namespace {

// A replica's report that a sequence number has this digest.
struct Claim {
  NodeId replica;
  uint64_t view = 0;
  uint64_t digest = 0;
  BOOST_DESCRIBE_CLASS(Claim, (), (replica, view, digest), (), ())
};
using Claims = std::map<uint64_t, std::vector<Claim>>;  // by sequence number

template <class F>
Claim claim_of(const F& fact, const FactEvent& at) {
  return {at.node, fact.view, fact.digest};
}

// Returns `n2 prepared "put k0 = 7" in view 0`.
std::string claim_text(const Claim& claim, const char* verb, const RequestNames& requests) {
  return name_of(claim.replica) + " " + verb + " " + requests.of(claim.digest) + " in view " +
         std::to_string(claim.view);
}

std::string conflict_text(uint64_t sequence, const std::string& first, const std::string& second) {
  return "as number " + std::to_string(sequence) + ", " + first + ", but " + second;
}

std::string conflict_text(uint64_t sequence, const char* verb, const Claim& a, const Claim& b,
                          const RequestNames& requests) {
  return conflict_text(sequence, claim_text(a, verb, requests), claim_text(b, verb, requests));
}

struct Validity : Hears<Validity, PrePrepared> {
  static constexpr PropertyText kText{
      "validity", "an honest replica accepts only null requests and those that a client has made"};

  bool wants_operations() const override { return true; }
  void on_operation(const OpRecord& record, Report& /*report*/) override {
    if (record.op.phase != OpPhase::invoke) return;
    invoked.insert(operation_digest(record.client, record.op.number, record.op));
  }
  void on(const PrePrepared& fact, const FactEvent& at, Report& report) {
    if (fact.digest == kNullDigest || invoked.contains(fact.operation)) return;
    const std::string accepted = name_of(at.node) + " accepted request " +
                                 digest_name(fact.digest) + " in view " + std::to_string(fact.view);
    report.violated(name(), conflict_text(fact.sequence, accepted, "no client has made it"), at);
  }

  std::set<uint64_t> invoked;
  BOOST_DESCRIBE_CLASS(Validity, (), (invoked), (), ())
};

struct AcceptOnce : NamesRequests<AcceptOnce, PrePrepared> {
  static constexpr PropertyText kText{
      "accept_once", "an honest replica accepts one request for each view and sequence number"};

  explicit AcceptOnce(const ClusterPlan& plan) : requests(plan) {}

  void on(const PrePrepared& fact, const FactEvent& at, Report& report) {
    const Claim now = claim_of(fact, at);
    for (const Claim& old : accepted[fact.sequence]) {
      if (old.replica != now.replica || old.view != now.view || old.digest == now.digest) continue;
      report.violated(name(), conflict_text(fact.sequence, "accepted", old, now, requests), at);
    }
    accepted[fact.sequence].push_back(now);
  }

  Claims accepted;
  RequestNames requests;
  BOOST_DESCRIBE_CLASS(AcceptOnce, (), (accepted, requests), (), ())
};

struct PreparedAgreement : NamesRequests<PreparedAgreement, Prepared> {
  static constexpr PropertyText kText{
      "prepared_agreement",
      "within a view, honest replicas prepare the same request for each sequence number"};

  explicit PreparedAgreement(const ClusterPlan& plan) : requests(plan) {}

  void on(const Prepared& fact, const FactEvent& at, Report& report) {
    const Claim now = claim_of(fact, at);
    for (const Claim& old : prepared[fact.sequence]) {
      if (old.view != now.view || old.digest == now.digest) continue;
      report.violated(name(), conflict_text(fact.sequence, "prepared", old, now, requests), at);
    }
    prepared[fact.sequence].push_back(now);
  }

  Claims prepared;
  RequestNames requests;
  BOOST_DESCRIBE_CLASS(PreparedAgreement, (), (prepared, requests), (), ())
};

// In the paper's terms, committed-local implies committed.
struct CommitQuorum : NamesRequests<CommitQuorum, Prepared, Committed> {
  static constexpr PropertyText kText{
      "commit_quorum", "a committed request has prepared at f + 1 or more honest replicas"};

  explicit CommitQuorum(const ClusterPlan& plan)
      : needed(max_faulty(plan.servers) + 1), requests(plan) {}

  void on(const Prepared& fact, const FactEvent& at, Report& /*report*/) {
    prepared[fact.sequence].push_back(claim_of(fact, at));
  }
  void on(const Committed& fact, const FactEvent& at, Report& report) {
    NodeBits replicas;
    for (const Claim& claim : prepared[fact.sequence]) {
      if (claim.view == fact.view && claim.digest == fact.digest) replicas.add(claim.replica);
    }
    if (replicas.count() >= needed) return;
    const std::string committed = claim_text(claim_of(fact, at), "committed", requests);
    const std::string shortage = "it had prepared at " + std::to_string(replicas.count()) +
                                 " of the " + std::to_string(needed) + " honest replicas needed";
    report.violated(name(), conflict_text(fact.sequence, committed, shortage), at);
  }

  uint32_t needed;
  Claims prepared;
  RequestNames requests;
  BOOST_DESCRIBE_CLASS(CommitQuorum, (), (needed, prepared, requests), (), ())
};

struct ViewsKeepCommits : NamesRequests<ViewsKeepCommits, PrePrepared, Committed> {
  static constexpr PropertyText kText{
      "views_keep_commits",
      "in later views, no honest replica accepts another request for a committed sequence number"};

  explicit ViewsKeepCommits(const ClusterPlan& plan) : requests(plan) {}

  void on(const PrePrepared& fact, const FactEvent& at, Report& report) {
    const Claim& now = accepted[fact.sequence].emplace_back(claim_of(fact, at));
    for (const Claim& old : committed[fact.sequence]) check(fact.sequence, old, now, at, report);
  }
  void on(const Committed& fact, const FactEvent& at, Report& report) {
    const Claim& now = committed[fact.sequence].emplace_back(claim_of(fact, at));
    for (const Claim& old : accepted[fact.sequence]) check(fact.sequence, now, old, at, report);
  }
  void check(uint64_t sequence, const Claim& commit, const Claim& accept, const FactEvent& at,
             Report& report) const {
    if (accept.view <= commit.view || accept.digest == commit.digest) return;
    const std::string reason = conflict_text(sequence, claim_text(commit, "committed", requests),
                                             claim_text(accept, "accepted", requests));
    report.violated(name(), reason, at);
  }

  Claims accepted;
  Claims committed;
  RequestNames requests;
  BOOST_DESCRIBE_CLASS(ViewsKeepCommits, (), (accepted, committed, requests), (), ())
};

struct Agreement : NamesRequests<Agreement, Committed> {
  static constexpr PropertyText kText{
      "agreement", "honest replicas commit the same request for each sequence number"};

  explicit Agreement(const ClusterPlan& plan) : requests(plan) {}

  void on(const Committed& fact, const FactEvent& at, Report& report) {
    const Claim now = claim_of(fact, at);
    const Claim& old = first.emplace(fact.sequence, now).first->second;
    if (old.digest == now.digest) return;
    report.violated(name(), conflict_text(fact.sequence, "committed", old, now, requests), at);
  }

  std::map<uint64_t, Claim> first;
  RequestNames requests;
  BOOST_DESCRIBE_CLASS(Agreement, (), (first, requests), (), ())
};

struct CheckpointAgreement : Hears<CheckpointAgreement, CheckpointTaken, StateFetched> {
  static constexpr PropertyText kText{"checkpoint_agreement",
                                      "honest replicas have the same state at each checkpoint"};

  void on(const CheckpointTaken& fact, const FactEvent& at, Report& report) {
    const Claim now{at.node, 0, fact.digest};
    const Claim& old = first.emplace(fact.sequence, now).first->second;
    if (old.digest == now.digest) return;
    const auto state = [](const Claim& claim) {
      return name_of(claim.replica) + " has state " + digest_name(claim.digest);
    };
    const std::string place = "at checkpoint " + std::to_string(fact.sequence);
    report.violated(name(), place + ", " + state(old) + ", but " + state(now), at);
  }
  void on(const StateFetched& fact, const FactEvent& at, Report& report) {
    on(CheckpointTaken{fact.sequence, fact.digest}, at, report);
  }

  std::map<uint64_t, Claim> first;
  BOOST_DESCRIBE_CLASS(CheckpointAgreement, (), (first), (), ())
};

}  // namespace

void add_safety_properties(Protocol& protocol) {
  add_property<Agreement>(protocol);
  add_property<Validity>(protocol);
  add_property<AcceptOnce>(protocol);
  add_property<PreparedAgreement>(protocol);
  add_property<CommitQuorum>(protocol);
  add_property<ViewsKeepCommits>(protocol);
  add_property<CheckpointAgreement>(protocol);
}

}  // namespace ordain::bundled_pbft
