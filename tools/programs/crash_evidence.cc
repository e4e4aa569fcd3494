#include "tools/programs/crash_evidence.h"

#include "sim/base/text.h"
#include "sim/explore/record/file_record.h"
#include "sim/explore/record/run_record.h"
#include "sim/run/export/event_text.h"
#include "tools/programs/folder_archive.h"

namespace ordain::programs {
namespace {

constexpr uint64_t kCrashDataBytes = uint64_t{128} << 20;  // of all archives together
constexpr size_t kLongestAcknowledged = 1000;

std::string archive_name(const CrashData& crash) {
  return "crash-" + std::to_string(crash.number) + ".tar";
}

std::string evidence_line(Time time, const std::string& node, const std::string& text) {
  return format_seconds(time.ns, 8) + "  " + node + "  " + text + "\n";
}

// Joins the lines, with one more for each crash in its place. Both lists are in order.
std::string with_crash_lines(const std::vector<std::pair<uint64_t, std::string>>& lines,
                             const std::vector<CrashData>& crashes) {
  std::string out;
  auto crash = crashes.begin();
  const auto add_crashes_before = [&](uint64_t event) {
    for (; crash != crashes.end() && crash->at.event <= event; ++crash) {
      out +=
          evidence_line(crash->at.time, "--", archive_name(*crash) + " has the files as of here");
    }
  };
  for (const auto& [event, line] : lines) {
    add_crashes_before(event);
    out += line;
  }
  add_crashes_before(UINT64_MAX);
  return out;
}

std::string file_calls_text(const FileRecord& files, const Names& names) {
  std::vector<std::pair<uint64_t, std::string>> lines;
  if (files.omitted_events > 0)
    lines.emplace_back(0, "(" + count(files.omitted_events, "earlier line") + " omitted)\n");
  for (const FileEvent& event : files.events) {
    lines.emplace_back(event.at.event,
                       evidence_line(event.at.time, names.node(event.node),
                                     event.text + (event.is_dropped ? "  [dropped]" : "")));
  }
  return with_crash_lines(lines, files.crashes);
}

// The script starts the last archive, so that comes first. Returns whether it is written.
bool write_archives(const api::RunOutcome& run, ResultsFolder& folder) {
  uint64_t budget = kCrashDataBytes;
  const std::vector<CrashData>& crashes = run.record->files->crashes;
  for (auto crash = crashes.rbegin(); crash != crashes.rend(); ++crash) {
    FoldersByNode folders;
    for (const auto& [node, image] : crash->folders) folders[run.names.node(node)] = image;
    const std::optional<std::string> archive = folder_archive(folders, budget);
    if (!archive) {
      folder.append("crash-omitted.txt",
                    archive_name(*crash) + " is too large. `ordain replay --state NODE --at " +
                        std::to_string(crash->at.event) + " --output FOLDER` exports the files.\n");
      break;
    }
    budget -= std::min<uint64_t>(budget, archive->size());
    folder.append(archive_name(*crash), *archive);
  }
  return budget < kCrashDataBytes;
}

}  // namespace

bool is_crash_evidence(const std::string& file_name) {
  return file_name == "start.sh" || file_name == "acknowledged.txt" ||
         file_name == "file-calls.txt" || file_name == "crash-omitted.txt" ||
         (file_name.starts_with("crash-") && file_name.ends_with(".tar") &&
          parse_u64(file_name.substr(6, file_name.size() - 10)));
}

void CrashEvidence::take(const TraceEvent& event, const Names& names) {
  if (event.kind != EventKind::operation || event.op.phase != OpPhase::ok) return;
  const std::string text = single_line(shortened(operation_text(event.op), kLongestAcknowledged));
  acknowledged_.emplace_back(event.number, evidence_line(event.time, names.node(event.node), text));
}

void CrashEvidence::write(const Registry& registry, const api::RunOutcome& run,
                          ResultsFolder& folder) const {
  const FileRecord* files = run.record->files.get();
  if (files == nullptr) return;
  folder.append("file-calls.txt", file_calls_text(*files, run.names));
  folder.append("acknowledged.txt", with_crash_lines(acknowledged_, files->crashes));
  const Protocol& protocol = *registry.find(run.scenario.protocol);
  if (!write_archives(run, folder) || !protocol.start_script) return;
  std::map<std::string, std::string> versions;
  for (const auto& [node, version] : files->crashes.back().versions)
    versions[run.names.node(node)] = version;
  folder.append("start.sh", protocol.start_script(versions));
}

}  // namespace ordain::programs
