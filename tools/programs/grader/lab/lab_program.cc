#include "tools/programs/grader/lab/lab_program.h"

#include <filesystem>

#include "tools/programs/executable.h"
#include "tools/programs/grader/grade.h"
#include "tools/programs/grader/submission/build_submission.h"

namespace ordain::grader {

void set_run_command(const Language& language, const Workspace& workspace,
                     programs::ProgramCommand& command) {
  const std::vector<std::string>& run = language.run;
  if (run.empty()) return;
  const std::filesystem::path folder = workspace.folder();
  command.bin = run[0].find('/') == std::string::npos
                    ? workspace.find_tool(run[0])
                    : (folder / run[0]).lexically_normal().string();
  command.arguments = programs::with_absolute_paths({run.begin() + 1, run.end()}, folder);
}

LabProgram::Build LabProgram::build() {
  const auto refuse_if = [&](const std::optional<Finding>& finding) {
    if (finding) throw InputError(lab_.path, Problem{"", finding->reason, "", ""});
  };
  Submission submission = arrange_submission(lab_, read_upload(lab_, {{lab_.file(".")}}, cache_));
  refuse_if(submission.instead_of_run);
  SIM_ASSERT(submission.language != nullptr);
  if (latest_.workspace && submission.files == built_files_) return latest_;

  Build out{std::make_shared<const Workspace>("", nullptr, &cache_), {}};
  out.workspace->write(submission.files);
  const View view = view_of_submission(lab_, {}, out.workspace->folder());
  refuse_if(build_submission(submission, *out.workspace, view));
  set_run_command(*submission.language, *out.workspace, out.command);
  built_files_ = std::move(submission.files);
  return latest_ = out;
}

}  // namespace ordain::grader
