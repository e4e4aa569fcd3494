#include "sim/scenario/faults/named_faults.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/disk/file_pattern.h"
#include "sim/fault/fault_table.h"
#include "sim/scenario/faults/byzantine_text.h"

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

constexpr NamedFault kRows[] = {
    {"auto", Kind::automatic, kAll},
    {"none", Kind::none, kAll},
    {"partition", Kind::partition, kAll, "partition", {"partitions"}},
    {"delay", Kind::delay, kPrograms, "delay"},
    {"delay", Kind::delay, kProtocol, "link", {"long_delays"}},
    {"kill", Kind::process_kill, kAll, "kill", {"crashes"}},
    {"process-kill", Kind::process_kill, kAll, "kill", {"crashes"}},
    {"power-loss", Kind::power_loss, kAll, "crash", {"crashes", "torn_writes"}},
    {"pause", Kind::pause, kAll, "pause", {"pauses"}},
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
    {"truncate", Kind::truncate, kProtocol, "crash", {"torn_writes", "crashes"}},
    {"stall", Kind::stall, kPrograms, "stall"},
    {"switch", Kind::thread_switch, kPrograms, "switch"},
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
    const bool is_alias = subjects == kProtocol && !name.empty() && name == row.swarm.required &&
                          row.kind != Kind::process_kill;  // a swarm's "crashes" cut the power
    if ((row.subjects & subjects) != 0 && (name == row.name || is_alias)) return &row;
  }
  return nullptr;
}

NamedFault story_word(FaultKind fault, Kind kind, NamedFault::SwarmKinds swarm = {}) {
  const FaultRow& row = row_of(fault);
  const auto subjects = static_cast<uint8_t>((row.support.protocols ? kProtocol : 0) |
                                             (row.support.programs ? kBin : 0) |
                                             (row.support.clusters ? kCluster : 0));
  return {row.text.name, kind, subjects, row.text.name, swarm};
}

// The faults of a story for which --nemesis has another word, another meaning or none.
std::span<const NamedFault> story_words() {
  static const NamedFault rows[] = {story_word(FaultKind::crash, Kind::power_loss, {"crashes"}),
                                    story_word(FaultKind::kill, Kind::process_kill, {"crashes"}),
                                    story_word(FaultKind::drop, Kind::loss, {"loss"}),
                                    story_word(FaultKind::delay, Kind::delay, {"long_delays"}),
                                    story_word(FaultKind::hold, Kind::hold, {"long_delays"}),
                                    story_word(FaultKind::link, Kind::link, {"long_delays"}),
                                    story_word(FaultKind::slow, Kind::slow, {"slow_nodes"}),
                                    story_word(FaultKind::disk, Kind::disk, {"slow_nodes"}),
                                    story_word(FaultKind::wipe, Kind::wipe, {"bit_rot"}),
                                    story_word(FaultKind::rolling_restart, Kind::rolling_restart)};
  return rows;
}

const NamedFault* find(std::string_view name, uint8_t subjects, FaultOption option) {
  if (option == FaultOption::nemesis) return find(name, subjects);
  for (const NamedFault& row : story_words()) {
    if (row.name == name) return (row.subjects & subjects) != 0 ? &row : nullptr;
  }
  const NamedFault* other = find(name, subjects);
  for (const NamedFault& row : story_words()) {
    if (other != nullptr && row.kind == other->kind) return &row;
  }
  return other;
}

std::vector<std::string> nemesis_words_of(TestSubject subject) {
  std::vector<std::string> out;
  for (const NamedFault& row : kRows) {
    if (row.applies_to(subject)) out.emplace_back(row.name);
  }
  return out;
}

Problem only_in_stories(const FaultRow& row, TestSubject subject) {
  for (const FaultRow& ended : fault_rows()) {
    if (ended.ended_by != row.kind) continue;
    return {"", "this only ends another fault", "",
            "use " + std::string(ended.text.name) + ", which ends by itself"};
  }
  return {"", "this fault must be written in a story",
          "one of: " + join(fault_words(subject), ", "), ""};
}

