#include "tools/programs/clusters/lone_command.h"

#include <algorithm>
#include <filesystem>

#include "protocols/cluster/jobs/lone_command.h"
#include "sim/base/error.h"
#include "sim/base/json_writer.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "tools/programs/clusters/caller_variables.h"
#include "tools/programs/clusters/placeholders.h"

namespace ordain::clusters {
namespace {

// The free work follows `busy_seconds`. A rerun's is about a native second of handovers between
// threads, which takes minutes under the runner.
void set_free_work(ProgramLimits& limits, bool is_rerun) {
  constexpr ProgramLimits kDefault;
  constexpr uint64_t kFactorOfRerun = 20;
  if (is_rerun) {
    limits.cpu_debt =
        std::max(limits.cpu_debt, std::min(limits.cpu_debt, kDefault.cpu_debt) * kFactorOfRerun);
  }
  // A free call ends no step.
  if (limits.calls_per_step == kDefault.calls_per_step)
    limits.calls_per_step *= (limits.cpu_debt + kDefault.cpu_debt - 1) / kDefault.cpu_debt;
}

}  // namespace

void make_lone_command(ClusterFile& file, bool has_time_limit) {
  file.defaults.job = programs::ClusterDefaults::Job::lone_command;
  file.has_default_time_limit = !has_time_limit;
  if (!has_time_limit) file.defaults.time_limit = programs::kTimeLimitOfCommand;
  if (file.has_procfile_rules) file.project = file.folder;
}

void require_thread_faults(const ClusterFile& file) {
  for (const std::string& word : file.defaults.nemesis) {
    if (is_listed(word, programs::kFaultsOfCommand)) continue;
    throw InputError(
        file.path,
        Problem{"/nemesis", "the fault " + to_json(shortened(word, 60)) + " cannot be injected", "",
                R"(a job without "output" gets only switches and stalls)"});
  }
}

// Cargo compares dates, and in a run all files of the project have the same one. It would therefore
// test outdated binaries after an edit.
void add_build_of_cargo_test(ClusterFile& file) {
  if (!file.has_procfile_rules || !file.build_command.empty()) return;
  const Role& job = file.servers.front();
  const std::vector<std::string> words = expand(job.command, file, {&job, 1});
  const auto own_end = std::ranges::find(words, "--");
  const auto verb = std::find_if(words.begin() + 1, own_end, [](const std::string& word) {
    return !word.starts_with('+') && !word.starts_with('-');
  });
  if (std::filesystem::path(words.front()).filename() != "cargo" || verb == own_end ||
      !is_listed(*verb, {"test", "t"}))
    return;
  const auto add = [&](const std::string& word) {
    file.build_command.emplace_back(job.command.front()).text = replace_all(word, "{{", "{{{{");
  };
  for (const char* word : {"env", "-u", "CARGO_TARGET_DIR"}) add(word);  // it must fill the copy
  for (const auto& [name, value] : job.environment) {
    if (name.starts_with("CARGO_") || name.starts_with("RUST"))
      add(name + '=' + expand(value, file, {&job, 1}));
  }
  for (auto word = words.begin(); word != own_end; ++word) {
    if (!is_listed(*word, {"--doc", "--no-run"})) add(*word);  // Cargo refuses either here
  }
  add("--no-run");
}

// A test may crash its children on purpose. The role's own variables take precedence.
void adapt_to_lone_command(const ClusterFile& file, const ProgramStart& how,
                           programs::ProgramCommand& command) {
  namespace fs = std::filesystem;
  command.is_lone_command = true;
  set_free_work(command.limits, how.variant == cluster::kMoreFreeWorkVariant);
  command.environment.insert(command.environment.begin(), "ORDAIN_CHILD_CRASHES=allow");
  const std::vector<std::string> inherited = caller_variables(file, how.rules);
  command.environment.insert(command.environment.begin(), inherited.begin(), inherited.end());
  if (file.is_typed_command) {
    command.limits_place =
        R"(a cluster.json with "procfile": "Procfile", write "job: " and the command in that )"
        "Procfile, and run `ordain test --cluster .`";
  }
  if (!file.has_procfile_rules || file.mounts.empty()) return;
  command.directory =
      (fs::path(file.folder) / file.start_folder / "").lexically_normal().parent_path();
  command.configuration = file.project + '\n';  // a test may open the paths of its own sources
}

}  // namespace ordain::clusters
