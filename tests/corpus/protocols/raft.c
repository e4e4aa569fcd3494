// A key-value store on Raft, with the timeouts of Maelstrom's tutorial. Followers forward requests.
//   flags: -w lin-kv --node-count 3 --concurrency 4n --rate 30 --time-limit 60
//   flags: --nemesis partition --nemesis-interval 10
//   bug minority_commit: the leader commits without a majority
//   bug early_reply: the leader acknowledges a write when it appends it
//   bug leader_read: the leader answers reads from its own state
//   bug follower_read: a follower answers reads from its own state
//   bug vote_ignores_log: a server votes for a candidate whose log is behind
//   bug vote_by_length: a voter compares the logs' lengths, but not their last terms
//   bug double_vote: a server votes for several candidates in a term
//   bug minority_election: a candidate wins with one vote too few
//   bug previous_term_unchecked: a follower checks only the index before new entries
//   bug conflicts_kept: a follower keeps entries that conflict with the leader's
//   bug old_term_commit: the leader commits entries of earlier terms by counting (Figure 8)
//   bug definite_error: a deposed leader reports its pending requests as failed
#include "tests/corpus/harness/maelstrom.h"

enum { kElectionMs = 2000, kHeartbeatMs = 1000, kBatchMs = 100, kMostEntries = 500 };
enum { kRead, kWrite, kCas };

struct Entry {
  int term, function, key, from, to;
  struct Caller caller;
};
// `index` and `log_term` name a candidate's last entry, or the entry before `entries`.
struct Rpc {
  int term, index, log_term, commit, success, count;
  struct Entry entries[kMostEntries];
};

static enum { kFollower, kCandidate, kLeader } role;
static struct Entry entries[kMostIntegers];
static int term, voted_for = -1, leader = -1, votes, last, committed;
static int next[kMostNodes], match[kMostNodes], values[kMostIntegers];
static bool exists[kMostIntegers];
static long step_down_at;

static void send_rpc(int node, const char* type, struct Rpc* rpc) {
  rpc->term = term;
  send_data(node, type, rpc, (char*)&rpc->entries[rpc->count] - (char*)rpc);
}

static void reset_election_timer(void) { wake_at = now + kElectionMs + rand() % kElectionMs; }

static void apply(const struct Entry* entry, bool replies) {
  const int key = entry->key, function = entry->function;
  const bool differs = function == kCas && values[key] != entry->from;
  const int error = function != kWrite && !exists[key] ? 20 : differs ? 22 : 0;
  if (error == 0 && function != kRead) values[key] = entry->to, exists[key] = true;
  if (!replies) return;
  if (error != 0) return refuse(entry->caller, error);
  if (function == kRead) print_fields(",\"value\":%d", values[key]);
  answer(entry->caller, function == kRead ? "read_ok" : function == kCas ? "cas_ok" : "write_ok");
}

static void commit(int index) {
  while (committed < index) apply(&entries[++committed], role == kLeader);
}

static void advance_commit(void) {
  match[self] = last;
  for (int index = last; index > committed; --index) {
    int copies = bug("minority_commit");
    for (int node = 0; node < nodes; ++node) copies += match[node] >= index;
    if (copies > nodes / 2 && (entries[index].term == term || bug("old_term_commit")))
      commit(index);
  }
}

static void replicate(int node) {
  struct Rpc rpc = {0, next[node] - 1, entries[next[node] - 1].term, committed};
  for (int i = next[node]; i <= last && rpc.count < kMostEntries; ++i)
    rpc.entries[rpc.count++] = entries[i];
  next[node] += rpc.count;
  send_rpc(node, "append", &rpc);
}

static void become_follower(void) {
  if (role == kLeader) {
    reset_election_timer();
    for (int i = committed + 1; i <= last && bug("definite_error"); ++i)
      refuse(entries[i].caller, 11);
  }
  role = kFollower;
  leader = -1;
}

static void count_vote(int node) {
  votes |= 1 << node;
  if (__builtin_popcount(votes) + bug("minority_election") <= nodes / 2) return;
  role = kLeader;
  for (int i = 0; i < nodes; ++i) next[i] = last + 1, match[i] = 0;
  step_down_at = now + kElectionMs;
  wake_at = now;
}

