#include "sim/story/background_writes.h"

#include <algorithm>

namespace ordain {
namespace {

// The kind `add` stands for every change whose result is not among its arguments.
std::vector<TransactionPart> accesses_of(const OpEvent& operation) {
  if (operation.body.is<Transaction>()) {
    const auto& parts = operation.body.as<Transaction>();
    return {parts.begin(), parts.end()};
  }
  const uint64_t key = operation.key;
  switch (operation.function) {
    case Function::read:
    case Function::get:
      return {{PartKind::read, false, key, 0}};
    case Function::write:
    case Function::put:
      return {{PartKind::write, true, key, operation.value}};
    case Function::cas:
      return {{PartKind::compare, true, key, operation.value},
              {PartKind::write, true, key, operation.new_value}};
    case Function::append:
    case Function::erase:
    case Function::add:
      return {{PartKind::add, false, key, 0}};
    default:
      return {};
  }
}

}  // namespace

void BackgroundWrites::add(const OpEvent& operation) {
  for (const TransactionPart& part : accesses_of(operation)) {
    if (part.kind == PartKind::write) keys_[part.key].values.insert(part.value);
    if (part.kind == PartKind::add) keys_[part.key].may_be_anything = true;
  }
}

void BackgroundWrites::note_result(const StoryEntry& entry, const OpEvent& operation,
                                   const ActionResult& result) {
  if (result.status == entry.success || result.status == kNoResponse) return;
  const std::vector<TransactionPart> parts = accesses_of(operation);
  const auto is_shared = [&](const TransactionPart& part) { return keys_.contains(part.key); };
  if (std::none_of(parts.begin(), parts.end(), is_shared)) return;
  for (const TransactionPart& part : parts) {
    if (part.kind == PartKind::write) keys_[part.key].may_be_anything = true;
  }
}

bool BackgroundWrites::explain(const StoryEntry& entry, const OpEvent& operation,
                               const ActionResult& result) const {
  const ActionResult& expected = entry.expected.value();
  if (result.status == kNoResponse || expected.status == kNoResponse) return false;
  if (result.status != expected.status)
    return may_decide(operation, result.status == entry.success);
  std::vector<TransactionPart> parts = accesses_of(operation);
  if (entry.returns == ActionReturns::values) {
    if (parts.empty() || !keys_.contains(parts.front().key)) return false;
    const uint64_t key = parts.front().key;
    const auto has_siblings = [](const ActionResult& one) { return one.values.size() > 1; };
    const bool may_have_replaced_sibling =
        has_siblings(expected) ||
        std::any_of(entry.alternatives.begin(), entry.alternatives.end(), has_siblings);
    return may_have_replaced_sibling || may_have(key, std::nullopt) ||
           std::any_of(result.values.begin(), result.values.end(),
                       [&](int64_t value) { return may_have(key, value); });
  }
  std::erase_if(parts, [](const TransactionPart& part) { return part.kind != PartKind::read; });
  if (parts.empty() || parts.size() != result.named.size()) return false;
  for (size_t i = 0; i < parts.size(); ++i) {
    const NamedValue& found = result.named[i];
    for (const NamedValue& wanted : expected.named) {
      if (wanted.name == found.name && wanted != found && !may_have(parts[i].key, found.value))
        return false;
    }
  }
  return true;
}

// A comparison depends on its key's value.
bool BackgroundWrites::may_decide(const OpEvent& operation, bool has_succeeded) const {
  const std::vector<TransactionPart> parts = accesses_of(operation);
  return std::any_of(parts.begin(), parts.end(), [&](const TransactionPart& part) {
    if (part.kind != PartKind::compare) return false;
    return has_succeeded ? may_have(part.key, part.value) : keys_.contains(part.key);
  });
}

bool BackgroundWrites::may_have(uint64_t key, std::optional<int64_t> value) const {
  const auto found = keys_.find(key);
  return found != keys_.end() &&
         (found->second.may_be_anything || (value && found->second.values.contains(*value)));
}

}  // namespace ordain
