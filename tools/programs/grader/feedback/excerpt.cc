#include "tools/programs/grader/feedback/excerpt.h"

#include <algorithm>
#include <utility>

#include "sim/base/text.h"
#include "sim/world/driver_node.h"

namespace ordain::grader {

namespace {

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

// The gist of a timer's step names the timer, and stands for the step unless that is evidence.
bool takes_gist(const NumberedStep& step) {
  return step.kind == EventKind::timer && !step.is_witness && !step.gist.empty();
}

// Returns whether the step has a message or a timer that its facts do not name.
bool has_trigger(const NumberedStep& step) {
  return step.kind == EventKind::deliver ||
         (step.kind == EventKind::timer && step.node != kDriverName && !takes_gist(step));
}

std::vector<std::string> report_lines(const NumberedStep& step,
                                      const std::vector<std::string>& key_facts) {
  std::vector<std::string> lines, key_lines;
  for (const StepReport& report : step.key_reports) {
    if (report.is_undelivered() && lines.empty()) {
      lines.push_back(report.kind + ": " + (step.node.empty() ? "" : step.node + "'s ") +
                      report.text);
    }
    if (report.kind == "note" && step.kind == EventKind::deliver) lines.push_back(report.text);
    if (report.kind != "fact") continue;
    if (step.is_witness || lines.empty())
      lines.push_back(takes_gist(step) ? step.gist : report.text);
    if (std::ranges::count(key_facts, report.fact) > 0) key_lines.push_back(report.text);
  }
  return key_lines.empty() ? lines : key_lines;
}

}  // namespace

// A step is reduced to its facts, unless its trigger is late or a restart, or leads to the
// evidence.
std::vector<ExcerptLine> excerpt_of(const NumberedSteps& steps,
                                    const std::vector<std::string>& key_facts, size_t most) {
  constexpr size_t kKeyWitnesses = 4, kKeySteps = 3;
  std::vector<ExcerptLine> out;
  // The triggers of much evidence would displace all other steps.
  const auto is_evidence = [](const NumberedStep& step) {
    return step.relevance == Relevance::witness && has_trigger(step);
  };
  const bool has_room =
      std::cmp_less(std::ranges::count_if(steps.steps, is_evidence), kKeyWitnesses);
  size_t rank = 0;
  for (const size_t i : by_relevance(steps.ratings())) {
    const NumberedStep& step = steps.steps[i];
    std::vector<std::string> lines = report_lines(step, key_facts);
    const bool is_key =
        ++rank <= (step.relevance == Relevance::witness ? kKeyWitnesses : kKeySteps);
    const size_t key_lines = is_key ? std::max<size_t>(lines.size(), 1) : 0;
    const bool is_late =
        std::any_of(step.key_reports.begin(), step.key_reports.end(),
                    [](const StepReport& report) { return report.kind == "late"; });
    const bool restarts = step.kind == EventKind::start && step.numbered;
    const bool leads_there = has_trigger(step) && step.relevance >= Relevance::cause && has_room;
    if (lines.empty() || is_late || restarts || leads_there || i + 1 == steps.steps.size())
      lines.insert(lines.begin(), (is_late ? "(late) " : "") + trigger_text(steps, i));
    const size_t own = lines.size();
    for (const StepReport& report : step.key_reports) {
      if (report.kind == "sends") lines.push_back(step.node + " sends " + report.text);
    }
    for (size_t line = 0; line < lines.size(); ++line) {
      out.push_back({step.event + line, format_seconds(step.time.ns, 8) + "  " + lines[line],
                     line < own && line + key_lines >= own, step.numbered ? step.number : 0,
                     step.relevance == Relevance::witness});
    }
  }
  std::stable_partition(out.begin(), out.end(),
                        [](const ExcerptLine& line) { return line.is_key; });
  out.resize(std::min(out.size(), most));
  return out;
}

}  // namespace ordain::grader
