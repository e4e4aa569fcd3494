#include "tools/programs/clusters/binding.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <mutex>
#include <set>
#include <utility>

#include "protocols/cluster/jobs/lone_command.h"
#include "protocols/cluster/messages.h"
#include "protocols/cluster/registration.h"
#include "sim/base/quirks/projects.h"
#include "sim/base/quirks/runner.h"
#include "tools/files/program_files.h"
#include "tools/files/saved_hashes.h"
#include "tools/files/variables.h"
#include "tools/programs/binding.h"
#include "tools/programs/clusters/builds/cache_entry.h"
#include "tools/programs/clusters/builds/go_tests.h"
#include "tools/programs/clusters/builds/native_build.h"
#include "tools/programs/clusters/builds/packages.h"
#include "tools/programs/clusters/caller_variables.h"
#include "tools/programs/clusters/commands.h"
#include "tools/programs/clusters/fixed_paths.h"
#include "tools/programs/clusters/init_command.h"
#include "tools/programs/clusters/job_reference.h"
#include "tools/programs/clusters/log_patterns.h"
#include "tools/programs/clusters/lone_command.h"
#include "tools/programs/clusters/maintenance_reader.h"
#include "tools/programs/clusters/procfile.h"
#include "tools/programs/clusters/start_script.h"
#include "tools/programs/clusters/story_defaults.h"
#include "tools/programs/clusters/tested_software.h"

namespace ordain::clusters {
namespace {

constexpr std::string_view kInitPrefix = "init/";  // before the node's name, in ProgramStart::node

// Collects the mistakes of several checks, each once.
class Mistakes {
 public:
  // Returns whether the action has succeeded.
  bool check(const std::function<void()>& action) {
    try {
      action();
      return true;
    } catch (const InputError& error) {
      const Problem& found = error.problems().front();
      const auto is_same = [&](const Problem& known) { return known.place == found.place; };
      if (std::none_of(problems_.begin(), problems_.end(), is_same)) problems_.push_back(found);
      return false;
    }
  }
  void throw_if_any(const ClusterFile& file) const {
    if (!problems_.empty()) throw InputError(file.path, problems_);
  }

