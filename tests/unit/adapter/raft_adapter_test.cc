// The Raft layer with a small Raft of its own: it must accept the correct one and find each bug.
#include <gtest/gtest.h>
#include <ordain/adapter.h>

#include <algorithm>

#include "sim/scenario/prepared_run.h"
#include "sim/scenario/scenario.h"

namespace ordain {
namespace {

using adapter::RaftRole;

BOOST_DEFINE_ENUM_CLASS(RaftBug, none, acknowledges_early, ignores_logs_in_votes, skips_restore,
                        trusts_late_rejections, trusts_late_acceptances)
struct SmallRaftConfig {
  RaftBug bug = RaftBug::none;
};

struct Rpc {
  enum class Kind : uint8_t { ask, grant, append, accept, reject };
  Kind kind = Kind::ask;
  uint64_t term = 0, index = 0, index_term = 0, commit = 0;
  std::vector<adapter::RaftEntry> entries{};
  std::optional<adapter::RaftSnapshot> image{};
  BOOST_DESCRIBE_CLASS(Rpc, (), (kind, term, index, index_term, commit, entries, image), (), ())
};

// Unlike libraft, it never blocks, and its followers commit entries before they are durable.
class SmallRaft : public adapter::RaftInstance {
 public:
  explicit SmallRaft(adapter::Env& environment) : RaftInstance(environment) {
    if (storage().snapshot) load(*storage().snapshot);
    wait();
  }
  adapter::RaftStatus status() override { return state_; }
  void propose(const std::string& command) override {
    append({state_.term, 0, command});
    env().sync([this, term = state_.term, index = storage().last_index()] {
      if (term == state_.term) accepted(env().self(), index);
    });
  }

  void on_timer(uint64_t /*key*/) override {
    if (state_.role == RaftRole::leader) {
      for (const auto& [peer, progress] : state_.progress) replicate(peer, progress.next_index);
      return env().set_timer(0, milliseconds(50));
    }
    enter(state_.term + 1, env().self());
    state_.role = RaftRole::candidate;
    const uint64_t last = storage().last_index();
    for (NodeId peer(0); peer.value < env().servers(); ++peer.value)
      send_when_durable(peer, {Rpc::Kind::ask, state_.term, last, storage().term_at(last)});
  }

  void on_message(NodeId from, const Payload& message) override {
    const Rpc& rpc = message.as<Rpc>();
    if (rpc.term > state_.term) enter(rpc.term, kNoNode);
    if (rpc.term < state_.term) return env().send(from, Rpc{Rpc::Kind::reject, state_.term, 1});
    if (rpc.kind == Rpc::Kind::ask) vote(from, rpc);
    if (rpc.kind == Rpc::Kind::grant && state_.role == RaftRole::candidate) count_vote(from);
    if (rpc.kind == Rpc::Kind::append) follow(from, rpc);
    if (rpc.kind == Rpc::Kind::accept) accepted(from, rpc.index);
    if (rpc.kind == Rpc::Kind::reject && state_.role == RaftRole::leader) {
      auto& [next, match] = state_.progress[from];
      next = has(RaftBug::trusts_late_rejections) ? rpc.index : std::max(rpc.index, match + 1);
    }
  }

 private:
  bool has(RaftBug bug) const { return env().config<SmallRaftConfig>().bug == bug; }
  void wait() { env().set_timer(0, milliseconds(150 + static_cast<int64_t>(env().random(150)))); }
  void send_when_durable(NodeId to, const Rpc& rpc) {
    env().sync([this, to, rpc] { env().send(to, rpc); });
  }
  void enter(uint64_t term, NodeId voted_for) {
    if (voted_for.valid() || state_.role == RaftRole::leader) wait();
    save_vote(term, voted_for);
    state_ = {RaftRole::follower, term, kNoNode, state_.commit_index, state_.last_applied};
    votes_.clear();
  }
  void vote(NodeId from, const Rpc& rpc) {
    const uint64_t last = storage().last_index();
    const bool behind =
        std::pair(rpc.index_term, rpc.index) < std::pair(storage().term_at(last), last);
    if (storage().voted_for.valid() && storage().voted_for != from) return;
    if (behind && !has(RaftBug::ignores_logs_in_votes)) return;
    save_vote(state_.term, from);
    send_when_durable(from, {Rpc::Kind::grant, state_.term});
  }
  void count_vote(NodeId from) {
    votes_.insert(from);
    if (2 * votes_.size() <= env().servers()) return;
    state_.role = RaftRole::leader;
    for (NodeId peer(0); peer.value < env().servers(); ++peer.value)
      state_.progress[peer] = {storage().last_index() + 1, 0};
    propose("");
    on_timer(0);
  }

