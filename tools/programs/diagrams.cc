#include "tools/programs/diagrams.h"

#include <algorithm>
#include <utility>

#include "sim/base/text.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "tools/report/html_page.h"

namespace ordain::programs {
namespace {

constexpr size_t kMostArrows = 2000;
constexpr uint64_t kColumnWidth = 220, kRowHeight = 16, kDiagramMargin = 80, kRowsPerHeading = 50;

constexpr const char* kDiagramStyle =
    "<style>text{font:11px sans-serif;fill:currentColor;stroke:#fff;stroke-width:3px;"
    "paint-order:stroke}path{stroke:currentColor}.node{color:#bbb}.time{color:#6d7178}"
    ".name{font-weight:bold;text-anchor:end}.client{color:#2f62b5}"
    ".error,.lost,.fault{color:#c02f1d}.lost path,path.fault,.pending path{stroke-dasharray:4 3}"
    ".arrow{marker-end:url(#head)}</style>\n"
    R"(<marker id="head" markerWidth="8" markerHeight="6" refX="8" refY="3" orient="auto">)"
    R"(<polygon points="0,0 8,3 0,6" fill="#565a61"/></marker>)"
    R"(<rect width="100%" height="100%" fill="#fff"/>)";

uint64_t y_of_row(uint64_t row) { return kDiagramMargin + row * kRowHeight; }

std::string svg_text(const std::string& kind, uint64_t x, uint64_t y, const std::string& text) {
  return "<text class=\"" + kind + "\" x=\"" + std::to_string(x) + "\" y=\"" + std::to_string(y) +
         "\">" + report::html(text) + "</text>";
}

std::string svg_line(const std::string& kind, uint64_t x1, uint64_t y1, uint64_t x2, uint64_t y2) {
  return "<path class=\"" + kind + "\" d=\"M" + std::to_string(x1) + " " + std::to_string(y1) +
         "L" + std::to_string(x2) + " " + std::to_string(y2) + "\"/>";
}

}  // namespace

void MessageDiagram::take(const TraceEvent& event, const Names& names) {
  if (event.kind == EventKind::send && ++messages_ <= kMostArrows) {
    const std::string type(event.payload.name());
    in_flight_.emplace(std::tuple(event.node, event.peer, event.a), arrows_.size());
    arrows_.push_back({event.node, event.peer, rows_.size(), 0,
                       single_line(type + " " + payload_text(event, names)), type == "error"});
    rows_.push_back({event.time});
  } else if (event.kind == EventKind::deliver || event.kind == EventKind::drop) {
    const auto [found, end] = in_flight_.equal_range({event.peer, event.node, event.a});
    if (found == end) return;
    arrows_[found->second].ended = rows_.size();
    arrows_[found->second].is_lost = event.kind == EventKind::drop;
    in_flight_.erase(found);
    rows_.push_back({event.time});
  } else if (messages_ <= kMostArrows && is_notable(event)) {
    rows_.push_back({event.time, single_line(event_sentence(event, names))});
  }
}

std::string MessageDiagram::svg(const Names& names) const {
  std::map<NodeId, uint64_t> columns;
  for (const Arrow& arrow : arrows_) columns.insert({{arrow.from, 0}, {arrow.to, 0}});
  const uint64_t width = (columns.size() + 2) * kColumnWidth, height = y_of_row(rows_.size() + 1);
  std::string out = R"(<svg xmlns="http://www.w3.org/2000/svg" width=")" + std::to_string(width) +
                    "\" height=\"" + std::to_string(height) + "\">\n" + kDiagramStyle;
  out += svg_text("", 8, 20,
                  "The first " + std::to_string(arrows_.size()) + " of " +
                      count(messages_, "message") +
                      ". Blue: clients. Red: errors. Dashed: not delivered. Hover for more.");
  uint64_t next = kDiagramMargin + 20;
  for (auto& [node, x] : columns) {
    x = std::exchange(next, next + kColumnWidth);
    out += svg_line("node", x, kDiagramMargin / 2, x, height);
    for (uint64_t row = 0; row < rows_.size(); row += kRowsPerHeading) {
      out += svg_text("name", x - 4, y_of_row(row) - 24, names.node(node));
    }
  }
  for (size_t row = 0; row < rows_.size(); ++row) {
    const uint64_t y = y_of_row(row);
    if (row == 0 || rows_[row].time != rows_[row - 1].time) {
      out += svg_text("time", 8, y, format_seconds(rows_[row].time.ns)) + "\n";
    }
    if (rows_[row].fault.empty()) continue;
    out += svg_line("fault", kDiagramMargin, y, width, y) +
           svg_text("fault", kDiagramMargin, y - 2, rows_[row].fault) + "\n";
  }
  const std::vector<NodeId> clients = names.groups().clients();
  for (const Arrow& arrow : arrows_) {
    const bool of_client = std::any_of(clients.begin(), clients.end(), [&](NodeId client) {
      return client == arrow.from || client == arrow.to;
    });
    const std::string kind = arrow.is_lost      ? "lost"
                             : arrow.ended == 0 ? "pending"
                             : arrow.is_error   ? "error"
                             : of_client        ? "client"
                                                : "server";
    const uint64_t x = columns[arrow.from], y = y_of_row(arrow.sent);
    out +=
        "<g class=\"" + kind + "\"><title>" +
        report::html(names.node(arrow.from) + " to " + names.node(arrow.to) + ": " + arrow.label) +
        "</title>" +
        svg_line("arrow", x, y, columns[arrow.to],
                 y_of_row(std::max(arrow.ended, arrow.sent + 1))) +
        svg_text("", x + 4, y - 2, shortened(arrow.label, 60)) + "</g>\n";
  }
  return out + "</svg>\n";
}

}  // namespace ordain::programs
