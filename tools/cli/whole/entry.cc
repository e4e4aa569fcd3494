#include "tools/cli/whole/entry.h"

#include "protocols/builtin.h"
#include "tools/programs/binding.h"
#include "tools/programs/clusters/binding.h"
#include "tools/programs/grader/driver_program.h"
#include "tools/programs/grader/submission/languages.h"

namespace ordain::cli {
namespace {

void add_labs_and_sockets(Parser& parser) {
  add_lab_verb(parser);
  add_grade_verb(parser);
  add_serve_verb(parser);
  add_live_verb(parser);
}

void validate_lab(const std::string& path, const Warn& warn) {
  const grader::Lab lab = grader::read_lab(path, builtin_registry(), warn);
  if (!lab.student_files.empty()) grader::lab_files(lab);
}

}  // namespace

const WholeProgram kWholeProgramFunctions{
    .add_test = add_test_verb,
    .add_labs_and_sockets = add_labs_and_sockets,
    .bind_program = programs::bind_program,
    .bind_driver = grader::bind_driver,
    .bind_cluster = clusters::bind_cluster,
    .bind_command = clusters::bind_command,
    .validate_lab = validate_lab,
    .validate_cluster = clusters::check_cluster,
    .replay_live = replay_live,
    .debug_node = debug_node,
    .with_stack = programs::with_stack,
    .keep_evidence = programs::keep_evidence,
};

}  // namespace ordain::cli

int ordain::program(int argc, char** argv, Registration more, std::string_view built_from) {
  return cli::run_program(argc, argv, more, built_from, &cli::kWholeProgramFunctions);
}