static void on_timer(void) {
  if (wake_at == 0) return reset_election_timer();
  if (role == kLeader && now >= step_down_at) return become_follower();
  if (role == kLeader) {
    for (int i = 1; i < nodes; ++i) replicate((self + i) % nodes);
    wake_at = now + kHeartbeatMs;
    return advance_commit();
  }
  role = kCandidate, ++term, voted_for = self, leader = -1, votes = 0;
  reset_election_timer();
  struct Rpc rpc = {0, last, entries[last].term};
  for (int i = 1; i < nodes; ++i) send_rpc((self + i) % nodes, "vote", &rpc);
  count_vote(self);
}

static void on_vote(int from, const struct Rpc* rpc) {
  const int newer = bug("vote_by_length") ? 0 : rpc->log_term - entries[last].term;
  const bool is_current =
      newer > 0 || (newer == 0 && rpc->index >= last) || bug("vote_ignores_log");
  const bool grants = rpc->term == term && is_current && (voted_for < 0 || bug("double_vote"));
  if (grants) voted_for = from, reset_election_timer();
  send_rpc(from, "voted", &(struct Rpc){.success = grants});
}

static void on_append(int from, const struct Rpc* rpc) {
  if (rpc->term == term) become_follower(), leader = from, reset_election_timer();
  int index = rpc->index;
  if (rpc->term < term || index > last ||
      (entries[index].term != rpc->log_term && !bug("previous_term_unchecked"))) {
    return send_rpc(from, "appended", &(struct Rpc){.index = index > last ? last : index - 1});
  }
  for (int i = 0; i < rpc->count; ++i) {
    const bool conflicts = entries[++index].term != rpc->entries[i].term && !bug("conflicts_kept");
    if (index > last || conflicts) entries[last = index] = rpc->entries[i];
  }
  commit(rpc->commit < index ? rpc->commit : index);
  send_rpc(from, "appended", &(struct Rpc){.index = index, .success = true});
}

static void on_appended(int from, const struct Rpc* rpc) {
  step_down_at = now + kElectionMs;
  if (rpc->success && rpc->index > match[from]) match[from] = rpc->index;
  if (rpc->success) return advance_commit();
  if (rpc->index >= 0 && rpc->index < next[from]) next[from] = rpc->index + 1;
  replicate(from);
}

static void on_request(struct Entry entry, bool may_forward) {
  if (entry.function == kRead && bug(role == kLeader ? "leader_read" : "follower_read"))
    return apply(&entry, true);
  if (leader >= 0 && may_forward) return send_data(leader, "forward", &entry, sizeof entry);
  if (role != kLeader) return refuse(entry.caller, 11);
  entry.term = term;
  entries[++last] = entry;
  if (entry.function == kWrite && bug("early_reply")) answer(entry.caller, "write_ok");
  if (wake_at > now + kBatchMs) wake_at = now + kBatchMs;
}

static void on_message(void) {
  struct Entry entry = {.function = is("write") ? kWrite : is("cas") ? kCas : kRead};
  if (is("write")) entry.to = integer("value");
  if (is("cas")) entry.from = integer("from"), entry.to = integer("to");
  if (is("read") || entry.function != kRead) {
    entry.key = integer("key"), entry.caller = caller();
    return on_request(entry, true);
  }
  if (is("forward")) return integers("data", (int*)&entry), on_request(entry, false);
  struct Rpc rpc;
  integers("data", (int*)&rpc);
  const int from = integer("src");
  if (rpc.term > term) become_follower(), term = rpc.term, voted_for = -1;
  if (is("vote")) on_vote(from, &rpc);
  if (is("append")) on_append(from, &rpc);
  if (is("voted") && role == kCandidate && rpc.term == term && rpc.success) count_vote(from);
  if (is("appended") && role == kLeader && rpc.term == term) on_appended(from, &rpc);
}

int main(int argc, char** argv) { run_loop(argv[1], on_message, on_timer); }
