#include "tools/cli/reports/counterexample_text.h"

#include <algorithm>
#include <map>
#include <utility>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/value_text.h"
#include "tools/cli/paragraph.h"

namespace ordain::cli {
namespace {

// Stands for a space at which no line should end. Steps contain no control characters.
constexpr char kTiedSpace = '\x01';

// Prints three columns: the number, the time or a label, and the text.
class StepPrinter {
 public:
  StepPrinter(const NumberedSteps& steps, const Palette& palette, StepDetail detail)
      : steps_(steps),
        palette_(palette),
        brief_(detail == StepDetail::brief),
        number_width_(std::max<size_t>(3, std::to_string(steps.count).size())) {
    if (!steps.steps.empty()) {
      label_width_ = std::max(label_width_, format_seconds(steps.steps.back().time.ns).size() + 1);
    }
    for (const NumberedStep& step : steps.steps) {
      if (step.has_mutant_effect)  // a space follows its mark
        label_width_ = std::max(label_width_, format_seconds(step.time.ns).size() + 2);
    }
  }

  std::string print() {
    uint64_t last = 0;
    bool in_cycle = false;
    const NumberedStep* healing = nullptr;  // set until the states after it are printed
    for (const NumberedStep& step : steps_.steps) {
      // The restarts and other repairs at that moment are part of healing.
      if (healing != nullptr && (is_ordinary(step) || step.time != healing->time)) {
        print_healed_states();
        healing = nullptr;
      }
      if (step.follows_gap && !brief_) print_gap(last + 1, step.number - (step.numbered ? 1 : 0));
      if (step.in_cycle && !std::exchange(in_cycle, true)) {
        row("", "cycle",
            steps_.liveness ? "steps like these repeat until the end:"
                            : "the last turn of steps that kept repeating:",
            Colour::yellow);
      }
      print_step(step);
      if (step.kind == EventKind::phase) healing = &step;
      last = step.number;
    }
    if (healing != nullptr) print_healed_states();
    print_states("final", steps_.at_violation);
    for (const StepReport& report : steps_.standstill)
      row("", report.kind, report.text, Colour::yellow);
    row("", "failure", ending(), Colour::red);
    print_timing();
    return out_ + (brief_ ? legend() : idle_timers_text(steps_.idle_timers, palette_));
  }

  size_t room() const { return std::max(palette_.width(), column() + 20) - column(); }

 private:
  // The heading already says what is pending, which can be a long list.
  std::string ending() const {
    const std::string& text = steps_.ending;
    const size_t most = 3 * room() - 30;
    if (!brief_ || !steps_.liveness || text.size() <= most + 20) return text;
    const size_t clause = text.find_last_of(";,", most);
    return clause == text.npos ? shortened(text, most) : text.substr(0, clause) + " (more above)";
  }

  std::string legend() const {
    uint64_t omitted = steps_.count;
    bool has_witness = false, has_mutant = false, has_gap = false;
    for (const NumberedStep& step : steps_.steps) {
      omitted -= step.numbered ? 1 : 0;
      has_gap = has_gap || step.follows_gap;
      has_witness = has_witness || step.is_witness;
      has_mutant = has_mutant || step.has_mutant_effect;
    }
    const std::string text = std::string(has_witness ? "(* marks the evidence; " : "(") +
                             (has_mutant ? "! marks the mutant's steps; " : "") +
                             (omitted > 0 ? count(omitted, "step") + " omitted; "
                              : has_gap   ? "some events omitted; "
                                          : "") +
                             "the HTML report has more)";
    return wrapped(palette_, palette_.paint(Colour::dim, text), "  ");
  }

  void print_timing() {
    std::vector<std::string> delayed;
    if (!steps_.overdue_nodes.empty()) {
      delayed.push_back(
          brief_ ? "timers" : "timers of " + shortened(join(steps_.overdue_nodes, ", "), room()));
    }
    if (steps_.delays_messages) delayed.emplace_back("messages");
    if (!delayed.empty())
      row("", "timing", "this schedule delays some " + join(delayed, " and "), Colour::dim);
  }

