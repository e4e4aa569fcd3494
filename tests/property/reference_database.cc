#include "tests/property/reference_database.h"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "sim/base/rng.h"

namespace ordain::check::isolation {
namespace {

using Reads = Mechanisms::Reads;
using Writes = Mechanisms::Writes;

constexpr int64_t kCorruptValue = -7;

struct Version {
  uint32_t commit = 0;  // the number of commits up to and including its own
  Value value;
};

struct PlannedOp {
  bool writes = false;
  int64_t key = 0;
  Value value;  // written, or read once the step has run
};

// One connection and its transaction in flight.
struct Connection {
  int64_t process = 0;
  uint32_t session_commit = 0;  // the newest commit that the session has seen or made
  bool active = false;
  bool timed_out = false;  // the client has given up; the database goes on
  size_t operation = 0;    // in the history
  std::vector<PlannedOp> ops;
  size_t next = 0;
  uint32_t snapshot = 0;
  std::set<int64_t> read_keys;
  std::map<int64_t, Version> written;  // the new value, and the commit that it is based on
};

class Database {
 public:
  Database(const Mechanisms& mechanisms, DataType type, uint64_t seed)
      : mechanisms_(mechanisms), lists_(type == DataType::ListAppend), key_(derive_key(seed, 23)) {}

  History run(uint32_t transactions) {
    connections_.resize(3 + pick(5));
    for (Connection& connection : connections_) connection.process = processes_++;
    live_keys_.resize(2 + pick(5));
    for (int64_t& key : live_keys_) key = keys_++;
    writes_per_key_ = 4U << pick(4);
    aborts_in_64_ = mechanisms_.writes == Writes::InPlace ? 0 : pick(4);
    timeouts_in_64_ = pick(4);
    if (pick(2) == 0) history_.initial = lists_ ? Value::vector({-2, -1}) : Value(0);
    const auto active = [](const Connection& connection) { return connection.active; };
    while (history_.operations.size() < transactions ||
           std::any_of(connections_.begin(), connections_.end(), active)) {
      Connection& connection = connections_[pick(connections_.size())];
      if (connection.active) {
        step(connection);
      } else if (history_.operations.size() < transactions) {
        invoke(connection);
      }
    }
    return std::move(history_);
  }

 private:
  uint32_t pick(size_t bound) { return static_cast<uint32_t>(below(draw(key_, draws_++), bound)); }

  // A key is retired after some writes, so that many keys end with writes that are never read.
  PlannedOp plan() {
    int64_t& key = live_keys_[pick(live_keys_.size())];
    if (pick(2) == 0) return {false, key, {}};
    PlannedOp op{true, key, Value(int64_t{++writes_to_[key]})};
    if (writes_to_[key] == writes_per_key_) key = keys_++;
    return op;
  }

  Value micro_operations(const Connection& connection) const {
    std::vector<Value> parts;
    parts.reserve(connection.ops.size());
    for (const PlannedOp& op : connection.ops) {
      const char* function = !op.writes ? "r" : lists_ ? "append" : "w";
      parts.push_back(Value::vector({Value::keyword(function), op.key, op.value}));
    }
    return Value::vector(std::move(parts));
  }

  void invoke(Connection& connection) {
    connection.active = true;
    connection.ops.resize(1 + pick(5));
    for (PlannedOp& op : connection.ops) op = plan();
    connection.next = 0;
    connection.operation = history_.operations.size();
    Operation& operation = history_.operations.emplace_back();
    operation.process = connection.process;
    operation.f = "txn";
    operation.argument = micro_operations(connection);
    operation.invoke = history_.events++;
  }

  void step(Connection& connection) {
    if (pick(64) < timeouts_in_64_) connection.timed_out = true;
    if (pick(64) < aborts_in_64_) return complete(connection, Outcome::Failed);
    if (connection.next == 0) connection.snapshot = choose_snapshot(connection);
    if (connection.next == connection.ops.size()) return commit(connection);
    PlannedOp& op = connection.ops[connection.next];
    if (blocked(connection, op)) {  // waits, or aborts to break a possible deadlock
      if (pick(4) == 0) complete(connection, Outcome::Failed);
      return;
    }
    ++connection.next;
    op.writes ? write(connection, op) : read(connection, op);
  }

  uint32_t choose_snapshot(const Connection& connection) {
    if (mechanisms_.reads == Reads::FreshSnapshot) return commits_;
    const uint32_t old = commits_ - std::min(commits_, pick(8));
    return mechanisms_.reads == Reads::OldSnapshot ? old : std::max(old, connection.session_commit);
  }

  bool blocked(const Connection& connection, const PlannedOp& op) const {
    if (mechanisms_.writes != Writes::Lock || (!op.writes && !mechanisms_.read_locks)) return false;
    return std::any_of(connections_.begin(), connections_.end(), [&](const Connection& other) {
      const bool shared = mechanisms_.read_locks && op.writes && other.read_keys.contains(op.key);
      return &other != &connection && (shared || other.written.contains(op.key));
    });
  }

