#include "tools/clusters/cluster_file.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "sim/check/import/edn.h"
#include "sim/check/model/model.h"
#include "sim/check/verdict/check_judgement.h"
#include "sim/check/workload/workload.h"
#include "sim/scenario/json_reader.h"
#include "tools/clusters/object_reader.h"
#include "tools/clusters/role_reader.h"
#include "tools/files/read_file.h"
#include "tools/programs/nemesis.h"

namespace ordain::clusters {
namespace {

class FileReader {
 public:
  explicit FileReader(ClusterFile& out) : out_(out) {}

  void read(const At& root) {
    ObjectReader top(root, reading_);
    top.optional("$schema", [](const At&) {});
    top.optional("name", [&](const At& at) { read_name(at); });
    top.optional("about", [&](const At& at) { out_.defaults.about = read_text(at, reading_); });
    top.required("servers", R"(the roles, such as {"db": {"count": 3, "command": ["mydb"]}})",
                 [&](const At& at) { read_servers(at); });
    top.required("clients", R"(such as {"count": 3, "command": ["./client.py"]})",
                 [&](const At& at) { read_clients(at, out_, reading_); });
    top.optional("setup", [&](const At& at) {
      for_each_element(at, reading_,
                       [&](const At& one) { out_.setup.push_back(read_command(one, reading_)); });
    });
    top.optional("check", [&](const At& at) { read_check(at); });
    top.optional("variables", [&](const At& at) { read_variables(at); });
    top.optional("build", [&](const At& at) { read_build(at); });
    top.optional("packages", [&](const At& at) { read_packages(at); });
    read_defaults(top);
    top.refuse_other_keys();
    if (!reading_.clean()) throw InputError(out_.path, reading_.problems());
  }

  void assign(const std::string& assignment) {
    const size_t equals = assignment.find('=');
    const std::string name = assignment.substr(0, equals);
    const auto refuse = [&](const std::string& message, const std::string& word,
                            const std::vector<std::string>& known) {
      throw InputError("--var " + assignment,
                       Problem{"", message, known.empty() ? "" : "one of: " + join(known, ", "),
                               did_you_mean(word, known)});
    };
    if (equals == std::string::npos) refuse("expected NAME=VALUE", "", {});
    if (!out_.variables.contains(name)) {
      refuse(out_.path + " has no variable " + to_json(name), name, keys_of(out_.variables));
    }
    const std::string value = assignment.substr(equals + 1);
    const std::vector<std::string>& allowed = choices_[name];
    if (!allowed.empty() && std::count(allowed.begin(), allowed.end(), value) == 0) {
      refuse(to_json(value) + " is not allowed", value, allowed);
    }
    out_.variables[name] = value;
  }

 private:
  void read_name(const At& at) {
    const std::string name = read_text(at, reading_);
    const auto is_control = [](char c) { return static_cast<unsigned char>(c) < ' ' || c == 0x7F; };
    if (name.empty() || std::any_of(name.begin(), name.end(), is_control)) {
      return reading_.expected(at, "a name on one line");
    }
    out_.defaults.name = name;
  }

  void read_servers(const At& at) {
    std::set<std::string> names;
    uint32_t address = cluster::kFirstServerAddress;
    const size_t problems = reading_.count();
    for_each_member(at, reading_, [&](const std::string& name, const At& member) {
      Role& role = out_.servers.emplace_back(read_role(name, member, out_, reading_));
      role.first_address = std::exchange(address, address + role.count);
      out_.defaults.servers += role.has_faults ? role.count : 0;
      for (uint32_t i = 1; i <= role.count; ++i) {
        if (names.insert(role.node_name(i)).second) continue;
        reading_.problem(member, "two nodes are named " + role.node_name(i), "", "rename a role");
      }
    });
    if (names.size() > cluster::kMostHosts) {
      reading_.problem(at, "there are " + std::to_string(names.size()) + " servers",
                       "at most " + std::to_string(cluster::kMostHosts));
    }
    if (out_.defaults.servers > 0 || reading_.count() > problems) return;
    reading_.problem(at, "there is no role that faults may hit", "",
                     R"(add a role without "faults": false)");
  }

