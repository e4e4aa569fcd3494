#include "tools/programs/node_logs.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/core/output.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"

namespace ordain::programs {

std::string node_log_line(const TraceEvent& event, const Names& names) {
  const bool is_cluster = names.groups().is_cluster_file(), is_log = event.kind == EventKind::log;
  if (!is_log && !(is_cluster && event.node.valid() && is_notable(event))) return "";
  return (is_cluster ? format_seconds(event.time.ns, 8) + "  " : "") +
         (is_log ? event.payload.as<LogLine>().text : "ordain: " + event_sentence(event, names)) +
         "\n";
}

void LogEnds::add(const std::string& node, std::string line) {
  Log& own = logs_[node];
  own.bytes += line.size();
  bytes_ += line.size();
  own.lines.push_back(std::move(line));
  const auto is_shorter = [](const auto& a, const auto& b) {
    return a.second.bytes < b.second.bytes;
  };
  while (bytes_ > budget_) {
    Log& longest = std::max_element(logs_.begin(), logs_.end(), is_shorter)->second;
    bytes_ -= longest.lines.front().size();
    longest.bytes -= longest.lines.front().size();
    longest.lines.pop_front();
    ++longest.omitted;
  }
}

std::map<std::string, std::string> LogEnds::texts() const {
  std::map<std::string, std::string> out;
  for (const auto& [node, log] : logs_) {
    std::string& text = out[node];
    if (log.omitted > 0) {
      text = "ordain: " + count(log.omitted, "earlier line") +
             " omitted; `replay --verbose` prints every line\n";
    }
    for (const std::string& line : log.lines) text += line;
  }
  return out;
}

}  // namespace ordain::programs
