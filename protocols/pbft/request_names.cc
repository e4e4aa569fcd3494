#include "protocols/pbft/request_names.h"

#include <algorithm>

#include "protocols/pbft/display.h"

namespace ordain::bundled_pbft {

void RequestNames::learn(const OpRecord& record) {
  const OpEvent& op = record.op;
  if (op.phase != OpPhase::invoke) return;
  kv::Command& command = invoked_[operation_digest(record.client, op.number, op)];
  command.function = op.function;
  command.key = op.key;
  command.value = op.value;
  command.new_value = op.new_value;
}

std::string RequestNames::of(uint64_t digest) const {
  if (digest == kNullDigest) return "the null request";
  const auto operation = operations_.find(digest);
  if (operation == operations_.end() || !invoked_.contains(operation->second))
    return "request " + digest_name(digest);
  const std::string text = request_text(invoked_.at(operation->second));
  const auto reads_alike = [&](const auto& other) { return request_text(other.second) == text; };
  const bool is_clear =
      has_story_ && std::count_if(invoked_.begin(), invoked_.end(), reads_alike) == 1;
  return '"' + text + '"' + (is_clear ? "" : " (" + digest_name(digest) + ")");
}

}  // namespace ordain::bundled_pbft
