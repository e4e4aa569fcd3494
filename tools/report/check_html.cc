#include "tools/report/check_html.h"

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/text.h"
#include "tools/report/document_html.h"
#include "tools/report/html_page.h"
#include "tools/report/lanes.h"

namespace ordain::report {
namespace {

using check::Operation;
using Shown = check::Value;
using check::Verb;

constexpr size_t kMostShown = 80;  // operations beside those that the argument speaks of

// Operations of single calls, over time: those nearest to what failed.
class OperationLanes {
 public:
  explicit OperationLanes(const Judgement& judgement)
      : judgement_(judgement), history_(judgement.history) {
    if (judgement.explanation) {
      const check::lin::Explanation& e = *judgement.explanation;
      marked_[e.failing] = LaneBox::Mark::Fails;
      end_ = e.events;
      if (e.proof)
        for (const uint32_t i : e.proof->witnesses) marked_[i] = LaneBox::Mark::Shows;
    } else if (!judgement.anomalies.empty()) {
      for (const uint32_t i : judgement.anomalies.front().cycle) marked_[i] = LaneBox::Mark::Fails;
    }
  }

  std::string run() {
    choose();
    for (const uint32_t i : shown_) add_box(i);
    add_points();
    std::string out;
    if (left_out_ > 0)
      out += "<p class=\"why\">" + std::to_string(left_out_) +
             (marked_.empty() ? " more operations follow.</p>"
                              : " other operations are omitted; the nearest are shown.</p>");
    return out + draw(lanes_);
  }

 private:
  bool concerns(const Operation& op) const {
    if (op.outcome == check::Outcome::Failed || op.invoke >= end_) return false;
    const Shown key = judgement_.explanation ? judgement_.explanation->key : Shown();
    return key.is_nil() || op.key == key || (op.key.is_nil() && op.argument == key);
  }

  void choose();
  void add_box(uint32_t i);
  void add_points();
  std::string label(const Operation& op) const;
  std::string about(uint32_t i) const;
  uint32_t colour(const Shown& value) {
    if (value.is_nil()) return 0;
    return colours_.emplace(value, static_cast<uint32_t>(colours_.size()) + 1).first->second;
  }

