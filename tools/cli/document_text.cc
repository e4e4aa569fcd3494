#include "tools/cli/document_text.h"

#include <algorithm>
#include <utility>

#include "tools/cli/paragraph.h"
#include "tools/cli/reports/counterexample_text.h"

namespace ordain::cli {
namespace {

constexpr size_t kColumnGap = 2;

size_t column_width(const Cells& cells, size_t column) {
  size_t width = 0;
  for (const std::vector<std::string>& line : cells) width = std::max(width, line[column].size());
  return width;
}

std::string painted_verdict(const Document& document, const Palette& palette) {
  return document.is_reproduced() ? palette.paint(Colour::yellow, document.verdict())
                                  : painted(document.status(), palette);
}

// Returns the lines of each kind of block.
struct BlockText {
  const Document& document;
  const Palette& palette;

  std::string operator()(const Row& row) const {
    if (row.kind == Row::Kind::literal) return labelled_command(palette, row.label, row.text);
    if (row.kind == Row::Kind::list) return labelled_list(palette, row.label, row.text);
    const std::string subject = row.subject.empty() ? "" : palette.paint(Colour::bold, row.subject);
    return labelled(palette, row.label, subject + row.text);
  }

  std::string operator()(const Paragraph& paragraph) const {
    return wrapped(palette, palette.paint(paragraph.is_heading ? Colour::bold : Colour::plain,
                                          paragraph.text));
  }

  std::string operator()(const Quote& quote) const {
    std::string out;
    for (const std::string& line : quote.lines)
      out += hanging(palette, std::string(quote.indent, ' '), line, quote.indent + 2);
    return out;
  }

  std::string operator()(const StepList& list) const {
    return counterexample_text(list.steps, list.remark, palette,
                               list.has_all_details ? StepDetail::full : StepDetail::brief);
  }

  // The first column is aligned to the left, and the others to the right. Columns that do not fit
  // continue in a further table below.
  std::string operator()(const Table& table) const {
    const Cells& cells = table.cells;
    std::string out;
    for (size_t column = 1; column < cells.front().size();) {
      std::vector<std::string> lines;
      for (const std::vector<std::string>& line : cells)
        lines.push_back(fmt::format("{:<{}}", line[0], column_width(cells, 0)));
      for (const size_t first = column; column < cells.front().size(); ++column) {
        const size_t width = kColumnGap + column_width(cells, column);
        if (column > first && lines[0].size() + width > palette.width()) break;
        for (size_t i = 0; i < cells.size(); ++i)
          lines[i] += fmt::format("{:>{}}", cells[i][column], width);
      }
      if (!out.empty()) out += "\n";
      for (size_t i = 0; i < cells.size(); ++i) {
        lines[i].erase(lines[i].find_last_not_of(' ') + 1);
        out +=
            palette.paint(i < table.heading_rows ? Colour::bold : Colour::plain, lines[i]) + "\n";
      }
    }
    return out;
  }

  std::string operator()(const Drawing& drawing) const { return drawing.lines; }
  std::string operator()(Gap /*gap*/) const { return ""; }
  std::string operator()(const Section& /*section*/) const { return ""; }

  std::string operator()(VerdictLine /*line*/) const {
    return hanging(palette, painted_verdict(document, palette) + ": ", document.conclusion.summary,
                   document.verdict().size() + 2);
  }
};

// Neighbouring gaps give one blank line, and a gap at the end gives none.
std::string lines_of(const Blocks& blocks, const BlockText& text, Medium medium, std::string out) {
  bool follows_gap = false;
  for (const report::Block& block : blocks) {
    if (block.medium != Medium::any && block.medium != medium) continue;
    follows_gap |= std::holds_alternative<Gap>(block.content);
    const std::string lines = std::visit(text, block.content);
    if (lines.empty()) continue;
    if (std::exchange(follows_gap, false) && !out.ends_with("\n\n") && !lines.starts_with('\n'))
      out += '\n';
    out += lines;
  }
  return out;
}

}  // namespace

std::string text_of(const Document& document, const Palette& palette, Medium medium) {
  const BlockText text{document, palette};
  const bool places_verdict = std::ranges::any_of(document.blocks, [](const report::Block& block) {
    return std::holds_alternative<VerdictLine>(block.content);
  });
  return lines_of(document.blocks, text, medium, places_verdict ? "" : text(VerdictLine{}));
}

std::string text_of(const Blocks& blocks, const Palette& palette) {
  return lines_of(blocks, {{}, palette}, Medium::terminal, "");
}

std::string quiet_text(const Document& document, const Palette& palette) {
  std::string out =
      fmt::format("{}: {}\n", painted_verdict(document, palette),
                  document.brief.empty() ? document.conclusion.summary : document.brief);
  if (document.conclusion.passed() && !document.is_reproduced()) return out;
  for (const report::Block& block : document.blocks) {
    const Row* row = std::get_if<Row>(&block.content);
    if (row != nullptr && row->reproduces) out += BlockText{document, palette}(*row);
  }
  return out;
}

std::string painted(api::Status status, const Palette& palette) {
  const Colour colour = status == api::Status::passed   ? Colour::green
                        : status == api::Status::failed ? Colour::red
                                                        : Colour::yellow;
  return palette.paint(colour, api::name_of(status));
}

size_t table_width(const Cells& cells) {
  size_t width = 0;
  for (size_t i = 0; i < cells.front().size(); ++i) width += kColumnGap + column_width(cells, i);
  return width - kColumnGap;
}

}  // namespace ordain::cli
