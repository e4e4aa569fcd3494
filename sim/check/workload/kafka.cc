// Checks the kafka workload. Offsets may be sparse, so only offsets that some operation has shown
// count as existing.
#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "sim/base/text.h"
#include "sim/check/workload/object_check.h"

namespace ordain::check::workload {
namespace {

class LogChecker {
 public:
  explicit LogChecker(ObjectCheck& check)
      : check_(check), operations_(check.history().operations) {}

  void run() {
    std::vector<uint32_t> completed;
    for (uint32_t i = 0; i < operations_.size(); ++i) {
      const Operation& op = operations_[i];
      if (op.f != "crash" && workload_with(op.f) != Workload::Kafka) {
        check_.refuse(i, "this workload has no operation " + op.f);
      }
      if (!op.key.is_nil()) check_.refuse(i, "the key belongs in the value: [[:send key message]]");
      if (op.outcome != Outcome::Indeterminate) completed.push_back(i);
      if (op.f != "send") continue;
      const std::vector<Value>& send = part(i, op.argument);
      if (!logs_[key_of(send[1])].sends.emplace(send[2], i).second) {
        check_.refuse(i, "the messages of a key must be distinct");
      }
    }
    std::sort(completed.begin(), completed.end(), [&](uint32_t a, uint32_t b) {
      return operations_[a].complete < operations_[b].complete;
    });
    for (const uint32_t i : completed) {
      for (const Record& record : records_of(i)) place(record);
    }
    for (const uint32_t i : completed) follow_client(i);
    check_committed_offsets(completed);
    check_all_polled();
  }

 private:
  // A message at an offset, as one operation has shown it.
  struct Record {
    Value key;
    int64_t offset = 0;
    Value message;
    uint32_t operation = 0;
    bool polled = false;
  };
  struct Log {
    std::map<Value, uint32_t> sends;    // by message: the operation
    std::map<int64_t, Record> records;  // by offset
    std::map<Value, int64_t> offsets;   // by message
  };
  // The last offsets that a client has seen, by key.
  struct Positions {
    std::map<Value, int64_t> sent;
    std::map<Value, int64_t> polled;
    bool rewound = false;
  };

  // JSON spells every key of a map as a string.
  static Value key_of(const Value& key) {
    return key.is_text() ? Value(key.text()) : Value(key.edn());
  }

  void expect_shape(uint32_t i, bool fits) const {
    if (fits) return;
    check_.refuse(
        i, operations_[i].f == "send"
               ? "a send must have [[:send key message]], and return [[:send key [offset message]]]"
               : "a poll must return [[:poll {key [[offset message] ...]}]]");
  }

  // Returns the only micro-operation of a send, or of a poll's result.
  const std::vector<Value>& part(uint32_t i, const Value& value) const {
    const size_t size = operations_[i].f == "send" ? 3 : 2;
    expect_shape(i, value.items().size() == 1 && value.items()[0].items().size() == size);
    return value.items()[0].items();
  }

  std::vector<Record> records_of(uint32_t i) const {
    const Operation& op = operations_[i];
    std::vector<Record> out;
    if (op.outcome != Outcome::Ok) return out;
    const auto add = [&](const Value& key, const Value& pair) {
      expect_shape(i, is_pair(pair) && pair.items()[0].is_int());
      out.push_back({key_of(key), pair.items()[0].number(), pair.items()[1], i, op.f == "poll"});
    };
    if (op.f == "send") add(part(i, op.result)[1], part(i, op.result)[2]);
    if (op.f != "poll") return out;
    const Value& polled = part(i, op.result)[1];
    expect_shape(i, polled.is_map() || polled.is_nil());
    const std::vector<Value>& by_key = polled.items();
    for (size_t k = 0; k < by_key.size(); k += 2) {
      for (const Value& pair : by_key[k + 1].items()) add(by_key[k], pair);
    }
    return out;
  }