  // A diagnosis has the state that matters.
  void print_healed_states() {
    if (!brief_ || steps_.violation.diagnosis.empty()) print_states("healed", steps_.at_healing);
  }

  // Servers with the same state share a row.
  void print_states(const char* label, const std::vector<HealedState>& states) {
    constexpr size_t kMostBriefRows = 6;
    std::vector<std::pair<std::string, std::string>> rows;  // the nodes, and their state
    for (const HealedState& state : states) {
      const bool is_summary = brief_ || !steps_.liveness || state.changes.empty();
      const std::string text = is_summary ? state.summary : changes_text(state.changes);
      const auto same = std::find_if(rows.begin(), rows.end(),
                                     [&](const auto& other) { return other.second == text; });
      if (same != rows.end()) {
        same->first += ", " + state.node;
      } else {
        rows.emplace_back(state.node, text);
      }
    }
    for (size_t i = 0; i < rows.size(); ++i) {
      if (brief_ && i == kMostBriefRows)
        return row("", "...", "other states are omitted", Colour::dim);
      row("", label, rows[i].first + ": " + rows[i].second, Colour::plain);
    }
  }

  std::string changes_text(const std::vector<FieldChange>& changes) const {
    std::vector<std::string> parts;
    for (const FieldChange& change : changes) {
      std::string& text = parts.emplace_back(change.text());
      if (text.size() < room()) std::replace(text.begin(), text.end(), ' ', kTiedSpace);
    }
    return join(parts, "; ");
  }

  void print_gap(uint64_t first, uint64_t last) {
    const std::string from = std::to_string(first);
    const std::string what = first > last ? "entries without a number are"
                             : first == last
                                 ? "step " + from + " is"
                                 : "steps " + from + (first + 1 == last ? " and " : " to ") +
                                       std::to_string(last) + " are";
    row("", "...", what + " omitted", Colour::dim);
  }

  static bool is_ordinary(const NumberedStep& step) {
    return step.kind == EventKind::deliver || step.kind == EventKind::timer ||
           step.kind == EventKind::durable || step.event == 0;
  }

  void print_step(const NumberedStep& step) {
    const bool is_start = step.kind == EventKind::start && !step.numbered;
    if (brief_ && is_start && step.key_reports.empty()) return;
    const std::string event = " (event" + (kTiedSpace + std::to_string(step.event)) + ")";
    row(step.numbered ? std::to_string(step.number) : "", format_seconds(step.time.ns),
        brief_ ? step.summary : step.headline() + (step.numbered ? event : ""),
        is_ordinary(step) ? Colour::bold : Colour::yellow, &step);
    for (const StepReport& report : merged(brief_ ? step.key_reports : all_reports(step))) {
      const uint64_t first = brief_ && report.kind == "lie"
                                 ? lies_.emplace(report.text, step.number).first->second
                                 : step.number;
      row("", report.kind,
          first == step.number ? report.text : "as in step " + std::to_string(first),
          colour_of_label(report.kind));
    }
  }

  std::vector<StepReport> all_reports(const NumberedStep& step) const {
    std::vector<StepReport> out;
    if (!step.late.empty()) out.push_back({"late", step.late});
    if (!step.changes.empty()) out.push_back({"state", changes_text(step.changes)});
    if (step.omitted_changes > 0)
      out.push_back({"state", count(step.omitted_changes, "more change")});
    out.insert(out.end(), step.reports.begin(), step.reports.end());
    return out;
  }

  static Colour colour_of_label(const std::string& label) {
    if (label == "fact" || label == "op") return Colour::cyan;
    if (label == "mutant" || label == "correct" || label == "lie") return Colour::red;
    return label == "late" || label == "note" ? Colour::yellow
           : label == "state"                 ? Colour::plain
                                              : Colour::dim;
  }

