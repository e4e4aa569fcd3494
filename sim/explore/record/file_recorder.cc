#include "sim/explore/record/file_recorder.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/core/output.h"
#include "sim/core/volatile_paths.h"
#include "sim/explore/record/dropped_calls.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "sim/world/world.h"

namespace ordain {
namespace {

constexpr size_t kMostFileLines = 100'000, kMostCrashData = 32, kMostLostFiles = 20;
constexpr uint32_t kTypeBits = 0170000, kDirectoryType = 0040000, kRegularType = 0100000;

// Returns the start of a write's data as a C string, like strace.
std::string written_data_text(const FileChange& write) {
  std::string out = "\"";
  for (const char c : write.data) {
    if (c == '\n' || c == '\r' || c == '\0') {
      out += c == '\n' ? "\\n" : c == '\r' ? "\\r" : "\\0";
    } else if (c < ' ' || c > '~') {
      out += "\\x" + hex64(static_cast<uint8_t>(c)).substr(14);
    } else {
      out.append(c == '"' || c == '\\' ? "\\" : "").push_back(c);
    }
  }
  return out + (write.size > write.data.size() ? "\"..." : "\"");
}

// `file` is the name of the call's inode.
std::string file_call_text(const FileChange& call, const std::string& file) {
  using Kind = FileChangeKind;
  const std::string range = ", " + count(call.size, "byte") + " at " + std::to_string(call.offset);
  const std::string name(enum_name(call.kind));
  if (call.kind == Kind::write) return "write " + file + range + ": " + written_data_text(call);
  if (call.kind == Kind::zero || call.kind == Kind::allocate) return name + " " + file + range;
  if (call.kind == Kind::resize) return "resize " + file + " to " + count(call.size, "byte");
  if (call.kind == Kind::rename) return "rename " + call.path + " to " + call.data;
  if (call.kind == Kind::exchange) return "exchange " + call.path + " and " + call.data;
  if (call.kind == Kind::link) return "link " + file + " as " + call.path;
  if (call.kind == Kind::sync_all) return "sync all files";
  if (!call.is_sync()) return name + " " + (call.kind == Kind::remove ? call.path : file);
  const std::string part = call.end == UINT64_MAX ? ""
                                                  : ", " + count(call.end - call.offset, "byte") +
                                                        " at " + std::to_string(call.offset);
  return (call.mode == FileChange::kDataOnly ? "fdatasync " : "fsync ") + file + part;
}

void add_lost_ranges(const PowerLoss& loss, std::vector<FileEvent>& events) {
  std::vector<std::string> lines;
  for (const FileLoss& file : loss.files) {
    if (std::string text = file_loss_text(file); !text.empty()) lines.push_back(single_line(text));
  }
  if (const size_t files = lines.size(); files > kMostLostFiles) {
    lines.resize(kMostLostFiles);
    lines.back() =
        "the power loss has also changed " + count(files - kMostLostFiles + 1, "more file");
  }
  const TracePoint at{loss.event - 1, loss.restarted_at};
  for (std::string& text : lines)
    events.push_back({FileEventKind::loss, loss.node, at, std::move(text)});
}

void note_unknown_order(std::vector<FileEvent>& events) {
  std::map<NodeId, const FileEvent*> latest;  // of those whose order is known
  for (FileEvent& event : events) {
    const FileEvent*& other = latest[event.node];
    if (event.is_ordered) {
      other = &event;
    } else if (other != nullptr && other->kind == FileEventKind::response &&
               other->at.time == event.at.time) {
      event.text += " (before or after the response)";
    }
  }
}

// A program whose disk was never synced gets its initial files again.
std::shared_ptr<const FileImage> folder_at_start(const FileReport& start) {
  if (start.initial_files.empty()) return start.disk;
  FileImage out = *start.disk;
  for (const auto& [name, contents] : start.initial_files) {
    const bool is_folder = name.ends_with('/');
    const std::string path = name.substr(0, name.size() - (is_folder ? 1 : 0));
    if (out.names.contains(path)) continue;
    FileImage::Inode& inode = out.inodes[out.names[path] = ++out.last_inode];
    inode.mode = is_folder ? kDirectoryType | 0755 : kRegularType | 0644;
    if (!contents.empty()) inode.contents.write(0, contents);
  }
  return std::make_shared<const FileImage>(std::move(out));
}

}  // namespace

void FileRecorder::add(Line line) {
  line.event.text = single_line(line.event.text);
  lines_.push_back(std::move(line));
  if (lines_.size() <= kMostFileLines) return;
  lines_.pop_front();
  ++omitted_;
}

void FileRecorder::take(const TraceEvent& event) {
  const TracePoint at{event.number, event.time};
  if (event.kind == EventKind::crash && programs_.contains(event.node)) {
    add({{FileEventKind::stop, event.node, at, unnamed_event_sentence(event, names_)}});
  } else if (event.kind == EventKind::start && programs_.contains(event.node)) {
    add({{FileEventKind::restart, event.node, at, names_.node(event.node) + " restarts"}});
  } else if (event.kind == EventKind::log &&
             event.payload.as<LogLine>().remark == Remark::data_loss) {
    add({{FileEventKind::loss, event.node, at,
          event.payload.as<LogLine>().text.substr(LogLine::kRemarkPrefix.size())}});
  }
  if (!event.files) return;
  for (const FileReport& report : *event.files) {
    Program& program = programs_[report.node];
    if (report.disk) take_start(report, at);
    for (const FileChange& call : report.calls) take_call(call, report.node, at);
    for (; program.syncs_done < report.syncs_done && !program.syncs.empty(); ++program.syncs_done) {
      end_sync(program.syncs.front(), at);
      program.syncs.pop_front();
    }
  }
}

void FileRecorder::take_call(const FileChange& call, NodeId node, TracePoint at) {
  using Kind = FileChangeKind;
  Program& program = programs_[node];
  if (call.kind == Kind::create || call.kind == Kind::adopt) {
    program.paths[call.inode] = call.path + ((call.mode & kTypeBits) == kDirectoryType ? "/" : "");
  }
  const auto known = program.paths.find(call.inode);
  const std::string file = known != program.paths.end() ? known->second : "an initial file";
  const bool is_shown = !is_volatile_path(call.path.empty() ? file : call.path) &&
                        call.kind != Kind::evict && call.kind != Kind::uncached &&
                        call.kind != Kind::touch && call.kind != Kind::adopt;
  FileEvent event{FileEventKind::call, node, at, file_call_text(call, file)};
  event.is_ordered = program.has_crash_points || call.is_sync();
  if (is_shown) add({std::move(event), call, file});
  if (call.is_sync()) program.syncs.push_back(is_shown ? omitted_ + lines_.size() : 0);
  if (call.kind != Kind::rename) return;
  const bool is_folder = file.ends_with('/');
  program.paths[call.inode] = call.data + (is_folder ? "/" : "");
  if (!is_folder) return;
  for (auto& [inode, path] : program.paths) {
    if (path.starts_with(file)) path.replace(0, call.path.size(), call.data);
  }
}

void FileRecorder::take_start(const FileReport& report, TracePoint at) {
  Program& program = programs_[report.node];
  const bool is_restart = !program.paths.empty();
  program = {{{FileImage::kRoot, "./"}}};
  program.version = report.version;
  program.has_crash_points = report.has_crash_points;
  for (const auto& [path, inode] : report.disk->names) {
    const bool is_folder = (report.disk->inodes.at(inode).mode & kTypeBits) == kDirectoryType;
    program.paths[inode] = path + (is_folder ? "/" : "");
  }
  if (is_restart) keep_crash_data(report, at);
}

void FileRecorder::end_sync(uint64_t line, TracePoint at) {
  if (line <= omitted_) return;
  Line& sync = lines_[line - omitted_ - 1];
  sync.has_returned = sync.call.kind != FileChangeKind::failed_sync;
  add({{FileEventKind::synced, sync.event.node, at,
        "the sync of " + (sync.call.kind == FileChangeKind::sync_all ? "all files" : sync.file) +
            (sync.has_returned ? " returns" : " fails")}});
}

// An earlier power loss of the node has settled the calls before it.
void FileRecorder::mark_dropped_calls(const PowerLoss& loss, uint64_t previous_loss) {
  DroppedCalls dropped(loss);
  auto line = std::partition_point(lines_.begin(), lines_.end(), [&](const Line& each) {
    return each.event.at.event + 1 < loss.event;
  });
  while (line != lines_.begin() && (--line)->event.at.event + 1 >= previous_loss) {
    if (line->event.node != loss.node || line->event.kind != FileEventKind::call) continue;
    if (line->has_returned) dropped.take_sync(line->call, line->file);
    line->event.is_dropped = dropped.is_dropped(line->call, line->file);
  }
}

void FileRecorder::keep_crash_data(const FileReport& start, TracePoint at) {
  const bool is_same_step = awaits_folders_ && !crashes_.back().folders.contains(start.node);
  if (down_.erase(start.node) == 0 && !is_same_step) {
    crashes_.push_back({crashes_.empty() ? 1 : crashes_.back().number + 1, at});
    if (crashes_.size() > kMostCrashData) crashes_.pop_front();
    awaits_folders_ = true;
    down_.clear();
  }
  crashes_.back().folders[start.node] = folder_at_start(start);
  crashes_.back().versions[start.node] = start.version;
}

void FileRecorder::end_step(const World& world) {
  if (!std::exchange(awaits_folders_, false)) return;
  CrashData& crash = crashes_.back();
  for (const auto& [node, program] : programs_) {
    if (crash.folders.contains(node)) continue;
    crash.folders[node] = world.table(node).program_folder(world.slot(node));
    crash.versions[node] = program.version;
    if (!world.is_up(node)) down_.insert(node);
  }
}

std::vector<FileEvent> FileRecorder::responses(const RunRecord& record) const {
  std::set<uint64_t> witnesses;
  if (record.violation) {
    witnesses.insert(record.violation->witnesses.begin(), record.violation->witnesses.end());
    witnesses.insert(record.violation->event);
  }
  const uint64_t first = omitted_ > 0 ? lines_.front().event.at.event : 0;
  std::vector<FileEvent> out;
  for (const RecordEntry& entry : record.entries) {
    if (entry.kind != EntryKind::operation || entry.outcome != OpPhase::ok ||
        !programs_.contains(entry.peer) || entry.answered.event <= first)
      continue;
    out.push_back({FileEventKind::response, entry.peer, entry.answered,
                   "response to " + names_.node(entry.node) + ": " + entry.text, false,
                   witnesses.contains(entry.from.event) || witnesses.contains(entry.to.event)});
  }
  return out;
}

std::shared_ptr<const FileRecord> FileRecorder::finish(const RunRecord& record,
                                                       const std::vector<PowerLoss>& losses) {
  if (programs_.empty()) return nullptr;
  FileRecord out{responses(record), omitted_, {}};
  std::map<NodeId, uint64_t> previous;
  for (const PowerLoss& loss : losses) {
    mark_dropped_calls(loss, std::exchange(previous[loss.node], loss.event));
    add_lost_ranges(loss, out.events);
  }
  for (Line& line : lines_) out.events.push_back(std::move(line.event));
  // A response or a loss precedes the calls that follow its event.
  std::stable_sort(out.events.begin(), out.events.end(),
                   [](const FileEvent& a, const FileEvent& b) { return a.at.event < b.at.event; });
  note_unknown_order(out.events);
  std::optional<Time> since = record.violation ? record.violation->claim.since : std::nullopt;
  for (size_t i = 0; i < crashes_.size(); ++i) {
    const bool follows_loss = since && crashes_[i].at.time >= *since;
    if (follows_loss) since.reset();
    if (follows_loss || i + 2 >= crashes_.size()) out.crashes.push_back(std::move(crashes_[i]));
  }
  return std::make_shared<const FileRecord>(std::move(out));
}

}  // namespace ordain
