#include "tools/clusters/role_reader.h"

#include <algorithm>
#include <filesystem>

#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "sim/scenario/json_reader.h"
#include "tools/clusters/object_reader.h"
#include "tools/files/read_file.h"

namespace ordain::clusters {
namespace {

constexpr uint32_t kHighestPort = 65535;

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
    for_each_element(at, reading,
                     [&](const At& line) { out.text += read_template(line, reading).text + '\n'; });
    return out;
  }
  if (!at.value.is(Value::Kind::object)) return read_template(at, reading);
  ObjectReader object(at, reading);
  object.required("from", "the path of a template",
                  [&](const At& path) { out = read_template_file(path, file, reading); });
  object.refuse_other_keys();
  return out;
}

bool stays_in_folder(const std::string& name) {
  constexpr size_t kLongestPath = 250;
  const std::filesystem::path path(name);
  return !name.empty() && name.size() <= kLongestPath && name.find('\0') == std::string::npos &&
         name.find("//") == std::string::npos && path.is_relative() &&
         std::none_of(path.begin(), path.end(),
                      [](const auto& part) { return part == ".." || part == "."; });
}

void read_files(const At& at, Role& role, ClusterFile& file, Reading& reading) {
  for_each_member(at, reading, [&](const std::string& path, const At& contents) {
    if (!stays_in_folder(path)) {
      reading.problem(contents, "the file must be in the node's folder",
                      R"(a relative path without "." and "..", such as "conf/db.conf")");
    }
    const auto is_below = [&](const Key& other) { return other.name.starts_with(path + '/'); };
    if (std::any_of(at.value.keys.begin(), at.value.keys.end(), is_below)) {
      reading.problem(contents, "this is both a file and a folder", "",
                      "end a folder's name with /");
    }
    role.files[path] = read_contents(contents, file, reading);
  });
}

// Reads the keys that servers and clients share.
void read_program(ObjectReader& object, Role& role, ClusterFile& file, Reading& reading) {
  object.optional(
      "count", [&](const At& at) { role.count = read_number(at, cluster::kMostHosts, reading); });
  object.required("command", "a list of the program and its arguments",
                  [&](const At& at) { role.command = read_command(at, reading); });
  object.optional("env", [&](const At& at) {
    for_each_member(at, reading, [&](const std::string& name, const At& value) {
      if (name.empty() || name.find_first_of(std::string_view("=\0", 2)) != std::string::npos) {
        reading.problem(value, to_json(name) + " cannot name a variable", "a name without =");
      }
      role.environment[name] = read_template(value, reading);
    });
  });
  object.optional("files", [&](const At& at) { read_files(at, role, file, reading); });
}

void read_readiness(const At& at, Role& role, Reading& reading) {
  role.ready_port = 0;
  ObjectReader object(at, reading);
  object.optional("port", [&](const At& port) {
    if (!port.value.is(Value::Kind::string) || role.ports.empty()) {
      role.ready_port = static_cast<uint16_t>(read_number(port, kHighestPort, reading));
    } else if (const std::string name = read_one_of(port, keys_of(role.ports), reading);
               !name.empty()) {
      role.ready_port = role.ports.at(name);
    }
  });
  object.optional("log", [&](const At& text) { role.ready_log = read_template(text, reading); });
  object.optional("command",
                  [&](const At& command) { role.ready_command = read_command(command, reading); });
  object.refuse_other_keys();
}

}  // namespace

Role read_role(const std::string& name, const At& at, ClusterFile& file, Reading& reading) {
  constexpr size_t kLongestRoleName = 40;
  if (!is_word(name, "-") || name.front() <= '9' || name.size() > kLongestRoleName || name == "c" ||
      (name.starts_with('c') && parse_u64(name.substr(1))) || name == "port" ||
      name == cluster::kSetupHost) {
    reading.problem(at, to_json(shortened(name, 60)) + " cannot name a role",
                    "a host name of lower-case letters, digits and -, but not c, port or setup");
  }
  Role role{name};
  ObjectReader object(at, reading);
  read_program(object, role, file, reading);
  object.optional("ports", [&](const At& ports) {
    if (!ports.value.is(Value::Kind::object)) {
      return reading.expected(ports, R"(port numbers by name, such as {"api": 7000})");
    }
    for_each_member(ports, reading, [&](const std::string& port, const At& number) {
      role.ports[port] = static_cast<uint16_t>(read_number(number, kHighestPort, reading));
      if (role.ready_port == 0) role.ready_port = role.ports[port];
    });
  });
  object.optional("ready", [&](const At& ready) { read_readiness(ready, role, reading); });
  object.optional("faults", [&](const At& faults) {
    if (!faults.value.is(Value::Kind::boolean)) reading.expected(faults, "true or false");
    role.has_faults = faults.value.flag;
  });
  object.refuse_other_keys();
  return role;
}

void read_clients(const At& at, ClusterFile& file, Reading& reading) {
  ObjectReader object(at, reading);
  read_program(object, file.clients, file, reading);
  object.refuse_other_keys();
}

}  // namespace ordain::clusters
