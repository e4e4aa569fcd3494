#include "sim/check/isolation/explain.h"

#include <algorithm>

namespace ordain::check::isolation {
namespace {

class Words {
 public:
  explicit Words(const Transactions& transactions) : transactions_(transactions) {}

  std::vector<CycleLink> links(const std::vector<InferredStep>& whole) const;

 private:
  std::string step(const InferredStep& step, uint32_t to) const;
  std::string read_from(uint32_t from, uint32_t to, uint32_t key) const;
  std::string missed(uint32_t from, uint32_t to, uint32_t key) const;
  std::string overwrote(uint32_t from, uint32_t to, uint32_t key) const;
  Token written(uint32_t t, uint32_t key, bool last) const;
  std::string value(Token token) const { return transactions_.tokens.text(token); }
  bool lists() const { return transactions_.type == DataType::ListAppend; }

  const Transactions& transactions_;
};

Token Words::written(uint32_t t, uint32_t key, bool last) const {
  Token found = kInitial;
  for (const MicroOp& op : transactions_.ops(t)) {
    if (op.reads() || op.key != key) continue;
    found = op.value;
    if (!last) break;
  }
  return found;
}

std::string Words::read_from(uint32_t from, uint32_t to, uint32_t key) const {
  const std::string who = transactions_.name(to) + " read " + transactions_.key_text(key) + " = ";
  std::vector<Token> wrote;
  for (const MicroOp& op : transactions_.ops(from)) {
    if (!op.reads() && op.key == key) wrote.push_back(op.value);
  }
  const auto mine = [&](Token t) {
    return std::find(wrote.begin(), wrote.end(), t) != wrote.end();
  };
  for (const MicroOp& op : transactions_.ops(to)) {
    if (!op.reads() || op.key != key) continue;
    if (!lists()) {
      if (!mine(op.value)) continue;
      return who + value(op.value) + ", which " + transactions_.name(from) + " wrote";
    }
    const std::vector<Token> all = transactions_.elements(op);
    const auto last = std::find_if(all.rbegin(), all.rend(), mine);
    if (last == all.rend()) continue;
    return who + transactions_.value_text(op) + ", where " + transactions_.name(from) +
           " had appended " + value(*last);
  }
  return who + "the value that " + transactions_.name(from) + " wrote";
}

std::string Words::missed(uint32_t from, uint32_t to, uint32_t key) const {
  const std::string name = transactions_.key_text(key);
  for (const MicroOp& op : transactions_.ops(from)) {
    if (!op.reads() || op.key != key) continue;
    if (lists()) {
      return transactions_.name(from) + " read " + name + " = " + transactions_.value_text(op) +
             " without the " + value(written(to, key, false)) + " that " + transactions_.name(to) +
             " appended";
    }
    return transactions_.name(from) + " read " + name + " = " + transactions_.value_text(op) +
           ", which " + transactions_.name(to) + " overwrote with " + value(written(to, key, true));
  }
  return transactions_.name(from) + " did not see the value that " + transactions_.name(to) +
         " wrote to " + name;
}

std::string Words::overwrote(uint32_t from, uint32_t to, uint32_t key) const {
  const std::string name = transactions_.key_text(key);
  if (lists()) {
    return transactions_.name(to) + " appended " + value(written(to, key, false)) + " to " + name +
           " after " + transactions_.name(from) + " had appended " +
           value(written(from, key, true));
  }
  return transactions_.name(to) + " wrote " + name + " = " + value(written(to, key, true)) +
         " over the " + value(written(from, key, true)) + " of " + transactions_.name(from);
}

std::string Words::step(const InferredStep& at, uint32_t to) const {
  const std::string from_name = transactions_.name(at.transaction);
  switch (at.kind) {
    case Edge::Process:
      return transactions_.name(to) + " followed " + from_name + " in its session";
    case Edge::RealTime:
      return from_name + " completed before " + transactions_.name(to) + " began";
    default:
      break;
  }
  if (at.key == kNone) return from_name + " must come before " + transactions_.name(to);
  std::string text = at.kind == Edge::WR   ? read_from(at.transaction, to, at.key)
                     : at.kind == Edge::RW ? missed(at.transaction, to, at.key)
                                           : overwrote(at.transaction, to, at.key);
  if (at.kind == Edge::WWIfSnapshot && lists()) {
    text += " (no read shows this order: snapshot isolation requires it, because " + from_name +
            " read the list without that append)";
  }
  if (at.inferred) text += " (inferred: the other order is impossible)";
  if (at.supposed) text += " (assumed)";
  return text;
}

std::string_view arrow(Edge kind) {
  switch (kind) {
    case Edge::WW:
      return " -ww-> ";
    case Edge::WR:
      return " -wr-> ";
    case Edge::RW:
      return " -rw-> ";
    case Edge::Process:
      return " -process-> ";
    default:
      return " -realtime-> ";
  }
}

// Session order and real time are transitive: several such steps in a row are one.
std::vector<InferredStep> contracted(const std::vector<InferredStep>& steps) {
  std::vector<InferredStep> out;
  for (size_t i = 0; i < steps.size(); ++i) {
    const Edge before = steps[(i + steps.size() - 1) % steps.size()].kind;
    const bool transitive = before == Edge::Process || before == Edge::RealTime;
    if (!transitive || steps[i].kind != before) out.push_back(steps[i]);
  }
  return out;
}

std::vector<CycleLink> Words::links(const std::vector<InferredStep>& whole) const {
  const std::vector<InferredStep> steps = contracted(whole);
  std::vector<CycleLink> out;
  for (size_t i = 0; i < steps.size(); ++i) {
    InferredStep at = steps[i];
    if (at.kind == Edge::Process && !transactions_.has_client_sessions) at.kind = Edge::RealTime;
    const uint32_t next = steps[(i + 1) % steps.size()].transaction;
    out.push_back({at.transaction, at.key, reported(at.kind), step(at, next)});
  }
  return out;
}

// "T0 -ww-> T1 -rw-> T0: ...; and ..."
std::string in_words(const Transactions& transactions, const std::vector<CycleLink>& cycle) {
  const auto name = [&](uint32_t t) {
    return transactions.custom_name ? transactions.custom_name(t) : 'T' + std::to_string(t);
  };
  std::string names;
  for (size_t i = 0; i < cycle.size(); ++i) {
    names += name(cycle[i].transaction) + std::string(arrow(cycle[i].kind));
  }
  return names + name(cycle.front().transaction) + ": " + reasons_of(cycle);
}

std::vector<uint32_t> members(const std::vector<CycleLink>& cycle) {
  std::vector<uint32_t> found;
  for (const CycleLink& link : cycle) found.push_back(link.transaction);
  return found;
}

}  // namespace

Finding explain(const Transactions& transactions, const Cycle& cycle) {
  std::vector<InferredStep> steps;
  for (const CycleStep& s : cycle.steps)
    steps.push_back({s.transaction, s.key, s.kind, false, false});
  std::vector<CycleLink> links = Words(transactions).links(steps);
  std::string text = in_words(transactions, links);
  if (!cycle.shortest) text += " (there may be a shorter one)";
  return {cycle.kind, cycle.order, members(links), text, {std::move(links)}};
}

Finding explain(const Transactions& transactions, Level level, const Refutation& refutation) {
  const Words words(transactions);
  Finding finding;
  finding.kind = is_snapshot(level) ? Anomaly::NoSnapshotOrder : Anomaly::NoSerialOrder;
  finding.order = order_of(level);
  for (const auto& cycle : refutation.cycles) finding.cycles.push_back(words.links(cycle));
  if (!finding.cycles.empty()) finding.transactions = members(finding.cycles.front());
  if (refutation.has_pair) {
    const auto name = [&](const Chain& c) { return transactions.name(c.head); };
    finding.explanation = "the writes of " + name(refutation.pair_first) + " and " +
                          name(refutation.pair_second) + " to " +
                          transactions.key_text(refutation.pair_first.key) +
                          " cause a cycle in either order";
    finding.summary = finding.explanation;
    for (size_t i = 0; i < finding.cycles.size(); ++i) {
      const Chain& first = i == 0 ? refutation.pair_first : refutation.pair_second;
      finding.explanation +=
          "; with " + name(first) + " first: " + in_words(transactions, finding.cycles[i]);
    }
    return finding;
  }
  if (refutation.searched) finding.explanation = "every order of the writes was tried or excluded";
  if (finding.cycles.empty()) {
    finding.transactions = refutation.concerned;
    return finding;
  }
  if (refutation.searched) finding.explanation += "; ";
  finding.explanation += in_words(transactions, finding.cycles.front());
  return finding;
}

std::string reasons_of(const std::vector<CycleLink>& cycle) {
  std::string reasons;
  for (size_t i = 0; i < cycle.size(); ++i) {
    reasons += cycle[i].why;
    reasons += i + 2 < cycle.size() ? "; " : i + 2 == cycle.size() ? "; and " : "";
  }
  return reasons;
}

}  // namespace ordain::check::isolation
