#include "tools/cli/whole/serve_program.h"

#include <filesystem>
#include <string>

#include "protocols/builtin.h"
#include "protocols/maelstrom/registration.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/story/playground.h"
#include "tools/files/lab_facts.h"
#include "tools/files/read_file.h"
#include "tools/files/typed_command.h"
#include "tools/programs/executable.h"
#include "tools/programs/grader/driver_program.h"
#include "tools/programs/grader/lab/lab.h"
#include "tools/programs/grader/lab/lab_program.h"
#include "tools/programs/grader/submission/student_program.h"
#include "tools/programs/harness_flags.h"

namespace ordain::cli {
namespace {

using explorer::ProgramBuild;
using explorer::ServedProgram;

// Returns the test's cluster without its faults, and with requests in place of its random clients.
Value playground_like(const Scenario& test, const Registry& registry) {
  Value out = default_playground(test.protocol, registry);
  out.set("about", Value::string("Send requests and inject faults. After an edit, press Rerun."));
  for (const char* key : {"nodes", "config"}) {
    if (const Value* value = test.tree.find(key)) out.set(key, *value);
  }
  if (const Value* links = test.tree.at_pointer("/network/links");
      links != nullptr && test.tree.at_pointer("/config/driver") != nullptr) {
    out.find("network")->set("links", *links);
  }
  out.erase("clients");
  Value actions = Value::array();
  const Value* name = test.tree.at_pointer("/clients/workload");
  for (const WorkloadEntry& workload : registry.find(test.protocol)->workloads) {
    if (name == nullptr || workload.name != name->text) continue;
    out.set("clients", Value::object().with("workload", *name));
    actions.items = example_entries(workload.actions);
  }
  out.find("playground")->set("actions", std::move(actions));
  return out;
}

// Returns null if all tests grade scenario files or run cluster files.
const grader::LabTest* first_test_of_program(const grader::Lab& lab) {
  for (const grader::LabTest& test : lab.tests) {
    if (test.runs_program() && test.cluster.empty()) return &test;
  }
  return nullptr;
}

// Returns a scenario's text, and throws InputError. A lab without stories/playground.json gets
// the cluster of that first test. A workload's registry must have the program.
std::string playground_of_lab(const grader::Lab& lab, const Registry& registry) {
  const std::string file = lab.file("stories/playground.json");
  if (std::error_code ignored; !std::filesystem::exists(file, ignored))
    return write_scenario(playground_like(first_test_of_program(lab)->scenario, registry));
  Value tree = read_json(read_text_file(file, kMaxFileBytes), file);
  read_lab_facts(tree, file, registry);
  return write_scenario(read_scenario(std::move(tree), file, registry).tree);
}

std::string playground_of_workload(const std::string& workload, const Registry& registry) {
  programs::TestFlags flags;
  flags.workload = workload;
  flags.node_count = "3";
  Value out = playground_like(programs::load_test_scenario(registry, flags, {}), registry);
  const char* sizes = R"({"name": "Servers", "set": "/nodes",
                          "choices": {"1": 1, "2": 2, "3": 3, "5": 5, "7": 7}})";
  out.find("playground")->find("settings")->items.push_back(read_json(sizes, workload));
  return write_scenario(out);
}

// A new launcher has no process of the old code.
ProgramBuild bind_again(const ProgramOptions& options) {
  ProgramBuild out{nullptr, "", options_for_jobs(options), builtin_registry()};
  bind_programs(options, out.registry, ignore_warning);
  return out;
}

ProgramBuild build_lab(grader::LabProgram& program, const std::string& driver) {
  const auto [workspace, command] = program.build();
  const grader::StudentProgram student = grader::prepare_student_program(command, "");
  ProgramBuild out{workspace, workspace->folder() + "/",
                   options_for_jobs({command.bin, command.arguments, {}, "", {}, driver}),
                   builtin_registry()};
  bind_programs({}, out.registry, ignore_warning);
  out.registry.replace(maelstrom::protocol(
      student.launcher, driver.empty() ? nullptr : grader::driver_launcher(driver)));
  return out;
}

std::string path_in_lab(const grader::Lab& lab, const std::string& file) {
  return std::filesystem::path(lab.file(file)).lexically_normal();
}

// Returns "" if the lab does not tell what its students call their program.
std::string options_in_commands(ProgramOptions options, const std::optional<grader::Lab>& lab) {
  if (options.bin.empty()) {
    const grader::Language* language = grader::find_language(lab->language);
    if (language == nullptr || lab->own_language) return "";
    options.bin = std::filesystem::path(".") / path_in_lab(*lab, language->program());
  }
  const grader::StudentProgram named{{options.bin, options.arguments, options.environment}, {}, ""};
  return (options.driver.empty() ? "" : " --driver " + shell_word(options.driver)) + named.words();
}

}  // namespace

grader::Lab named_lab(const std::string& path, const Warn& warn) {
  grader::Lab lab = grader::read_lab(path, builtin_registry(), warn);
  if (first_test_of_program(lab) != nullptr) return lab;
  throw InputError("--lab", Problem{"", "this lab has no program that a playground can run", "",
                                    lab.has_clusters() ? "use --cluster FILE" : "leave it out"});
}

std::optional<grader::Lab> lab_in(const std::string& folder, const Warn& warn) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(folder + "/lab.json", ignored)) return std::nullopt;
  try {
    grader::Lab lab = grader::read_lab(folder, builtin_registry(), warn);
    if (first_test_of_program(lab) != nullptr) return lab;
  } catch (const InputError& error) {
    warn({std::string("the lab's program is not served: ") + error.what()});
  }
  return std::nullopt;
}

std::shared_ptr<ServedProgram> served_program(ProgramOptions options,
                                              const std::optional<grader::Lab>& lab,
                                              const std::string& workload) {
  if (options.bin.empty() && !lab) return nullptr;
  if (lab && lab->driver && options.driver.empty())
    options.driver = path_in_lab(*lab, lab->driver->program);
  ServedProgram::Description description{workload, "", options_in_commands(options, lab)};
  if (lab) {
    description.title = lab->title.empty() ? lab->name : lab->title;
    description.playground = playground_of_lab(*lab, builtin_registry());
  } else if (!workload.empty()) {
    description.playground = playground_of_workload(workload, bind_again(options).registry);
  }
  if (!options.bin.empty())
    return std::make_shared<ServedProgram>(description, [options] { return bind_again(options); });
  const auto program = std::make_shared<grader::LabProgram>(*lab);
  return std::make_shared<ServedProgram>(
      description, [program, options] { return build_lab(*program, options.driver); });
}

std::vector<std::string> options_for_jobs(const ProgramOptions& program) {
  std::vector<std::string> out;
  if (!program.cluster.empty()) out = {"--cluster", std::filesystem::absolute(program.cluster)};
  for (const std::string& variable : program.variables) out.insert(out.end(), {"--var", variable});
  if (program.bin.empty()) return out;
  for (const std::string& word : programs::absolute_arguments({program.bin, program.arguments})) {
    out.insert(out.end(), {out.empty() ? "--bin" : "--arg", word});
  }
  for (const std::string& variable : program.environment)
    out.insert(out.end(), {"--env", variable});
  if (!program.driver.empty())
    out.insert(out.end(), {"--driver", std::filesystem::absolute(program.driver)});
  return out;
}

}  // namespace ordain::cli
