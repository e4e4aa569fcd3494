#include "sim/check/lin/log_machine.h"

#include <algorithm>

#include "sim/check/lin/value_ids.h"

namespace ordain::check::lin {
namespace {

constexpr uint32_t kUnread = kNever;

// The lengths of the log at which a read is possible.
struct Lengths {
  uint32_t least = 0;
  uint32_t most = kNever;
};
constexpr Lengths kNoLength{1, 0};

// The first classes are the appends of the entries that are read, by their ids. The next one is any
// other append, and the reads follow.
class LogMachine final : public Machine {
 public:
  LogMachine(StateId initial, std::vector<uint32_t> entries, uint32_t ids,
             std::vector<Lengths> reads)
      : initial_(initial), entries_(std::move(entries)), ids_(ids), reads_(std::move(reads)) {}

  StateId initial() const override { return initial_; }
  Effect effect(uint32_t cls) const override { return cls > ids_ ? Effect::Pure : Effect::Other; }
  StateId step(StateId length, uint32_t cls) override {
    if (cls > ids_) {
      const Lengths& read = reads_[cls - ids_ - 1];
      return read.least <= length && length <= read.most ? length : kIllegal;
    }
    const bool fits =
        length < entries_.size() && (entries_[length] == kUnread || entries_[length] == cls);
    return fits ? length + 1 : kIllegal;
  }

 private:
  StateId initial_;
  std::vector<uint32_t> entries_;  // by index
  uint32_t ids_;
  std::vector<Lengths> reads_;
};

struct KnownEntries {
  ValueIds ids;
  std::vector<uint32_t> by_index;  // as many as the log can get

  // Returns false if the log cannot have this entry.
  bool add(uint64_t index, const Value& entry) {
    if (index >= by_index.size()) return false;
    uint32_t& known = by_index[static_cast<size_t>(index)];
    if (known == kUnread) known = ids.intern(entry);
    return ids[known] == entry;
  }

  Lengths add_whole(const Value& log) {
    for (size_t i = 0; i < log.items().size(); ++i)
      if (!add(i, log.items()[i])) return kNoLength;
    const auto length = static_cast<uint32_t>(log.items().size());
    return {length, length};
  }

  Lengths add_read(const Operation& op) {
    if (!op.argument.is_int()) {
      const bool is_log = op.result.is_nil() || op.result.kind() == Value::Kind::Vector;
      return is_log ? add_whole(op.result) : kNoLength;
    }
    const auto index = static_cast<uint64_t>(op.argument.number());
    if (op.result.is_nil()) return {0, static_cast<uint32_t>(std::min<uint64_t>(index, kNever))};
    return add(index, op.result) ? Lengths{static_cast<uint32_t>(index + 1)} : kNoLength;
  }
};

}  // namespace

std::optional<Problem> log_problem(const History& history, const Object& object,
                                   const Value& initial) {
  const std::vector<Value>& first = initial.items();
  if (std::find(first.begin(), first.end(), Value()) != first.end()) return std::nullopt;
  std::vector<uint32_t> reads, appends;
  for (const uint32_t source : object.operations) {
    const Operation& op = history.operations[source];
    if (verb_of(op.f) == Verb::Read) {
      if (op.outcome == Outcome::Ok && !op.result_unknown) reads.push_back(source);
    } else if (verb_of(op.f) == Verb::Append && !op.argument.is_nil()) {
      appends.push_back(source);
    } else {
      return std::nullopt;
    }
  }
  KnownEntries known{{}, std::vector<uint32_t>(first.size() + appends.size(), kUnread)};
  known.add_whole(initial);
  std::vector<Lengths> lengths;
  lengths.reserve(reads.size());
  for (const uint32_t source : reads) lengths.push_back(known.add_read(history.operations[source]));
  Problem problem;
  const auto add = [&](uint32_t source, uint32_t cls) {
    const Operation& op = history.operations[source];
    problem.ops.push_back({op.invoke, op.complete, cls, source});
  };
  const uint32_t ids = known.ids.size();
  for (const uint32_t source : appends)
    add(source, known.ids.find(history.operations[source].argument, ids));
  problem.classes = ids + 1;
  for (const uint32_t source : reads) add(source, problem.classes++);
  std::sort(problem.ops.begin(), problem.ops.end(),
            [](const Op& a, const Op& b) { return a.source < b.source; });
  problem.machine = std::make_unique<LogMachine>(
      static_cast<StateId>(first.size()), std::move(known.by_index), ids, std::move(lengths));
  return problem;
}

}  // namespace ordain::check::lin
