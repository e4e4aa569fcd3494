// Checks the kafka workload. Offsets may be sparse, so only offsets that some operation has shown
// count as existing.
#include <algorithm>
#include <map>
#include <optional>

#include "protocols/maelstrom/checkers.h"
#include "protocols/maelstrom/datum.h"
#include "sim/base/text.h"

namespace ordain::maelstrom {
namespace {

class LogChecker {
 public:
  LogChecker(const Recording& recording, const Settings& settings)
      : recording_(recording), settings_(settings), operations_(recording.operations()) {}

  Judgement run() {
    std::vector<size_t> completed;
    for (size_t i = 0; i < operations_.size(); ++i) {
      const check::Operation& op = operations_[i];
      if (op.outcome == check::Outcome::Ok) completed.push_back(i);
      if (op.f == "send") logs_[part(op.argument)[1]].sends[part(op.argument)[2]] = i;
    }
    std::sort(completed.begin(), completed.end(), [&](size_t a, size_t b) {
      return operations_[a].complete < operations_[b].complete;
    });
    for (const size_t i : completed) {
      for (const Record& record : records_of(i)) place(record);
    }
    for (const size_t i : completed) follow_client(i);
    if (found_) return *found_;
    Judgement out = check_final_reads_exist(recording_, settings_);
    return out.kind == Judgement::Kind::holds ? check_all_polled() : out;
  }

 private:
  // A message at an offset, as one operation has shown it.
  struct Record {
    Datum key;
    int64_t offset = 0;
    Datum message;
    size_t operation = 0;
    bool polled = false;
  };
  struct Log {
    std::map<Datum, size_t> sends;      // by message: the operation
    std::map<int64_t, Record> records;  // by offset
    std::map<Datum, int64_t> offsets;   // by message
  };
  // The last offsets that a client has seen, by key.
  struct Positions {
    std::map<Datum, int64_t> sent;
    std::map<Datum, int64_t> polled;
    bool rewound = false;
  };

  static const std::vector<Datum>& part(const Datum& value) { return value.items()[0].items(); }

  std::vector<Record> records_of(size_t i) const {
    const check::Operation& op = operations_[i];
    std::vector<Record> out;
    const auto add = [&](const Datum& key, const Datum& pair) {
      out.push_back({key, pair.items()[0].number(), pair.items()[1], i, op.f == "poll"});
    };
    if (op.f == "send") add(part(op.result)[1], part(op.result)[2]);
    if (op.f != "poll") return out;
    const std::vector<Datum>& by_key = part(op.result)[1].items();
    for (size_t k = 0; k < by_key.size(); k += 2) {
      for (const Datum& pair : by_key[k + 1].items()) add(by_key[k], pair);
    }
    return out;
  }

  // "n1 returned message 7 at offset 2 of key "0""
  std::string shown(const Record& record) const {
    const bool sent = operations_[record.operation].f == "send";
    return server_name(recording_, settings_, record.operation) +
           (sent ? " acknowledged" : " returned") + " message " +
           shortened(record.message.json(), 40) + " at offset " + std::to_string(record.offset) +
           " of key " + shortened(record.key.json(), 40);
  }

  void report(const Record& at, const char* signature, const std::string& rest) {
    if (!found_) found_ = Judgement::violation(at.operation, signature, shown(at) + rest);
  }

  void place(const Record& record) {
    Log& log = logs_[record.key];
    const auto send = log.sends.find(record.message);
    if (send == log.sends.end() ||
        operations_[send->second].invoke > operations_[record.operation].complete) {
      return report(record, "unexpected", ", but no client had sent that message to that key");
    }
    if (operations_[send->second].outcome == check::Outcome::Failed) {
      return report(record, "aborted_read", ", but its send failed with a definite error");
    }
    Record& known = log.records.try_emplace(record.offset, record).first->second;
    known.polled |= record.polled;
    if (known.message != record.message) {
      return report(record, "inconsistent_offsets",
                    ", but " + server_name(recording_, settings_, known.operation) +
                        " had message " + known.message.json() + " there");
    }
    const int64_t offset = log.offsets.try_emplace(record.message, record.offset).first->second;
    if (offset != record.offset)
      report(record, "duplicate", ", but it is also at offset " + std::to_string(offset));
  }

  void follow_client(size_t i) {
    const check::Operation& op = operations_[i];
    Positions& client = clients_[recording_.client(i)];
    if (op.f == "assign") {
      const std::vector<Datum>& keys = op.argument.items();
      client.rewound = op.is_final;
      std::erase_if(client.polled, [&](const auto& entry) {
        return op.is_final || std::find(keys.begin(), keys.end(), entry.first) == keys.end();
      });
    }
    for (const Record& record : records_of(i)) {
      const auto [last, fresh] =
          (record.polled ? client.polled : client.sent).try_emplace(record.key, record.offset);
      const int64_t previous = std::exchange(last->second, record.offset);
      if (fresh) {
        if (record.polled && client.rewound) check_start(record);
      } else if (record.offset <= previous) {
        report(record, record.polled ? "nonmonotonic_poll" : "nonmonotonic_send",
               ", but " + settings_.roster.name(recording_.client(i)) + " had already " +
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
               next->second.message.json() + " at offset " + std::to_string(next->first));
  }

  // A final poll starts at offset 0. A server may have discarded what clients have consumed.
  void check_start(const Record& record) {
    for (const auto& [offset, earlier] : logs_[record.key].records) {
      if (offset >= record.offset) return;
      if (earlier.polled) continue;
      return report(record, "lost_write",
                    " first, and no poll returned the acknowledged message " +
                        earlier.message.json() + " at offset " + std::to_string(offset));
    }
  }

  // The workload sets no deadline by which a message at the end of a log must be visible.
  Judgement check_all_polled() const {
    for (const auto& [key, log] : logs_) {
      for (const auto& [offset, record] : log.records) {
        if (record.polled) continue;
        return Judgement::undecided(shown(record) +
                                    ", and no poll returned it: it is lost or very late");
      }
    }
    return {};
  }

  const Recording& recording_;
  const Settings& settings_;
  const std::vector<check::Operation>& operations_;
  std::map<Datum, Log> logs_;
  std::map<NodeId, Positions> clients_;
  std::optional<Judgement> found_;
};

}  // namespace

Judgement check_logs(const Recording& recording, const Settings& settings) {
  return LogChecker(recording, settings).run();
}

}  // namespace ordain::maelstrom
