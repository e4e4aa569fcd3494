#include "tools/cli/printer.h"

#include <cstdio>

#include "sim/base/json_writer.h"
#include "sim/base/strings.h"
#include "sim/platform/handler_output.h"
#include "sim/platform/supervisor.h"
#include "sim/run/engine_version.h"
#include "tools/cli/options/help_examples.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

void Report::add_error(const std::string& message, const std::string& guide) {
  errors += with_guide(message_lines(stderr, "error: ", message), guide);
}

void Report::add_file(std::optional<OutputFile>& file,
                      std::function<std::string(const Document&)> contents) {
  if (!file) return;
  saves.emplace_back([&file, text = std::move(contents)](const Document& whole) {
    save_text(*file, text(whole));
  });
}

Report make_report(const OutputOptions& output, Document document, const Members& members) {
  Report out = make_report(output, static_cast<int>(document.status()), "", members);
  out.document = std::move(document);
  return out;
}

Report make_report(const OutputOptions& output, int status, std::string text,
                   const Members& members) {
  Report out{status, std::move(text)};
  if (output.json()) out.members = json_members(members);
  return out;
}

void Printer::begin(const CommandLine& line, const OutputOptions& output) {
  line_ = line;
  output_ = output;
}

int Printer::print(const Report& report) {
  const Palette palette = output_.palette();
  if (output_.json() && report.members) {
    write_once(stdout, json_of(report));
  } else if (!report.document) {
    write_once(stdout, report.output);
  } else if (output_.format == "csv") {  // stdout has the rows
    if (report.status != 0) note(quiet_text(*report.document, palette));
  } else {
    write_once(stdout, output_.quiet ? quiet_text(*report.document, palette)
                                     : text_of(*report.document, palette));
  }
  warn(report.warnings);
  note(report.errors);

  unreported_.clear();
  return report.status;
}

// Those that were shown since the last report, and those that will follow this one.
std::vector<std::string> Printer::warnings_of(const Report& report) const {
  std::vector<std::string> out = unreported_;
  for (const Warning& warning : report.warnings) {
    if (!is_listed(warning.text, out)) out.push_back(warning.text);
  }
  return out;
}

Document Printer::completed(const Report& report) const {
  Document out = report.document.value_or(Document{});
  out.warnings = warnings_of(report);
  return out;
}

// The engine is named because seeds and digests depend on it.
std::string Printer::json_of(const Report& report) const {
  const std::string ending = json_members([&](JsonWriter& out) {
    if (report.document) {
      report.document->conclusion.write_members(out);
      out.field("summary", report.document->conclusion.summary);
    }
    out.field("engine", kEngineVersion);
    if (const auto warnings = warnings_of(report); !warnings.empty())
      out.field("warnings", warnings);
  });
  const std::string& own = report.members.value();
  return fmt::format("{{{}{}{}}}\n", own, own.empty() ? "" : ",", ending);
}

void Printer::warn(const Warnings& warnings) {
  const std::lock_guard lock(mutex_);
  for (const auto& [text, change, may_repeat] : warnings) {
    std::string lines = message_lines(stderr, "warning: ", text);
    // A command is never wrapped, so that it can be copied.
    if (change) lines += "  " + change->purpose + ": " + line_.changed(*change).text() + "\n";
    if (!may_repeat && !shown_.insert(lines).second) continue;
    note(lines);
    unreported_.push_back(text);
  }
}

void Printer::note(std::string_view lines) { write_once(stderr, lines); }

void Printer::stream(std::string_view lines) { write_once(output_.people(), lines); }

void Printer::stream_unflushed(std::string_view lines) {
  if (platform::own_stream(output_.people()) != output_.people())
    return stream(lines);  // a crash would lose the buffer
  const std::string bytes = terminal_bytes(lines);
  std::fwrite(bytes.data(), 1, bytes.size(), output_.people());
}

void Printer::stream_csv(std::string_view row) {
  if (!platform::is_new_write()) return;
  write_to(output_.people(), row.substr(0, row.size() - 2));
  std::fputc('\r', platform::own_stream(output_.people()));  // write_to() would escape it
  write_to(output_.people(), "\n");
}

}  // namespace ordain::cli