  // "n1 returned message 7 at offset 2 of key "0""
  std::string shown(const Record& record) const {
    const bool sent = operations_[record.operation].f == "send";
    return check_.server(record.operation) + (sent ? " acknowledged" : " returned") + " message " +
           shortened(record.message.json(), 40) + " at offset " + std::to_string(record.offset) +
           " of key " + shortened(record.key.json(), 40);
  }

  // Only the first violation counts, because it may cause all others.
  void report(const Record& at, const char* name, const std::string& rest,
              std::optional<uint32_t> other = {}) {
    if (std::exchange(found_, true)) return;
    std::vector<uint32_t> operations{at.operation};
    if (other && *other != at.operation) operations.insert(operations.begin(), *other);
    check_.violation(name, std::move(operations), shown(at) + rest);
  }

  void place(const Record& record) {
    check_.count_observation();
    Log& log = logs_[record.key];
    const auto send = log.sends.find(record.message);
    if (send == log.sends.end() ||
        operations_[send->second].invoke > operations_[record.operation].complete) {
      return report(record, "unexpected", ", but no client had sent that message to that key");
    }
    if (operations_[send->second].outcome == Outcome::Failed) {
      return report(record, "aborted_read", ", but its send failed with a definite error",
                    send->second);
    }
    Record& known = log.records.try_emplace(record.offset, record).first->second;
    // A server without a client could return a message that no other server knows.
    known.polled |= record.polled && !operations_[record.operation].is_probe;
    if (known.message != record.message) {
      return report(record, "inconsistent_offsets",
                    ", but " + check_.server(known.operation) + " had message " +
                        known.message.json() + " there",
                    known.operation);
    }
    const int64_t offset = log.offsets.try_emplace(record.message, record.offset).first->second;
    if (offset != record.offset)
      report(record, "duplicate", ", but it is also at offset " + std::to_string(offset),
             log.records.at(offset).operation);
  }

  // Ordain's clients keep their positions after a failure, and for the keys that stay assigned.
  // Those of other tools may continue anywhere.
  Positions& positions_before(const Operation& op) {
    const History& history = check_.history();
    const bool is_own = !history.servers.empty();
    Positions& client = clients_[is_own ? history.client(op.process) : std::to_string(op.process)];
    if (!is_own && op.f != "send" && (op.f != "poll" || op.outcome != Outcome::Ok))
      client.polled.clear();
    if (op.f != "assign" || op.outcome != Outcome::Ok) return client;
    const std::vector<Value>& keys = op.argument.items();
    client.rewound = op.is_final;
    std::erase_if(client.polled, [&](const auto& entry) {
      return op.is_final || std::find(keys.begin(), keys.end(), entry.first) == keys.end();
    });
    return client;
  }

  void follow_client(uint32_t i) {
    Positions& client = positions_before(operations_[i]);
    for (const Record& record : records_of(i)) {
      const auto [last, fresh] =
          (record.polled ? client.polled : client.sent).try_emplace(record.key, record.offset);
      const int64_t previous = std::exchange(last->second, record.offset);
      if (fresh) {
        if (record.polled && client.rewound) check_start(record);
      } else if (record.offset <= previous) {
        report(record, record.polled ? "nonmonotonic_poll" : "nonmonotonic_send",
               ", but " + check_.history().client(operations_[i].process) + " had already " +
                   (record.polled ? "polled" : "been given") + " offset " +
                   std::to_string(previous));
      } else if (record.polled) {
        check_gap(record, previous);
      }
    }
  }

  void check_gap(const Record& record, int64_t previous) {
    const std::map<int64_t, Record>& records = logs_[record.key].records;
    const auto next = records.upper_bound(previous);
    if (next == records.end() || next->first >= record.offset) return;
    report(record, next->second.polled ? "poll_skip" : "lost_write",
           " right after offset " + std::to_string(previous) + ", skipping message " +
               next->second.message.json() + " at offset " + std::to_string(next->first),
           next->second.operation);
  }

