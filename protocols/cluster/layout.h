// What the simulation knows of a cluster file: everything but the commands, which the launcher has.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/cluster/log_pattern.h"
#include "protocols/cluster/maintenance.h"
#include "sim/check/verdict/check_plan.h"
#include "sim/core/dotted_address.h"
#include "sim/core/program.h"
#include "sim/program/restart_policy.h"

namespace ordain::cluster {

inline constexpr uint32_t kMostHosts = 100;  // servers, and also clients
inline constexpr std::string_view kSetupHost = "setup";
inline constexpr std::string_view kCheckCommandId = "check command";  // for ProgramStart::node
// The servers are 10.0.0.1, ... in the order of the file, and the clients 10.0.2.1, ...
inline constexpr uint32_t kFirstServerAddress = 0x0A00'0001, kSetupAddress = 0x0A00'0101,
                          kFirstClientAddress = 0x0A00'0201;

using ordain::dotted_address;

// The ProgramStart::variant of a server's first start, if its role has "first_args". Any other
// variant is a version.
inline constexpr std::string_view kFirstStartVariant = "first start";
// That of a job whose workers run on its machine.
inline constexpr std::string_view kWithGuestsVariant = "with guests";

// A Procfile names no ports, so its server is ready once it has stayed up for this long.
inline constexpr Duration kUptimeOfReadyServer = seconds(1);

struct ServerLayout {
  HostEntry host;
  bool has_faults = true;
  uint16_t ready_port = 0;  // 0: none
  std::string ready_log{};  // empty: none
  std::vector<std::string> forbidden_log{};
  std::shared_ptr<const FileImage> folder{};  // that its init command has left; null: it has none
  hosting::RestartPolicy restart{};
  bool has_first_args = false;
  StopPolicy stop{};
  std::vector<LogPattern> patterns{};
  std::vector<std::string> procfile_command{};  // only for replicas_by_name.h
  bool is_job = false;
  std::string shown_ready_log{};  // for reports, without secrets
};

// A command on the set-up host: a server's readiness check, or one of the file's "setup".
struct SetupStep {
  std::string id;        // for ProgramStart::node
  std::string label;     // "the set-up command 2"
  std::string server{};  // whose readiness it checks
};

using HistoryCheck = check::verdict::TestPlan;

struct JobReference;  // job_result.h

struct Layout {
  std::vector<ServerLayout> servers{};
  std::vector<SetupStep> setup{};
  HistoryCheck check{};
  // Returns the first contents of a server's or client's folder.
  std::function<ProgramFiles(const std::string& node)> files{};
  std::shared_ptr<ProgramLauncher> launcher{};
  std::vector<Procedure> procedures{};
  // Returns the layout for an engine with quirk::host_paths. Null: this one serves.
  std::function<const Layout&(EngineRules rules)> for_older_engine{};
  bool has_check_command = false;
  Duration recovery_deadline{};  // 0: none
  std::vector<std::string> known_failures{};
  std::vector<HostEntry> role_names{};  // further names of servers
  bool has_procfile_rules = false;
  bool has_job = false;
  std::shared_ptr<const JobReference> job_reference{};  // null in the runs that determine it
  bool shares_machine = false;                          // the other servers are guests of the job
  bool is_lone_command = false;  // the job's exit status decides, and it has no reference
  // The default time limit of `go test`, if Go's own timeout allows more.
  std::optional<Duration> limit_before_go_timeout{};
};

}  // namespace ordain::cluster