  static std::vector<StepReport> merged(const std::vector<StepReport>& reports) {
    std::vector<StepReport> out;
    for (const StepReport& report : reports) {
      if (!out.empty() && out.back().kind == report.kind && report.kind != "log") {
        out.back().text += "; " + report.text;
      } else {
        out.push_back(report);
      }
    }
    return out;
  }

  void row(const std::string& number, const std::string& label, const std::string& text,
           Colour colour, const NumberedStep* step = nullptr) {
    const auto right = [](const std::string& word, size_t width) {
      return std::string(width - std::min(width, word.size()), ' ') + word;
    };
    const std::string head = right(number, number_width_) +
                             (step != nullptr && step->has_mutant_effect ? "!" : " ") +
                             palette_.paint(Colour::dim, right(label, label_width_ - 1)) +
                             (step != nullptr && step->is_witness ? "* " : "  ");
    std::string lines = hanging(palette_, head, palette_.paint(colour, breakable(text)), column());
    std::replace(lines.begin(), lines.end(), kTiedSpace, ' ');
    out_ += lines;
  }

  // Splits each word that is longer than a line, such as an encoded value.
  std::string breakable(const std::string& text) const {
    std::string out;
    size_t length = 0;
    for (const char c : text) {
      const bool begins_character = (static_cast<unsigned char>(c) & 0xC0) != 0x80;
      length = c == ' ' ? 0 : length + (begins_character ? 1 : 0);
      if (length > room()) {
        out += ' ';
        length = 1;
      }
      out += c;
    }
    return out;
  }

  size_t column() const { return number_width_ + label_width_ + 2; }

