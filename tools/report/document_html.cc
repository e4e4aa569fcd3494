#include "tools/report/document_html.h"

#include <algorithm>
#include <filesystem>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "tools/report/html_page.h"
#include "tools/report/pages/page_parts.h"

namespace ordain::report {
namespace {

// An index may list hundreds of failures, and a program's output has no limit of its own.
constexpr size_t kListedStepBytes = 40'000, kLongestHeading = 1000, kLongestRowText = 6000;

std::string bounded_html(const std::string& text) { return html(shortened(text, kLongestRowText)); }

struct BlockHtml {
  const std::string& folder;

  std::string operator()(const Row& row) const {
    if (row.kind == Row::Kind::literal) return command_html(row.label, row.text);
    return fmt::format("<p class=row><i>{}</i><span>{}{}</span></p>\n", html(row.label),
                       element("b", html(row.subject)), bounded_html(row.text));
  }

  std::string operator()(const Paragraph& paragraph) const {
    return element(paragraph.is_heading ? "h2" : "p class=\"why say\"",
                   bounded_html(paragraph.text));
  }

  std::string operator()(const Quote& quote) const {
    return element("pre", bounded_html(join(quote.lines, "\n")));
  }

  std::string operator()(const StepList& list) const {
    return element("details",
                   element("summary", "Counterexample, " + html(list.steps.length())) +
                       element("ol class=moments", steps_html(list.steps, kListedStepBytes)));
  }

  std::string operator()(const Table& table) const {
    std::string lines;
    for (size_t i = 0; i < table.cells.size(); ++i) {
      std::string cells;
      for (const std::string& cell : table.cells[i])
        cells += fmt::format("<{0}>{1}</{0}>", i < table.heading_rows ? "th" : "td", html(cell));
      lines += element("tr", cells) + "\n";
    }
    return element("div class=table tabindex=0", element("table", lines)) + "\n";
  }

  std::string operator()(const Section& section) const {
    if (section.link.empty()) return element("h2", html(section.title));
    std::error_code ignored;
    return element("h2", link_html({section.title,
                                    std::filesystem::proximate(section.link, folder, ignored)}));
  }

  std::string operator()(const Drawing& /*drawing*/) const { return ""; }
  std::string operator()(Gap /*gap*/) const { return ""; }
  std::string operator()(VerdictLine /*line*/) const { return ""; }
};

}  // namespace

std::string tone_of(api::Status status) {
  const bool failed = status == api::Status::failed || status == api::Status::nondeterministic;
  return status == api::Status::passed ? "good" : failed ? "bad" : "unsure";
}

std::string tone_of(const Document& document) {
  return document.is_reproduced() ? "unsure" : tone_of(document.status());
}

std::string heading_html(const Document& document) {
  const Conclusion& conclusion = document.conclusion;
  std::string out =
      fmt::format("<h1><span class={}>{}</span>: {}</h1>\n", tone_of(document), document.verdict(),
                  html(shortened(conclusion.summary, kLongestHeading)));
  for (const VerdictReason& reason : conclusion.reasons) {
    const bool has_rows = !reason.property.empty() && reason.runs > 0;
    if (has_rows || conclusion.summary.find(reason.text) != std::string::npos) continue;
    out += element("p class=why", html(shortened(reason.text, kLongestHeading))) + "\n";
  }
  return out + warnings_html(document.warnings);
}

std::string warnings_html(const std::vector<std::string>& warnings) {
  std::string out;
  for (const std::string& text : warnings)
    out += fmt::format("<p class=warning><b>Warning:</b> {}</p>\n", bounded_html(text));
  return out;
}

std::string blocks_html(const Blocks& blocks, const std::string& folder) {
  std::string out, part, title;
  const char* opening = "div class=rows";
  for (const Block& block : blocks) {
    if (block.medium == Medium::terminal) continue;
    const Row* row = std::get_if<Row>(&block.content);
    if (row != nullptr && row->text == title) continue;  // a failure's reason is also its title
    if (const auto* section = std::get_if<Section>(&block.content)) {
      title = section->title;
      out += element(std::exchange(opening, "section class=\"card failure\""),
                     std::exchange(part, ""));
    }
    part += std::visit(BlockHtml{folder}, block.content);
  }
  return out + element(opening, part) + "\n";
}

}  // namespace ordain::report
