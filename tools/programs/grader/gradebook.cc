#include "tools/programs/grader/gradebook.h"

#include <filesystem>

#include "sim/base/utf8.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/json_reader.h"
#include "tools/files/read_file.h"
#include "tools/process/file_text.h"

namespace ordain::grader {

FilledGradebook fill_gradebook(const Lab& lab, const ClassOptions& options,
                               const ClassTable& table) {
  constexpr uint64_t kLargestExport = 16 << 20;
  Value rows = Value::array();
  for (const ClassRow& row : table.rows) {
    rows.items.push_back(row.to_value().with("final", Value::boolean(row.is_final())));
  }
  const Value request = Value::object()
                            .with("names", Value::strings({lab.name, lab.title}))
                            .with("column", Value::string(to_valid_utf8(options.column)))
                            .with("most", Value::string(hundredths_text(table.blank.max_score())))
                            .with("rows", std::move(rows));
  const Workspace workspace(options.each.user);
  workspace.write({{"export", read_file(options.gradebook, kLargestExport)},
                   {"request.json", write_value(request)}});
  const ToolResult result = workspace.run_script("gradebook.py", {});
  if (result.end != ToolResult::End::succeeded) {
    throw InputError("--gradebook " + options.gradebook,
                     Problem{"", single_line(script_error(result)), "", ""});
  }
  return {std::filesystem::path(options.out) / "gradebook.csv",
          read_bytes(workspace.folder() + "/filled", 2 * kLargestExport),
          read_json(result.output, "the gradebook's report")};
}

}  // namespace ordain::grader
