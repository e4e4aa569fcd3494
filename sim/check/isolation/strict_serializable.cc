#include "sim/check/isolation/strict_serializable.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/check/checker_time.h"
#include "sim/check/isolation/check.h"
#include "sim/check/isolation/serial_search.h"
#include "sim/check/recorded.h"

namespace ordain::check::isolation {
namespace {

// Enough for any run that a person would look at, and spent within seconds.
constexpr Options kLimits{.cycle_steps = 20'000'000, .order_steps = 20'000'000};

uint64_t id_of(const OpRecord& record) {
  return uint64_t{record.client.value} << 40 | record.op.number;
}

Outcome outcome_of(OpPhase phase) {
  return phase == OpPhase::ok       ? Outcome::Ok
         : phase == OpPhase::failed ? Outcome::Failed
                                    : Outcome::Indeterminate;
}

// What it has read counts only where the client was told.
void add_parts(const OpEvent& op, Transactions& out) {
  const OpEvent transaction = as_transaction(op);
  for (const TransactionPart& part : transaction.body.as<ordain::Transaction>()) {
    const auto key = static_cast<int64_t>(part.key);
    if (!part.has_value) out.initial_texts.try_emplace(key, "initial");
    if (part.kind == PartKind::write) out.add(Micro::Write, key, part.value);
    if (part.kind != PartKind::write && op.phase == OpPhase::ok)
      out.add(Micro::Read, key, part.has_value ? part.value : kInitial);
  }
}

}  // namespace

uint32_t StrictSerializable::free_session() {
  const auto free = std::find(busy_.begin(), busy_.end(), false);
  const auto session = static_cast<uint32_t>(free - busy_.begin());
  if (free == busy_.end()) busy_.push_back(true);
  busy_[session] = true;
  return session;
}

void StrictSerializable::on_operation(const OpRecord& record, Report&) {
  const uint32_t position = events_++;
  if (record.op.phase == OpPhase::invoke) {
    open_[id_of(record)] = static_cast<uint32_t>(heard_.size());
    heard_.push_back({record, free_session(), position, kOpen});
    return;
  }
  const auto open = open_.find(id_of(record));
  if (open == open_.end()) return;
  Heard& heard = heard_[open->second];
  open_.erase(id_of(record));
  if (record.op.phase == OpPhase::indeterminate) return;  // its session never acts again
  heard.record = record;
  heard.completed = position;
  busy_[heard.session] = false;
}

void StrictSerializable::finish(Report& report) {
  if (!applies_) return;
  const CheckerTime checking;
  Transactions transactions;
  transactions.key_prefix = "k";
  transactions.has_client_sessions = false;
  if (clients_ > 0) {
    transactions.custom_name = [&](uint32_t t) {
      const OpRecord& record = heard_[t].record;
      const uint32_t client = record.client.value - servers_ + 1;
      return "c" + std::to_string(client) + "'s t" +
             std::to_string((record.op.number - 1) * clients_ + client);
    };
  }
  for (const Heard& heard : heard_) {
    Transaction head;
    head.session = heard.session;
    head.invoked = heard.invoked;
    head.completed = heard.completed == kOpen ? kNever : heard.completed;
    head.outcome = outcome_of(heard.record.op.phase);
    transactions.begin_transaction(head);
    add_parts(heard.record.op, transactions);
  }
  try {
    // Saved failures name the event of the first finding, which this level's finding would replace.
    Options options = kLimits;
    options.skipped.set(index_of(Level::StrongSnapshotIsolation));
    const Result judged = check_isolation(transactions, options);
    const Verdict verdict = judged[Level::StrictSerializable];
    if (verdict == Verdict::Holds) return;
    if (verdict == Verdict::Unknown)
      return report.undecided(
          name(), "the search budget ran out: the transactions have too many possible orders");
    const Finding& found = judged.anomalies.front();
    const Heard* last = &heard_.front();  // of those concerned: then it had happened
    for (const uint32_t t : found.transactions)
      if (heard_[t].completed != kOpen && heard_[t].record.event > last->record.event)
        last = &heard_[t];
    const OpRecord& at = last->record;
    Violation violation{std::string(name()), found.explanation, at.event, at.time, at.client};
    for (const uint32_t t : found.transactions)
      violation.witnesses.push_back(heard_[t].record.event);
    violation.claim.observation = found.brief();
    report.add(std::move(violation));
  } catch (const InputError& error) {
    std::vector<TimedTransaction> history;
    for (const Heard& heard : heard_) {
      if (heard.record.op.phase == OpPhase::failed) continue;
      history.push_back(
          {as_transaction(heard.record.op).body.as<ordain::Transaction>(), heard.invoked});
      if (heard.completed != kOpen) history.back().completed = heard.completed;
    }
    const std::optional<bool> has_order = has_strict_serial_order(history);
    if (!has_order) return report.undecided(name(), error.what());
    if (*has_order) return;
    const OpRecord& at = heard_.back().record;
    Violation violation{std::string(name()),
                        "no serial order of the transactions explains what they read", at.event,
                        at.time, at.client};
    violation.witnesses = {at.event};
    report.add(std::move(violation));
  }
}

}  // namespace ordain::check::isolation
