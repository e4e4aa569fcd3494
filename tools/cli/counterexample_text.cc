#include "tools/cli/counterexample_text.h"

#include <algorithm>
#include <utility>

#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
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
  }

  std::string print() {
    uint64_t last = 0;
    bool in_cycle = false;
    const NumberedStep* healing = nullptr;  // set until the states after it are printed
    for (const NumberedStep& step : steps_.steps) {
      // The restarts and other repairs at that moment are part of healing.
      if (healing != nullptr && (is_ordinary(step) || step.time != healing->time)) {
        print_states();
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
    if (healing != nullptr) print_states();
    row("", "failure", ending(), Colour::red);
    print_timing();
    return out_ + (brief_ ? legend() : idle_timers_text(steps_.idle_timers, palette_));
  }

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
    bool has_witness = false;
    for (const NumberedStep& step : steps_.steps) {
      omitted -= step.numbered ? 1 : 0;
      has_witness = has_witness || step.is_witness;
    }
    const std::string text = std::string(has_witness ? "(* marks the evidence; " : "(") +
                             (omitted > 0 ? count(omitted, "step") + " omitted; " : "") +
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

  // Servers with the same state share a row.
  void print_states() {
    if (brief_ && !steps_.violation.diagnosis.empty()) return;  // it has the state that matters
    constexpr size_t kMostBriefRows = 6;
    std::vector<std::pair<std::string, std::string>> rows;  // the nodes, and their state
    for (const HealedState& state : steps_.at_healing) {
      const std::string text = state.changes.empty() ? "as at the start"
                               : brief_              ? state.summary
                                                     : changes_text(state.changes);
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
      row("", "healed", rows[i].first + ": " + rows[i].second, Colour::plain);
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
    row(step.numbered ? std::to_string(step.number) : "", format_seconds(step.time.ns),
        brief_ ? step.summary : step.headline(), is_ordinary(step) ? Colour::bold : Colour::yellow,
        step.is_witness);
    for (const StepReport& report : merged(brief_ ? step.key_reports : all_reports(step))) {
      row("", report.kind, report.text, colour_of_label(report.kind));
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
    return label == "late" ? Colour::yellow : label == "state" ? Colour::plain : Colour::dim;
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
           Colour colour, bool is_marked = false) {
    const auto right = [](const std::string& word, size_t width) {
      return std::string(width - std::min(width, word.size()), ' ') + word;
    };
    const std::string head = right(number, number_width_) +
                             palette_.paint(Colour::dim, right(label, label_width_)) +
                             (is_marked ? "* " : "  ");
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
  size_t room() const { return std::max(palette_.width(), column() + 20) - column(); }

  const NumberedSteps& steps_;
  const Palette& palette_;
  bool brief_;
  size_t number_width_;
  size_t label_width_ = 8;
  std::string out_;
};

// If no earlier witness explains a short run, even a step that seems idle is worth its line: it may
// be the operation on which an assertion depends.
NumberedSteps with_every_number(const NumberedSteps& steps) {
  std::vector<bool> selected;
  selected.reserve(steps.steps.size());
  for (const NumberedStep& step : steps.steps)
    selected.push_back(step.numbered || step.relevance != Relevance::idle);
  return steps.only(selected);
}

// Reduces a step to what it means, and to the writes and losses that later steps may depend on.
void abridge(NumberedStep& step) {
  if (!step.gist.empty()) step.summary = step.gist;
  const bool is_key_restart = step.kind == EventKind::start && step.relevance >= Relevance::recent;
  std::erase_if(step.key_reports, [&](const StepReport& report) {
    return report.kind == "fact" || (report.kind == "state" && !is_key_restart) ||
           (report.kind == "log" && step.relevance < Relevance::fault);
  });
}

}  // namespace

std::string counterexample_text(const NumberedSteps& steps, const std::string& remark,
                                const Palette& palette, StepDetail detail) {
  if (steps.empty()) return "";  // an interrupt came before they were recorded
  // The report's heading already quotes the log of a program that crashed before any step.
  if (steps.count == 0 && steps.of_programs && steps.violation.property == "no_crash") return "";
  const std::string about = steps.length() + (remark.empty() ? "" : "; " + remark);
  return wrapped(palette, "Counterexample (" + about + "):") + steps_text(steps, palette, detail);
}

// Until the text fits, the least relevant steps are abridged, and then omitted. Witnesses stay.
std::string steps_text(const NumberedSteps& steps, const Palette& palette, StepDetail detail) {
  if (detail == StepDetail::full) return StepPrinter(steps, palette, detail).print();
  constexpr size_t kLines = 32, kStepsOfShortRun = 20, kUnabridgedSteps = 5;
  std::string out;
  const auto fits = [&](const NumberedSteps& shown) {
    out = StepPrinter(shown, palette, detail).print();
    return static_cast<size_t>(std::count(out.begin(), out.end(), '\n')) <= kLines;
  };
  const std::vector<Relevance> ratings = steps.ratings();
  if (!steps.liveness && steps.count <= kStepsOfShortRun &&
      std::count(ratings.begin(), ratings.end(), Relevance::witness) <= 1 &&
      fits(with_every_number(steps))) {
    return out;
  }
  NumberedSteps shown = steps.only(most_relevant(ratings, kLines));
  const std::vector<size_t> order = by_relevance(shown.ratings());
  for (size_t i = order.size(); i > kUnabridgedSteps && !fits(shown); --i)
    abridge(shown.steps[order[i - 1]]);
  size_t most = order.size();
  while (!fits(shown.only(most_relevant(shown.ratings(), most))) && most > 0) --most;
  return out;
}

std::string idle_timers_text(uint64_t timers, const Palette& palette) {
  if (timers == 0) return "";
  const std::string text = "(Not shown: " + count(timers, "timer step") + " without any effect.)";
  return wrapped(palette, palette.paint(Colour::dim, text), "  ");
}

}  // namespace ordain::cli
