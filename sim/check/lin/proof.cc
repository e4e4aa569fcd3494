#include "sim/check/lin/proof.h"

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text.h"

namespace ordain::check::lin {
namespace {

constexpr uint32_t kNone = Operation::kNever;

std::string brief(const Value& value) { return shortened(value.edn(), 60); }

std::string times(size_t n) {
  return n == 1 ? "once" : n == 2 ? "twice" : std::to_string(n) + " times";
}

// An absent key, an empty text and an empty list are one state.
Value plain(const Value& value) {
  const bool empty = (value.kind() == Value::Kind::String && value.text().empty()) ||
                     (value.kind() == Value::Kind::Vector && value.items().empty());
  return empty ? Value() : value;
}

// The value that an operation leaves in a register or key, if it leaves one.
std::optional<Value> written(const Operation& op, Verb verb) {
  if (verb == Verb::Write) return plain(op.argument);
  if (verb == Verb::Delete) return Value();
  const bool pair = verb == Verb::Cas && op.argument.items().size() == 2;
  if (pair && !op.result.is_false()) return plain(op.argument.items()[1]);
  return std::nullopt;
}

// The value that an operation has found in a register or key, if it tells.
std::optional<Value> observed(const Operation& op) {
  const Verb verb = verb_of(op.f);
  if (op.outcome != Outcome::Ok) return std::nullopt;
  if (verb == Verb::Read) return plain(op.result);
  if (verb == Verb::Cas && written(op, verb)) return plain(op.argument.items()[0]);
  return std::nullopt;
}

Proof proof_of(Claim claim, std::string words = "", std::vector<uint32_t> witnesses = {}) {
  return {claim.text(), std::move(words), std::move(witnesses), std::move(claim)};
}

class Prover {
 public:
  Prover(const History& history, uint32_t failing)
      : history_(history), failing_(history.operations[failing]) {}

  std::optional<Proof> stale_read(const Value& initial);
  std::optional<Proof> taken_element() const;
  std::vector<uint32_t> conflicts() const;

 private:
  // What is known of a value other than the one that was read.
  struct Newer {
    uint32_t first_writer = kNone;  // none: it was there from the beginning
    uint32_t read_by = kNone;       // before the failing read began
  };

  // Whether the operation can have any part in it.
  bool concerns(const Operation& op) const {
    return op.invoke < failing_.complete && op.outcome != Outcome::Failed && op.key == failing_.key;
  }
  bool over(const Operation& op) const {
    return op.outcome == Outcome::Ok && op.complete < failing_.invoke;
  }
  uint32_t index_of(const Operation& op) const {
    return static_cast<uint32_t>(&op - history_.operations.data());
  }
  const Operation& at(uint32_t i) const { return history_.operations[i]; }
  std::string client(const Operation& op) const { return history_.client(op.process); }
  std::string name(uint32_t i) const {
    const uint32_t line = at(i).line;
    return shortened(history_.describe(i), 120) +
           (line == 0 ? "" : " (line " + std::to_string(line) + ")");
  }

  bool survey(const Value& initial);
  std::optional<Proof> overwritten(const Value& initial) const;
  Proof never_written() const;

