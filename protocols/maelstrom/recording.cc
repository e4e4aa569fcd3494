#include "protocols/maelstrom/recording.h"

#include "sim/check/named_call.h"

namespace ordain::maelstrom {

void Recording::add(const OpRecord& record) {
  const auto& call = record.op.body.as<check::NamedCall>();
  std::vector<check::Operation>& operations = history_.operations;
  const uint32_t position = history_.events++;
  if (record.op.phase == OpPhase::invoke) {
    // A client continues as a new process after an indeterminate operation.
    const auto previous = latest_.find(record.client);
    const bool continues = previous != latest_.end() &&
                           operations[previous->second].outcome != check::Outcome::Indeterminate;
    check::Operation op;
    op.process = continues ? operations[previous->second].process : position;
    op.f = call.f;
    op.key = call.key;
    op.argument = call.value;
    op.invoke = position;
    op.invoke_time = record.time.ns;
    op.is_final = call.is_final;
    latest_[record.client] = operations.size();
    open_[{record.client, record.op.number}] = operations.size();
    operations.push_back(std::move(op));
    return last_records_.push_back(record);
  }
  const auto open = open_.extract({record.client, record.op.number});
  const size_t index = open.empty() ? latest_.at(record.client) : open.mapped();
  last_records_[index] = record;
  if (record.op.phase == OpPhase::indeterminate) return;
  check::Operation& op = operations[index];
  op.complete = position;
  op.complete_time = record.time.ns;
  op.outcome = record.op.phase == OpPhase::ok ? check::Outcome::Ok : check::Outcome::Failed;
  if (record.op.phase == OpPhase::ok) op.result = call.value;
}

}  // namespace ordain::maelstrom
