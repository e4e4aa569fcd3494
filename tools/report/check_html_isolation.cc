// The transactions' part of the page of `ordain check --report`.
#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "sim/base/text.h"
#include "tools/report/check_html.h"
#include "tools/report/html_page.h"
#include "tools/report/lanes.h"

namespace ordain::report {
namespace {

using check::isolation::CycleLink;
using check::isolation::Edge;
using check::isolation::Finding;
using check::isolation::kNever;
using check::isolation::kNone;
using check::isolation::Micro;
using check::isolation::MicroOp;
using check::isolation::OpRange;
using check::isolation::Transaction;
using check::isolation::Transactions;

constexpr size_t kMostAround = 60;  // transactions drawn beside those of the cycle
constexpr size_t kMostDrawn = 3;    // cycles
constexpr size_t kMostOthers = 24;  // micro-operations of a transaction on other keys

const char* arrow_name(Edge kind) {
  switch (kind) {
    case Edge::WW:
      return "ww";
    case Edge::WR:
      return "wr";
    case Edge::RW:
      return "rw";
    case Edge::Process:
      return "session";
    default:
      return "real time";
  }
}

class View {
 public:
  explicit View(const Judgement& judgement)
      : judgement_(judgement), transactions_(judgement.transactions) {
    if (judgement.findings.empty()) return;
    for (const Finding& finding : judgement.findings)
      for (const auto& cycle : finding.cycles) number_keys(cycle);
    const Finding& first = judgement.findings.front();
    marked_.insert(first.transactions.begin(), first.transactions.end());
  }

  std::string run();

 private:
  void number_keys(const std::vector<CycleLink>& cycle) {
    for (const CycleLink& link : cycle)
      if (link.key != kNone) keys_.emplace(link.key, static_cast<uint32_t>(keys_.size()) + 1);
  }
  uint32_t colour(uint32_t key) const {
    const auto known = keys_.find(key);
    return known == keys_.end() ? 0 : known->second;
  }
  std::string name(uint32_t t) const { return "T" + std::to_string(t); }
  std::string words(const MicroOp& op) const;
  std::string card(uint32_t t) const;
  std::string ring(const std::vector<CycleLink>& cycle) const;
  std::string finding(const Finding& finding, size_t drawn) const;
  std::vector<uint32_t> around() const;
  std::string lanes() const;
  std::string levels() const;

