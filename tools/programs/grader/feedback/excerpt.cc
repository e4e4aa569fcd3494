#include "tools/programs/grader/feedback/excerpt.h"

#include <algorithm>

#include "sim/base/text.h"

namespace ordain::grader {

namespace {

// Returns the latest crash of the node that takes the last step, or else of any node, or null.
const NumberedStep* key_crash(const NumberedSteps& steps) {
  const NumberedStep *latest = nullptr, *own = nullptr;
  for (const NumberedStep& step : steps.steps) {
    if (step.kind != EventKind::crash || !step.numbered) continue;
    latest = &step;
    if (step.node == steps.steps.back().node) own = &step;
  }
  return own != nullptr ? own : latest;
}

// Feedback may have few lines. After the last step come the key crash and two witnesses;
// further witnesses must not displace the faults and late messages.
std::vector<size_t> feedback_order(const NumberedSteps& steps) {
  constexpr int kFirstWitnesses = 2;
  std::vector<Relevance> ratings = steps.ratings();
  const NumberedStep* crash = key_crash(steps);
  int witnesses = 0;
  for (size_t i = ratings.size(); i-- > 0;) {
    const NumberedStep& step = steps.steps[i];
    if (i + 1 == ratings.size() || &step == crash) {
      ratings[i] = Relevance::witness;
    } else if (step.is_witness && step.kind == EventKind::timer && step.key_reports.empty()) {
      ratings[i] = Relevance::notable;  // an invocation says less than its completion
    } else if (step.is_witness) {
      ratings[i] = ++witnesses <= kFirstWitnesses ? Relevance::cycle : Relevance::recent;
    }
  }
  return by_relevance(ratings);
}

// A crash shares its line with the restart.
std::string trigger_text(const NumberedSteps& steps, size_t index) {
  const NumberedStep& step = steps.steps[index];
  for (size_t i = index + 1; step.kind == EventKind::crash && i < steps.steps.size(); ++i) {
    const NumberedStep& next = steps.steps[i];
    if (next.follows_gap) break;
    if (next.node != step.node || next.kind != EventKind::start) continue;
    return step.summary + ", and restarts at " + format_seconds(next.time.ns);
  }
  return step.summary;
}

std::vector<std::string> report_lines(const NumberedStep& step,
                                      const std::vector<std::string>& key_facts) {
  std::vector<std::string> lines, key_lines;
  // The gist names a program's timer.
  const bool takes_gist = step.kind == EventKind::timer && !step.is_witness && !step.gist.empty();
  for (const StepReport& report : step.key_reports) {
    if (report.is_undelivered() && lines.empty()) {
      lines.push_back(report.kind + ": " + (step.node.empty() ? "" : step.node + "'s ") +
                      report.text);
    }
    if (report.kind != "fact") continue;
    if (step.is_witness || lines.empty()) lines.push_back(takes_gist ? step.gist : report.text);
    if (std::ranges::count(key_facts, report.fact) > 0) key_lines.push_back(report.text);
  }
  return key_lines.empty() ? lines : key_lines;
}

}  // namespace

// A step is reduced to its facts, unless its trigger is late, a fault, or the last one.
std::vector<ExcerptLine> excerpt_of(const NumberedSteps& steps,
                                    const std::vector<std::string>& key_facts, size_t most) {
  constexpr size_t kKeySteps = 4;
  std::vector<ExcerptLine> out;
  size_t rank = 0;
  for (const size_t i : feedback_order(steps)) {
    const NumberedStep& step = steps.steps[i];
    std::vector<std::string> lines = report_lines(step, key_facts);
    const size_t key_lines = ++rank <= kKeySteps ? std::max<size_t>(lines.size(), 1) : 0;
    const bool is_late =
        std::any_of(step.key_reports.begin(), step.key_reports.end(),
                    [](const StepReport& report) { return report.kind == "late"; });
    const bool restarts = step.kind == EventKind::start && step.numbered;
    if (lines.empty() || is_late || restarts || i + 1 == steps.steps.size()) {
      lines.insert(lines.begin(), (is_late ? "(late) " : "") + trigger_text(steps, i));
    }
    for (size_t line = 0; line < lines.size(); ++line) {
      out.push_back({step.event + line, format_seconds(step.time.ns, 8) + "  " + lines[line],
                     line + key_lines >= lines.size()});
    }
  }
  std::stable_partition(out.begin(), out.end(),
                        [](const ExcerptLine& line) { return line.is_key; });
  out.resize(std::min(out.size(), most));
  return out;
}

}  // namespace ordain::grader
