#include "tools/programs/grader/submission/build_submission.h"

#include "sim/base/strings.h"
#include "sim/base/utf8.h"

namespace ordain::grader {
namespace {

Finding missing_requirement(const std::string& name) {
  return ungraded("the grader needs " + name + ", installed for all users");
}

}  // namespace

std::optional<Finding> build_submission(const Submission& submission, const Workspace& workspace,
                                        const View& view) {
  const Language& language = *submission.language;
  for (const std::string& tool : language.tools()) {
    if (!workspace.find_tool(tool).empty()) continue;
    const bool is_usual = !language.probe.empty() && tool == language.probe.front();
    return missing_requirement(is_usual ? language.requirement : tool);
  }
  if (language.build.empty()) return std::nullopt;
  if (!language.fill_cache.empty()) workspace.copy_cache(language.fill_cache);
  const ToolResult result =
      workspace.run_confined(with_sources(language.build, submission.sources), view);
  if (result.end == ToolResult::End::succeeded) return std::nullopt;
  if (result.end == ToolResult::End::stopped) return ungraded("the build did not finish");
  if (!language.probe.empty() &&
      workspace.run_confined(language.probe, view).end != ToolResult::End::succeeded) {
    return missing_requirement(language.requirement);
  }
  // A compiler's message cannot show the cause, because it quotes the student's text.
  if (!result.shortage.empty()) {
    return ungraded("the build failed on the grader's machine: " + lower_case(result.shortage));
  }
  if (without_blanks(result.output).empty())
    return ungraded("the compiler failed without a message");
  return build_failure(result.output);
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
  return failure(RuleKind::build, out);
}

}  // namespace ordain::grader
