#include "tools/programs/grader/class/gradebook.h"

#include <filesystem>

#include "sim/base/utf8.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/json_reader.h"
#include "tools/files/read_file.h"
#include "tools/process/file_text.h"

namespace ordain::grader {
namespace {

constexpr uint64_t kLargestExport = 16 << 20;

Value name_value(const std::string& name) { return Value::string(to_valid_utf8(name)); }

Value entry_value(const ClassEntry& entry) {
  Value readings = Value::array();
  for (const CourseName& each : entry.readings) {
    readings.items.push_back(Value::object()
                                 .with("system", Value::string(each.system))
                                 .with("student", name_value(each.student))
                                 .with("id", name_value(each.id))
                                 .with("upload", Value::string(std::to_string(each.upload)))
                                 .with("likely", Value::boolean(each.is_likely)));
  }
  return Value::object()
      .with("stem", name_value(entry.stem()))
      .with("login", name_value(entry.kind == ClassEntry::Kind::folder ? entry.login() : ""))
      .with("is_work", Value::boolean(entry.kind != ClassEntry::Kind::other))
      .with("readings", std::move(readings));
}

}  // namespace

Gradebook::Gradebook(const Lab& lab, const ClassOptions& options, Hundredths max_score)
    : options_(options) {
  inputs_["export"] = read_file(options.gradebook, kLargestExport);
  inputs_["request.json"] =
      write_value(Value::object()
                      .with("names", Value::strings({lab.name, lab.title}))
                      .with("files", Value::strings(expected_files(lab)))
                      .with("column", name_value(options.column))
                      .with("most", Value::string(hundredths_text(max_score))));
}

Value Gradebook::run(const Workspace& workspace, const std::string& script) const {
  const ToolResult result = workspace.run_script(script, {});
  if (result.end != ToolResult::End::succeeded) {
    throw InputError("--gradebook " + options_.gradebook,
                     Problem{"", single_line(script_error(result)), "", ""});
  }
  return result.output.empty() ? Value() : read_json(result.output, "the gradebook's report");
}

void Gradebook::match(std::vector<ClassEntry>& entries) {
  Value list = Value::array();
  for (const ClassEntry& entry : entries) list.items.push_back(entry_value(entry));
  inputs_["entries.json"] = write_value_inline(list);
  const Workspace workspace(options_.each.user);
  workspace.write(inputs_);
  run(workspace, "gradebook.py");
  const Value matches = run(workspace, "match.py");
  for (size_t i = 0; i < entries.size(); ++i) {
    ClassEntry& entry = entries[i];
    const std::vector<Value>& found = matches.items.at(i).items;
    entry.match = {found.at(0).text, found.at(1).text, found.at(2).text};
    if (entry.match.owners.empty()) continue;
    const std::optional<uint64_t> reading = parse_u64(found.at(3).text);
    entry.readings = reading ? Readings{entry.readings.at(*reading)} : Readings{};
    if (reading) entry.readings.front().is_likely = true;
  }
}

FilledGradebook Gradebook::fill(const ClassTable& table, const std::vector<ClassMember>& members,
                                const std::string& computed) const {
  Value rows = Value::array();
  for (size_t i = 0; i < members.size(); ++i) {
    const ClassRow& row = table.rows[i];
    rows.items.push_back(Value::object()
                             .with("name", name_value(row.name))
                             .with("score", Value::string(row.is_final() ? row.score : ""))
                             .with("owners", Value::string(members[i].match.owners))
                             .with("doubt", Value::string(members[i].match.doubt)));
  }
  const auto read = [](const std::string& path) { return read_bytes(path, 2 * kLargestExport); };
  const std::string path = std::filesystem::path(options_.out) / "gradebook.csv";
  Files files = inputs_;
  files["rows.json"] = write_value_inline(rows);
  if (std::error_code ignored; std::filesystem::is_regular_file(path, ignored) &&
                               std::filesystem::is_regular_file(computed, ignored)) {
    files.insert({{"earlier-filled", read(path)}, {"earlier-computed", read(computed)}});
  }
  const Workspace workspace(options_.each.user);
  workspace.write(files);
  Value report = run(workspace, "gradebook.py");
  return {path, read(workspace.folder() + "/filled"), read(workspace.folder() + "/computed"),
          std::move(report)};
}

}  // namespace ordain::grader
