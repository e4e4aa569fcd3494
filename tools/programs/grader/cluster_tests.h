// The tests of a lab that name a cluster file. Its servers run from the submission's folder. All
// other commands run from a folder that has only the teacher's files, so that a submission can
// replace neither the client nor a module that the client imports.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "tools/programs/grader/finding.h"
#include "tools/programs/grader/submission/student_program.h"
#include "tools/programs/grader/submission/workspace.h"

namespace ordain::grader {

// Sets the test's scenario, and returns a registry that can read it but not run it. Throws
// InputError.
Registry load_cluster_test(const Lab& lab, EngineRules rules, LabTest& test, const Warn& warn);

// Moves a cluster test's faults behind the start-up of the student's servers, as `ordain test`
// does. Returns `loaded` for other tests, and if the servers never become ready.
Scenario with_measured_startup(const Grading& grading, const LabTest& test, Scenario loaded);

// Returns the test's cluster file and the teacher's files that it needs. Throws InputError.
Files cluster_files(const Lab& lab, const LabTest& test);

class LabClusters {
 public:
  // `user` is as for prepare_student_program(). Throws InputError.
  LabClusters(const Lab& lab, const std::string& user, std::string submission_folder, View view);

  // Throws InputError if a program is missing, or if an `init` command fails.
  void bind(const LabTest& test, const std::shared_ptr<ProgramMeter>& meter);

  const std::map<std::string, Registry>& registries() const { return registries_; }  // by file
  const StudentAccount& account() const { return account_; }

 private:
  const Lab& lab_;
  StudentAccount account_;
  std::string submission_folder_;
  View view_;
  Workspace teachers_;
  std::map<std::string, Registry> registries_;
};

}  // namespace ordain::grader
