#include "tools/report/document.h"

#include <iterator>
#include <utility>

namespace ordain::report {
namespace {

struct ShowsNothing {
  bool operator()(const Row& row) const { return row.text.empty(); }
  bool operator()(const Paragraph& paragraph) const { return paragraph.text.empty(); }
  bool operator()(const Quote& quote) const { return quote.lines.empty(); }
  bool operator()(const Table& table) const { return table.cells.size() <= table.heading_rows; }
  bool operator()(const Drawing& drawing) const { return drawing.lines.empty(); }
  // An interrupt may come before the steps are recorded. If a program has crashed before any
  // step, the violation's reason already quotes its log.
  bool operator()(const StepList& list) const {
    const NumberedSteps& steps = list.steps;
    return steps.empty() ||
           (steps.count == 0 && steps.of_programs && steps.violation.property == "no_crash");
  }
  bool operator()(Gap /*gap*/) const { return false; }
  bool operator()(const Section& /*section*/) const { return false; }
  bool operator()(VerdictLine /*line*/) const { return false; }
};

}  // namespace

void Blocks::add(Block::Content content) {
  if (!std::visit(ShowsNothing{}, content)) all_.push_back({std::move(content)});
}

Blocks& Blocks::operator+=(Blocks more) {
  std::move(more.all_.begin(), more.all_.end(), std::back_inserter(all_));
  return *this;
}

Blocks Blocks::only_in(Medium medium) && {
  for (Block& block : all_) block.medium = medium;
  return std::move(*this);
}

Blocks operator+(Blocks first, Blocks second) {
  first += std::move(second);
  return first;
}

Blocks row(std::string label, std::string text) { return Row{std::move(label), std::move(text)}; }

Blocks list_row(std::string label, std::string text) {
  return Row{std::move(label), std::move(text), Row::Kind::list};
}

Blocks command_row(std::string label, std::string command) {
  return Row{std::move(label), std::move(command), Row::Kind::literal};
}

Blocks reproduce_row(std::string command, std::string label) {
  return Row{std::move(label), std::move(command), Row::Kind::literal, "", true};
}

Blocks rows_under(std::string label, const std::vector<std::string>& texts, Row::Kind kind) {
  Blocks out;
  for (const std::string& text : texts) {
    if (!text.empty()) out += Row{std::exchange(label, ""), text, kind};
  }
  return out;
}

Blocks set_apart(Blocks part) { return part.empty() ? Blocks() : Gap{} + std::move(part) + Gap{}; }

Conclusion concluded(api::Status status, std::string summary) {
  using enum api::Status;
  Conclusion out;
  if (status != passed) {
    out.add({status == failed        ? VerdictRule::properties
             : status == undecided   ? VerdictRule::limits
             : status == interrupted ? VerdictRule::completion
                                     : VerdictRule::determinism,
             summary});
  }
  return with_summary(std::move(out), std::move(summary));
}

Conclusion with_summary(Conclusion conclusion, std::string summary) {
  conclusion.summary = std::move(summary);
  return conclusion;
}

}  // namespace ordain::report
