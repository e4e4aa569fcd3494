#include "sim/scenario/named_faults.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/disk/file_pattern.h"
#include "sim/scenario/byzantine_text.h"

namespace ordain {
namespace nemesis_rows {
namespace {

using Kind = NemesisKind;

constexpr uint8_t bit(TestSubject subject) { return 1U << static_cast<unsigned>(subject); }
constexpr uint8_t kProtocol = bit(TestSubject::protocol), kBin = bit(TestSubject::workload),
                  kCluster = bit(TestSubject::cluster);
constexpr uint8_t kPrograms = kBin | kCluster, kAll = kProtocol | kPrograms;

DiskConfig disk_of(const Action& action) {
  const auto* disk = action.as<faults::Disk>();
  return disk != nullptr ? disk->config : DiskConfig{};
}
bool fails_calls(const Action& action) {
  return !disk_of(action).sync_error.zero() || !disk_of(action).write_error.zero();
}
bool fills_disk(const Action& action) { return disk_of(action).free_bytes.has_value(); }
bool blocks_disk(const Action& action) { return disk_of(action).stuck; }

template <DamageKind kKind>
bool damages(const Action& action) {
  const auto* stop = action.as<faults::Crash>();
  return stop != nullptr && stop->damage && stop->damage->kind == kKind;
}

constexpr const char* kPartitions =
    R"(/faults/-={"every":"1s","partition":"random","for":"500ms"})";
constexpr const char* kPauses = R"(/faults/-={"every":"1s","pause":"any","for":"500ms"})";

constexpr NamedFault kRows[] = {
    {"auto", Kind::automatic, kAll},
    {"none", Kind::none, kAll},
    {"partition", Kind::partition, kAll, "partition", {"partitions"}, kPartitions},
    {"delay", Kind::delay, kPrograms, "delay"},
    {"delay", Kind::delay, kProtocol, "link", {"long_delays"}},
    {"kill", Kind::power_loss, kProtocol | kBin, "crash", {"crashes", "torn_writes"}},
    {"kill", Kind::process_kill, kCluster, "kill"},
    {"process-kill", Kind::process_kill, kAll, "kill", {"crashes"}},
    {"power-loss", Kind::power_loss, kAll, "crash", {"crashes", "torn_writes"}},
    {"pause", Kind::pause, kAll, "pause", {"pauses"}, kPauses},
    {"clock", Kind::clock, kAll, "clock", {"clock_skew", "clock_drift"}},
    {"disk-error",
     Kind::disk_error,
     kPrograms,
     "disk",
     {},
     "/disk/write_error=1%",
     "",
     fails_calls},
    {"disk-full", Kind::disk_full, kPrograms, "disk", {}, "/disk/capacity=100", "", fills_disk},
    {"disk-stuck", Kind::disk_stuck, kPrograms, "disk", {}, "/disk/stall=5%", "", blocks_disk},
    {"bitflip", Kind::bitflip, kPrograms, "kill", {}, "", "GLOB", damages<DamageKind::flip>},
    {"bitflip", Kind::bitflip, kProtocol, "crash", {"bit_rot", "crashes"}},
    {"truncate", Kind::truncate, kPrograms, "kill", {}, "", "GLOB", damages<DamageKind::truncate>},
    {"truncate", Kind::power_loss, kProtocol, "crash", {"torn_writes", "crashes"}},
    {"stall", Kind::stall, kPrograms, "stall"},
    {"reset", Kind::reset, kCluster, "reset"},
    {"terminate", Kind::terminate, kCluster, "terminate"},
    {"rolling-restart", Kind::rolling_restart, kCluster, "rolling_restart"},
    {"upgrade", Kind::upgrade, kCluster, "upgrade", {}, "", "VERSION"},
    {"admin", Kind::admin, kCluster, "admin", {}, "", "TASK"},
    {"loss", Kind::loss, kAll, "drop", {"loss"}, "/network/loss=5%"},
    {"duplicate", Kind::duplicate, kAll, "duplicate", {"duplication"}, "/network/duplicate=5%"},
    {"corrupt", Kind::corrupt, kProtocol, "link", {"corruption"}, "/network/corrupt=5%"},
    {"slow", Kind::slow, kProtocol, "slow", {"slow_nodes"}},
    {"byzantine", Kind::byzantine, kProtocol, "byzantine", {"byzantine"}, "", "COUNT"},
};

const NamedFault* find(std::string_view name, uint8_t subjects) {
  for (const NamedFault& row : kRows) {
    const bool is_alias = subjects == kProtocol && !name.empty() && name == row.swarm.required;
    if ((row.subjects & subjects) != 0 && (name == row.name || is_alias)) return &row;
  }
  return nullptr;
}

Problem unsupported(const NamedFault& row) {
  const std::string only = "this fault applies only to ";
  if (row.kind == Kind::byzantine) return {"", only + "C++ protocols", "", "use loss or duplicate"};
  if (row.subjects == kCluster) {
    return {"", only + "the servers of a cluster file", "",
            std::string(row.kind == Kind::reset ? "use delay" : "use process-kill") +
                ", or `ordain test --cluster`"};
  }
  return {"", only + (row.subjects == kProtocol ? "C++ protocols" : "programs, in `ordain test`"),
          "", row.setting.empty() ? "use pause" : "use --set " + std::string(row.setting)};
}

}  // namespace
}  // namespace nemesis_rows

bool NamedFault::applies_to(TestSubject subject) const {
  return (subjects & nemesis_rows::bit(subject)) != 0;
}

bool NamedFault::is_injected_by(const Action& injected) const {
  return matches != nullptr ? matches(injected) : injected.text().name == action;
}

std::span<const NamedFault> named_faults() { return nemesis_rows::kRows; }

std::vector<std::string> fault_words(TestSubject subject, bool with_arguments) {
  std::vector<std::string> out;
  for (const NamedFault& row : named_faults()) {
    if (!row.applies_to(subject)) continue;
    out.emplace_back(row.name);
    if (with_arguments && !row.argument.empty())
      out.back() += "[=" + std::string(row.argument) + "]";
  }
  return out;
}

std::optional<Problem> fault_word_problem(const std::string& word, TestSubject subject,
                                          const std::vector<std::string>& defined) {
  const auto [name, argument] = NameAndValue(word);
  if (const NamedFault* row = nemesis_rows::find(name, nemesis_rows::bit(subject))) {
    if (!argument || is_listed(word, defined)) return std::nullopt;
    if (row->argument == "COUNT") {
      if (is_byzantine_count(*argument)) return std::nullopt;
      return Problem{"", "expected a number of servers", "a positive number, f, up_to_f or f+1",
                     ""};
    }
    if (row->argument == "GLOB") {
      const char* problem = file_pattern_problem(*argument);
      return problem == nullptr ? std::nullopt : std::optional(Problem{"", problem, "", ""});
    }
  } else if (const NamedFault* foreign = nemesis_rows::find(name, nemesis_rows::kAll)) {
    return nemesis_rows::unsupported(*foreign);
  }
  std::vector<std::string> known = fault_words(subject);
  known.insert(known.end(), defined.begin(), defined.end());
  return Problem{"", "unknown fault \"" + word + "\"", "one of: " + join(known, ", "),
                 did_you_mean(word.starts_with("crash") ? "power-loss" : word, known)};
}

std::vector<std::string> faults_not_among(const std::vector<Action>& injected,
                                          const Groups& nodes) {
  const auto subject = nodes.is_cluster_file() ? TestSubject::cluster : TestSubject::workload;
  std::vector<std::string> out;
  for (const NamedFault& row : named_faults()) {
    if (!row.applies_to(subject) || row.action.empty()) continue;
    if (row.name == "kill") continue;  // a synonym
    // These are rates of the network, which inject no action.
    if (row.kind == NemesisKind::loss || row.kind == NemesisKind::duplicate) continue;
    // Most cluster files define no versions or tasks.
    if (row.kind == NemesisKind::upgrade || row.kind == NemesisKind::admin) continue;
    if (row.kind == NemesisKind::partition && nodes.servers().size() < 2) continue;
    const auto injects = [&](const Action& action) { return row.is_injected_by(action); };
    if (std::none_of(injected.begin(), injected.end(), injects)) out.emplace_back(row.name);
  }
  return out;
}

FaultSelection::FaultSelection(const std::vector<std::string>& words, TestSubject subject,
                               const std::vector<std::string>& defined) {
  for (const std::string& word : words) {
    if (const auto problem = fault_word_problem(word, subject, defined)) {
      throw InputError("--nemesis " + word, *problem);
    }
    const auto [name, argument] = NameAndValue(word);
    faults_.push_back({nemesis_rows::find(name, nemesis_rows::bit(subject)), word, argument});
  }
}

bool FaultSelection::has_any(std::initializer_list<NemesisKind> kinds) const {
  return std::any_of(faults_.begin(), faults_.end(),
                     [&](const SelectedFault& fault) { return is_listed(fault.row->kind, kinds); });
}

bool FaultSelection::has_only(std::initializer_list<NemesisKind> kinds) const {
  return std::all_of(faults_.begin(), faults_.end(),
                     [&](const SelectedFault& fault) { return is_listed(fault.row->kind, kinds); });
}

bool FaultSelection::has_word(std::string_view word) const {
  return std::any_of(faults_.begin(), faults_.end(),
                     [&](const SelectedFault& fault) { return fault.word == word; });
}

}  // namespace ordain
