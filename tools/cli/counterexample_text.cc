#include "tools/cli/counterexample_text.h"

#include <algorithm>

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
  StepPrinter(const NumberedSteps& steps, const Palette& palette)
      : steps_(steps),
        palette_(palette),
        number_width_(std::max<size_t>(3, std::to_string(steps.count).size())) {
    if (!steps.steps.empty()) {
      label_width_ = std::max(label_width_, format_seconds(steps.steps.back().time.ns).size() + 1);
    }
  }

  std::string print() {
    uint64_t last = 0;
    for (const NumberedStep& step : steps_.steps) {
      if (step.follows_gap) print_gap(last + 1, step.number - (step.numbered ? 1 : 0));
      print_step(step);
      last = step.number;
    }
    row("", steps_.liveness ? "never" : "failure", steps_.ending, Colour::red);
    return out_ + idle_timers_text(steps_.idle_timers, palette_);
  }

 private:
  void print_gap(uint64_t first, uint64_t last) {
    const std::string from = std::to_string(first);
    const std::string what = first > last ? "entries without a number are"
                             : first == last
                                 ? "step " + from + " is"
                                 : "steps " + from + (first + 1 == last ? " and " : " to ") +
                                       std::to_string(last) + " are";
    row("", "...", what + " omitted", Colour::dim);
  }

  void print_step(const NumberedStep& step) {
    const bool ordinary = step.kind == EventKind::deliver || step.kind == EventKind::timer ||
                          step.kind == EventKind::durable || step.event == 0;
    row(step.numbered ? std::to_string(step.number) : "", format_seconds(step.time.ns),
        step.headline(), ordinary ? Colour::bold : Colour::yellow);
    if (!step.late.empty()) row("", "late", step.late, Colour::yellow);
    std::vector<std::string> changes;
    for (const FieldChange& change : step.changes) {
      std::string& text = changes.emplace_back(change.text());
      if (text.size() < room()) std::replace(text.begin(), text.end(), ' ', kTiedSpace);
    }
    if (step.omitted_changes > 0) changes.push_back(count(step.omitted_changes, "more change"));
    if (!changes.empty()) row("", "state", join(changes, "; "), Colour::plain);
    for (const StepReport& report : merged(step.reports)) {
      const bool checked = report.kind == "fact" || report.kind == "op";
      row("", report.kind, report.text, checked ? Colour::cyan : Colour::dim);
    }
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
           Colour colour) {
    const auto right = [](const std::string& word, size_t width) {
      return std::string(width - std::min(width, word.size()), ' ') + word;
    };
    const std::string head = right(number, number_width_) +
                             palette_.paint(Colour::dim, right(label, label_width_)) + "  ";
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
  size_t number_width_;
  size_t label_width_ = 8;
  std::string out_;
};

}  // namespace

std::string counterexample_text(const NumberedSteps& steps, const std::string& remark,
                                const Palette& palette) {
  const std::string about = steps.length() + (remark.empty() ? "" : "; " + remark);
  return wrapped(palette, "Counterexample (" + about + "):") + steps_text(steps, palette);
}

std::string steps_text(const NumberedSteps& steps, const Palette& palette) {
  return StepPrinter(steps, palette).print();
}

std::string idle_timers_text(uint64_t timers, const Palette& palette) {
  if (timers == 0) return "";
  const std::string text = "(Not shown: " + count(timers, "timer step") + " without any effect.)";
  return wrapped(palette, palette.paint(Colour::dim, text), "  ");
}

}  // namespace ordain::cli
