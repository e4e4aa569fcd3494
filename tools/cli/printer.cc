#include "tools/cli/printer.h"

#include <cstdio>

#include "tools/cli/options/help_examples.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

void Report::add_error(const std::string& message, const std::string& guide) {
  after.emplace_back(with_guide(message_lines(stderr, "error: ", message), guide));
}

void Report::add_file(std::optional<OutputFile>& file,
                      const std::function<std::string()>& contents) {
  if (!file) return;
  after.emplace_back([&file, text = contents()] { save_text(*file, text); });
}

Report make_report(const OutputOptions& output, int status, const Forms& forms) {
  return {status, output.json() ? forms.json() : output.quiet ? forms.quiet() : forms.text()};
}

Printer::Printer() {
  set_warning_sink([this](const Warning& warning) { warn({warning}); });
}

void Printer::begin(const CommandLine& line, const OutputOptions& output) {
  line_ = line;
  people_ = output.people();
}

int Printer::print(const Report& report) {
  write_to(stdout, report.output);
  for (const auto& step : report.after) {
    if (const auto* warning = std::get_if<Warning>(&step)) warn({*warning});
    if (const auto* lines = std::get_if<std::string>(&step)) note(*lines);
    if (const auto* save = std::get_if<std::function<void()>>(&step)) (*save)();
  }
  return report.status;
}

void Printer::warn(const Warnings& warnings) {
  const std::lock_guard lock(mutex_);
  for (const auto& [text, change, may_repeat] : warnings) {
    std::string lines = message_lines(stderr, "warning: ", text);
    // A command is never wrapped, so that it can be copied.
    if (change) lines += "  " + change->purpose + ": " + line_.changed(*change).text() + "\n";
    if (may_repeat || shown_.insert(lines).second) note(lines);
  }
}

void Printer::note(std::string_view lines) { write_to(stderr, lines); }

void Printer::stream(std::string_view lines) { write_to(people_, lines); }

void Printer::stream_unflushed(std::string_view lines) {
  const std::string bytes = terminal_bytes(lines);
  std::fwrite(bytes.data(), 1, bytes.size(), people_);
}

void Printer::stream_csv(std::string_view row) {
  stream(row.substr(0, row.size() - 2));
  std::fputc('\r', people_);  // write_to() would escape it
  stream("\n");
}

}  // namespace ordain::cli