  void read_check(const At& at) {
    std::vector<std::string> models = check::model_names();
    for (const std::string& name : check::workload::workload_names()) {
      if (std::count(models.begin(), models.end(), name) == 0) models.push_back(name);
    }
    ObjectReader object(at, reading_);
    object.optional("model", [&](const At& member) {
      const std::string& name = member.value.text;
      if (name == "list-append" || name == "rw-register" || name == "txn") {
        return reading_.problem(member, "transactions need no model", "",
                                R"(name an isolation level: "property": "serializable")");
      }
      out_.check.model = read_one_of(member, models, reading_);
    });
    object.optional("property", [&](const At& member) {
      out_.check.property = read_one_of(member, check::verdict::property_names(), reading_);
    });
    object.optional("initial", [&](const At& member) {
      const std::string list = "[" + write_value_inline(member.value) + "]";
      check::FormReader reader(list, out_.path, check::FormReader::Dialect::Json);
      out_.check.initial = reader.next().value_or(check::Form{}).value;
    });
    object.refuse_other_keys();
  }

  void read_variables(const At& at) {
    const std::vector<std::string> taken{"name", "index",  "address", "dir", "build", "port",
                                         "each", "others", "if",      "end", "unless"};
    for_each_member(at, reading_, [&](const std::string& name, const At& member) {
      if (!is_word(name, "_-") || std::count(taken.begin(), taken.end(), name) > 0) {
        reading_.problem(member, to_json(name) + " cannot name a variable",
                         "lower-case letters, digits, _ and -, but none of: " + join(taken, ", "));
      }
      if (!member.value.is(Value::Kind::array)) {
        out_.variables[name] = read_template(member, reading_).text;
        return;
      }
      if (member.value.items.empty()) return reading_.expected(member, "at least one value");
      for_each_element(member, reading_, [&](const At& choice) {
        choices_[name].push_back(read_template(choice, reading_).text);
      });
      out_.variables[name] = choices_[name].front();
    });
  }

  void read_build(const At& at) {
    ObjectReader object(at, reading_);
    object.required("command", R"(such as ["g++", "{{dir}}/server.cc", "-o", "server"])",
                    [&](const At& member) { out_.build_command = read_command(member, reading_); });
    object.optional("inputs", [&](const At& member) {
      for_each_element(member, reading_, [&](const At& input) {
        out_.build_inputs.push_back(read_template(input, reading_));
      });
    });
    object.refuse_other_keys();
  }

  void read_packages(const At& at) {
    for_each_element(at, reading_, [&](const At& element) {
      if (!is_word(element.value.text, "+-."))
        reading_.expected(element, "a Debian package's name");
      out_.packages.push_back(element.value.text);
    });
  }

  void read_defaults(ObjectReader& top) {
    programs::ClusterDefaults& defaults = out_.defaults;
    const auto duration = [&](const char* key, Duration& target, Duration least) {
      top.optional(key, [&](const At& at) { read_duration(at, least, target, reading_); });
    };
    duration("startup", defaults.startup, {});
    duration("time_limit", defaults.time_limit, milliseconds(1));
    duration("recovery", defaults.recovery, {});
    duration("nemesis_interval", defaults.nemesis_interval, milliseconds(1));
    duration("latency", defaults.latency, {});
    top.optional("nemesis", [&](const At& at) {
      for_each_element(at, reading_, [&](const At& fault) {
        defaults.nemesis.push_back(read_one_of(fault, programs::nemesis_names(), reading_));
      });
    });
    defaults.clients = out_.clients.count;
  }

  ClusterFile& out_;
  Reading reading_;
  std::map<std::string, std::vector<std::string>> choices_;  // by variable; empty: any value
};

}  // namespace

ClusterFile read_cluster_file(const std::string& path,
                              const std::vector<std::string>& assignments) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  if (fs::is_directory(path, ignored) && fs::exists(fs::path(path) / "cluster.json", ignored)) {
    return read_cluster_file((fs::path(path) / "cluster.json").string(), assignments);
  }
  const std::string text = read_text_file(path, kMaxFileBytes);
  const Value tree = read_json(text, path);
  if (tree.find("protocol") != nullptr) {
    throw InputError(path, Problem{"", "this is a scenario, and not a cluster file", "",
                                   "name the file that has the servers' commands"});
  }
  const fs::path folder = fs::weakly_canonical(
      is_stream(path) ? fs::current_path() : fs::absolute(path).parent_path(), ignored);
  ClusterFile out{path, folder.string()};
  if (folder.has_filename()) out.defaults.name = folder.filename().string();
  FileReader reader(out);
  reader.read(At{tree});
  for (const std::string& assignment : assignments) reader.assign(assignment);
  out.hashes["the cluster file"] = hex64(hash_of(text));
  out.hashes["the values of --var"] = hex64(hash_of(out.variables));
  return out;
}

}  // namespace ordain::clusters
