#include "tools/programs/grader/cluster_tests.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/strings.h"
#include "sim/scenario/json_reader.h"
#include "tools/files/path_claims.h"
#include "tools/files/read_file.h"
#include "tools/process/lies_in.h"
#include "tools/programs/clusters/binding.h"
#include "tools/programs/harness_steps.h"

namespace ordain::grader {
namespace {

// A server's command may name the teacher's solution, so only its templates count.
void add_named_paths(const Value& value, bool counts, std::vector<std::string>& out) {
  constexpr std::string_view kOwnFolder = "{{dir}}/";
  if (counts && value.is(Value::Kind::string)) {
    const size_t at = value.text.find(kOwnFolder);
    out.push_back(at == std::string::npos ? value.text : value.text.substr(at + kOwnFolder.size()));
  }
  for (size_t i = 0; i < value.items.size(); ++i) {
    const std::string key = i < value.keys.size() ? value.keys[i].name : "";
    const bool is_teachers = is_listed(key, {"clients", "setup", "admin", "ready", "check"});
    add_named_paths(value.items[i], counts || is_teachers || key == "from", out);
  }
}

}  // namespace

Registry load_cluster_test(const Lab& lab, EngineRules rules, LabTest& test, const Warn& warn) {
  programs::BoundCluster cluster = clusters::describe_lab_cluster(lab.file(test.cluster), warn);
  Registry out;
  out.add(std::move(cluster.protocol));
  programs::TestPlan plan{
      programs::flags_of_cluster_file(), test.settings, cluster.defaults, {}, warn};
  plan.flags.nemesis = test.nemesis;
  plan.flags.rules = rules;
  test.scenario = plan.load(out);
  test.cluster_plan = std::make_shared<const programs::TestPlan>(std::move(plan));
  return out;
}

Scenario with_measured_startup(const Grading& grading, const LabTest& test, Scenario loaded) {
  if (!test.cluster_plan) return loaded;
  programs::TestPlan plan = *test.cluster_plan;
  for (const char* kept : {"/limits/events", "/fault_semantics"}) {
    const Value* value = loaded.tree.at_pointer(kept);
    if (value != nullptr) plan.settings.push_back(kept + ("=" + write_value_inline(*value)));
  }
  programs::ResultsFolder no_results("", "");
  return plan.settle(grading.registry_of(test), loaded, {grading.control.stop}, no_results)
      .value_or(loaded);
}

Files cluster_files(const Lab& lab, const LabTest& test) {
  const std::string file = lab.file(test.cluster);
  std::vector<std::string> paths = lab.given_files;
  paths.insert(paths.end(), {test.cluster, "ordain_client.py", "ordain_common.py"});
  add_named_paths(read_json(read_text_file(file, kMaxFileBytes), file), false, paths);
  Files out;
  for (const std::string& each : paths) {
    const std::string path = std::filesystem::path(each).lexically_normal();
    std::error_code ignored;
    if (path.starts_with('/') || path.starts_with("..") ||
        !std::filesystem::is_regular_file(lab.file(path), ignored) ||
        !lies_in(resolved_path(lab.file(".")), resolved_path(lab.file(path))) ||
        std::ranges::count(lab.student_files, path) > 0) {
      continue;
    }
    out[path] = read_file(lab.file(path), kMaxFileBytes);
  }
  return out;
}

LabClusters::LabClusters(const Lab& lab, const std::string& user, std::string submission_folder,
                         View view)
    : lab_(lab),
      account_(student_account(user)),
      submission_folder_(std::move(submission_folder)),
      view_(std::move(view)),
      teachers_(user) {
  Files files;
  for (const LabTest& test : lab.tests) {
    if (!test.cluster.empty()) files.merge(cluster_files(lab, test));
  }
  for (const LabTest& test : lab.tests) files.erase(test.cluster);  // the test may be hidden
  teachers_.write(files);
  for (const auto& [path, text] : files) {  // a client may be a compiled program
    std::filesystem::permissions(teachers_.folder() + "/" + path,
                                 std::filesystem::perms::owner_all);
  }
  bool is_reachable = false;
  runner::run_as(account_.account,
                 [&] { is_reachable = access(teachers_.folder().c_str(), X_OK) == 0; });
  if (!is_reachable) account_ = {std::nullopt, "no other user can enter the temporary folder"};
  view_.visible.push_back(teachers_.folder());
}

void LabClusters::bind(const LabTest& test, const std::shared_ptr<ProgramMeter>& meter) {
  if (registries_.contains(test.cluster)) return;
  clusters::LabBinding how{submission_folder_, teachers_.folder()};
  how.confinement.user = account_.account;
  view_.confine(how.confinement);
  how.wrap = [&](std::shared_ptr<ProgramLauncher> each) { return metered(std::move(each), meter); };
  Protocol protocol = clusters::bind_lab_cluster(lab_.file(test.cluster), how);
  registries_[test.cluster].add(std::move(protocol));
}

}  // namespace ordain::grader