Problem unsupported(const NamedFault& row) {
  const std::string only = "this fault applies only to ";
  if (row.kind == Kind::byzantine) return {"", only + "C++ protocols", "", "use loss or duplicate"};
  if (row.subjects == kCluster) {
    return {"", only + "the servers of a cluster file", "",
            std::string(row.kind == Kind::reset ? "use delay" : "use kill") +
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

std::string word_for_kind(NemesisKind kind) {
  if (kind == NemesisKind::loss) return "loss";  // it is mostly a rate, unlike a story's "drop"
  for (const auto rows : {nemesis_rows::story_words(), named_faults()}) {
    for (const NamedFault& row : rows) {
      if (row.kind == kind) return std::string(row.name);
    }
  }
  return "";
}

NemesisKind needed_stop(NemesisKind kind, TestSubject subject) {
  using enum NemesisKind;
  if (kind != wipe && kind != bitflip && kind != NemesisKind::truncate && kind != disk_full)
    return none;
  return subject == TestSubject::protocol ? power_loss : process_kill;
}

std::vector<std::string> fault_words(TestSubject subject, bool with_arguments) {
  std::vector<std::string> out;
  const auto add = [&](std::string word) {
    const auto* row = nemesis_rows::find(word, nemesis_rows::bit(subject), FaultOption::faults);
    if (row == nullptr) return;
    if (with_arguments && !row->argument.empty()) word += "[=" + std::string(row->argument) + "]";
    if (!is_listed(word, out)) out.push_back(std::move(word));
  };
  for (const FaultRow& row : fault_rows()) add(std::string(row.text.name));
  for (const NamedFault& row : named_faults()) {
    if (!row.action.empty()) add(word_for_kind(row.kind));
  }
  out.insert(out.end(), {"auto", "none"});
  return out;
}

std::optional<Problem> fault_word_problem(const std::string& word, TestSubject subject,
                                          const std::vector<std::string>& defined,
                                          FaultOption option) {
  const auto [name, argument] = NameAndValue(word);
  const bool is_exact = option == FaultOption::faults;
  if (const NamedFault* row = nemesis_rows::find(name, nemesis_rows::bit(subject), option)) {
    if (!argument || is_listed(word, defined)) return std::nullopt;
    if (row->argument == "COUNT") {
      if (is_byzantine_count(*argument)) return std::nullopt;
      return Problem{"", "expected a number of servers", "a positive number, f, up_to_f or f+1",
                     ""};
    }
    if (is_exact && row->argument.empty())
      return Problem{
          "", "this fault takes no value", "",
          row->kind == NemesisKind::loss ? "for a fixed rate, use --loss" : "use " + name};
    if (row->argument == "GLOB") {
      const char* problem = file_pattern_problem(*argument);
      return problem == nullptr ? std::nullopt : std::optional(Problem{"", problem, "", ""});
    }
  } else if (const NamedFault* foreign = nemesis_rows::find(name, nemesis_rows::kAll, option)) {
    return nemesis_rows::unsupported(*foreign);
  } else if (const FaultRow* written = is_exact ? find_fault_row(name) : nullptr) {
    return nemesis_rows::only_in_stories(*written, subject);
  }
  std::vector<std::string> known =
      is_exact ? fault_words(subject) : nemesis_rows::nemesis_words_of(subject);
  known.insert(known.end(), defined.begin(), defined.end());
  return Problem{"", "unknown fault \"" + word + "\"",
                 "one of: " + join(known, ", ") + "; auto samples a mix of faults for each run",
                 did_you_mean(!is_exact && word.starts_with("crash") ? "power-loss" : word, known)};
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
    if (std::none_of(injected.begin(), injected.end(), injects))
      out.push_back(word_for_kind(row.kind));
  }
  return out;
}

FaultSelection::FaultSelection(const std::vector<std::string>& words, TestSubject subject,
                               const std::vector<std::string>& defined, FaultOption option)
    : option_(option) {
  for (const std::string& word : words) {
    if (auto problem = fault_word_problem(word, subject, defined, option)) {
      if (!fault_word_problem(word, subject, defined, FaultOption::faults))
        problem->suggestion = "use --faults " + word;
      throw InputError(flag() + " " + word, *problem);
    }
    const auto [name, argument] = NameAndValue(word);
    faults_.push_back(
        {nemesis_rows::find(name, nemesis_rows::bit(subject), option), word, argument});
  }
  if (is_exact() && has(NemesisKind::none) && !has_only({NemesisKind::none}))
    throw InputError("--faults none", Problem{"", "other faults are named too", "", "remove none"});
}

std::vector<std::string> FaultSelection::exact_words() const {
  std::vector<std::string> out;
  for (const SelectedFault& fault : faults_) {
    if (fault.row->kind == NemesisKind::none && !has_only({NemesisKind::none})) continue;
    if (fault.row->kind == NemesisKind::delay && fault.row->action == "link") {
      out.insert(out.end(), {"link", "hold"});  // a protocol's `--nemesis delay` has both
      continue;
    }
    out.push_back(word_for_kind(fault.row->kind) + (fault.argument ? "=" + *fault.argument : ""));
  }
  return out;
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
