#include "sim/run/export/format.h"

#include "sim/base/assert.h"
#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/run/export/mermaid.h"
#include "sim/run/export/ndjson.h"
#include "sim/run/export/perfetto.h"
#include "sim/run/export/shiviz.h"

namespace ordain {
namespace {

struct Named {
  TraceFormat format;
  std::string_view name;
  std::string_view ending;
};

constexpr Named kFormats[] = {{TraceFormat::ndjson, "ndjson", ".ndjson"},
                              {TraceFormat::perfetto, "perfetto", ".perfetto.json"},
                              {TraceFormat::shiviz, "shiviz", ".shiviz.log"},
                              {TraceFormat::mermaid, "mermaid", ".mmd"},
                              {TraceFormat::html, "html", ".html"}};

std::vector<std::string> endings() {
  std::vector<std::string> out;
  for (const Named& format : kFormats) out.emplace_back(format.ending);
  return out;
}

// What follows the first dot of the file's name.
std::string ending_of(const std::string& path) {
  const size_t slash = path.rfind('/');
  const std::string name = slash == std::string::npos ? path : path.substr(slash + 1);
  const size_t dot = name.find('.', 1);
  return dot == std::string::npos ? "" : name.substr(dot);
}

}  // namespace

std::vector<std::string> trace_format_names() {
  std::vector<std::string> out;
  for (const Named& format : kFormats) out.emplace_back(format.name);
  return out;
}

TraceFormat trace_format(std::string_view name, const std::string& path) {
  for (const Named& format : kFormats) {
    if (name.empty() ? path.ends_with(format.ending) : name == format.name) return format.format;
  }
  if (name.empty()) {
    throw InputError("--trace",
                     Problem{"", "cannot infer the format of \"" + path + "\" from its extension",
                             "extensions: " + join(endings(), ", ") + "; or give --trace-format",
                             did_you_mean(ending_of(path), endings())});
  }
  throw InputError("--trace-format", Problem{"", "unknown format \"" + std::string(name) + "\"",
                                             "one of: " + join(trace_format_names(), ", "),
                                             did_you_mean(name, trace_format_names())});
}

HistoryFormat history_format(const std::string& path) {
  if (path.ends_with(".ndjson")) return HistoryFormat::ndjson;
  if (path.ends_with(".edn")) return HistoryFormat::edn;
  if (path.ends_with(".json")) return HistoryFormat::json;
  throw InputError("--history",
                   Problem{"", "cannot infer the format of \"" + path + "\" from its extension",
                           "extensions: .ndjson, .edn, .json",
                           did_you_mean(ending_of(path), {".ndjson", ".edn", ".json"})});
}

std::unique_ptr<TraceWriter> trace_writer(TraceFormat format, const Names& names,
                                          const ExportOptions& options, TraceDraft& draft) {
  if (format == TraceFormat::ndjson) return ndjson_writer(names, options, draft);
  if (format == TraceFormat::perfetto) return perfetto_writer(names, options, draft);
  if (format == TraceFormat::shiviz) return shiviz_writer(names, options, draft);
  SIM_ASSERT(format == TraceFormat::mermaid);
  return mermaid_writer(names, options);
}

}  // namespace ordain
