#include "sim/explore/campaign/fault_account.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/disk/disk_effect.h"
#include "sim/explore/campaign/campaign.h"
#include "sim/fault/fault_table.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/lone_command.h"
#include "sim/story/story.h"

namespace ordain {
namespace fault_account {
namespace {

// The circumstances. Runs that an earlier release has saved lack even the first.
constexpr const char *kObserved = "/observed", *kSampled = "/sampled";
constexpr const char *kSingleServer = "/single server", *kLimited = "/max_down";
constexpr const char* kCommand = "/command";
// These prefixes precede the word of a kind, a written fault, and that fault with its reason.
constexpr const char *kNamed = "/named:", *kActed = "/acted:", *kIdle = "/idle:";
// These precede a written fault that is rare, and one that is not demanded (FaultEffect).
constexpr const char *kRare = "/rare:", *kStaged = "/staged:";

bool took_effect(const StruckFault& fault, const FaultRow& row) {
  const bool found_no_node =
      fault.affected_nodes == 0 && row.stops_node() && row.scope == FaultScope::nodes;
  return fault.changed && !fault.met_no_message && !found_no_node;
}

// A program meets such a fault only if it uses the disk or the file.
bool met_disk_fault(NemesisKind kind, const RunResult& result) {
  if (kind == NemesisKind::bitflip || kind == NemesisKind::truncate) return !result.damage.empty();
  return result.faults.contains(kind == NemesisKind::disk_stuck ? kStuckWrite : kDiskError);
}

bool has_long_tail(const LinkConfig& link) {
  return link.delay.kind == Distribution::Kind::bimodal;
}

std::string reason_for_lack(NemesisKind kind, const Evidence& runs) {
  using enum NemesisKind;
  const auto in_all = [&](const char* circumstance) {
    return count_of_effect(runs.fault_kinds, circumstance) == runs.fault_kinds.at(kObserved);
  };
  const auto is = [&](std::initializer_list<NemesisKind> kinds) { return is_listed(kind, kinds); };
  if (kind == thread_switch) return std::string(row_of(FaultKind::thread_switch).text.in_vain);
  if (runs.fault_kinds.contains(kCommand)) return "the command ended too soon";
  if (is({partition, hold, NemesisKind::link}) && in_all(kSingleServer))
    return "there is only one server";
  if (is({power_loss, process_kill, terminate}) && runs.fault_kinds.contains(kLimited))
    return R"("max_down" allowed no further server to stop)";
  if (is({partition, hold, loss, duplicate, corrupt, delay, reset})) return "it met no message";
  if (is({disk, disk_error, disk_full, disk_stuck})) return "it met no write to a disk";
  if (kind == NemesisKind::truncate) return "no stopped server had a file or an unfinished append";
  if (kind == wipe && in_all(kSingleServer))
    return "by default, only a minority of the servers may lose data, and there is only one";
  if (is({wipe, bitflip})) return "no stopped server had such data to lose within /disk/budget";
  if (kind == byzantine) return "the cluster is too small to tolerate one; try byzantine=1";
  return "no server was ready for it before the faults ended";
}

std::string unmet_reason(NemesisKind kind, const Evidence& runs) {
  if (!runs.fault_kinds.contains(kObserved)) return "no run was disturbed";
  return (runs.fault_kinds.contains(kSampled) ? "no seed sampled it, or " : "") +
         reason_for_lack(kind, runs);
}

std::string no_effect(const Evidence& runs) {
  return runs.runs == 1 ? " had no effect in this run: "
                        : " had no effect in " + count(runs.runs, "run") + ": ";
}

std::map<std::string, uint64_t> observe_requests(const Scenario& sampled, const RunResult& result,
                                                 bool is_aimed) {
  std::map<std::string, uint64_t> out;
  for (const NamedFault* row : sampled.requested.rows) out[kNamed + word_for_kind(row->kind)] = 1;
  if (sampled.requested.are_sampled && !out.empty()) out[kSampled] = 1;
  for (const FaultEffect& fault : written_faults(sampled, result)) {
    const std::string label = fault.pointer + " (" + fault.kind + ")";
    if (fault.has_acted) out[kActed + label] = 1;
    if (fault.is_rare) out[kRare + label] = 1;
    if (!fault.is_demanded) out[kStaged + label] = 1;
    if (!fault.why_idle.empty() && !fault.may_be_idle && !is_aimed)
      out[kIdle + label + "\n" + fault.why_idle] = 1;
  }
  return out;
}

}  // namespace
}  // namespace fault_account

std::map<std::string, uint64_t> observe_fault_kinds(const Scenario& sampled,
                                                    const RunResult& result, bool is_aimed) {
  using namespace fault_account;
  std::map<std::string, uint64_t> out = observe_requests(sampled, result, is_aimed);
  if (sampled.leaves_out_swarm) return out;
  out[kObserved] = 1;
  const auto note = [&](std::string_view word, bool happened) {
    if (happened) out[std::string(word)] = 1;
  };
  const bool has_programs = sampled.nodes.subject() != TestSubject::protocol;
  for (const StruckFault& fault : result.struck) {
    const FaultRow& row = row_of(fault.action);
    if (is_story_rule(fault.id.rule)) continue;
    // Programs may need no message to serve their clients, and a partition tests just that.
    note("partition", has_programs && row.kind == FaultKind::partition && fault.changed);
    if (!took_effect(fault, row)) continue;
    note(row.kind == FaultKind::drop ? "loss" : row.text.name, true);
    if (!has_programs) continue;
    for (const NamedFault& named : named_faults()) {
      if (named.matches != nullptr && named.matches(fault.action))
        note(named.name, met_disk_fault(named.kind, result));
    }
  }
  const MessageCounts& messages = result.messages;
  note("loss", messages.lost > messages.rejected);
  note("duplicate", messages.duplicated > 0);
  note("corrupt", messages.rejected > 0 || result.faults.contains("corrupt"));
  note("link", has_long_tail(sampled.network.all));
  if (!has_programs) {
    note("disk", result.faults.contains("stall"));
    note("bitflip", result.faults.contains("bit_rot"));
    note("truncate", result.faults.contains("torn_write"));
  }
  const auto is_server = [&](NodeId node) { return sampled.nodes.is_server(node); };
  const auto servers = std::ssize(sampled.nodes.servers());
  note("shutdown", !result.core.empty() &&
                       std::count_if(result.core.begin(), result.core.end(), is_server) < servers);
  note(kSingleServer, servers == 1);
  note(kLimited, !result.limited_rules.empty());
  note(kCommand, is_lone_command(sampled));
  return out;
}

std::string idle_written_faults(const Evidence& runs, bool with_staged) {
  using namespace fault_account;
  std::vector<std::string> labels;
  std::string reason;
  for (const auto& [key, times] : runs.fault_kinds) {
    if (!key.starts_with(kIdle)) continue;
    const size_t begin = std::string_view(kIdle).size(), end = key.find('\n');
    const std::string label = key.substr(begin, end - begin);
    if (runs.fault_kinds.contains(kActed + label) || is_listed(label, labels)) continue;
    if (runs.fault_kinds.contains(kRare + label) && runs.runs < kRunsToReach) continue;
    if (runs.fault_kinds.contains(kStaged + label) && !with_staged) continue;
    labels.push_back(label);
    if (reason.empty()) reason = key.substr(end + 1);
  }
  if (labels.empty()) return "";
  const std::string first =
      labels.front() + no_effect(runs) + reason + "; correct it, or set /expect/idle_faults=true";
  labels.erase(labels.begin());
  return first +
         (labels.empty() ? "" : "; also without effect: " + shortened(join(labels, ", "), 80));
}

std::string idle_named_kinds(const Evidence& runs) {
  using namespace fault_account;
  std::vector<std::string> texts;
  for (size_t i = 0; i <= static_cast<size_t>(NemesisKind::thread_switch); ++i) {
    const auto kind = static_cast<NemesisKind>(i);
    const std::string word = word_for_kind(kind);
    if (runs.fault_kinds.contains(kNamed + word) && !runs.fault_kinds.contains(word))
      texts.push_back("the fault " + word + no_effect(runs) + unmet_reason(kind, runs));
  }
  return texts.empty() ? "" : join(texts, "; ") + "; try more or longer runs, or other faults";
}

std::string added_faults_warning(const FaultSelection& named, const Scenario& scenario,
                                 const Evidence& runs) {
  if (!named.is_exact() || named.has(NemesisKind::automatic)) return "";
  std::vector<std::string> added;
  std::string reason;
  for (const SelectedFault& fault : named.all()) {
    const NemesisKind stop = needed_stop(fault.row->kind, scenario.nodes.subject());
    if (stop == NemesisKind::none || named.has(stop) || is_listed(word_for_kind(stop), added))
      continue;
    added.push_back(word_for_kind(stop));
    if (added.size() == 1) reason = fault.word + " needs a restart";
  }
  if (runs.fault_kinds.contains("shutdown") &&
      named.has_any({NemesisKind::wipe, NemesisKind::bitflip, NemesisKind::truncate,
                     NemesisKind::disk_full, NemesisKind::byzantine})) {
    reason = (added.empty() ? "" : reason + ", and ") +
             "the liveness check stops damaged and Byzantine servers";
    added.emplace_back("shutdown");
  }
  std::erase_if(added, [&](const std::string& word) { return !runs.fault_kinds.contains(word); });
  return added.empty() ? "" : "--faults also injected " + join(added, ", ") + ": " + reason;
}

}  // namespace ordain