  const History& history_;
  const Operation& failing_;
  Value read_;
  bool may_be_written_late_ = false;  // by an operation whose end nobody knows, or a later one
  uint32_t last_writer_ = kNone;      // of the value that was read
  uint32_t overwriter_ = kNone;       // that was over: the one invoked last
  std::map<Value, Newer> newer_;
};

// False where an operation leaves more than a value that its record spells out.
bool Prover::survey(const Value& initial) {
  for (const Operation& op : history_.operations) {
    if (!concerns(op)) continue;
    const Verb verb = verb_of(op.f);
    const uint32_t index = index_of(op);
    const bool other_cas = verb == Verb::Cas && op.argument.items().size() != 2;
    if (verb == Verb::Append || other_cas) return false;
    if (verb == Verb::Read && over(op) && !op.result_unknown && plain(op.result) != read_)
      newer_[plain(op.result)].read_by = index;
    const std::optional<Value> value = written(op, verb);
    if (!value) continue;
    if (*value != read_) {
      Newer& newer = newer_[*value];
      if (newer.first_writer == kNone && *value != plain(initial)) newer.first_writer = index;
      if (over(op)) overwriter_ = index;  // operations are in order of invocation
    } else if (!over(op)) {
      may_be_written_late_ = true;
    } else if (last_writer_ == kNone || at(last_writer_).complete < op.complete) {
      last_writer_ = index;
    }
  }
  return true;
}

Proof Prover::never_written() const {
  const std::string value = brief(failing_.result);
  for (auto op = history_.operations.rbegin(); op != history_.operations.rend(); ++op) {
    if (op->outcome != Outcome::Failed || op->key != failing_.key ||
        op->invoke > failing_.complete || written(*op, verb_of(op->f)) != read_)
      continue;
    return proof_of(
        {completed_read_text(client(failing_), failing_),
         ", which only a failed " + op->f + " had tried to store"},
        "Every write of " + value + " is recorded as failed, the last being " +
            name(index_of(*op)) +
            ". Either it took effect nevertheless, or its outcome was unknown, as after a "
            "timeout, and the client must record it as info.",
        {index_of(*op)});
  }
  return proof_of(
      {completed_read_text(client(failing_), failing_), ", which no client had written"},
      "No write of " + value + " was invoked before this read returned.");
}

// An operation that wrote another value, invoked after every write of this one was over, and known
// to have happened before the read began: it was over itself, or somebody had read its value.
std::optional<Proof> Prover::overwritten(const Value& initial) const {
  const auto later = [&](uint32_t writer) {
    return writer != kNone &&
           (last_writer_ == kNone || at(last_writer_).complete < at(writer).invoke);
  };
  uint32_t writer = overwriter_;
  uint32_t reader = kNone;
  if (!later(writer)) {
    for (const auto& [value, known] : newer_) {
      if (known.read_by == kNone || !later(known.first_writer)) continue;
      writer = known.first_writer;
      reader = known.read_by;
    }
    if (reader == kNone) return std::nullopt;
  }
  const Operation& shown = at(reader == kNone ? writer : reader);
  const std::string old = brief(failing_.result);
  const std::string now = brief(*written(at(writer), verb_of(at(writer).f)));
  Proof proof = proof_of({completed_read_text(client(failing_), failing_),
                          " after " + (reader == kNone ? "the write of " + now + " had completed"
                                                       : client(shown) + " had read " + now)});
  if (shown.complete_time != Operation::kNoTime) proof.parts.since = Time{shown.complete_time};
  proof.words =
      last_writer_ == kNone
          ? "The value " + brief(plain(initial)) + " was only the initial one. Then "
          : "The last write of " + old + ", " + name(last_writer_) + ", completed before ";
  proof.words += name(writer) + " was invoked, and ";
  proof.words +=
      (reader == kNone ? "that write" : name(reader)) + " completed before this read began.";
  for (const uint32_t i : {last_writer_, writer, reader})
    if (i != kNone) proof.witnesses.push_back(i);
  std::sort(proof.witnesses.begin(), proof.witnesses.end());
  return proof;
}

std::optional<Proof> Prover::stale_read(const Value& initial) {
  if (verb_of(failing_.f) != Verb::Read) return std::nullopt;
  read_ = plain(failing_.result);
  if (!survey(initial) || may_be_written_late_) return std::nullopt;
  if (last_writer_ == kNone && read_ != plain(initial)) return never_written();
  return overwritten(initial);
}

// An element taken from a queue or stack that nobody put there, or that was taken before.
std::optional<Proof> Prover::taken_element() const {
  const auto takes = [](const Operation& op) {
    const Verb verb = verb_of(op.f);
    return verb == Verb::Dequeue || verb == Verb::Pop;
  };
  if (!takes(failing_) || failing_.result.is_nil()) return std::nullopt;
  size_t put = 0;
  std::vector<uint32_t> taken;
  for (const Operation& op : history_.operations) {
    if (!concerns(op)) continue;
    if (!takes(op)) {
      put += op.argument == failing_.result ? 1 : 0;
    } else if (op.outcome == Outcome::Ok && op.complete < failing_.complete &&
               op.result == failing_.result) {
      taken.push_back(index_of(op));
    }
  }
  if (put > taken.size()) return std::nullopt;
  const std::string element = brief(failing_.result);
  const std::string claim = client(failing_) + " removed " + element;
  if (put == 0)
    return proof_of({claim, ", which no client had added"},
                    "No operation that adds it was invoked before this one returned.");
  return proof_of({claim, " after " + client(at(taken.back())) + " had removed it"},
                  "The element was added at most " + times(put) + ", but removed " +
                      times(taken.size() + 1) + ", previously by " + name(taken.back()) + ".",
                  {taken.back()});
}

std::vector<uint32_t> Prover::conflicts() const {
  const auto last = [&](const auto& is_wanted) {
    uint32_t out = kNone;
    for (const Operation& op : history_.operations) {
      if (&op != &failing_ && concerns(op) && is_wanted(op)) out = index_of(op);
    }
    return out;
  };
  const auto writer_of = [&](const std::optional<Value>& value) {
    return last([&](const Operation& op) { return value && written(op, verb_of(op.f)) == value; });
  };
  if (failing_.outcome == Outcome::Failed || failing_.result.is_false()) {
    Operation applied = failing_;
    applied.result = Value();
    const std::optional<Value> stored = written(applied, verb_of(applied.f));
    const uint32_t proof_of_effect = last([&](const Operation& op) {
      return stored && op.complete > failing_.invoke && observed(op) == stored;
    });
    if (proof_of_effect != kNone) return {proof_of_effect};
  }
  const std::optional<Value> value = observed(failing_);
  const uint32_t source = writer_of(value);
  const auto is_since_source = [&](const Operation& op) {
    return op.complete < failing_.complete && (source == kNone || op.complete > at(source).invoke);
  };
  const uint32_t update = last([&](const Operation& op) {
    const Verb verb = verb_of(op.f);
    return is_since_source(op) && index_of(op) != source && verb != Verb::Read &&
           !op.result.is_false();
  });
  const uint32_t reader = last([&](const Operation& op) {
    const bool is_outdated = update != kNone && over(at(update)) && op.complete < at(update).invoke;
    return is_since_source(op) && over(op) && !is_outdated && observed(op) && observed(op) != value;
  });
  std::set<uint32_t> out{source, update, reader};
  if (reader != kNone) out.insert(writer_of(observed(at(reader))));
  // Only an earlier read shows that an unacknowledged write had already taken effect.
  if (source != kNone && !over(at(source))) {
    const uint32_t newer = std::min(update, reader);
    out.insert(last([&](const Operation& op) {
      return over(op) && observed(op) == value &&
             (newer == kNone || op.complete < at(newer).invoke);
    }));
  }
  out.erase(kNone);
  return {out.begin(), out.end()};
}

}  // namespace

std::vector<uint32_t> conflicting_operations(const History& history, uint32_t failing) {
  return Prover(history, failing).conflicts();
}

std::string completed_read_text(const std::string& client, const Operation& read) {
  const std::string key = (read.key.is_int() ? "k" : "") + brief(read.key) + " = ";
  return client + " read " + (read.key.is_nil() ? "" : key) + brief(read.result);
}

std::optional<Proof> prove(const History& history, Model model, const Value& initial,
                           uint32_t failing) {
  Prover prover(history, failing);
  if (model == Model::Register || model == Model::Kv) return prover.stale_read(initial);
  if ((model == Model::Queue || model == Model::Stack) && initial.items().empty())
    return prover.taken_element();
  return std::nullopt;
}

}  // namespace ordain::check::lin
