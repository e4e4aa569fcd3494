// A cluster file, read and checked (tools/docs/cluster-files.md). A scenario never names one.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "protocols/cluster/layout.h"
#include "sim/base/rule_versions.h"
#include "sim/core/program_limits.h"
#include "sim/scenario/value.h"
#include "tools/files/warnings.h"
#include "tools/programs/prepared_cluster.h"
#include "tools/programs/runner/files/mounts.h"

namespace ordain::clusters {

// A text with placeholders, and its place for error messages.
struct Template {
  std::string text;
  Place place{};
  std::string pointer{};
};
using CommandTemplate = std::vector<Template>;
using Environment = std::map<std::string, Template>;

struct Invocation {
  CommandTemplate command{};
  Environment environment{};
};

struct PatternTemplate {
  Template text{};
  const hosting::DeclaredFact* fact = nullptr;  // null: a line that matches is forbidden
  std::vector<std::string> role_fields{};       // whose value is the name of the server's role
};

struct Role {
  std::string name;  // "c" for the clients
  uint32_t count = 1;
  uint32_t first_address = 0;
  CommandTemplate command{};
  std::map<std::string, Template> environment{};
  std::map<std::string, Template> files{};
  std::map<std::string, uint16_t> ports{};
  uint16_t ready_port = 0;
  Template ready_log{};
  CommandTemplate ready_command{};
  bool has_faults = true;
  std::vector<std::string> forbidden_log{};
  CommandTemplate init{};
  hosting::RestartPolicy restart{};
  std::string user{};  // empty: root
  std::vector<Template> first_args{};
  cluster::StopPolicy stop{};
  std::map<std::string, Invocation> versions{};
  std::vector<PatternTemplate> patterns{};
  ProgramLimits limits{};
  bool is_numbered = true;  // otherwise its only node has the role's name
  bool is_job = false;

  std::string node_name(uint32_t index) const {
    return is_numbered ? name + std::to_string(index) : name;
  }
};

struct Package {
  Template entry;
  std::string source{};   // empty: the user installs it
  std::string request{};  // the name with its version
  std::string name{};
  std::string alias{};  // in {{package.ALIAS}}
  std::string prefix = "/usr";
  std::string root{};     // the unpacked tree, which packages may share; empty: there is none
  std::string version{};  // as resolved; empty: unknown
};

struct AdminTask {
  bool applies_to(const Role& other) const {
    return other.has_faults && (role.empty() || role == other.name);
  }

  cluster::Procedure procedure{};
  std::map<size_t, CommandTemplate> commands{};  // by step
  Environment environment{};
  std::string role{};  // empty: all
};

struct ClusterFile {
  std::string path;    // as typed
  std::string folder;  // absolute
  std::vector<Role> servers{};
  Role clients{"c", 1, cluster::kFirstClientAddress};
  std::vector<Invocation> setup{};
  std::vector<AdminTask> admin{};
  cluster::HistoryCheck check{};
  std::map<std::string, std::string> variables{};
  CommandTemplate build_command{};
  std::vector<Template> build_inputs{};
  std::string build_folder{};  // empty until it is built
  std::vector<Template> package_entries{};
  std::vector<Package> packages{};
  std::map<std::string, std::vector<std::string>> search_paths{};  // of the fetched packages
  programs::ClusterDefaults defaults{};
  // Of the file, its variables and its templates, as in ProgramLauncher::files_read().
  std::map<std::string, std::string> hashes{};
  std::vector<std::shared_ptr<const void>> cache_leases{};    // keep its cache entries unchanged
  std::map<std::string, std::vector<std::string>> choices{};  // by variable; empty: any value
  runner::Mounts mounts{};  // if there are any, the folders above are those that a node sees
  CommandTemplate check_command{};
  std::vector<std::string> job_output{};  // patterns; empty: runs without faults decide
  std::optional<bool> is_job_output_ordered{};
  Duration recovery_deadline{};  // 0: none
  std::vector<std::string> known_failures{};
  ProgramLimits limits{};  // of commands without a role, and the default of the roles
  bool has_procfile_rules = false;
  std::map<std::string, std::string> dot_env{};  // the variables of a Procfile's file .env
  std::string folder_above_build{};  // what ".." means to a Procfile's build, and so to its nodes
  // The file as read with quirk::dot_env_by_lines; null if that makes no difference.
  std::shared_ptr<const ClusterFile> of_engine_0_11{};
  bool is_of_engine_0_11 = false;
  std::optional<bool> shares_machine{};  // of a job's lines; empty: runs without faults decide
  // The Procfile that the key "procfile" names, for error messages.
  struct NamedProcfile {
    std::string path{};
    Place place{};  // of that name, which all values from the Procfile have
    Value tree{};   // with their places in the Procfile
  } procfile{};
  bool may_be_lone_command = true;      // see quirk::lone_job_is_batch_job
  bool has_default_time_limit = false;  // of a lone command
  bool is_typed_command = false;        // there is no file, but only the words after "--"
  // Of a lone command: `folder` as it was before the build, and where it starts, relative to that.
  std::string project{}, start_folder{};
  std::string saved_folder{};  // ProgramSelection::folder of the repro; empty: there is none
  // Each NAME=VALUE of the command line that may be a secret.
  std::vector<std::string> secrets{};
  std::map<std::string, std::string> unkeyed_hashes{};  // see ProgramSelection
  Warn warn = ignore_warning;                           // while the file is read and bound

  bool is_lone_command() const { return defaults.is_lone_command(); }
};

// Returns why a job's workers cannot run on its machine, as a clause, or "".
std::string obstacle_to_shared_machine(const ClusterFile& file);

// `assignments` are the values of --var. Throws InputError with every mistake, except those in
// placeholders (placeholders.h) and missing programs.
ClusterFile read_cluster_file(const std::string& path, const std::vector<std::string>& assignments,
                              EngineRules rules = {}, const Warn& warn = ignore_warning);

// Returns the Procfile in the working directory whose only line is `job: WORDS`. Each of
// `variables` is NAME=VALUE, and so may the first words be. Throws InputError.
ClusterFile file_of_command(const std::vector<std::string>& words,
                            const std::vector<std::string>& variables, const Warn& warn);

// Gives each secret of --var its name as its value, between these two texts.
ClusterFile without_secrets(ClusterFile file, const std::string& before = "{{",
                            const std::string& after = "}}");

}  // namespace ordain::clusters