  const Judgement& judgement_;
  const Transactions& transactions_;
  std::map<uint32_t, uint32_t> keys_;  // of the edges: their colours
  std::set<uint32_t> marked_;          // transactions of the first finding
};

std::string View::words(const MicroOp& op) const {
  const char* verb = op.reads() ? "r " : op.kind == Micro::Append ? "append " : "w ";
  const bool initial = op.kind == Micro::Read && op.value == check::isolation::kInitial &&
                       !judgement_.history.initial.is_nil();
  const std::string value = initial ? "(initial)" : transactions_.value_text(op);
  return shortened(verb + transactions_.key_text(op.key) + " " + value, 80);
}

// A transaction with its micro-operations; those on the cycle's keys have colours.
std::string View::card(uint32_t t) const {
  const Transaction& head = transactions_[t];
  std::string out = "<div class=\"txn\"><b>" + name(t) + "</b>";
  size_t others = 0;
  for (const MicroOp& op : transactions_.ops(t)) {
    if (colour(op.key) == 0 && ++others > kMostOthers) continue;
    const std::string tint = hue(colour(op.key));
    out += "<span class=\"op\" style=\"border-color:" + tint + ";" +
           (op.reads() ? "background:color-mix(in srgb," + tint + " 14%,var(--bg))"
                       : "color:var(--on);background:" + tint) +
           "\">" + html(words(op)) + "</span>";
  }
  if (others > kMostOthers) out += "<i>" + std::to_string(others - kMostOthers) + " more</i>";
  out += "<i>session " + std::to_string(head.session);
  if (head.line != 0) out += ", line " + std::to_string(head.line);
  if (head.outcome != check::Outcome::Ok) out += ", " + std::string(check::name_of(head.outcome));
  return out + "</i></div>";
}

std::string View::ring(const std::vector<CycleLink>& cycle) const {
  std::string out = "<ol class=\"ring\">\n";
  for (const CycleLink& link : cycle)
    out += "<li>" + card(link.transaction) + "<p class=\"edge\"><b>" + arrow_name(link.kind) +
           "</b> " + html(link.why) + "</p></li>\n";
  return out + "</ol>\n";
}

std::string View::finding(const Finding& finding, size_t drawn) const {
  std::string out = "<h2>" + html(finding.name()) + "</h2><p class=\"why\">" +
                    html(check::isolation::anomaly_about(finding.kind)) + "</p>\n";
  if (finding.cycles.empty() || drawn >= kMostDrawn) {
    out += "<p class=\"why\">" + html(finding.explanation) + "</p>\n";
    if (drawn < kMostDrawn)
      for (const uint32_t t : finding.transactions) out += card(t);
    return out;
  }
  if (finding.cycles.size() > 1)
    out += "<p class=\"why\">" + html(finding.summary) + ": each order gives a cycle.</p>\n";
  for (const auto& cycle : finding.cycles) out += ring(cycle);
  return out;
}

// The transactions that touch the cycle's keys and were invoked nearest to it.
std::vector<uint32_t> View::around() const {
  const auto touches = [&](uint32_t t) {
    const OpRange ops = transactions_.ops(t);
    return keys_.empty() || std::any_of(ops.begin(), ops.end(), [&](const MicroOp& op) {
             return keys_.count(op.key) != 0;
           });
  };
  const auto distance = [&](uint32_t t) {
    const auto next = marked_.lower_bound(t);
    const uint32_t after = next == marked_.end() ? kNone : *next - t;
    return next == marked_.begin() ? after : std::min(after, t - *std::prev(next));
  };
  std::vector<uint32_t> near;
  for (uint32_t t = 0; t < transactions_.size(); ++t)
    if (marked_.count(t) == 0 && touches(t)) near.push_back(t);
  std::stable_sort(near.begin(), near.end(),
                   [&](uint32_t a, uint32_t b) { return distance(a) < distance(b); });
  near.resize(std::min(near.size(), kMostAround));
  near.insert(near.end(), marked_.begin(), marked_.end());
  std::sort(near.begin(), near.end());
  return near;
}

std::string View::lanes() const {
  Lanes lanes;
  std::map<uint32_t, uint32_t> places;
  for (const uint32_t t : around()) {
    const Transaction& head = transactions_[t];
    const OpRange ops = transactions_.ops(t);
    std::string all, telling;  // the latter on the cycle's keys
    LaneBox box;
    for (const MicroOp& op : ops) {
      all += (all.empty() ? "" : ", ") + words(op);
      if (keys_.empty() || keys_.count(op.key) != 0)
        telling += (telling.empty() ? "" : ", ") + words(op);
      box.writes |= !op.reads();
      if (box.colour == 0) box.colour = colour(op.key);
    }
    box.lane = head.session;
    uint32_t& place = places[head.session];  // where nobody knows more, sessions stand side by side
    const bool timed = transactions_.has_real_time;
    box.from = timed ? head.invoked : place++;
    if (head.completed != kNever) box.to = timed ? head.completed : place++;
    box.label = name(t) + "  " + shortened(telling, 60);
    box.about = transactions_.name(t) + ": " + all;
    if (marked_.count(t) != 0) box.mark = LaneBox::Mark::Fails;
    lanes.names[box.lane] = "session " + std::to_string(head.session);
    lanes.boxes.push_back(std::move(box));
  }
  const char* untimed =
      "<p class=\"why\">The history has no real-time order, so each session has its own time "
      "axis.</p>";
  return (transactions_.has_real_time ? "" : untimed) + draw(lanes);
}

std::string View::levels() const {
  std::string out = "<ul class=\"levels\">";
  for (const auto& [level, answer] : judgement_.levels) {
    const char* kind = answer == Answer::Violated ? "bad"
                       : answer == Answer::Holds  ? "good"
                                                  : "unsure";
    const char* sign = answer == Answer::Violated ? "✕" : answer == Answer::Holds ? "✓" : "?";
    out += "<li class=\"" + std::string(kind) + "\">" + sign + " " + html(level) + "</li>";
  }
  return out + "</ul>\n";
}

std::string View::run() {
  const std::vector<Finding>& all = judgement_.findings;
  std::string out;
  if (all.empty()) {
    out += judgement_.answer == Answer::Holds ? "<h1>No anomaly was found</h1>\n"
                                              : "<h1>The check is undecided</h1>\n";
  } else if (judgement_.answer == Answer::Holds) {
    out += "<h1>Only a stricter level is violated</h1>\n";
  } else if (all.front().cycles.size() == 1) {
    std::string names;
    for (const uint32_t t : all.front().transactions) names += name(t) + " → ";
    out += "<h1>" + names + name(all.front().transactions.front()) + ": a dependency cycle</h1>\n";
  } else {
    out += "<h1>" +
           html(all.front().summary.empty() ? all.front().explanation : all.front().summary) +
           "</h1>\n";
  }
  out += levels();
  for (size_t i = 0; i < all.size(); ++i) out += finding(all[i], i);
  out += "<h2>Timeline</h2>\n";
  if (!all.empty()) out += "<button class=\"act\" id=\"jump\">Go to the first anomaly</button>\n";
  out += lanes();
  out += "<div class=\"key\">";
  out += legend_box("fill:var(--ink-2)", "writes");
  out += legend_box("stroke:var(--ink-2)", "only reads");
  out += legend_box("stroke:var(--fault);stroke-width:2.4", "part of the first anomaly");
  out +=
      "<span>colour: the key</span><span>wr: write-read dependency</span>"
      "<span>ww: write-write dependency</span><span>rw: anti-dependency (read, then "
      "overwritten)</span></div>\n";
  return out + "<p id=\"detail\" aria-live=\"polite\"></p>\n";
}

}  // namespace

std::string isolation_view(const Judgement& judgement) { return View(judgement).run(); }

}  // namespace ordain::report