  Version version_at(int64_t key, uint32_t commit) {
    Version found{0, history_.initial};
    for (const Version& version : versions_[key]) {
      if (version.commit <= commit) found = version;
    }
    return found;
  }

  Version visible(const Connection& connection, int64_t key) {
    const auto own = connection.written.find(key);
    if (own != connection.written.end()) return own->second;
    const bool snapshot = mechanisms_.reads >= Reads::OldSnapshot;
    return version_at(key, snapshot ? connection.snapshot : commits_);
  }

  Value after_write(const Value& before, const Value& written) const {
    if (!lists_) return written;
    std::vector<Value> elements = before.items();
    elements.push_back(written);
    return Value::vector(std::move(elements));
  }

  void read(Connection& connection, PlannedOp& op) {
    connection.read_keys.insert(op.key);
    op.value = visible(connection, op.key).value;
    if (mechanisms_.reads == Reads::Dirty && !connection.written.contains(op.key)) {
      for (const Connection& other : connections_) {
        if (other.written.contains(op.key) && pick(4) != 0) op.value = visible(other, op.key).value;
      }
    }
    if (mechanisms_.corrupts_reads && pick(8) == 0) op.value = after_write(op.value, kCorruptValue);
  }

  void write(Connection& connection, const PlannedOp& op) {
    Version version = visible(connection, op.key);
    version.value = after_write(version.value, op.value);
    if (mechanisms_.writes == Writes::InPlace) {
      versions_[op.key].push_back({++commits_, version.value});
    } else {
      connection.written[op.key] = version;
    }
  }

  bool conflicts(const Connection& connection) {
    for (const auto& [key, version] : connection.written) {
      if (version_at(key, commits_).commit != version.commit) return true;
    }
    if (!mechanisms_.validate_reads || connection.written.empty()) return false;
    return std::any_of(connection.read_keys.begin(), connection.read_keys.end(), [&](int64_t key) {
      return version_at(key, commits_).commit > connection.snapshot;
    });
  }

  void commit(Connection& connection) {
    if (conflicts(connection)) return complete(connection, Outcome::Failed);
    connection.session_commit = connection.written.empty() ? connection.snapshot : ++commits_;
    if (!mechanisms_.loses_writes || pick(4) != 0) {
      for (const auto& [key, version] : connection.written) {
        versions_[key].push_back({commits_, version.value});
      }
    }
    complete(connection, Outcome::Ok);
  }

  void complete(Connection& connection, Outcome outcome) {
    connection.active = false;
    connection.read_keys.clear();
    connection.written.clear();
    if (connection.timed_out) {  // the operation stays indeterminate, and a new session begins
      connection.timed_out = false;
      connection.process = processes_++;
      connection.session_commit = 0;
      return;
    }
    Operation& operation = history_.operations[connection.operation];
    operation.outcome = outcome;
    operation.complete = history_.events++;
    if (outcome == Outcome::Ok) operation.result = micro_operations(connection);
  }

  Mechanisms mechanisms_;
  bool lists_;
  uint64_t key_;
  uint64_t draws_ = 0;
  uint32_t writes_per_key_ = 0;
  uint32_t aborts_in_64_ = 0;
  uint32_t timeouts_in_64_ = 0;
  int64_t processes_ = 0;
  int64_t keys_ = 0;
  uint32_t commits_ = 0;
  std::vector<Connection> connections_;
  std::vector<int64_t> live_keys_;
  std::map<int64_t, uint32_t> writes_to_;
  std::map<int64_t, std::vector<Version>> versions_;
  History history_;
};

}  // namespace

Mechanisms mechanisms_for(Level level, uint64_t seed) {
  const Writes writes = seed % 2 == 0 ? Writes::Lock : Writes::Validate;
  switch (level) {
    case Level::ReadUncommitted:
      return {.reads = Reads::Dirty, .writes = writes};
    case Level::ReadCommitted:
      return {.reads = Reads::Committed, .writes = writes};
    case Level::SnapshotIsolation:
      return {.reads = Reads::OldSnapshot, .writes = writes};
    case Level::RepeatableRead:
      return {.reads = Reads::Committed, .writes = Writes::Lock, .read_locks = true};
    case Level::Serializable:
      return {.reads = Reads::OldSnapshot, .writes = writes, .validate_reads = true};
    case Level::StrongSessionSnapshotIsolation:
      return {.reads = Reads::SessionSnapshot, .writes = writes};
    case Level::StrongSessionSerializable:
      return {.reads = Reads::SessionSnapshot, .writes = writes, .validate_reads = true};
    case Level::StrongSnapshotIsolation:
      return {.reads = Reads::FreshSnapshot, .writes = writes};
    case Level::StrictSerializable:
      break;
  }
  return {.reads = Reads::FreshSnapshot, .writes = writes, .validate_reads = true};
}

History database_history(const Mechanisms& mechanisms, DataType type, uint32_t transactions,
                         uint64_t seed) {
  return Database(mechanisms, type, seed).run(transactions);
}

}  // namespace ordain::check::isolation
