// Removes a submission's repros and pages once their test passes. Several submissions and labs may
// share a feedback folder, so its file .saved.json records for which of them each file was saved.
#pragma once

#include <string>
#include <vector>

#include "tools/programs/grader/grade.h"

namespace ordain::grader {

// `lab` is a name, and `submission` a resolved path. An error is only a warning.
void remove_stale_feedback(const std::string& folder, const std::string& lab,
                           const std::string& submission, const std::vector<GradedTest>& tests,
                           const Warn& warn);

// Returns the path for a copy of a submission's files. The name begins with a dot, so that the copy
// never counts as a part of a submission.
std::string program_copy(const std::string& folder, const std::string& lab,
                         const std::string& submission);
// Without files, this only removes the copy. `built` names the entries that the feedback's build
// command creates in it. An error is only a warning.
void replace_program_copy(const std::string& path, const Files& files,
                          const std::vector<std::string>& built, const Warn& warn);

// Writes the files as Ordain's own (own_files.h), and follows no link. Throws InputError.
void add_own_files(const std::string& folder, const Files& files, const Warn& warn);

}  // namespace ordain::grader