 private:
  std::vector<Problem> problems_;
};

// A command with the node whose placeholders it has.
struct NodeCommand {
  const CommandTemplate* command;
  Node node;
  cluster::SetupStep step{};  // if the set-up host runs it
  Environment environment{};  // in addition to its role's
};

// Returns the commands of the set-up host, in their order.
std::vector<NodeCommand> setup_commands(const ClusterFile& file) {
  std::vector<NodeCommand> out;
  for (const Role& role : file.servers) {
    for (Node node{&role, 1}; !role.ready_command.empty() && node.index <= role.count;
         ++node.index) {
      out.push_back({&role.ready_command,
                     node,
                     {"ready " + node.name(), "its readiness command", node.name()}});
    }
  }
  for (size_t i = 0; i < file.setup.size(); ++i) {
    const std::string number = std::to_string(i + 1);
    out.push_back({&file.setup[i].command,
                   {},
                   {"setup " + number, "command " + number},
                   file.setup[i].environment});
  }
  return out;
}

std::vector<NodeCommand> commands_without_role(const ClusterFile& file) {
  std::vector<NodeCommand> out = setup_commands(file);
  if (!file.check_command.empty()) {
    out.push_back({&file.check_command, {}, {std::string(cluster::kCheckCommandId), ""}});
  }
  for (const AdminTask& task : file.admin) {
    for (const Role& role : file.servers) {
      for (Node node{&role, 1}; task.applies_to(role) && node.index <= role.count; ++node.index) {
        for (const auto& [step, command] : task.commands) {
          out.push_back({&command,
                         node,
                         {task.procedure.command_id(step, node.name()), ""},
                         task.environment});
        }
      }
    }
  }
  return out;
}

std::vector<NodeCommand> all_commands(const ClusterFile& file) {
  std::vector<NodeCommand> out;
  const auto add = [&](const Role& role) {
    for (uint32_t i = 1; i <= role.count; ++i) {
      out.push_back({&role.command, {&role, i}});
      if (!role.init.empty()) out.push_back({&role.init, {&role, i}});
      for (const auto& [name, version] : role.versions) {
        out.push_back({&version.command, {&role, i}, {}, version.environment});
      }
    }
  };
  for (const Role& role : file.servers) add(role);
  add(file.clients);
  for (NodeCommand& each : commands_without_role(file)) out.push_back(std::move(each));
  return out;
}

void check_placeholders(const ClusterFile& file) {
  std::set<const Template*> refused;  // finding that a text is too large takes long
  Mistakes mistakes;
  for (const NodeCommand& each : all_commands(file)) {
    const auto check = [&](const Template& text) {
      if (refused.contains(&text)) return;
      if (!mistakes.check([&] { expand(text, file, each.node); })) refused.insert(&text);
    };
    std::for_each(each.command->begin(), each.command->end(), check);
    for (const auto& entry : each.environment) check(entry.second);
    if (!each.step.id.empty()) continue;
    const Role& role = *each.node.role;
    check(role.ready_log);
    std::for_each(role.first_args.begin(), role.first_args.end(), check);
    for (const PatternTemplate& pattern : role.patterns) {
      mistakes.check([&] { compile_pattern(pattern, file, each.node); });
    }
    for (const auto* texts : {&role.environment, &role.files}) {
      for (const auto& entry : *texts) check(entry.second);
    }
  }
  mistakes.throw_if_any(file);
}

void check_programs(const ClusterFile& file) {
  Mistakes mistakes;
  for (const NodeCommand& each : all_commands(file)) {
    mistakes.check([&] { note_command_inputs(absolute_command(*each.command, file, each.node)); });
  }
  mistakes.throw_if_any(file);
}

Invocation invocation_of(const Role& role, const ProgramStart& how) {
  Invocation out{how.node.starts_with(kInitPrefix) ? role.init : role.command, role.environment};
  if (how.variant == cluster::kFirstStartVariant) {
    out.command.insert(out.command.end(), role.first_args.begin(), role.first_args.end());
  } else if (!how.variant.empty() && how.variant != cluster::kMoreFreeWorkVariant) {
    out = role.versions.at(how.variant);
    out.environment.insert(role.environment.begin(), role.environment.end());
  }
  return out;
}

// A check command only computes, so it cannot show progress.
ProgramLimits limits_of_check(ProgramLimits limits) {
  constexpr uint64_t kCpuOfCheck = 60 * ProgramLimits::kSecond;
  for (const ProgramLimit limit : {&ProgramLimits::cpu_between_calls, &ProgramLimits::cpu_debt}) {
    limits.*limit = std::max(limits.*limit, kCpuOfCheck);
  }
  return limits;
}

programs::ProgramCommand command_of_node(const ClusterFile& file, const ProgramStart& how) {
  const std::string& id = how.node;
  // Python would otherwise hold back log lines and operations.
  programs::ProgramCommand out{"", {}, {"PYTHONUNBUFFERED=1"}};
  const auto use = [&](const Invocation& invocation, Node node) {
    out.arguments = absolute_command(invocation.command, file, node);
    if (invocation.environment.contains("PYTHONUNBUFFERED")) out.environment.clear();
    for (const auto& [name, value] : invocation.environment) {
      out.environment.push_back(name + '=' + expand(value, file, node));
    }
  };
  out.limits = id == cluster::kCheckCommandId ? limits_of_check(file.limits) : file.limits;
  out.limits_place = "the cluster file";
  const bool is_init = id.starts_with(kInitPrefix);
  if (const auto node = find_node(file, id.substr(is_init ? kInitPrefix.size() : 0))) {
    use(invocation_of(*node->role, how), *node);
    out.limits = node->role->limits;
    out.limits_place +=
        node->role == &file.clients ? R"('s "clients")" : "'s role " + to_json(node->role->name);
    out.user_name = node->role->user;
    if (file.is_lone_command()) adapt_to_lone_command(file, how, out);
    for (const auto& [path, contents] : node->role->files) {
      out.configuration += expand(contents, file, *node) + '\n';
    }
  }
  for (const NodeCommand& each : commands_without_role(file)) {
    if (each.step.id == id) use({*each.command, each.environment}, each.node);
  }
  out.bin = out.arguments.at(0);
  out.arguments.erase(out.arguments.begin());
  out.mounts = mounts_for(file, out.bin);
  add_search_paths(file, out.environment);
  return out;
}

programs::ProgramCommand command_with_guests(const ClusterFile& file, const std::string& job) {
  programs::ProgramCommand out = command_of_node(file, {.node = job});
  for (const Role& role : file.servers) {
    for (Node node{&role, 1}; !role.is_job && node.index <= role.count; ++node.index) {
      programs::ProgramCommand guest = command_of_node(file, {.node = node.name()});
      guest.arguments.insert(guest.arguments.begin(), guest.bin);
      out.guests.push_back({node.name(), guest.arguments, guest.environment});
      for (const runner::Mount& mount : guest.mounts) {
        const auto is_same = [&](const runner::Mount& known) { return known.seen == mount.seen; };
        if (std::none_of(out.mounts.begin(), out.mounts.end(), is_same))
          out.mounts.push_back(mount);
      }
    }
  }
  return out;
}

ProgramFiles files_of_node(const ClusterFile& file, const std::string& name) {
  ProgramFiles out;
  const std::optional<Node> node = find_node(file, name);
  if (!node) return out;
  for (const auto& [path, contents] : node->role->files) {
    for (size_t end = 0; (end = path.find('/', end + 1)) != std::string::npos;) {
      out[path.substr(0, end + 1)];
    }
    if (!path.ends_with('/')) out[path] = expand(contents, file, *node);
  }
  return out;
}

std::vector<HostEntry> names_of_roles(const ClusterFile& file) {
  std::vector<HostEntry> out;
  for (const Role& role : file.servers) {
    if (is_role_a_host_name(file, role)) out.push_back({role.name, role.first_address});
  }
  return out;
}

cluster::Layout layout_of(const std::shared_ptr<const ClusterFile>& file,
                          std::shared_ptr<ProgramLauncher> launcher, EngineRules rules) {
  cluster::Layout out;
  for (const Role& role : file->servers) {
    for (Node node{&role, 1}; node.index <= role.count; ++node.index) {
      out.servers.push_back({{node.name(), role.first_address + node.index - 1},
                             role.has_faults,
                             role.ready_port,
                             expand(role.ready_log, *file, node),
                             role.forbidden_log});
      out.servers.back().restart = role.restart;
      out.servers.back().has_first_args = !role.first_args.empty();
      out.servers.back().stop = role.stop;
      out.servers.back().is_job = role.is_job;
      out.has_job = out.has_job || role.is_job;
      if (file->has_procfile_rules)
        out.servers.back().procfile_command = expand(role.command, *file, node);
    }
  }
  out.is_lone_command = file->is_lone_command();
  out.role_names = names_of_roles(*file);
  out.has_procfile_rules = file->has_procfile_rules;
  for (NodeCommand& each : setup_commands(*file)) out.setup.push_back(std::move(each.step));
  out.procedures = procedures_of(*file);
  out.check = file->check;
  out.has_check_command = !file->check_command.empty();
  out.recovery_deadline = file->recovery_deadline;
  out.known_failures = file->known_failures;
  out.files = [file](const std::string& node) { return files_of_node(*file, node); };
  out.launcher = std::move(launcher);
  const ClusterFile shown = without_secrets(*file);
  for (cluster::ServerLayout& server : out.servers) {
    const Node node = find_node(*file, server.host.name).value();
    const Node shown_node = find_node(shown, server.host.name).value();
    server.shown_ready_log = expand(node.role->ready_log, shown, shown_node);
    for (const PatternTemplate& pattern : node.role->patterns) {
      server.patterns.push_back(compile_pattern(pattern, *file, node));
      server.patterns.back().expanded = expand(pattern.text, shown, shown_node);
    }
    if (node.role->init.empty() || !out.launcher) continue;
    server.folder = run_init(*file, node, std::string(kInitPrefix) + node.name(), out, rules);
  }
  return out;
}

ClusterFile with_commands_of_0_11(ClusterFile file) {
  if (const auto old = file.of_engine_0_11) {
    file.servers = old->servers;
    file.clients = old->clients;
    file.setup = old->setup;
  }
  return file;
}

programs::CommandOfNode commands_of(const ClusterFile& file) {
  const ClusterFile old = with_commands_of_0_11(file);
  return [on_host = old, old_fixed = with_fixed_paths(old),
          fixed = with_fixed_paths(file)](const ProgramStart& how) {
    if (how.variant == cluster::kWithGuestsVariant) return command_with_guests(fixed, how.node);
    if (how.rules.has(quirk::host_paths)) return command_of_node(on_host, how);
    return command_of_node(how.rules.has(quirk::dot_env_by_lines) ? old_fixed : fixed, how);
  };
}

cluster::Layout layout_for_all_engines(const std::shared_ptr<const ClusterFile>& on_host,
                                       const std::shared_ptr<ProgramLauncher>& launcher) {
  const auto fixed = std::make_shared<const ClusterFile>(with_fixed_paths(*on_host));
  cluster::Layout out = layout_of(fixed, launcher, {});
  const auto older = std::make_shared<std::map<std::string_view, cluster::Layout>>();
  const auto mutex = std::make_shared<std::mutex>();
  out.for_older_engine = [=](EngineRules rules) -> const cluster::Layout& {
    const std::lock_guard lock(*mutex);
    cluster::Layout& layout = (*older)[rules.name()];
    if (!layout.launcher) layout = layout_of(on_host, launcher, rules);
    return layout;
  };
  return out;
}

std::optional<std::string> output_of_job(const ClusterFile& on_host, std::string_view until) {
  const auto file = std::make_shared<const ClusterFile>(with_fixed_paths(on_host));
  const auto launcher = programs::make_cluster_launcher(commands_of(on_host), {}, {}, {});
  return output_of_node({file->servers.data(), 1}, layout_of(file, launcher, {}), until);
}

programs::BoundCluster bind_file(const std::shared_ptr<ClusterFile>& file,
                                 const SavedProgram& saved) {
  const std::string project = file->folder;
  file->saved_folder = saved.folder;
  check_placeholders(*file);
  fetch_packages(*file, saved);
  if (file->is_lone_command() && !saved.rules.has(quirk::only_path_inherited)) {
    select_caller_variables(*file, saved);
    add_build_of_cargo_test(*file);
  }
  std::optional<GoTest> go_test = GoTest::of(*file);
  const auto tool = go_test && file->build_command.empty() ? BuildTool::go : BuildTool::unknown;
  if (go_test) go_test->add_build(*file);
  if (!file->build_command.empty()) build_natively(*file, saved, tool);
  if (file->has_procfile_rules && !file->build_folder.empty()) file->folder = file->build_folder;
  if (!file->cache_leases.empty()) prune_cache();
  std::optional<Duration> limit_before_go_timeout;
  if (go_test && !saved.rules.has(quirk::go_settings_unread)) {
    file->hashes["the test flags of GOFLAGS"] = hex64(hash_of(go_test->read_goflags(*file)));
    limit_before_go_timeout = go_test->fit_time_limit(*file);
  } else if (go_test && !saved.is_repro && !GoTest(*go_test).read_goflags(*file).empty()) {
    throw InputError("GOFLAGS", Problem{"", "the saved campaign ran without these test flags", "",
                                        "remove them to continue it, or start a new campaign"});
  }
  if (go_test && saved.rules.has(quirk::some_failing_tests_missed)) go_test->stop_at_failure();
  if (go_test) go_test->replace_command(*file, output_of_job);
  check_programs(*file);
  for (const Role& role : file->servers) {
    if (saved.exists()) break;
    const auto command = command_of_node(*file, {.node = Node{&role, 1}.name()});
    programs::refuse_leak_check(command);
    if (file->is_lone_command()) programs::refuse_test_listing(command);
  }
  identify_software(*file);
  for (auto* list : {&file->defaults.server_programs, &file->defaults.fetched_packages}) {
    for (auto& software : *list) software.path = saved_path(software.path, project);
  }
  ProgramSelection selection = selection_of(*file);
  selection.project = project;
  const auto launcher =
      programs::make_cluster_launcher(commands_of(*file), file->hashes, std::move(selection), {});
  cluster::Layout layout = layout_for_all_engines(file, launcher);
  layout.limit_before_go_timeout = limit_before_go_timeout;
  if (layout.has_job) {
    layout.for_older_engine = nullptr;  // none of them had jobs
    if (!layout.is_lone_command) observe_job(*file, layout);
  }
  Protocol protocol = cluster::protocol(std::move(layout));
  protocol.complete_story = std::bind_front(complete_cluster_story, file->defaults);
  protocol.start_script = std::bind_front(start_script, *file, command_of_node);
  return {std::move(protocol), file->defaults};
}

}  // namespace

programs::BoundCluster bind_cluster(const std::string& path,
                                    const std::vector<std::string>& variables,
                                    const SavedProgram& saved, const Warn& warn) {
  return bind_file(
      std::make_shared<ClusterFile>(read_cluster_file(path, variables, saved.rules, warn)), saved);
}

programs::BoundCluster bind_command(const std::vector<std::string>& words,
                                    const std::vector<std::string>& environment,
                                    const SavedProgram& saved, const Warn& warn) {
  const std::vector<std::string> variables =
      programs::program_command("", {}, environment).environment;
  return bind_file(
      std::make_shared<ClusterFile>(file_of_command(with_exported_values(words), variables, warn)),
      saved);
}

programs::BoundCluster describe_lab_cluster(const std::string& path, const Warn& warn) {
  const auto file = std::make_shared<const ClusterFile>(read_cluster_file(path, {}, {}, warn));
  if (!file->build_command.empty()) {
    throw mistake_in(file->build_command.front(), *file,
                     {"", "a lab's cluster file has no build", "", R"(use "build" in lab.json)"});
  }
  if (file->clients.count == 0)
    throw InputError(path, Problem{"", "a lab's cluster file has no job", "", R"(add "clients")"});
  if (!file->package_entries.empty()) {
    throw mistake_in(
        file->package_entries.front(), *file,
        {"", "a lab's cluster file has no packages", "", R"(use "packages" in lab.json)"});
  }
  check_placeholders(*file);
  Protocol protocol = cluster::protocol(layout_of(file, nullptr, {}));
  protocol.prepare = nullptr;  // it would refuse every scenario for lack of a launcher
  return {std::move(protocol), file->defaults};
}

Protocol bind_lab_cluster(const std::string& path, const LabBinding& how) {
  const auto file = std::make_shared<ClusterFile>(read_cluster_file(path, {}));
  ClusterFile others = *file;
  file->folder = how.servers_folder;
  others.folder = how.others_folder;
  // The user's PATH may lead to other programs than root's.
  const std::optional<programs::Account> user = how.confinement.user;
  for (const NodeCommand& each : all_commands(*file)) {
    const bool is_server = each.step.id.empty() && each.node.role != &file->clients;
    runner::run_as(user,
                   [&] { absolute_command(*each.command, is_server ? *file : others, each.node); });
  }
  const auto command = [file, user, of_servers = commands_of(*file),
                        of_others = commands_of(others)](const ProgramStart& start) {
    const std::optional<Node> node = find_node(*file, start.node);
    const bool is_server =
        node ? node->role != &file->clients : start.node.starts_with(kInitPrefix);
    programs::ProgramCommand out;
    runner::run_as(user, [&] { out = (is_server ? of_servers : of_others)(start); });
    return out;
  };
  const auto launcher = programs::make_cluster_launcher(command, file->hashes, {}, how.confinement);
  return cluster::protocol(layout_for_all_engines(file, how.wrap(launcher)));
}

void check_cluster(const std::string& path, const std::vector<std::string>& variables,
                   const Warn& warn) {
  ClusterFile file = read_cluster_file(path, variables, {}, warn);
  file.build_folder = "/(build)";
  check_placeholders(file);
  if (file.is_lone_command()) require_thread_faults(file);
  GoTest::of(file);
  if (!file.build_command.empty()) expand(file.build_command, file, {});
  const bool fetches = std::any_of(file.packages.begin(), file.packages.end(),
                                   [](const Package& each) { return !each.source.empty(); });
  Mistakes own, packaged;
  for (const NodeCommand& each : all_commands(file)) {
    const std::string name = expand(*each.command, file, each.node).front();
    const bool may_be_built = file.has_procfile_rules && !file.build_command.empty();
    if (may_be_built || name.starts_with(file.build_folder)) continue;
    const bool is_installed =
        name.find_first_of("/ ") == std::string::npos || name.starts_with("/usr/");
    (is_installed && !file.packages.empty() ? packaged : own).check([&] {
      absolute_command(*each.command, file, each.node);
    });
  }
  own.throw_if_any(file);
  try {
    if (!fetches) packaged.throw_if_any(file);
  } catch (const InputError& error) {
    warn({error.what()});
  }
}

std::string packet_data(const Payload& payload) {
  return payload.is<cluster::Frame>() ? payload.as<cluster::Frame>().packet.data : "";
}

}  // namespace ordain::clusters
