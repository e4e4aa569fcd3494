#include "protocols/pbft/display.h"

#include "protocols/pbft/certificates.h"

namespace ordain::bundled_pbft {
namespace {

// A cell has no room for the verb of a write.
std::string slot_label(const kv::Command& command) {
  if (command.function != Function::put && command.function != Function::write)
    return request_text(command);
  return "k" + std::to_string(command.key) + " = " + std::to_string(command.value);
}

LogSlot shown_slot(const PrePrepare& proposal, const char* phase) {
  std::string label = proposal.request ? slot_label(proposal.request->value().command) : "no-op";
  return {.index = proposal.sequence,
          .label = std::move(label),
          .phase = phase,
          .term = proposal.view,
          .id = proposal.request ? digest_name(proposal.digest()) : ""};
}

// Requires a pre-prepare of the replica's view.
LogSlot voting_slot(const Slot& slot, uint64_t view, const ClusterPlan& plan) {
  const Config& config = plan.config_as<Config>();
  const PrePrepare& proposal = slot.pre_prepare->value();
  const bool is_prepared = slot.is_prepared_in(view);
  const NodeBits votes =
      is_prepared ? signers_of(CommitCertificate{proposal, slot.commits}, config)
                  : signers_of(PreparedCertificate{*slot.pre_prepare, slot.prepares}, config);
  LogSlot out = shown_slot(proposal, is_prepared ? "prepared" : "pre-prepared");
  out.votes = static_cast<uint32_t>(votes.count());
  out.quorum = quorum_size(plan.servers);
  return out;
}

}  // namespace

std::string request_text(const kv::Command& command) {
  const std::string summary = kv::display_summary(command);
  return summary.empty() ? std::string(enum_name(command.function)) : summary;
}

std::vector<LogSlot> shown_log(const Replica& replica, const ClusterPlan& plan) {
  std::vector<LogSlot> out;
  if (replica.stable.sequence > 0)
    out.push_back({.index = replica.stable.sequence, .compacted = true});
  for (const auto& [sequence, slot] : replica.log) {
    if (slot.committed) {
      const char* phase = sequence <= replica.last_executed ? "executed" : "committed";
      out.push_back(shown_slot(slot.committed->pre_prepare, phase));
      out.back().committed = true;
    } else if (slot.pre_prepare) {
      out.push_back(voting_slot(slot, replica.view, plan));
    } else if (slot.prepared) {  // in an earlier view
      out.push_back(shown_slot(slot.prepared->pre_prepare.value(), "prepared"));
    }
  }
  return out;
}

std::string digest_name(uint64_t digest) {
  constexpr uint64_t kFirst = 10'000, kNames = 90'000;  // five digits
  return digest == kNullDigest ? "null" : "d" + std::to_string(kFirst + digest % kNames);
}

std::string display_number(const void* /*owner*/, std::string_view field, uint64_t number) {
  if (field == "timestamp") return kv::sequence_name(number);
  return field == "digest" || field == "operation" ? digest_name(number) : "";
}

std::string_view display_pattern(const void* /*owner*/, std::string_view field) {
  if (field == "timestamp") return kv::kSequencePattern;
  return field == "digest" || field == "operation" ? "d#|null" : "";
}

}  // namespace ordain::bundled_pbft
