#include "tools/cli/printer.h"

#include <cstdio>

#include "sim/base/json_writer.h"
#include "sim/base/strings.h"
#include "sim/platform/handler_output.h"
#include "sim/platform/supervisor.h"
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
  is_json_ = output.json();
  people_ = output.people();
}

int Printer::print(const Report& report) {
  write_once(stdout, is_json_ ? with_warnings(report.output, report) : report.output);
  for (const auto& step : report.after) {
    if (const auto* warning = std::get_if<Warning>(&step)) warn({*warning});
    if (const auto* lines = std::get_if<std::string>(&step)) note(*lines);
    if (const auto* save = std::get_if<std::function<void()>>(&step)) (*save)();
  }
  unreported_.clear();
  return report.status;
}

std::string Printer::with_warnings(std::string json, const Report& report) const {
  std::vector<std::string> texts = unreported_;
  for (const auto& step : report.after) {
    const auto* warning = std::get_if<Warning>(&step);
    if (warning != nullptr && !is_listed(warning->text, texts)) texts.push_back(warning->text);
  }
  if (texts.empty() || !json.starts_with('{')) return json;
  const std::string key = json.starts_with("{\n") ? ",\n  \"warnings\": " : ",\"warnings\":";
  return json.insert(json.find_last_not_of(" \n", json.rfind('}') - 1) + 1, key + to_json(texts));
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

void Printer::stream(std::string_view lines) { write_once(people_, lines); }

void Printer::stream_unflushed(std::string_view lines) {
  if (platform::own_stream(people_) != people_)
    return stream(lines);  // a crash would lose the buffer
  const std::string bytes = terminal_bytes(lines);
  std::fwrite(bytes.data(), 1, bytes.size(), people_);
}

void Printer::stream_csv(std::string_view row) {
  if (!platform::is_new_write()) return;
  write_to(people_, row.substr(0, row.size() - 2));
  std::fputc('\r', platform::own_stream(people_));  // write_to() would escape it
  write_to(people_, "\n");
}

}  // namespace ordain::cli
