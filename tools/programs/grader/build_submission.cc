#include "tools/programs/grader/build_submission.h"

#include <cerrno>
#include <cstring>

#include "sim/base/strings.h"
#include "sim/base/utf8.h"

namespace ordain::grader {
namespace {

// Returns the error of this machine that a compiler has reported, or "". A compiler removes its
// files when it fails, so the disk may have room again.
std::string machine_error(const std::string& output) {
  if (without_blanks(output).empty()) return "the compiler failed without a message";
  const std::string log = lower_case(output);
  std::vector<std::string> signs{"out of memory", "killed signal", "signal: killed"};
  for (const int code : {ENOSPC, EDQUOT, ENOMEM, EIO, EMFILE, EAGAIN, EROFS, EFBIG}) {
    signs.push_back(lower_case(std::strerror(code)));
  }
  for (const std::string& sign : signs) {
    if (log.find(sign) != log.npos) return "the build failed on the grader's machine: " + sign;
  }
  return "";
}

Finding missing_requirement(const std::string& name) {
  return ungraded("the grader needs " + name + ", installed for all users");
}

}  // namespace

std::optional<Finding> build_submission(const Submission& submission, const Workspace& workspace) {
  const Language& language = *submission.language;
  for (const std::string& tool : language.tools()) {
    if (!workspace.find_tool(tool).empty()) continue;
    const bool is_usual = !language.probe.empty() && tool == language.probe.front();
    return missing_requirement(is_usual ? language.requirement : tool);
  }
  if (language.build.empty()) return std::nullopt;
  const ToolResult result = workspace.run(language.build_command(submission.sources));
  if (result.end == ToolResult::End::succeeded) return std::nullopt;
  if (result.end == ToolResult::End::stopped) return ungraded("the build did not finish");
  if (!language.probe.empty() && workspace.run(language.probe).end != ToolResult::End::succeeded) {
    return missing_requirement(language.requirement);
  }
  const std::string error = machine_error(result.output);
  return error.empty() ? build_failure(result.output) : ungraded(error);
}

// Compilers report the first error first.
Finding build_failure(const std::string& log) {
  constexpr size_t kKeptBytes = 2000;
  constexpr int kKeptLines = 9;
  const std::string start = to_valid_utf8(log.substr(0, kKeptBytes));
  std::string out = "the submission could not be built:\n";
  int lines = 0;
  for (size_t i = 0; i < start.size() && lines < kKeptLines; ++i) {
    out += start[i];
    lines += start[i] == '\n' ? 1 : 0;
  }
  return failure("build", out);
}

}  // namespace ordain::grader
