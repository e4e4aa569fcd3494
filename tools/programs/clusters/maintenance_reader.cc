#include "tools/programs/clusters/maintenance_reader.h"

#include <algorithm>
#include <csignal>

#include "sim/base/text.h"

namespace ordain::clusters {
namespace {

// A longer step could not finish in the time that the administrator has after healing.
constexpr Duration kLongestMaintenanceStep = seconds(30);

struct StopFields {
  Raw signal, statuses;
  Duration grace = cluster::StopPolicy{}.grace;
};

struct TaskFields {
  Raw command, steps, env, role, target, removes;
  Duration timeout = cluster::Procedure{}.timeout;
};

Table<TaskFields> task_table() {
  return Table<TaskFields>("admin task")
      .field("command", &TaskFields::command, "a list of the program and its arguments")
      .field("steps", &TaskFields::steps, R"(a list of commands, "stop", "wipe" and "start")")
      .field("env", &TaskFields::env, "environment variables by name")
      .field("role", &TaskFields::role, "the role of the task's targets")
      .field("target", &TaskFields::target, "the target for --faults")
      .field("removes", &TaskFields::removes, "whether the target leaves the cluster")
      .field("timeout", &TaskFields::timeout, "the time after which a command is killed")
      .at_least(milliseconds(1))
      .at_most(kLongestMaintenanceStep);
}

void check_fault_name(const std::string& name, const char* noun, const At& at, Reading& reading) {
  constexpr size_t kLongestName = 40;
  if (is_word(name, "_-.") && name.size() <= kLongestName && name != kInitialVersion) return;
  reading.problem(at, to_json(shortened(name, 60)) + " cannot name " + noun,
                  R"(use up to 40 lower-case letters, digits, _, - and ., but not "initial")");
}

void add_task_command(const At& at, AdminTask& task, Reading& reading) {
  Codec<CommandTemplate>::read(at, task.commands[task.procedure.steps.size()], {}, reading);
  task.procedure.steps.push_back(MaintenanceStep::run);
}

void read_task_steps(const Raw& field, AdminTask& task, Reading& reading) {
  const std::map<std::string, MaintenanceStep> steps{{"stop", MaintenanceStep::stop},
                                                     {"wipe", MaintenanceStep::wipe},
                                                     {"start", MaintenanceStep::start}};
  const char* order = R"(the order must be "stop", then perhaps "wipe", then "start")";
  const size_t problems = reading.count();
  bool is_stopped = false;
  for_each_element(field, reading, [&](const At& at) {
    if (!at.value.is(Value::Kind::string)) return add_task_command(at, task, reading);
    const std::string word = read_one_of(raw(at), keys_of(steps), reading);
    if (reading.count() > problems) return;
    if (is_stopped == (word == "stop")) {
      reading.problem(at, is_stopped ? "the target is already stopped" : "the target is running",
                      order);
    }
    is_stopped = word != "start";
    task.procedure.steps.push_back(steps.at(word));
  });
  if (reading.count() > problems) return;
  if (is_stopped) reading.problem(field.at(), "the task leaves its target stopped", order);
  if (task.procedure.steps.empty()) reading.expected(field.at(), "at least one step");
}

// Returns the target for --faults, or "".
std::string read_task_object(const At& at, const ClusterFile& file, AdminTask& task,
                             Reading& reading) {
  TaskFields fields;
  task_table().read(at, &fields, reading);
  if ((fields.command.value == nullptr) == (fields.steps.value == nullptr)) {
    reading.problem(at, R"(a task must have either "command" or "steps")");
  } else if (fields.command.value != nullptr) {
    add_task_command(fields.command.at(), task, reading);
  } else {
    read_task_steps(fields.steps, task, reading);
  }
  task.environment = read_environment(fields.env, reading);
  task.procedure.timeout = fields.timeout;
  if (fields.removes.value != nullptr)
    Codec<bool>::read(fields.removes.at(), task.procedure.removes.emplace(), {}, reading);
  std::vector<std::string> roles, targets{"any", "all", "leader", "follower"};
  for (const Role& role : file.servers) {
    if (role.has_faults) roles.push_back(role.name);
  }
  task.role = read_one_of(fields.role, roles, reading);
  for (const Role& role : file.servers) {
    for (uint32_t i = 1; task.applies_to(role) && i <= role.count; ++i) {
      targets.push_back(role.node_name(i));
    }
  }
  std::string target = read_one_of(fields.target, targets, reading);
  // After another problem, the facts may not have been read.
  if ((target == "leader" || target == "follower") && reading.count() == 0 &&
      file.defaults.declarations.at_pointer("/facts/elected") == nullptr) {
    reading.problem(fields.target.at(), "no fact says which server is the leader", "",
                    R"(add a pattern for "elected" to "facts")");
  }
  return target;
}

// The servers that faults may hit are the scenario's first nodes.
std::vector<NodeId> servers_where(const ClusterFile& file,
                                  const std::function<bool(const Role&)>& is_wanted) {
  std::vector<NodeId> out;
  uint32_t next = 0;
  for (const Role& role : file.servers) {
    for (uint32_t i = 0; role.has_faults && i < role.count; ++i, ++next) {
      if (is_wanted(role)) out.emplace_back(next);
    }
  }
  return out;
}

}  // namespace

void read_stop_policy(const Raw& field, Role& role, Reading& reading) {
  if (field.value == nullptr) return;
  StopFields fields;
  Table<StopFields>("stop")
      .field("signal", &StopFields::signal, "the signal that stops the server")
      .field("statuses", &StopFields::statuses, "further exit statuses of a clean stop")
      .field("grace", &StopFields::grace, "the time from the signal to the kill")
      .at_least(milliseconds(1))
      .at_most(kLongestMaintenanceStep)
      .read(field.at(), &fields, reading);
  role.stop.grace = fields.grace;
  const std::vector<int> allowed{SIGTERM, SIGINT, SIGQUIT, SIGHUP, SIGUSR1, SIGUSR2};
  if (const int signal = read_signal(fields.signal, allowed, reading); signal != 0) {
    role.stop.signal = signal;
    role.stop.signal_name = fields.signal.value->text;
  }
  role.stop.statuses = read_exit_statuses(fields.statuses, reading);
}

void read_versions(const Raw& field, Role& role, ClusterFile& file, Reading& reading) {
  if (field.value != nullptr && !role.has_faults) {
    reading.problem(field.at(), "no fault can upgrade this role", "", R"(remove "faults": false)");
  }
  for_each_member(field, reading, [&](const std::string& name, const At& at) {
    check_fault_name(name, "a version", at, reading);
    Invocation& version = role.versions[name];
    if (!at.value.is(Value::Kind::string)) {
      version = read_invocation(at, reading);
    } else if (!role.command.empty()) {
      version.command = role.command;
      version.command.front() = read_template(at, reading);
    }
    std::vector<std::string>& known = file.defaults.versions;
    if (std::find(known.begin(), known.end(), name) == known.end()) known.push_back(name);
  });
}

void read_admin_tasks(const Raw& field, ClusterFile& file, Reading& reading) {
  for_each_member(field, reading, [&](const std::string& name, const At& at) {
    check_fault_name(name, "a task", at, reading);
    AdminTask& task = file.admin.emplace_back();
    task.procedure.name = name;
    std::string target;
    if (at.value.is(Value::Kind::object)) {
      target = read_task_object(at, file, task, reading);
    } else {
      add_task_command(at, task, reading);
    }
    file.defaults.admin_tasks.push_back({name, target.empty() ? "any" : target});
  });
}

std::vector<cluster::Procedure> procedures_of(const ClusterFile& file) {
  const std::vector<NodeId> all = servers_where(file, [](const Role&) { return true; });
  const std::vector upgrade{MaintenanceStep::stop, MaintenanceStep::install,
                            MaintenanceStep::start};
  std::vector<cluster::Procedure> out{
      {MaintenanceKind::rolling_restart, "", {MaintenanceStep::stop, MaintenanceStep::start}, all},
      {MaintenanceKind::upgrade, std::string(kInitialVersion), upgrade, all}};
  for (const std::string& name : file.defaults.versions) {
    const auto has_version = [&](const Role& role) { return role.versions.contains(name); };
    out.push_back({MaintenanceKind::upgrade, name, upgrade, servers_where(file, has_version)});
  }
  for (const AdminTask& task : file.admin) {
    out.emplace_back(task.procedure).servers =
        servers_where(file, [&](const Role& role) { return task.applies_to(role); });
  }
  return out;
}

}  // namespace ordain::clusters
