#include "tools/report/pages/summary_cards.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/explore/counterexample/fault_needs.h"
#include "tools/report/document_html.h"
#include "tools/report/html_page.h"

namespace ordain::report {
namespace {

constexpr size_t kLongestReason = 6000, kLongestSetting = 600, kMostFrames = 60;

// Returns the first clause of a headline that needs more than two lines.
std::string short_headline(const std::string& headline) {
  constexpr size_t kTwoLines = 160, kShortestClause = 24;
  if (headline.size() <= kTwoLines) return headline;
  return headline.substr(
      0, std::min(headline.find("; ", kShortestClause), headline.find(" (", kShortestClause)));
}

std::string setting_line(const PageSetting& setting) {
  if (setting.value.empty()) return "";
  return element("p", html(setting.name) + " " +
                          element("b", html(shortened(setting.value, kLongestSetting))) + " " +
                          element("i", html(shortened(setting.about, kLongestSetting)))) +
         "\n";
}

}  // namespace

std::string page_heading(const RunPage& page) {
  std::string labels = element("b class=" + page.tone, html(page.verdict));
  for (const std::string& label : page.labels) labels += " " + element("span", html(label));
  if (!page.seed.empty()) labels += " " + element("span", "seed " + html(page.seed));
  const std::string headline = shortened(page.headline, 2 * kLongestHeadline);
  const std::string title = short_headline(headline);
  std::string out = element("p class=labels", labels) + "\n" + element("h1", html(title)) + "\n";
  if (title != headline)
    out += element("p class=why", html(headline.substr(headline.find(' ', title.size()) + 1)));
  if (page.steps.needs)
    out += element("p id=needs", "Needs " + element("b", html(page.steps.needs->text()))) + "\n";
  if (!page.steps.original_loss.empty())
    out += element("p class=why", html(page.steps.original_loss)) + "\n";
  std::string reason = shortened(page.reason, kLongestReason);
  const std::string first_line = reason.substr(0, reason.find('\n'));
  const bool states_loss = page.violation && page.violation->claim.lost > 0;
  if (states_loss ||
      headline.starts_with(first_line.substr(0, first_line.find_last_not_of('.') + 1))) {
    reason.erase(0, first_line.size() + 1);
  }
  out += element("p class=\"why reason\" tabindex=0", html(reason));
  for (const std::string& note : page.notes) {
    out += element("p class=note", html(shortened(note, kLongestReason))) + "\n";
  }
  return out + warnings_html(page.warnings);
}

std::string mutants_html(const RunPage& page) {
  std::string lines;
  for (const PageSetting& mutant : page.mutants) lines += setting_line(mutant);
  return element("div id=mutant", lines);
}

std::string settings_card(const RunPage& page) {
  std::string lines;
  for (const PageSetting& setting : page.settings) lines += setting_line(setting);
  if (lines.empty()) return "";
  return element("section class=card id=settings",
                 "<h2>Settings that differ from the defaults</h2>" + element("div", lines));
}

std::string summary_card(const RunPage& page) {
  std::string lines;
  for (const SummaryLine& line : page.summary) {
    if (line.text.empty() || !line.bars.empty() || lines.size() > kLongestReason) continue;
    lines += element("dt", html(line.label)) +
             element("dd",
                     element(line.drawn ? "pre" : "p", html(shortened(line.text, kLongestReason))));
  }
  if (lines.empty()) return "";
  return element("section class=card id=summary",
                 "<h2>Summary of the run</h2>" + element("dl", lines));
}

std::string stack_cards(const RunPage& page) {
  std::string out;
  for (const PageStack& stack : page.stacks) {
    std::string frames;
    for (size_t i = 0; i < std::min(stack.frames.size(), kMostFrames); ++i) {
      frames += html(shortened(stack.frames[i], kLongestCardLine)) + "\n";
    }
    const std::string title = stack.title.empty() ? "Stack of " + stack.node : stack.title;
    out += element("section class=card",
                   element("h2", html(title)) + element("pre tabindex=0", frames));
  }
  return out;
}

}  // namespace ordain::report
