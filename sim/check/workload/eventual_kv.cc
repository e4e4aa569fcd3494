// The workload of a store whose replicas only converge. A read's argument names its replica.
// - No read returns a value that had not been written to its key.
// - A `final-read` finds each acknowledged key, and all those of one key agree.
// - Any other read may be stale. The history is undecided unless, for each acknowledged key, some
//   client's latest reads at all its replicas follow the writes, and agree on a value.
// A write that is marked final need not arrive.
#include <algorithm>
#include <map>
#include <set>

#include "sim/check/workload/object_check.h"

namespace ordain::check::workload {
namespace {

using ReplicaReads = std::map<Value, uint32_t>;  // the latest, by replica

struct ConvergingKey {
  std::map<Value, uint32_t> writes;  // the first of each value
  std::optional<uint32_t> last_acknowledged;
  std::vector<uint32_t> reads;
};

class EventualKv {
 public:
  explicit EventualKv(ObjectCheck& check) : check_(check), all_(check.history().operations) {
    for (uint32_t i = 0; i < all_.size(); ++i) take(i);
  }

  void run() {
    for (const auto& [name, key] : keys_) check_values(key);
    check_losses();
    for (const auto& [name, key] : keys_) {
      check_agreement(key);
      if (key.last_acknowledged) check_convergence(key);
    }
  }

 private:
  void take(uint32_t i) {
    Operation& op = all_[i];
    if (op.key.is_nil() && is_pair(op.argument)) {  // other operations of the history have no key
      op.key = op.argument.items()[0];
      op.argument = Value(op.argument.items()[1]);
      if (is_pair(op.result)) op.result = Value(op.result.items()[1]);
    }
    if ((op.f == "read" || is_conclusive(i)) && !op.argument.is_nil()) {
      replicas_[client(i)].insert(op.argument);
      if (op.outcome == Outcome::Ok && !op.result_unknown) keys_[op.key].reads.push_back(i);
    } else if (op.f == "write" && op.outcome != Outcome::Failed) {
      ConvergingKey& key = keys_[op.key];
      key.writes.emplace(op.argument, i);
      const bool is_later =
          !key.last_acknowledged || all_[*key.last_acknowledged].complete < op.complete;
      if (op.outcome == Outcome::Ok && !op.is_final && is_later) key.last_acknowledged = i;
    }
  }

  std::string client(uint32_t i) const { return check_.history().client(all_[i].process); }
  bool is_conclusive(uint32_t i) const { return all_[i].f == "final-read"; }
  bool follows_writes(uint32_t read, const ConvergingKey& key) const {
    return key.last_acknowledged && all_[*key.last_acknowledged].complete < all_[read].invoke;
  }
  std::string replica(uint32_t read) const {
    const Value& name = all_[read].argument;
    return name.is_text() ? std::string(name.text()) : name.edn();
  }
  std::string state(uint32_t read) const {
    const Value& value = all_[read].result;
    return replica(read) + (value.is_nil() ? " lacks it" : " has " + value.edn());
  }

  void check_values(const ConvergingKey& key) {
    for (const uint32_t i : key.reads) {
      const Operation& read = all_[i];
      const auto write = key.writes.find(read.result);
      if (read.result.is_nil() ||
          (write != key.writes.end() && all_[write->second].invoke < read.complete))
        continue;
      return check_.violation("unexpected", {i},
                              replica(i) + " has " + read.result.edn() + " under the key " +
                                  read.key.edn() + ", but no client had written that value there");
    }
  }

  void check_losses() {
    std::map<Value, Losses> by_replica;
    size_t acknowledged = 0;
    for (const auto& [name, key] : keys_) {
      acknowledged += key.last_acknowledged ? 1 : 0;
      for (const uint32_t i : key.reads) {
        if (!is_conclusive(i) || !all_[i].result.is_nil() || !follows_writes(i, key)) continue;
        by_replica[all_[i].argument].push_back({name, key.last_acknowledged.value(), i});
      }
    }
    for (const auto& [name, losses] : by_replica) {
      check_.report_losses(losses, acknowledged, replica(losses.front().read) + " lacks ", "key");
    }
  }

  void check_agreement(const ConvergingKey& key) {
    std::optional<uint32_t> first;
    for (const uint32_t i : key.reads) {
      if (!is_conclusive(i) || !follows_writes(i, key) || all_[i].result.is_nil()) continue;
      if (!first) first = i;
      if (all_[i].result == all_[*first].result) continue;
      std::vector<uint32_t> witnesses;
      for (const uint32_t read : {*first, i}) {
        const auto write = key.writes.find(all_[read].result);
        if (write != key.writes.end()) witnesses.push_back(write->second);
      }
      witnesses.insert(witnesses.end(), {*first, i});
      return check_.violation("diverged", std::move(witnesses),
                              "the replicas disagree on the key " + all_[i].key.edn() + ": " +
                                  state(*first) + ", and " + state(i));
    }
  }

  void check_convergence(const ConvergingKey& key) {
    std::map<std::string, ReplicaReads> by_client;
    for (const uint32_t i : key.reads) {
      if (follows_writes(i, key)) by_client[client(i)][all_[i].argument] = i;
    }
    std::string states = ": no client has read it at every replica";
    for (const auto& [name, reads] : by_client) {
      if (reads.size() < replicas_.at(name).size()) continue;
      std::set<Value> values;
      states.clear();
      for (const auto& [server, i] : reads) {
        values.insert(all_[i].result);
        states += (states.empty() ? ": " : ", ") + state(i);
      }
      if (values.size() == 1 && !values.begin()->is_nil()) return check_.count_observation();
    }
    check_.undecided("the key " + all_[key.last_acknowledged.value()].key.edn() +
                     " has not converged" + states);
  }

  ObjectCheck& check_;
  std::vector<Operation> all_;
  std::map<Value, ConvergingKey> keys_;
  std::map<std::string, std::set<Value>> replicas_;  // by client
};

}  // namespace

void check_eventual_kv(ObjectCheck& check) { EventualKv(check).run(); }

}  // namespace ordain::check::workload