  const Judgement& judgement_;
  const check::History& history_;
  std::map<uint32_t, LaneBox::Mark> marked_;
  uint32_t end_ = Operation::kNever;  // events from here on play no part
  std::vector<uint32_t> shown_;
  size_t left_out_ = 0;
  std::map<Shown, uint32_t> colours_;
  Lanes lanes_;
};

// What was invoked last before the last marked operation; without one, the history's begin.
void OperationLanes::choose() {
  std::vector<uint32_t> all;
  for (uint32_t i = 0; i < history_.operations.size(); ++i)
    if (concerns(history_.operations[i])) all.push_back(i);
  const auto last = marked_.empty()
                        ? all.begin()
                        : std::upper_bound(all.begin(), all.end(), marked_.rbegin()->first);
  const size_t around = static_cast<size_t>(last - all.begin());
  const size_t end = std::min(all.size(), around + (marked_.empty() ? kMostShown : kMostShown / 4));
  const size_t begin = end > kMostShown ? end - kMostShown : 0;
  for (size_t k = 0; k < all.size(); ++k)
    if ((k >= begin && k < end) || marked_.count(all[k]) != 0) shown_.push_back(all[k]);
  left_out_ = all.size() - shown_.size();
}

std::string OperationLanes::label(const Operation& op) const {
  std::string out = op.f;
  const bool one_key = judgement_.explanation && !judgement_.explanation->key.is_nil();
  if (!op.key.is_nil() && !one_key) out += " " + op.key.edn();
  if (!op.argument.is_nil()) out += " " + op.argument.edn();
  if (op.outcome == check::Outcome::Ok && op.result != op.argument)
    out += (op.argument.is_nil() ? " " : " → ") + op.result.edn();
  if (op.outcome == check::Outcome::Indeterminate || op.result_unknown) out += " ?";
  return shortened(out, 60);
}

std::string OperationLanes::about(uint32_t i) const {
  const Operation& op = history_.operations[i];
  std::string out = shortened(history_.describe(i), 1000);
  if (op.line != 0) out += ", line " + std::to_string(op.line);
  if (const auto mark = marked_.find(i); mark != marked_.end())
    out += mark->second == LaneBox::Mark::Fails ? "\nIt cannot be linearized."
                                                : "\nThe explanation refers to it.";
  return out;
}

void OperationLanes::add_box(uint32_t i) {
  const Operation& op = history_.operations[i];
  const Verb verb = check::verb_of(op.f);
  LaneBox box;
  box.lane = op.process;
  box.from = op.invoke;
  if (op.complete < end_) box.to = op.complete;
  box.label = label(op);
  box.about = about(i);
  const bool gives = verb == Verb::Read || verb == Verb::Dequeue || verb == Verb::Pop;
  const bool pair = verb == Verb::Cas && op.argument.items().size() == 2;
  box.colour = colour(gives ? op.result : pair ? op.argument.items()[1] : op.argument);
  box.writes = verb != Verb::Read && verb != Verb::Contains && !op.result.is_false();
  if (const auto mark = marked_.find(i); mark != marked_.end()) box.mark = mark->second;
  lanes_.names[op.process] = history_.client(op.process);
  lanes_.boxes.push_back(std::move(box));
}

// The longest order that fits, and the states that it leads through.
void OperationLanes::add_points() {
  if (!judgement_.explanation) return;
  const auto known = [&](const Shown& state) {
    const auto found = colours_.find(state);
    return found == colours_.end() ? 0 : found->second;
  };
  lanes_.state = shortened(judgement_.explanation->initial.edn(), 40);
  lanes_.colour = known(judgement_.explanation->initial);
  for (const check::lin::Placed& placed : judgement_.explanation->placed) {
    const std::string state = shortened(placed.state.edn(), 40);
    const auto at = std::lower_bound(shown_.begin(), shown_.end(), placed.operation);
    if (at != shown_.end() && *at == placed.operation) {
      lanes_.points.push_back(
          {static_cast<size_t>(at - shown_.begin()), state, known(placed.state)});
    } else if (lanes_.points.empty()) {
      lanes_.state = state;
      lanes_.colour = known(placed.state);
    }
  }
}

std::string paragraph(const char* kind, const std::string& words) {
  return words.empty() ? "" : "<p class=\"" + std::string(kind) + "\">" + html(words) + "</p>\n";
}

std::string order_list(const Judgement& judgement) {
  const std::vector<check::lin::Placed>& placed = judgement.explanation->placed;
  const size_t begin = placed.size() > kMostShown ? placed.size() - kMostShown : 0;
  std::string out =
      "<details><summary>The longest partial linearization, as a list</summary><ol start=\"" +
      std::to_string(begin + 1) + "\">\n";
  for (size_t i = begin; i < placed.size(); ++i)
    out += "<li>" + html(shortened(judgement.history.describe(placed[i].operation), 200)) +
           "; state: " + html(shortened(placed[i].state.edn(), 200)) + "</li>\n";
  return out + "</ol></details>\n";
}

std::string legend(const Judgement& judgement) {
  std::string out = "<div class=\"key\">" + legend_box("fill:var(--ink-2)", "changes the state") +
                    legend_box("stroke:var(--ink-2)", "reads") +
                    legend_box("stroke:var(--ink-2);stroke-dasharray:3 3", "indeterminate") +
                    legend_box("stroke:var(--fault);stroke-width:2.4", "violates the property");
  if (judgement.explanation)
    out +=
        legend_box("stroke:var(--ink);stroke-width:2.4", "part of the explanation") +
        "<span><svg width=\"22\" height=\"14\" aria-hidden=\"true\"><path d=\"M1 12L11 5L21 12\" "
        "style=\"fill:none;stroke:var(--ink)\"/><circle cx=\"11\" cy=\"6\" r=\"5\" "
        "style=\"fill:var(--ink)\"/></svg>linearization points of the longest partial "
        "linearization</span>";
  return out + "<span>colour: the value</span></div>\n";
}

// Linearizability: one order, and what does not fit.
std::string operations_view(const Judgement& judgement) {
  std::string out;
  if (judgement.explanation) {
    const check::lin::Explanation& e = *judgement.explanation;
    const bool proven = e.proof.has_value();
    out += "<h1>" + html(proven ? e.proof->claim : e.words.front()) + "</h1>\n";
    for (size_t i = 1; i < e.words.size(); ++i) out += paragraph("why", e.words[i]);
  } else if (!judgement.anomalies.empty()) {
    const Anomaly& first = judgement.anomalies.front();
    out += "<h1>" + html(first.name) + "</h1>\n" + paragraph("why say", first.explanation);
  } else {
    out += judgement.answer == Answer::Holds ? "<h1>No violation was found</h1>\n"
                                             : "<h1>The check is undecided</h1>\n";
  }
  const bool fails = judgement.answer == Answer::Violated;
  if (judgement.history.operations.empty()) return out;
  if (fails) out += "<button class=\"act\" id=\"jump\">Go to the violation</button>\n";
  out += OperationLanes(judgement).run() + legend(judgement);
  out +=
      "<p id=\"detail\" aria-live=\"polite\">Hover over an operation, or select it with the Tab "
      "key.</p>\n";
  if (judgement.explanation) out += order_list(judgement);
  if (judgement.anomalies.size() < 2) return out;
  out += "<h2>Other anomalies</h2>\n";
  for (size_t i = 1; i < judgement.anomalies.size(); ++i)
    out += paragraph("why say",
                     judgement.anomalies[i].name + ": " + judgement.anomalies[i].explanation);
  return out;
}

constexpr const char* kWarning =
    R"(<svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true"><path )"
    R"(d="M8 1.8L14.8 13.8H1.2z" fill="none" stroke="currentColor" stroke-width="1.6" )"
    R"(stroke-linejoin="round"/><path d="M8 6v3.6" stroke="currentColor" stroke-width="1.7" )"
    R"(stroke-linecap="round"/><circle cx="8" cy="11.7" r=".95" fill="currentColor"/></svg>)";

}  // namespace

std::string check_page(const Document& document, const Judgement& judgement) {
  const bool transactions = judgement.transactions.size() > 0;
  return html_page(transactions ? judgement.transactions.source : judgement.history.source,
                   fmt::format("<div class=\"tag {}\">{}{}: {}</div>\n", tone_of(document),
                               document.status() == api::Status::failed ? kWarning : "",
                               document.verdict(), html(document.conclusion.summary)) +
                       warnings_html(document.warnings) +
                       (transactions ? isolation_view(judgement) : operations_view(judgement)) +
                       blocks_html(document.blocks));
}

}  // namespace ordain::report
