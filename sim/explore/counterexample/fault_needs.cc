#include "sim/explore/counterexample/fault_needs.h"

#include <optional>

#include "sim/base/strings.h"
#include "sim/base/text.h"

namespace ordain {
namespace {

std::string counted_fault(const std::string& noun, uint64_t times) {
  if (times == 1) return "one " + noun;
  return std::to_string(times) + " " + noun + (noun.ends_with('s') ? "es" : "s");
}

std::string needed_fault_text(NeededFault kind, uint64_t times) {
  if (kind == NeededFault::thread_switch) return "thread switches";  // one fault makes many
  const std::string noun = replace_all(std::string(enum_name(kind)), "_", " ");
  return kind == NeededFault::clock_skew ? noun : counted_fault(noun, times);
}

std::string power_loss_details(const FaultNeeds& needs) {
  std::vector<std::string> names;
  names.reserve(needs.file_systems.size());
  for (const FileSystem each : needs.file_systems) {
    names.emplace_back(each == FileSystem::xfs ? "XFS" : enum_name(each));
  }
  const std::string place = names.empty() ? "" : " on " + join(names, " or ");
  switch (needs.tear) {
    case NeededTear::none:
      return place;
    case NeededTear::zeros:
      return place + " that leaves zeros in a file";
    case NeededTear::page:
      return place + " that tears a write between 4 KiB pages";
    case NeededTear::sector:
      break;
  }
  return place + " that tears a write between 512-byte sectors";
}

}  // namespace

std::string FaultNeeds::text() const {
  std::vector<std::string> parts;
  for (auto [kind, times] : faults) {
    if (const auto words = nemesis_words.find(kind); words != nemesis_words.end()) {
      for (const auto& [word, named] : words->second) {
        parts.push_back(counted_fault(word + " fault", named));
        times -= named;
      }
      if (times == 0) continue;
    }
    std::string part = needed_fault_text(kind, times);
    if (kind <= NeededFault::clean_restart && servers_at_once > 1 && parts.empty()) {
      const bool is_only_stop =
          times == 1 && std::next(faults.begin()) == faults.upper_bound(NeededFault::clean_restart);
      part += (is_only_stop ? " of " : " of up to ") + std::to_string(servers_at_once) + " servers";
    }
    if (kind == NeededFault::power_loss) {
      const std::string details = power_loss_details(*this);
      part += times == 1 ? details : replace_all(details, " that ", ", one of which ");
    }
    parts.push_back(std::move(part));
  }
  if (parts.empty()) return "no fault";
  const std::string last = parts.back();
  parts.pop_back();
  return (is_upper_bound ? "at most " : "") + (parts.empty() ? "" : join(parts, ", ") + " and ") +
         last;
}

void FaultNeeds::write(JsonWriter& out) const {
  out.begin_object();
  out.field("text", text());
  out.key("faults");
  out.begin_object();
  for (const auto& [kind, times] : faults) out.field(enum_name(kind), times);
  out.end_object();
  out.field("servers_at_once", servers_at_once);
  out.field("tear", tear);
  out.field("file_systems", file_systems);
  out.field("is_upper_bound", is_upper_bound);
  out.end_object();
}

bool FaultNeeds::is_like(const FaultNeeds& other) const {
  const auto harshest = [](const FaultNeeds& needs) -> std::optional<NeededFault> {
    using enum NeededFault;
    for (const NeededFault kind :
         {wiped_disk, damaged_file, disk_fault, power_loss, kill, forced_stop, clean_restart}) {
      if (needs.faults.contains(kind)) return kind == forced_stop ? kill : kind;
    }
    return std::nullopt;
  };
  return harshest(*this) == harshest(other);
}

}  // namespace ordain
