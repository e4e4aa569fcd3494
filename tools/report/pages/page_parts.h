// The markup that a run's page and the index share. Parameters called `inner` are HTML, and all
// other text is escaped here.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/explore/counterexample/numbered_steps.h"
#include "sim/explore/record/fault_spans.h"

namespace ordain::report {

// Tells these pages from a user's own files.
inline constexpr std::string_view kResultPageMark = "<style id=\"ordain-results\">";

struct PageLink {
  std::string label;
  std::string path;  // relative to the page
};

std::string result_page(const std::string& title, const std::string& inner);

// Returns "" if `inner` is empty. `opening` is the tag with its attributes: "p class=why".
std::string element(std::string_view opening, const std::string& inner);
std::string link_html(const PageLink& link);
std::string links_html(const std::vector<PageLink>& links);
std::string command_html(const std::string& label, const std::string& command);
// Returns a list item with a time, which selects that moment. `attributes` begin with a space.
std::string moment_item(TracePoint at, const std::string& attributes, const std::string& inner);
// Returns the list items of the most relevant steps that fit into about `bytes`.
std::string steps_html(const NumberedSteps& steps, size_t bytes);

// pages.css, pages.js and state.js. tools/cmake/embedded.cmake defines them.
const char* pages_style();
const char* pages_script();
const char* state_script();
// Returns what a mutant did in the step and what correct code does, if the step explains that.
std::string mutant_lines(const NumberedStep& step);
std::string standstill_lines(const NumberedSteps& steps);  // "" unless liveness is violated

}  // namespace ordain::report
