#include "tools/cli/whole/serve_playground.h"

#include <filesystem>

#include "sim/scenario/json_reader.h"
#include "sim/scenario/story/playground.h"
#include "tools/files/lab_facts.h"
#include "tools/files/read_file.h"
#include "tools/programs/harness_flags.h"

namespace ordain::cli {
namespace {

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

}  // namespace

const grader::LabTest* first_test_of_program(const grader::Lab& lab) {
  for (const grader::LabTest& test : lab.tests) {
    if (test.runs_program() && test.cluster.empty()) return &test;
  }
  return nullptr;
}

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

}  // namespace ordain::cli