  const NumberedSteps& steps_;
  const Palette& palette_;
  bool brief_;
  size_t number_width_;
  size_t label_width_ = 8;
  std::map<std::string, uint64_t> lies_;  // the first step that shows each
  std::string out_;
};

// Reduces a step to what it means, and to the writes and losses that later steps may depend on.
// Evidence keeps its trigger.
void abridge(NumberedStep& step) {
  const bool shows_gist = !step.gist.empty() && !step.is_witness;
  if (shows_gist) step.summary = step.one_line = step.gist;
  for (StepReport& report : step.key_reports) {
    if (report.kind == "late" && shows_gist) report.text.insert(0, step.message + ", ");
  }
  const bool is_key_restart = step.kind == EventKind::start && step.relevance >= Relevance::recent;
  std::erase_if(step.key_reports, [&](const StepReport& report) {
    return report.kind == "fact" || (report.kind == "state" && !is_key_restart) ||
           (is_listed(report.kind, {"log", "note"}) && step.relevance < Relevance::fault);
  });
  if (!step.gist.empty() && !shows_gist) step.key_reports.push_back({"fact", step.gist});
}

// Requires an abridged step. A late or lost message is mentioned if the line has room. A lie keeps
// its own line, and so does a late message that the step's line cannot name.
void reduce_to_one_line(NumberedStep& step, size_t room) {
  if (step.relevance == Relevance::witness) return;
  if (step.summary.size() > room && !step.one_line.empty()) step.summary = step.one_line;
  const bool hides_message = step.summary == step.gist;
  const std::string late = hides_message ? " (on a late " + step.message + ")" : " (late)";
  for (const StepReport& report : std::exchange(step.key_reports, {})) {
    const std::string remark = report.kind == "late"     ? late
                               : report.is_undelivered() ? "; " + report.kind + " " + report.text
                                                         : "";
    const bool fits = step.summary.size() + remark.size() <= room;
    if (fits) step.summary += remark;
    if (report.kind == "lie" || (report.kind == "late" && hides_message && !fits))
      step.key_reports.push_back(report);
  }
  if (step.summary.size() > room) step.summary = shortened_values(step.summary, room - 3);
}

// Returns whether every step before the liveness phase is shown. The operations of real servers do
// not lead to each other, so they are all shown only if no witness explains the failure.
bool is_shown_whole(const NumberedSteps& steps) {
  constexpr size_t kOperationsOfShortRun = 20;
  if (!steps.of_real_servers) return steps.count - steps.after_healing <= kStepsOfShortRun;
  const auto is_evidence = [](const NumberedStep& step) {
    return step.relevance == Relevance::witness &&
           (step.is_witness || step.kind != EventKind::crash);
  };
  return !steps.liveness && steps.count <= kOperationsOfShortRun &&
         std::count_if(steps.steps.begin(), steps.steps.end(), is_evidence) <= 1;
}

}  // namespace

std::string counterexample_text(const NumberedSteps& steps, const std::string& remark,
                                const Palette& palette, StepDetail detail) {
  const std::string about = steps.length() + (remark.empty() ? "" : "; " + remark);
  const std::string kinds = steps.kinds.empty() ? "" : "; " + steps.kinds;
  return wrapped(palette, "Counterexample (" + about + kinds + "):") +
         steps_text(steps, palette, detail);
}

// Until the text fits, the least relevant steps are abridged. In a short run they are then reduced
// to one line, and in a long run omitted. Witnesses stay, and so does what a mutant did.
std::string steps_text(const NumberedSteps& steps, const Palette& palette, StepDetail detail) {
  if (detail == StepDetail::full) return StepPrinter(steps, palette, detail).print();
  constexpr size_t kLines = 32, kUnabridgedSteps = 5, kLinesBesideSteps = 16, kLinesOfEnding = 8;
  const uint64_t kept = is_shown_whole(steps) ? steps.count - steps.after_healing : 0;
  const size_t lines = std::max<size_t>(kLines, kept + kLinesBesideSteps) +
                       (steps.liveness || !steps.at_violation.empty() ? kLinesOfEnding : 0);
  const auto select = [&](const NumberedSteps& from, size_t most) {
    std::vector<bool> selected = most_relevant(from.ratings(), most);
    for (size_t i = 0; i < selected.size(); ++i)
      selected[i] = selected[i] || (from.steps[i].numbered && from.steps[i].number <= kept);
    return from.only(selected);
  };
  std::string out;
  const auto fits = [&](const NumberedSteps& shown) {
    out = StepPrinter(shown, palette, detail).print();
    return static_cast<size_t>(std::count(out.begin(), out.end(), '\n')) <= lines;
  };
  NumberedSteps shown = select(steps, std::max<size_t>(kLines, kept + kLinesBesideSteps));
  const auto shorten = [&](const auto& change) {
    std::vector<Relevance> ratings = shown.ratings();
    std::replace(ratings.begin(), ratings.end(), Relevance::idle, Relevance::routine);
    const std::vector<size_t> order = by_relevance(ratings);
    for (size_t i = order.size(); i > kUnabridgedSteps && !fits(shown); --i) {
      if (!shown.steps[order[i - 1]].explains_mutant) change(shown.steps[order[i - 1]]);
    }
  };
  shorten(abridge);
  const size_t room = StepPrinter(shown, palette, detail).room();
  const auto omit_down_to = [&](size_t fewest) {
    size_t most = shown.steps.size();
    while (!fits(select(shown, most)) && most > fewest) --most;
    shown = select(shown, most);
  };
  if (kept > 0) {
    omit_down_to(static_cast<size_t>(
        std::count_if(shown.steps.begin(), shown.steps.end(),
                      [](const NumberedStep& step) { return step.relevance > Relevance::fault; })));
    shorten([&](NumberedStep& step) { reduce_to_one_line(step, room); });
  }
  omit_down_to(0);
  return out;
}

std::string idle_timers_text(uint64_t timers, const Palette& palette) {
  if (timers == 0) return "";
  const std::string text = "(Not shown: " + count(timers, "timer step") + " without any effect.)";
  return wrapped(palette, palette.paint(Colour::dim, text), "  ");
}

}  // namespace ordain::cli
