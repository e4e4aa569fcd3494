#include "sim/program/file_reports.h"

#include <algorithm>

namespace ordain::hosting {

// An effect between two writes would make them two disk operations, so the report goes before the
// latest writes and timers. It keeps its place among the messages and the other reports.
void report_files(FileReport report, Ctx& ctx) {
  ctx.order(Payload::make(std::move(report)));
  std::vector<Effect>& effects = ctx.source().effects->effects;
  const auto visible = std::find_if(effects.rbegin() + 1, effects.rend(), [](const Effect& each) {
    return !is_write(each.kind) && !is_timer(each.kind);
  });
  std::rotate(visible.base(), effects.end() - 1, effects.end());
}

void report_file_calls(const std::vector<FileChange>& changes, Ctx& ctx) {
  if (changes.empty()) return;
  FileReport report;
  report.calls.reserve(changes.size());
  for (const FileChange& call : changes) {
    if (call.kind == FileChangeKind::write || call.kind == FileChangeKind::adopt) {
      report.calls.push_back({call.kind, call.mode, call.inode, call.offset, call.data.size(),
                              call.path, call.data.substr(0, FileReport::kShownBytes), call.time});
    } else {
      report.calls.push_back(call);
    }
  }
  report_files(std::move(report), ctx);
}

}  // namespace ordain::hosting
