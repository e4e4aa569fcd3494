#include "tools/files/launchers.h"

#include <algorithm>
#include <array>
#include <cstdlib>

#include "sim/base/error.h"
#include "sim/base/text.h"

namespace ordain {
namespace {

using LauncherKind = Launcher::Kind;

constexpr const char* kSrunRank = "SLURM_PROCID";
constexpr const char* kLsfIndex = "LSB_JOBINDEX";

// The names of a launcher's variables; "" for one that it does not have.
struct LauncherVariables {
  LauncherKind kind;
  std::optional<uint64_t> usual_first;
  const char* index;
  const char* count = "";
  const char* first = "";
  const char* last = "";
  const char* step = "";
};

constexpr auto kLauncherVariables = std::to_array<LauncherVariables>({
    {LauncherKind::ci, 0, "BUILDKITE_PARALLEL_JOB", "BUILDKITE_PARALLEL_JOB_COUNT"},
    {LauncherKind::ci, 0, "CIRCLE_NODE_INDEX", "CIRCLE_NODE_TOTAL"},
    {LauncherKind::ci, 1, "SYSTEM_JOBPOSITIONINPHASE", "SYSTEM_TOTALJOBSINPHASE"},  // Azure
    {LauncherKind::ci, 1, "SEMAPHORE_JOB_INDEX", "SEMAPHORE_JOB_COUNT"},
    {LauncherKind::ci, 1, "CI_NODE_INDEX", "CI_NODE_TOTAL"},  // GitLab
    {LauncherKind::cloud, 0, "AWS_BATCH_JOB_ARRAY_INDEX", "AWS_BATCH_JOB_ARRAY_SIZE"},
    {LauncherKind::cloud, 0, "AWS_BATCH_JOB_NODE_INDEX", "AWS_BATCH_JOB_NUM_NODES"},
    {LauncherKind::cloud, 0, "BATCH_TASK_INDEX", "BATCH_TASK_COUNT"},  // Google Cloud
    {LauncherKind::cloud, 0, "CLOUD_RUN_TASK_INDEX", "CLOUD_RUN_TASK_COUNT"},
    {LauncherKind::cloud, 0, "JOB_COMPLETION_INDEX"},  // Kubernetes
    {LauncherKind::array, 0, "SLURM_ARRAY_TASK_ID", "SLURM_ARRAY_TASK_COUNT",
     "SLURM_ARRAY_TASK_MIN", "SLURM_ARRAY_TASK_MAX", "SLURM_ARRAY_TASK_STEP"},
    {LauncherKind::array, 1, "SGE_TASK_ID", "", "SGE_TASK_FIRST", "SGE_TASK_LAST",
     "SGE_TASK_STEPSIZE"},
    {LauncherKind::array, 1, kLsfIndex, "", "", "LSB_JOBINDEX_END", "LSB_JOBINDEX_STEP"},
    {LauncherKind::array, std::nullopt, "PBS_ARRAY_INDEX"},
    {LauncherKind::array, std::nullopt, "PBS_ARRAYID"},  // Torque
    {LauncherKind::rank, 0, "OMPI_COMM_WORLD_RANK", "OMPI_COMM_WORLD_SIZE"},
    {LauncherKind::rank, 0, "PMI_RANK", "PMI_SIZE"},
    {LauncherKind::rank, 0, kSrunRank, "SLURM_STEP_NUM_TASKS"},
    {LauncherKind::rank, 0, "PMIX_RANK"},
    {LauncherKind::command, 1, "PARALLEL_SEQ"},
});

[[noreturn]] void refuse_variables(const std::string& what) {
  throw InputError("--shard", Problem{"", what, "", "name the shard with --shard K/N"});
}

// Grid Engine sets its variables to "undefined" outside an array.
std::optional<uint64_t> launcher_variable(const char* name) {
  const char* set = *name == '\0' ? nullptr : std::getenv(name);
  const std::string text = set == nullptr ? "" : set;
  if (text.empty() || text == "undefined") return std::nullopt;
  const std::optional<uint64_t> value = parse_u64(text);
  if (!value || *value > UINT32_MAX)
    refuse_variables(name + ("=" + text) + " is not a task number");
  return value;
}

std::optional<Launcher> read_launcher(const LauncherVariables& names) {
  const std::optional<uint64_t> index = launcher_variable(names.index);
  const bool is_lsf = names.index == std::string_view(kLsfIndex);
  if (!index || (is_lsf && *index == 0)) return std::nullopt;  // LSF's 0: not an array
  Launcher out{names.kind, names.index, *index, {}, names.usual_first, *index};
  auto& [first, step, count] = out.numbering;
  step = std::max<uint64_t>(launcher_variable(names.step).value_or(1), 1);
  first = is_lsf ? (*index - 1) % step + 1
                 : launcher_variable(names.first).value_or(names.usual_first.value_or(0));
  count = launcher_variable(names.count).value_or(0);
  const std::optional<uint64_t> last = launcher_variable(names.last);
  if (!last || *last < first) return out;
  if (count == 2 && *last > first) step = *last - first;
  const uint64_t in_range = (*last - first) / step + 1;
  out.is_list = count != 0 && count != in_range;
  count = out.is_list ? 0 : in_range;
  out.last = out.is_list ? *last : first + (count - 1) * step;
  return out;
}

// Whether `launcher` only repeats `other`, as PMI does for srun and PMIx for Open MPI.
bool repeats_launcher(const Launcher& launcher, const Launcher& other) {
  if (launcher.kind != other.kind) return false;
  const Numbering &own = launcher.numbering, &others = other.numbering;
  if (own.count != 0 && own.count != others.count) return false;
  return launcher.index == other.index ||
         (own.count != 0 && own.position(launcher.index) == others.position(other.index));
}

// Whether srun's rank does not number this process: in a batch script, and where mpirun has used
// srun to start one daemon on each node.
bool is_incidental_srun(const Launcher& launcher, const std::vector<Launcher>& all) {
  if (launcher.variable != kSrunRank) return false;
  const uint64_t tasks = launcher.numbering.count;
  if (tasks == 0 && launcher.index == 0) return true;
  const bool under_mpi = std::any_of(all.begin(), all.end(), [](const Launcher& other) {
    return other.kind == LauncherKind::rank && other.variable != kSrunRank &&
           other.numbering.count > 1;
  });
  return under_mpi && (tasks == 0 || tasks == launcher_variable("SLURM_STEP_NUM_NODES"));
}

}  // namespace

std::optional<uint64_t> Numbering::position(uint64_t index) const {
  if (index < first || (index - first) % step != 0) return std::nullopt;
  const uint64_t out = (index - first) / step;
  return out < count ? std::optional(out) : std::nullopt;
}

std::vector<Launcher> find_launchers() {
  std::vector<Launcher> all, out;
  for (const LauncherVariables& names : kLauncherVariables) {
    if (std::optional<Launcher> launcher = read_launcher(names)) all.push_back(*launcher);
  }
  for (const Launcher& launcher : all) {
    const auto repeated = [&](const Launcher& other) { return repeats_launcher(launcher, other); };
    if (is_incidental_srun(launcher, all) || std::any_of(out.begin(), out.end(), repeated))
      continue;
    std::erase_if(out, [&](const Launcher& other) { return repeats_launcher(other, launcher); });
    out.push_back(launcher);
  }
  std::erase_if(out, [](const Launcher& launcher) {
    return launcher.numbering.count == 1 && launcher.kind != LauncherKind::array &&
           launcher.numbering.position(launcher.index);
  });
  for (size_t i = 1; i < out.size(); ++i) {
    if (out[i - 1].kind != out[i].kind) continue;
    refuse_variables(out[i - 1].text() + " and " + out[i].text() +
                     " number this process differently");
  }
  if (out.empty() && !all.empty()) {
    out.push_back(all.front());
    out.front().numbering.count = 1;
  }
  return out;
}

}  // namespace ordain
