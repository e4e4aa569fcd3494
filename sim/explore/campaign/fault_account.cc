#include "sim/explore/campaign/fault_account.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/disk/disk_effect.h"
#include "sim/fault/fault_table.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/lone_command.h"
#include "sim/story/story.h"

namespace ordain {
namespace fault_account {
namespace {

// The circumstances. Runs that an earlier release has saved lack even the first two.
constexpr const char *kObserved = "/observed", *kUndisturbed = "/undisturbed";
constexpr const char *kSingleServer = "/single server", *kLimited = "/max_down";
constexpr const char* kViolated = "/violated";
constexpr const char* kCommand = "/command";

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

std::string unmet_reason(const FaultSelection& named, NemesisKind kind, const Evidence& runs) {
  const bool is_certain = named.is_exact() && !named.has(NemesisKind::automatic);
  return (is_certain ? "" : "the seed did not sample it, or ") + reason_for_lack(kind, runs) +
         (runs.fault_kinds.contains(kViolated) && !runs.fault_kinds.contains(kCommand)
              ? ", or a violation ended the run first"
              : "");
}

// Returns the word under which a kind is observed. A C++ protocol's `--nemesis delay` has two
// actions, which one entry counts together.
constexpr const char* kLinkOrHold = "/link or hold";
std::string observed_as(const NamedFault& row) {
  return row.kind == NemesisKind::delay && row.action != row.name ? kLinkOrHold
                                                                  : word_for_kind(row.kind);
}

// Returns which rates of the network the scenario's author may have asked for.
std::vector<std::string> written_rates(const Scenario& scenario) {
  if (scenario.story || !scenario.faults.empty() || !scenario.overrides.empty() ||
      !scenario.network.links.empty())
    return {"loss", "duplicate", "corrupt", "link"};
  const LinkConfig& link = scenario.network.all;
  std::vector<std::string> out;
  if (!link.loss.zero() || link.bursts.every.ns > 0 || link.queue > 0) out.emplace_back("loss");
  if (!link.duplicate.zero()) out.emplace_back("duplicate");
  if (!link.corrupt.zero()) out.emplace_back("corrupt");
  if (has_long_tail(link)) out.emplace_back("link");
  return out;
}

// Returns the kinds that --nemesis keeps of a swarm, or adds to a program's faults.
std::vector<std::string> kept_by_nemesis(const FaultSelection& named, const Scenario& scenario) {
  std::vector<std::string> out;
  if (scenario.nodes.subject() != TestSubject::protocol) {
    if (named.has(NemesisKind::disk_error)) out = {"crash", "kill"};
    if (named.has(NemesisKind::delay)) out.emplace_back("duplicate");
    return out;
  }
  out = {"loss", "duplicate", "corrupt", "link", "shutdown"};
  for (const std::string& word : written_rates(scenario)) std::erase(out, word);
  if (named.has(NemesisKind::delay)) std::erase(out, "link");
  if (named.has(NemesisKind::slow)) out.emplace_back("disk");
  if (scenario.disk.torn.zero()) out.emplace_back("truncate");
  return out;
}

}  // namespace
}  // namespace fault_account

std::map<std::string, uint64_t> observe_fault_kinds(const Scenario& sampled,
                                                    const RunResult& result) {
  using namespace fault_account;
  if (sampled.leaves_out_swarm) return {{kUndisturbed, 1}};
  std::map<std::string, uint64_t> out{{kObserved, 1}};
  const auto note = [&](std::string_view word, bool happened) {
    if (happened) out[std::string(word)] = 1;
  };
  const bool has_programs = sampled.nodes.subject() != TestSubject::protocol;
  for (const StruckFault& fault : result.struck) {
    const FaultRow& row = row_of(fault.action);
    if (is_story_rule(fault.id.rule) || !took_effect(fault, row)) continue;
    note(row.kind == FaultKind::drop ? "loss" : row.text.name, true);
    note(kLinkOrHold, row.kind == FaultKind::link || row.kind == FaultKind::hold);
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
  note(kViolated, !result.violations.empty());
  return out;
}

std::vector<std::string> unmet_fault_warnings(const FaultSelection& named, const Evidence& runs) {
  using namespace fault_account;
  // A story's campaign is meant to have some undisturbed runs.
  const uint64_t observed = count_of_effect(runs.fault_kinds, kObserved);
  const uint64_t all = observed > 0 ? observed : count_of_effect(runs.fault_kinds, kUndisturbed);
  std::vector<std::string> out;
  for (const SelectedFault& fault : named.all()) {
    const uint64_t lacking = all - count_of_effect(runs.fault_kinds, observed_as(*fault.row));
    if (lacking == 0 || fault.row->action.empty()) continue;
    // A short command often ends before its first fault, and there is nothing to correct.
    if (runs.fault_kinds.contains(kCommand) && lacking * 2 <= all) continue;
    out.push_back(
        named.flag() + " " + fault.word + " had no effect in " +
        (runs.runs == 1 ? "this run" : std::to_string(lacking) + " of " + count(all, "run")) +
        ": " +
        (observed > 0 ? unmet_reason(named, fault.row->kind, runs)
                      : "the seed runs the story as it is written; use another one, or --set "
                        "disturbed=true"));
  }
  return out;
}

std::string added_faults_warning(const FaultSelection& named, const Scenario& scenario,
                                 const Evidence& runs) {
  if (named.all().empty() || named.has(NemesisKind::automatic)) return "";
  std::vector<std::string> added;
  std::string reason = "unlike --faults, it does not rule out other faults";
  if (!named.is_exact()) added = fault_account::kept_by_nemesis(named, scenario);
  for (const SelectedFault& fault : named.all()) {
    const NemesisKind stop = needed_stop(fault.row->kind, scenario.nodes.subject());
    if (stop == NemesisKind::none || named.has(stop) || is_listed(word_for_kind(stop), added))
      continue;
    added.push_back(word_for_kind(stop));
    if (added.size() == 1) reason = fault.word + " needs a restart";
  }
  if (named.is_exact() && runs.fault_kinds.contains("shutdown") &&
      named.has_any({NemesisKind::wipe, NemesisKind::bitflip, NemesisKind::truncate,
                     NemesisKind::disk_full, NemesisKind::byzantine})) {
    reason = (added.empty() ? "" : reason + ", and ") +
             "the liveness check stops damaged and Byzantine servers";
    added.emplace_back("shutdown");
  }
  for (const SelectedFault& fault : named.all()) std::erase(added, word_for_kind(fault.row->kind));
  std::erase_if(added, [&](const std::string& word) { return !runs.fault_kinds.contains(word); });
  return added.empty() ? "" : named.flag() + " also injected " + join(added, ", ") + ": " + reason;
}

}  // namespace ordain