  // A final poll starts at offset 0. A server may have discarded what clients have consumed.
  void check_start(const Record& record) {
    for (const auto& [offset, earlier] : logs_[record.key].records) {
      if (offset >= record.offset) return;
      if (earlier.polled) continue;
      return report(record, "lost_write",
                    " first, and no poll returned the acknowledged message " +
                        earlier.message.json() + " at offset " + std::to_string(offset),
                    earlier.operation);
    }
  }

  // Ordain's assigns return the committed offsets. Consumers resume there, so an offset must not
  // lie beyond a message that no client has consumed. An offset that is too low only repeats some.
  void check_committed_offsets(const std::vector<uint32_t>& completed) {
    std::map<Value, int64_t> consumed;  // by key: the highest offset
    bool has_unknown_commits = false;
    uint32_t next = 0;
    for (const uint32_t i : completed) {
      const Operation& assign = operations_[i];
      if (assign.f != "assign" || assign.outcome != Outcome::Ok || !assign.result.is_map())
        continue;
      for (; next < operations_.size() && operations_[next].invoke < assign.complete; ++next) {
        if (operations_[next].f != "poll") continue;
        has_unknown_commits |= operations_[next].outcome != Outcome::Ok;
        for (const Record& record : records_of(next)) {
          int64_t& highest = consumed.try_emplace(record.key, record.offset).first->second;
          highest = std::max(highest, record.offset);
        }
      }
      const std::vector<Value>& offsets = assign.result.items();
      for (size_t k = 0; k < offsets.size(); k += 2) {
        const Log& log = logs_[key_of(offsets[k])];
        const auto highest = consumed.find(key_of(offsets[k]));
        auto skipped = highest == consumed.end() ? log.records.begin()
                                                 : log.records.upper_bound(highest->second);
        for (; skipped != log.records.end() && skipped->first < offsets[k + 1].number();
             ++skipped) {
          const Operation& send = operations_[log.sends.at(skipped->second.message)];
          if (has_unknown_commits && send.invoke < assign.complete) continue;
          return report(
              skipped->second, "invented_commit",
              ", but " + check_.server(i) + " listed the committed offset " +
                  offsets[k + 1].json() +
                  " before any client had consumed that message (Maelstrom does not check this)",
              i);
        }
      }
    }
  }

  // Returns the last final poll if every client has polled until it found nothing more. Only the
  // workload's later versions poll for as long as Maelstrom does.
  std::optional<uint32_t> exhaustive_poll() const {
    const History& history = check_.history();
    if (history.test.field("version") == nullptr) return std::nullopt;
    std::map<std::string, uint32_t> last;
    for (uint32_t i = 0; i < operations_.size(); ++i)
      last[history.client(operations_[i].process)] = i;
    std::optional<uint32_t> out;
    for (const auto& [client, i] : last) {
      const Operation& op = operations_[i];
      if (!op.is_final || op.f != "poll" || op.outcome != Outcome::Ok || !records_of(i).empty())
        return std::nullopt;
      out = std::max(out.value_or(0), i);
    }
    return out;
  }

  // A final send to the client's own server goes to a key that the clients need not poll.
  void check_all_polled() {
    for (const auto& [key, log] : logs_) {
      for (const auto& [offset, record] : log.records) {
        const Operation& send = operations_[record.operation];
        if (record.polled || (send.is_final && !send.is_probe)) continue;
        if (const std::optional<uint32_t> poll = exhaustive_poll()) {
          return report(record, "unseen",
                        send.is_probe ? ", but no final poll of a client's own server returned it"
                                      : ", but no poll returned it, not even the final ones",
                        send.is_probe ? std::nullopt : poll);
        }
        return check_.undecided(shown(record) +
                                ", and no poll returned it: it is lost or very late");
      }
    }
  }

  ObjectCheck& check_;
  const std::vector<Operation>& operations_;
  std::map<Value, Log> logs_;
  std::map<std::string, Positions> clients_;
  bool found_ = false;
};

}  // namespace

void check_kafka(ObjectCheck& check) { LogChecker(check).run(); }

}  // namespace ordain::check::workload
