// Writes the clients' operations as a history of invocations and completions, one event a line: as
// EDN, as NDJSON or as one JSON array. tools/docs/checking-histories.md describes the fields.
#pragma once

#include <vector>

#include "sim/core/group.h"
#include "sim/core/operation.h"
#include "sim/run/export/format.h"
#include "sim/run/export/history_lines.h"
#include "sim/run/export/text_sink.h"

namespace ordain {

void export_history(HistoryFormat format, const std::vector<OpRecord>& history, const Groups& nodes,
                    const HistoryOptions& options, TextSink& out);

}  // namespace ordain
