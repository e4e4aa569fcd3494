#include "tools/programs/grader/excerpt.h"

#include "sim/base/text.h"

namespace ordain::grader {

namespace {

// Feedback may have only three lines. After the last step come the latest crash and two witnesses;
// further witnesses must not displace the faults and late messages.
std::vector<size_t> feedback_order(const NumberedSteps& steps) {
  constexpr int kFirstWitnesses = 2;
  std::vector<Relevance> ratings = steps.ratings();
  int crashes = 0, witnesses = 0;
  for (size_t i = ratings.size(); i-- > 0;) {
    const NumberedStep& step = steps.steps[i];
    const bool is_crash = step.kind == EventKind::crash && step.numbered;
    if (i + 1 == ratings.size() || (is_crash && ++crashes == 1)) {
      ratings[i] = Relevance::witness;
    } else if (step.is_witness && step.kind == EventKind::timer && step.key_reports.empty()) {
      ratings[i] = Relevance::notable;  // an invocation says less than its completion
    } else if (step.is_witness) {
      ratings[i] = ++witnesses <= kFirstWitnesses ? Relevance::cycle : Relevance::recent;
    }
  }
  return by_relevance(ratings);
}

}  // namespace

// A step is reduced to its facts, unless its trigger is late, a fault, or the last one.
std::vector<ExcerptLine> excerpt_of(const NumberedSteps& steps, size_t most) {
  std::vector<ExcerptLine> out;
  for (const size_t i : feedback_order(steps)) {
    const NumberedStep& step = steps.steps[i];
    std::vector<std::string> lines;
    bool is_late = false;
    for (const StepReport& report : step.key_reports) {
      is_late = is_late || report.kind == "late";
      if (report.kind == "fact" && (step.is_witness || lines.empty())) lines.push_back(report.text);
      if (report.kind == "lost" && lines.empty()) {
        lines.push_back("lost: " + step.node + "'s " + report.text);
      }
    }
    if (lines.empty() || is_late || step.kind == EventKind::start || i + 1 == steps.steps.size()) {
      lines.insert(lines.begin(), (is_late ? "(late) " : "") + step.summary);
    }
    for (size_t line = 0; line < lines.size() && out.size() < most; ++line) {
      out.push_back({step.event + line, format_seconds(step.time.ns, 8) + "  " + lines[line]});
    }
  }
  return out;
}

}  // namespace ordain::grader
