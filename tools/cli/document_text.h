// Renders a document as text.
#pragma once

#include <string>

#include "tools/cli/terminal.h"
#include "tools/report/document.h"

namespace ordain::cli {

using report::Blocks, report::Document, report::Medium;
using report::Cells, report::Drawing, report::Gap, report::Paragraph, report::Quote, report::Row;
using report::command_row, report::list_row, report::row, report::rows_under, report::set_apart;
using report::concluded, report::reproduce_row, report::with_summary;
using report::Section, report::StepList, report::Table, report::VerdictLine;

std::string text_of(const Document& document, const Palette& palette,
                    Medium medium = Medium::terminal);
std::string text_of(const Blocks& blocks, const Palette& palette);

// Returns the verdict as one line, and the commands that reproduce a failure.
std::string quiet_text(const Document& document, const Palette& palette);

std::string painted(api::Status status, const Palette& palette);
size_t table_width(const Cells& cells);  // if it is not broken

}  // namespace ordain::cli
