#include "tools/report/pages/page_parts.h"

#include <cctype>
#include <utility>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "tools/report/html_page.h"

namespace ordain::report {
namespace {

constexpr size_t kLongestStepLine = 1000;

std::string step_line(const std::string& label, const std::string& text) {
  if (text.empty()) return "";
  return element("p class=\"is-" + html(label) + "\"",
                 element("i", html(label)) + " " + html(shortened(text, kLongestStepLine)));
}

std::string changes_line(const std::vector<FieldChange>& changes, uint64_t omitted) {
  std::vector<std::string> parts;
  parts.reserve(changes.size() + 1);
  for (const FieldChange& change : changes) parts.push_back(change.text());
  if (omitted > 0) parts.push_back(count(omitted, "more change"));
  return join(parts, "; ");
}

std::string step_item(const NumberedStep& step) {
  std::string brief = element("p class=what", html(shortened(step.summary, kLongestStepLine)));
  for (const StepReport& report : step.key_reports) brief += step_line(report.kind, report.text);
  if (step.has_mutant_effect && !step.explains_mutant)
    brief += step_line("mutant", "takes effect here too");
  const std::string changes = changes_line(step.changes, step.omitted_changes);
  std::string full = element("p class=what", html(shortened(step.headline(), kLongestStepLine))) +
                     step_line("late", step.late) + step_line("state", changes);
  for (const StepReport& report : step.reports) full += step_line(report.kind, report.text);
  const std::string rank = step.is_witness                       ? "witness"
                           : step.relevance >= Relevance::recent ? "major"
                           : step.relevance == Relevance::idle   ? "idle"
                                                                 : "minor";
  return moment_item(
      {step.event, step.time}, " class=" + rank + " data-node=\"" + html(step.node) + "\"",
      "<b>" + (step.numbered ? std::to_string(step.number) : "") + "</b> " +
          (brief == full ? element("div", brief)
                         : element("div class=brief", brief) + element("div class=full", full)));
}

std::string all_step_items(const NumberedSteps& steps) {
  std::string out;
  bool in_cycle = false;
  for (const NumberedStep& step : steps.steps) {
    if (step.follows_gap && !(in_cycle && steps.liveness))
      out += "<li class=gap>Steps are omitted here.</li>\n";
    if (step.in_cycle && !std::exchange(in_cycle, true)) {
      out += steps.liveness ? "<li class=gap>Steps like these repeat until the end:</li>\n"
                            : "<li class=gap>The last turn of steps that kept repeating:</li>\n";
    }
    out += step_item(step);
    if (step.kind != EventKind::phase) continue;
    std::string brief, full;
    for (const HealedState& state : steps.at_healing) {
      brief += step_line(state.node, state.summary);
      full += step_line(state.node, changes_line(state.changes, 0));
    }
    if (brief.empty()) continue;
    out += element("li class=gap",
                   "The servers' states after healing:" + element("div class=brief", brief) +
                       element("div class=full", full));
  }
  return out + element("li class=\"gap bad\"", html(shortened(steps.ending, kLongestStepLine)));
}

}  // namespace

std::string result_page(const std::string& title, const std::string& inner) {
  return html_page(shortened(title, 200), std::string(kResultPageMark) + pages_style() +
                                              "</style>\n" + inner + "<script type=\"module\">\n" +
                                              pages_script() + "</script>\n");
}

std::string element(std::string_view opening, const std::string& inner) {
  if (inner.empty()) return "";
  const std::string name(opening.substr(0, opening.find(' ')));
  return "<" + std::string(opening) + ">" + inner + "</" + name + ">";
}

std::string link_html(const PageLink& link) {
  std::string address;
  for (const char c : link.path) {
    const auto byte = static_cast<unsigned char>(c);
    const bool plain = std::isalnum(byte) != 0 || c == '/' || c == '.' || c == '-' || c == '_';
    address += plain ? std::string(1, c) : "%" + hex64(byte).substr(14);
  }
  return element("a href=\"" + address + "\"", html(link.label));
}

std::string links_html(const std::vector<PageLink>& links) {
  std::string out;
  for (const PageLink& link : links) out += link_html(link) + "\n";
  return element("p class=links", out);
}

std::string command_html(const std::string& label, const std::string& command) {
  if (command.empty()) return "";
  return element("p class=command",
                 element("i", html(label)) + " " + element("code", html(command))) +
         "\n";
}

std::string moment_item(TracePoint at, const std::string& attributes, const std::string& inner) {
  return "<li data-at=" + std::to_string(at.event) + "," + std::to_string(at.time.ns) + attributes +
         "><time>" + format_seconds(at.time.ns) + "</time> " + inner + "</li>\n";
}

std::string mutant_lines(const NumberedStep& step) {
  std::string out;
  for (const StepReport& report : step.reports) {
    if (is_listed(report.kind, {"mutant", "correct"})) out += step_line(report.kind, report.text);
  }
  return out;
}

std::string standstill_lines(const NumberedSteps& steps) {
  std::string lines;
  for (const StepReport& report : steps.standstill) lines += step_line(report.kind, report.text);
  return lines.empty() ? "" : element("div id=standstill", "<h2>Without progress</h2>" + lines);
}

std::string steps_html(const NumberedSteps& steps, size_t bytes) {
  std::string out = all_step_items(steps);
  for (size_t most = steps.steps.size(); out.size() > bytes && most > 0;) {
    most = most * 2 / 3;
    out = all_step_items(steps.only(most_relevant(steps.ratings(), most)));
  }
  return out;
}

}  // namespace ordain::report