  void replicate(NodeId peer, uint64_t next) {
    if (peer == env().self()) return;
    Rpc rpc{Rpc::Kind::append, state_.term, next - 1, 0, state_.commit_index};
    if (next < storage().first_index) {
      rpc.image = storage().snapshot;
      rpc.index = storage().first_index - 1;
    }
    rpc.index_term = storage().term_at(rpc.index);
    for (uint64_t i = rpc.index + 1; i <= storage().last_index(); ++i)
      rpc.entries.push_back(storage().entries[i - storage().first_index]);
    env().send(peer, std::move(rpc));
  }
  void follow(NodeId from, const Rpc& rpc) {
    state_.role = RaftRole::follower;
    state_.leader = from;
    wait();
    if (rpc.index > state_.commit_index && storage().term_at(rpc.index) != rpc.index_term) {
      if (!rpc.image)
        return env().send(from, Rpc{Rpc::Kind::reject, state_.term, state_.commit_index + 1});
      save_snapshot(*rpc.image, rpc.index + 1);
      load(*rpc.image);
    }
    uint64_t index = rpc.index;
    for (const adapter::RaftEntry& entry : rpc.entries) {
      if (++index <= state_.commit_index || storage().term_at(index) == entry.term) continue;
      truncate(index);
      append(entry);
    }
    const Rpc reply{Rpc::Kind::accept, state_.term, index};
    if (has(RaftBug::acknowledges_early)) env().send(from, reply);
    send_when_durable(from, reply);
    commit(std::min(index, rpc.commit));
  }
  void accepted(NodeId from, uint64_t index) {
    if (state_.role != RaftRole::leader) return;
    if (!has(RaftBug::trusts_late_acceptances))
      index = std::max(index, state_.progress[from].match_index);
    state_.progress[from] = {index + 1, index};
    uint32_t copies = 0;
    for (const auto& [peer, progress] : state_.progress) copies += progress.match_index >= index;
    if (2 * copies > env().servers() && storage().term_at(index) == state_.term) commit(index);
  }

  void commit(uint64_t index) {
    if (index <= state_.commit_index) return;
    for (uint64_t i = state_.commit_index + 1; i <= index; ++i) {
      const std::string& command = storage().entries[i - storage().first_index].data;
      if (!command.empty()) apply(i, command);
    }
    state_.commit_index = state_.last_applied = index;
    if (index >= storage().first_index + 8)
      save_snapshot({index, storage().term_at(index), snapshot(index)}, index + 1);
  }
  void load(const adapter::RaftSnapshot& image) {
    if (!has(RaftBug::skips_restore)) restore(image.data);
    state_.commit_index = state_.last_applied = image.index;
  }

  adapter::RaftStatus state_{.term = storage().term};
  std::set<NodeId> votes_;
};

// Returns the results of the first seeds, up to the first violation.
std::vector<RunResult> small_raft_runs(const std::string& bug, uint64_t seeds) {
  Registry registry;
  registry.add(adapter::make_protocol<SmallRaft>(
      {.name = "small_raft",
       .about = "A small Raft.",
       .settings =
           Table<SmallRaftConfig>("small_raft").field("bug", &SmallRaftConfig::bug, "").share()}));
  const std::string text = R"({"name": "small", "protocol": "small_raft", "nodes": 3,
    "duration": "3s", "swarm": "default", "disk": {"latency": "8ms"},
    "clients": {"count": 2, "workload": "kv", "operations": 60}})";
  const Scenario scenario = load_scenario(text, "small", registry, {"/config/bug=" + bug});
  std::vector<RunResult> out;
  for (uint64_t seed = 1; seed <= seeds && (out.empty() || out.back().violations.empty()); ++seed)
    out.push_back(prepare_run(scenario, registry, seed).run());
  return out;
}

TEST(RaftAdapter, CorrectRaftPassesTheDefaultSwarm) {
  uint64_t completed = 0;
  for (const RunResult& result : small_raft_runs("none", 40)) {
    EXPECT_EQ(result.verdict, Verdict::pass)
        << result.seed << ": "
        << (result.violations.empty() ? result.undecided : result.violations[0].reason);
    completed += result.operations.ok;
  }
  EXPECT_GT(completed, 100U);
}

TEST(RaftAdapter, FindsEachBug) {
  const auto property = [](const char* bug) {
    const RunResult last = small_raft_runs(bug, 100).back();
    return last.violations.empty() ? "none" : last.violations[0].property;
  };
  EXPECT_EQ(property("acknowledges_early"), "match_truth");
  EXPECT_EQ(property("ignores_logs_in_votes"), "leader_completeness");
  EXPECT_EQ(property("skips_restore"), "no_library_error");
  EXPECT_EQ(property("trusts_late_rejections"), "next_gt_match");
  EXPECT_EQ(property("trusts_late_acceptances"), "match_monotonic");
}

}  // namespace
}  // namespace ordain
