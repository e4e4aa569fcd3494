// One event of a history as EDN, for writers that add entries of their own.
#pragma once

#include <string>

#include "sim/run/export/history_lines.h"

namespace ordain {

// Appends the event without a line end.
void write_history_edn(const HistoryLine& line, std::string& out);

}  // namespace ordain
