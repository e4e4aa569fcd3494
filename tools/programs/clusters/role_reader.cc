#include "tools/programs/clusters/role_reader.h"

#include <algorithm>
#include <filesystem>

#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "sim/program/limits_table.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/server_names.h"
#include "tools/files/read_file.h"
#include "tools/programs/clusters/codecs.h"
#include "tools/programs/clusters/log_patterns.h"
#include "tools/programs/clusters/maintenance_reader.h"
#include "tools/programs/clusters/restart_reader.h"

namespace ordain::clusters {
namespace {

struct ReadyFields {
  Raw port;
  Template log;
  CommandTemplate command;
};

struct RoleFields {
  uint32_t count = 1;
  CommandTemplate command, init;
  Raw user, first_args, stop, versions;
  Raw env, files, ports, forbidden_log;
  std::optional<ReadyFields> ready;
  bool faults = true;
  Raw restart;
  ProgramLimits limits;
};

struct FileFields {
  Raw from;
};

Table<RoleFields> clients_table() {
  return Table<RoleFields>("role")
      .field("count", &RoleFields::count, "the number of nodes")
      .at_least(1)
      .at_most(cluster::kMostHosts)
      .field("command", &RoleFields::command, "a list of the program and its arguments")
      .required()
      .field("user", &RoleFields::user, "the name of the user who runs the program")
      .field("env", &RoleFields::env, "environment variables by name")
      .object("limits", &RoleFields::limits, hosting::program_limits_table(),
              "how much a node may use")
      .field("files", &RoleFields::files, "the first contents of the node's folder, by path");
}

Table<RoleFields> role_table() {
  const auto ready =
      Table<ReadyFields>("ready")
          .field("port", &ReadyFields::port, "a TCP port that must accept connections")
          .field("log", &ReadyFields::log, "a text that a log line must contain")
          .field("command", &ReadyFields::command, "a command that must exit with 0")
          .share();
  return clients_table()
      .field("first_args", &RoleFields::first_args, "further arguments for a node's first start")
      .field("stop", &RoleFields::stop, "how maintenance faults stop the server")
      .field("versions", &RoleFields::versions, "the commands of other versions, by name")
      .field("init", &RoleFields::init,
             "a command that prepares a node's folder, once for all runs")
      .field("restart", &RoleFields::restart, "the ends after which a node is started again")
      .field("ports", &RoleFields::ports, "port numbers by name")
      .maybe_object("ready", &RoleFields::ready, ready, "when a node counts as ready")
      .field("forbidden_log", &RoleFields::forbidden_log, "texts that no log line may contain")
      .field("faults", &RoleFields::faults, "whether faults may hit the role");
}

std::string read_user(const At& at, Reading& reading) {
  constexpr size_t kLongestUserName = 32;
  const std::string& name = at.value.text;
  if (!is_word("a" + name, "_-") || name.empty() || name.front() <= '9' ||
      name.size() > kLongestUserName) {
    reading.expected(at, R"(a user's name, such as "postgres")");
  }
  return name == "root" ? "" : name;
}

uint16_t read_port(const At& at, Reading& reading) {
  uint16_t port = 1;
  Codec<uint16_t>::read(at, port, {1, std::nullopt}, reading);
  return port;
}

Template read_template_file(const At& at, ClusterFile& file, Reading& reading) {
  Template out = read_template(at, reading);
  const std::string path = (std::filesystem::path(file.folder) / out.text).string();
  try {
    out.text = read_file(path, kMaxFileBytes);
    file.hashes[path] = hex64(hash_of(out.text));
  } catch (const InputError& error) {
    const Problem& why = error.problems().front();
    reading.problem(at, path + ": " + why.message, why.allowed, why.suggestion);
  }
  return out;
}

Template read_contents(const At& at, ClusterFile& file, Reading& reading) {
  Template out{"", at.value.place, at.pointer()};
  if (at.value.is(Value::Kind::array)) {
    for_each_element(raw(at), reading,
                     [&](const At& line) { out.text += read_template(line, reading).text + '\n'; });
    return out;
  }
  if (!at.value.is(Value::Kind::object)) return read_template(at, reading);
  FileFields fields;
  Table<FileFields>("file")
      .field("from", &FileFields::from, "the path of a template")
      .required()
      .read(at, &fields, reading);
  return fields.from.value == nullptr ? out : read_template_file(fields.from.at(), file, reading);
}

bool stays_in_folder(const std::string& name) {
  constexpr size_t kLongestPath = 250;
  const std::filesystem::path path(name);
  return !name.empty() && name.size() <= kLongestPath && name.find('\0') == std::string::npos &&
         name.find("//") == std::string::npos && path.is_relative() &&
         std::none_of(path.begin(), path.end(),
                      [](const auto& part) { return part == ".." || part == "."; });
}

void read_files(const Raw& files, Role& role, ClusterFile& file, Reading& reading) {
  for_each_member(files, reading, [&](const std::string& path, const At& contents) {
    if (!stays_in_folder(path)) {
      reading.problem(contents, "the file must be in the node's folder",
                      R"(a relative path without "." and "..", such as "conf/db.conf")");
    }
    const auto is_below = [&](const Key& other) { return other.name.starts_with(path + '/'); };
    if (std::any_of(files.value->keys.begin(), files.value->keys.end(), is_below)) {
      reading.problem(contents, "this is both a file and a folder", "",
                      "end a folder's name with /");
    }
    role.files[path] = read_contents(contents, file, reading);
  });
}

void read_ports(const RoleFields& fields, Role& role, Reading& reading) {
  if (fields.ports.value != nullptr && !fields.ports.value->is(Value::Kind::object)) {
    return reading.expected(fields.ports.at(), R"(port numbers by name, such as {"api": 7000})");
  }
  for_each_member(fields.ports, reading, [&](const std::string& port, const At& number) {
    role.ports[port] = read_port(number, reading);
    if (role.ready_port == 0 && !fields.ready) role.ready_port = role.ports[port];
  });
}

void read_readiness(const ReadyFields& ready, Role& role, Reading& reading) {
  role.ready_log = ready.log;
  role.ready_command = ready.command;
  if (ready.port.value == nullptr) return;
  if (!ready.port.value->is(Value::Kind::string) || role.ports.empty()) {
    role.ready_port = read_port(ready.port.at(), reading);
  } else if (const std::string name = read_one_of(ready.port, keys_of(role.ports), reading);
             !name.empty()) {
    role.ready_port = role.ports.at(name);
  }
}

void read_program(const Table<RoleFields>& table, const At& at, Role& role, ClusterFile& file,
                  Reading& reading) {
  RoleFields fields;
  fields.limits = file.limits;
  table.read(at, &fields, reading);
  if (at.value.find("args") != nullptr || at.value.find("arguments") != nullptr) {
    reading.problem(at, "arguments have no key of their own", "",
                    R"(add the arguments to the list "command")");
  }
  role.count = fields.count;
  role.command = fields.command;
  role.limits = fields.limits;
  role.init = fields.init;
  role.has_faults = fields.faults;
  role.environment = read_environment(fields.env, reading);
  if (fields.user.value != nullptr) role.user = read_user(fields.user.at(), reading);
  for_each_element(fields.first_args, reading, [&](const At& word) {
    role.first_args.push_back(read_template(word, reading));
  });
  role.restart = read_restart_policy(fields.restart, reading);
  read_stop_policy(fields.stop, role, reading);
  read_versions(fields.versions, role, file, reading);
  read_files(fields.files, role, file, reading);
  read_ports(fields, role, reading);
  for_each_element(fields.forbidden_log, reading, [&](const At& entry) {
    if (entry.value.is(Value::Kind::object)) return read_forbidden_pattern(entry, role, reading);
    const std::string& text = role.forbidden_log.emplace_back(entry.value.text);
    if (!entry.value.is(Value::Kind::string) || text.empty() || text.find('\n') != text.npos) {
      reading.expected(entry, R"(a part of one line, such as "PANIC")");
    }
  });
  if (fields.ready) read_readiness(*fields.ready, role, reading);
}

// Returns whether the role's nodes would be taken for clients, a placeholder or the set-up's host.
bool is_taken_name(const std::string& name, bool is_numbered) {
  return (name == "c" && is_numbered) || (name.starts_with('c') && parse_u64(name.substr(1))) ||
         name == "port" || name == cluster::kSetupHost;
}

// Other tools accept nearly any name for a line, so one that cannot be a host's is adapted.
void name_as_in_procfile(Role& role) {
  constexpr size_t kLongestName = 60;  // with a node's number, it fits into a host name
  std::string& name = role.name;
  std::replace(name.begin(), name.end(), '.', '-');
  if (is_taken_name(name, role.count > 1) || parse_u64(name)) name = "server-" + name;
  name.resize(std::min(name.size(), kLongestName));
  role.is_numbered = role.count > 1 || !problem_with_names({name}, {}).empty();
}

}  // namespace

Role read_role(const std::string& name, const At& at, ClusterFile& file, Reading& reading) {
  constexpr size_t kLongestRoleName = 40;
  const std::string refusal = to_json(shortened(name, 60)) + " cannot name a role";
  if (!file.has_procfile_rules && (!is_word(name, "-") || name.front() <= '9' ||
                                   name.size() > kLongestRoleName || is_taken_name(name, true))) {
    reading.problem(at, refusal,
                    "up to 40 lower-case letters, digits and -, with a letter first, but not port, "
                    "setup, c or a client's name");
  }
  Role role{name};
  read_program(role_table(), at, role, file, reading);
  if (!file.has_procfile_rules) return role;
  name_as_in_procfile(role);
  if (name.empty() || !problem_with_names({role.node_name(1)}, {}).empty())
    reading.problem(at, refusal, "letters, digits, _, - and .");
  return role;
}

void read_clients(const At& at, ClusterFile& file, Reading& reading) {
  read_program(clients_table(), at, file.clients, file, reading);
}

}  // namespace ordain::clusters
