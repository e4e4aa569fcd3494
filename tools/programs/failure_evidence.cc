#include "tools/programs/failure_evidence.h"

#include <algorithm>
#include <filesystem>

#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/run/measure.h"
#include "tools/files/folder_lock.h"
#include "tools/files/own_files.h"
#include "tools/files/program_folder.h"
#include "tools/programs/crash_evidence.h"
#include "tools/programs/last_states.h"
#include "tools/programs/node_logs.h"
#include "tools/programs/stalled_scripts.h"
#include "tools/programs/store_files.h"
#include "tools/report/pages/failure_page.h"

namespace ordain::programs {
namespace {

std::vector<std::filesystem::path> evidence_in(const std::filesystem::path& folder) {
  std::vector<std::filesystem::path> out;
  std::error_code missing;
  for (const auto& entry : std::filesystem::directory_iterator(folder, missing)) {
    const std::string name = entry.path().filename();
    if (is_listed(name, {"history.edn", "node-logs", "node-files"}) || is_crash_evidence(name)) {
      out.push_back(entry.path());
    }
  }
  return out;
}

// An earlier command may have saved the same failure.
void clear_evidence_folder(const std::filesystem::path& folder, const Warn& warn) {
  std::error_code error;
  if (std::filesystem::is_symlink(folder, error)) {
    throw InputError("", Problem{"", "\"" + folder.string() + "\" is a link", "", ""});
  }
  for (const std::filesystem::path& path : evidence_in(folder)) vacate_path(path, warn);
}

// Collects the evidence from the events of one run.
class EvidenceRecorder {
 public:
  explicit EvidenceRecorder(const Groups& groups) : meter_({.test = groups}) {}

  void take(const TraceEvent& event, const Names& names) {
    meter_.take(event);
    crashes_.take(event, names);
    if (std::string line = node_log_line(event, names); !line.empty()) {
      logs_.add(names.node(event.node), std::move(line));
    }
  }

  void write(const Registry& registry, const api::RunOutcome& run, const std::string& path,
             const Warn& warn) const {
    const FolderLock lock(std::filesystem::path(path).parent_path());
    clear_evidence_folder(path, warn);
    ResultsFolder folder(path);
    write_history_file(registry, run, meter_.fault_events(), folder);
    for (const auto& [node, text] : logs_.texts()) folder.append_log(node, text);
    keep_node_files(run, folder);
    crashes_.write(registry, run, folder);
    for (const std::filesystem::path& each : evidence_in(path)) stamp_as_own(each);
    folder.require_complete();
  }

 private:
  Meter meter_;
  CrashEvidence crashes_;
  LogEnds logs_{kEvidenceBytes};
};

}  // namespace

std::optional<NodeStack> keep_evidence(const Registry& registry, api::SavedFailure& saved,
                                       const EvidenceOptions& options) {
  std::optional<NodeStack> stack;
  if (saved.repro.empty() || is_lost(saved.failure.first)) return stack;
  const Warn& warn = options.control.warn;
  try {
    PreparedRun prepared = api::prepare(registry, api::load(registry, saved.repro));
    saved.last_states = stalled_scripts(prepared, saved.steps, warn);
    for (api::NodeExcerpt& each : last_states(prepared, saved, options.control))
      saved.last_states.push_back(std::move(each));
    api::RunOutcome run{prepared.scenario, {}, Names(make_cast(prepared.spec))};
    const NodeId failed = saved.steps.violation.node;  // shrinking may have changed it
    for (const NodeStack& known : options.known_stacks) {
      if (!saved.shrunk || (failed.valid() && known.node == run.names.node(failed))) stack = known;
    }
    const bool seeks_stack = options.seeks_stack && !stack;
    if (seeks_stack && saved.failure.violation.property == "no_crash" && has_any_debugger())
      prepared.spec.group().build = prepared.spec.group().build_cold;
    EvidenceRecorder recorder(run.names.groups());
    api::RunOptions how;
    how.control.stop = options.control.stop;
    how.keep_folders = true;
    how.on_event = [&](const TraceEvent& event) { recorder.take(event, run.names); };
    how.keep_record = how.record_messages = true;
    const auto simulate = [&] { run = api::run(registry, prepared, how); };
    if (seeks_stack) {
      stack = with_stack(saved.failure.first.seed(), simulate, warn).stack;
    } else {
      simulate();
    }
    const std::string path = std::filesystem::path(saved.repro).replace_extension().string();
    recorder.write(registry, run, path, warn);
    saved.evidence = path;
    std::vector<report::PageStack> stacks;
    if (stack) stacks.push_back({stack->node, stack->frames});
    report::save_failure_page(registry, saved, run, std::move(stacks), options.software, warn);
  } catch (const InputError& error) {
    if (saved.trouble.empty()) {
      saved.trouble = "the evidence is incomplete: " + error.problems().front().message;
    }
  }
  return stack;
}

void keep_node_files(const api::RunOutcome& run, ResultsFolder& results) {
  constexpr size_t kMostListed = 1000;
  if (results.path().empty()) return;
  std::vector<std::string> omitted = write_program_folders(
      run.folders, results.path() + "/node-files", kEvidenceBytes, FileNames::portable);
  if (omitted.empty()) return;
  const std::string heading = "Entries left out: " + std::to_string(omitted.size()) +
                              ". `ordain replay --output FOLDER` exports files of any size.\n";
  std::reverse(omitted.begin(), omitted.end());
  omitted.resize(std::min(omitted.size(), kMostListed));
  results.append("node-files/omitted.txt", heading + join(omitted, "\n") + "\n");
}

}  // namespace ordain::programs
