// The formats of traces and histories, by the names people give them and the endings of their
// files.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/run/export/history_format.h"
#include "sim/run/export/recorded_run.h"
#include "sim/run/export/text_sink.h"

namespace ordain {

// html: the explorer's page, which runs the scenario again; whoever has that page writes it.
enum class TraceFormat : uint8_t { ndjson, perfetto, shiviz, mermaid, html };

std::vector<std::string> trace_format_names();

// By `name` when it is not empty, else by the file's ending. Throws InputError.
TraceFormat trace_format(std::string_view name, const std::string& path);
HistoryFormat history_format(const std::string& path);

// Requires another format than html.
std::unique_ptr<TraceWriter> trace_writer(TraceFormat format, const Names& names,
                                          const ExportOptions& options, TraceDraft& draft);

}  // namespace ordain
