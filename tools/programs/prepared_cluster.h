// What `ordain test` needs of a cluster file. tools/programs/clusters reads it, in builds that have
// that.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/disk/power_loss.h"
#include "sim/scenario/protocol.h"

namespace ordain::programs {

// Longer than the ten minutes after which `go test` gives up, and prints its own stacks.
inline constexpr Duration kTimeLimitOfCommand = seconds(900);
inline constexpr std::string_view kFaultsOfCommand[] = {"switch", "stall", "auto", "none"};

// The file's settings that become part of the scenario. Flags override most of them.
struct ClusterDefaults {
  std::string name = "cluster";
  std::string about{};
  uint32_t servers = 0;  // that faults may hit
  uint32_t clients = 0;
  Duration startup = seconds(3);
  Duration time_limit = seconds(20);
  Duration recovery = seconds(3);
  Duration nemesis_interval = seconds(5);
  Duration latency = milliseconds(1);
  FileSystem file_system = FileSystem::ext4_or_xfs;
  std::vector<std::string> nemesis{};
  std::vector<std::string> versions{};  // in the file's order
  struct AdminTask {
    std::string name, target;
  };
  std::vector<AdminTask> admin_tasks{};
  Value declarations{};  // null, or the "facts" and "invariants" of the scenario's "config"
  // For reports, once the file is bound. A version is empty if it is unknown.
  struct Software {
    std::string name, path, version;
  };
  std::vector<Software> server_programs{};  // named by role
  std::vector<Software> fetched_packages{};
  bool has_earlier_build = false;  // which a saved run has selected
  // A job is untestable if its runs without faults give no result to compare with. A lone
  // command needs none, because its exit status decides.
  enum class Job : uint8_t { none, testable, untestable, lone_command };
  Job job = Job::none;
  bool shares_machine = false;   // the job's workers run on its machine
  std::string machine_reason{};  // for that choice, as a clause; empty: there was no choice
  uint64_t worker_writes = 0;    // the facts of that name in a run without faults

  bool is_lone_command() const { return job == Job::lone_command; }
};

struct BoundCluster {
  Protocol protocol;
  ClusterDefaults defaults;
};

}  // namespace ordain::programs
