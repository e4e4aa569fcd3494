#include "tools/report/lanes.h"

#include <algorithm>

#include "tools/report/html_page.h"

namespace ordain::report {
namespace {

constexpr int kLane = 62, kBox = 30;        // heights
constexpr int kStrip = 30, kStripTop = 12;  // of the state
constexpr int kPoint = 22, kEvent = 12;     // least distances
constexpr int kShortest = 34;               // of a box

// Pixels that a label needs, generously: 13 pixels high, half bold.
int width_of(const std::string& text) {
  int width = 0;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if ((byte & 0xC0) == 0x80) continue;
    width += byte >= 0xE0 ? 14 : 8;
  }
  return width;
}

std::string number(int64_t n) { return std::to_string(n); }

// An SVG attribute.
std::string is(const char* name, const std::string& value) {
  return std::string(" ") + name + "=\"" + value + '"';
}
std::string is(const char* name, int value) { return is(name, number(value)); }

std::string rect(int x, int y, int width, int height, int radius) {
  return "<rect" + is("x", x) + is("y", y) + is("width", width) + is("height", height) +
         is("rx", radius);
}

std::string text(int x, int y, const std::string& words, const std::string& more = "") {
  return "<text" + is("x", x) + is("y", y) + more + ">" + html(words) + "</text>";
}

class LaneDrawing {
 public:
  explicit LaneDrawing(const Lanes& lanes) : lanes_(lanes), places_(lanes.boxes.size()) {
    arrange();
    top_ = lanes.points.empty() ? 8 : kStripTop + kStrip + 14;
    height_ = top_ + kLane * static_cast<int>(rows_.size()) + 12;
  }

  std::string run() {
    place();
    std::string out =
        "<div class=\"lanes\" tabindex=\"0\" role=\"group\" "
        "aria-label=\"operations over time\">" +
        names() + "<svg" + is("width", width_) + is("height", height_) + ">\n";
    for (const auto& [lane, row] : rows_) {
      out += "<path" + is("d", "M0 " + number(middle(row)) + "H" + number(width_)) +
             is("stroke", "var(--line-2)") + "/>";
    }
    out += states() + order();
    for (size_t b = 0; b < places_.size(); ++b) out += box(b);
    return out + points() + "</svg></div>\n";
  }

 private:
  struct Place {
    int left = 0, right = 0;
    int point = 0;  // 0: none
  };

  int middle(int row) const { return top_ + kLane * row + kLane / 2 + 8; }
  int row_of(size_t b) const { return rows_.at(lanes_.boxes[b].lane); }

  void arrange();
  void place();
  void place_points(uint32_t until, size_t& next, int& x);
  std::string names() const;
  std::string states() const;
  std::string box(size_t b) const;
  std::string order() const;
  std::string points() const;

  const Lanes& lanes_;
  std::vector<Place> places_;
  std::map<int64_t, int> rows_;
  int top_ = 0, height_ = 0, width_ = 0;
  int state_end_ = 0;  // of the words that tell the last state
};

// What failed is on top, then what shows why: many lanes do not fit a small window.
void LaneDrawing::arrange() {
  std::map<int64_t, int> rank;
  for (const auto& [lane, name] : lanes_.names) rank[lane] = 0;
  for (const LaneBox& box : lanes_.boxes)
    rank[box.lane] = std::min(rank[box.lane], -static_cast<int>(box.mark));
  for (int wanted : {-2, -1, 0})
    for (const auto& [lane, mark] : rank)
      if (mark == wanted) rows_.emplace(lane, static_cast<int>(rows_.size()));
}

// Each point as early as the order allows: once its operation, and those of all before it, have
// been invoked.
void LaneDrawing::place_points(uint32_t until, size_t& next, int& x) {
  for (; next < lanes_.points.size(); ++next) {
    const LanePoint& point = lanes_.points[next];
    if (lanes_.boxes[point.box].from > until) return;
    const bool changes = next == 0 || lanes_.points[next - 1].state != point.state;
    x = std::max({x + kPoint, places_[point.box].left + kPoint / 2 + 4, changes ? state_end_ : 0});
    places_[point.box].point = x;
    if (changes) state_end_ = x + width_of(point.state) + 14;
  }
}

// One sweep over the events, each as near to the last as words and points allow.
void LaneDrawing::place() {
  struct Moment {
    uint32_t event;
    bool ends;
    size_t box;
  };
  std::vector<Moment> moments;
  for (size_t b = 0; b < places_.size(); ++b) {
    moments.push_back({lanes_.boxes[b].from, false, b});
    if (lanes_.boxes[b].to != LaneBox::kOpen) moments.push_back({lanes_.boxes[b].to, true, b});
  }
  std::stable_sort(moments.begin(), moments.end(),
                   [](const Moment& a, const Moment& b) { return a.event < b.event; });
  std::vector<int> free(rows_.size(), 0);  // by row: where its last label ends
  size_t next = 0;
  int x = lanes_.points.empty() ? 0 : width_of(lanes_.state);
  for (const Moment& moment : moments) {
    Place& here = places_[moment.box];
    int& taken = free[static_cast<size_t>(row_of(moment.box))];
    if (moment.ends) {
      x = here.right = std::max(x + kEvent, here.left + kShortest);
      taken = std::max(taken, x + kEvent);
      continue;
    }
    x = here.left = std::max(x + kEvent, taken);
    taken = x + width_of(lanes_.boxes[moment.box].label) + kEvent;
    place_points(moment.event, next, x);
  }
  width_ = std::max(x, *std::max_element(free.begin(), free.end())) + 24;
  // What never ended lasts as long as the picture, or until its lane goes on.
  std::vector<int> end(rows_.size(), width_);
  for (size_t b = places_.size(); b-- > 0;) {
    int& limit = end[static_cast<size_t>(row_of(b))];
    if (lanes_.boxes[b].to == LaneBox::kOpen) places_[b].right = limit;
    limit = places_[b].left - kEvent / 2;
  }
}

std::string LaneDrawing::names() const {
  std::string out = "<div class=\"names\" style=\"padding-top:" + number(top_ + 8) + "px\">";
  std::vector<const std::string*> sorted(rows_.size());
  for (const auto& [lane, row] : rows_) sorted[static_cast<size_t>(row)] = &lanes_.names.at(lane);
  for (const std::string* name : sorted)
    out += "<div style=\"height:" + number(kLane) + "px\">" + html(*name) + "</div>";
  return out + "</div>";
}

std::string LaneDrawing::states() const {
  if (lanes_.points.empty()) return "";
  std::string out;
  const auto segment = [&](int from, int to, const std::string& state, uint32_t colour) {
    out += rect(from, kStripTop, to - from - 2, kStrip, 5) + is("fill", hue(colour)) + "><title>" +
           html(state) + "</title></rect>" +
           rect(from, kStripTop + kStrip, to - from - 2, height_ - kStripTop - kStrip, 0) +
           is("fill", hue(colour)) + is("opacity", ".06") + "/>" +
           text((from + to) / 2 - 1, kStripTop + 20, state,
                is("text-anchor", "middle") + is("style", "fill:var(--on)"));
  };
  int from = 0;
  const std::string* state = &lanes_.state;
  uint32_t colour = lanes_.colour;
  for (const LanePoint& point : lanes_.points) {
    if (point.state == *state) continue;
    const int x = places_[point.box].point;
    segment(from, x, *state, colour);
    from = x;
    state = &point.state;
    colour = point.colour;
  }
  segment(from, width_, *state, colour);
  return out;
}

std::string LaneDrawing::box(size_t b) const {
  const LaneBox& box = lanes_.boxes[b];
  const Place& at = places_[b];
  const int y = middle(row_of(b)) - kBox / 2, width = at.right - at.left;
  const bool fails = box.mark == LaneBox::Mark::Fails;
  const std::string colour = hue(box.colour);
  std::string out = std::string("<g class=\"box") + (fails ? " fails" : "") + "\" tabindex=\"0\">" +
                    "<title>" + html(box.about) + "</title>";
  if (box.mark != LaneBox::Mark::None)
    out += rect(at.left - 4, y - 4, width + 8, kBox + 8, 10) + is("fill", "var(--bg)") +
           is("stroke", fails ? "var(--fault)" : "var(--ink)") + is("stroke-width", "2") + "/>";
  out += rect(at.left, y, width, kBox, 7) + is("class", "body") + is("stroke", colour) +
         is("stroke-width", "1.8") +
         is("fill", box.writes ? colour : "color-mix(in srgb," + colour + " 14%,var(--bg))");
  if (box.to == LaneBox::kOpen) out += is("stroke-dasharray", "4 4") + is("fill-opacity", ".45");
  out += "/>" + text(at.left, y - (box.mark == LaneBox::Mark::None ? 6 : 9), box.label,
                     is("class", "label") + (fails ? is("style", "fill:var(--fault)") : ""));
  if (fails && !lanes_.points.empty()) {
    const int x = (at.left + at.right) / 2;
    out += "<path" +
           is("d", "M" + number(x) + " " + number(kStripTop + kStrip + 2) + "V" + number(y - 24)) +
           is("stroke", "var(--fault)") + is("stroke-width", "1.6") +
           is("stroke-dasharray", "2 5") + "/><circle" + is("cx", x) + is("cy", y + kBox / 2) +
           is("r", 9) + is("fill", "var(--bg)") + is("stroke", "var(--fault)") +
           is("stroke-width", 2) + "/>" +
           text(x, y + kBox / 2 + 4, "?",
                is("text-anchor", "middle") + is("style", "fill:var(--fault)"));
  }
  return out + "</g>\n";
}

// Behind the boxes, so that it crosses no words.
std::string LaneDrawing::order() const {
  std::string path;
  for (const LanePoint& point : lanes_.points)
    path += (path.empty() ? "M" : "L") + number(places_[point.box].point) + " " +
            number(middle(row_of(point.box)));
  return "<path" + is("d", path) + is("fill", "none") + is("stroke", "var(--ink)") +
         is("stroke-width", "1.8") + is("opacity", ".8") + "/>\n";
}

std::string LaneDrawing::points() const {
  std::string out = "<g pointer-events=\"none\">";
  for (size_t i = 0; i < lanes_.points.size(); ++i) {
    const int x = places_[lanes_.points[i].box].point, y = middle(row_of(lanes_.points[i].box));
    out += "<circle" + is("cx", x) + is("cy", y) + is("r", 9) + is("fill", "var(--ink)") +
           is("stroke", "var(--bg)") + is("stroke-width", 2) + "/>" +
           text(x, y + 4, std::to_string(i + 1),
                is("text-anchor", "middle") + is("style", "font-size:10.5px;fill:var(--bg)"));
  }
  return out + "</g>\n";
}

}  // namespace

std::string draw(const Lanes& lanes) { return LaneDrawing(lanes).run(); }

}  // namespace ordain::report
