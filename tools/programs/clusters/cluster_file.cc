#include "tools/programs/clusters/cluster_file.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include "sim/base/hash.h"
#include "sim/base/quirks/projects.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/check/import/edn.h"
#include "sim/check/model/model.h"
#include "sim/check/verdict/check_judgement.h"
#include "sim/check/verdict/no_model.h"
#include "sim/check/workload/workload.h"
#include "sim/program/limits_table.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/scenario.h"
#include "tools/files/procfile_name.h"
#include "tools/files/read_file.h"
#include "tools/files/saved_hashes.h"
#include "tools/files/variables.h"
#include "tools/programs/clusters/builds/packages.h"
#include "tools/programs/clusters/codecs.h"
#include "tools/programs/clusters/fixed_paths.h"
#include "tools/programs/clusters/log_patterns.h"
#include "tools/programs/clusters/lone_command.h"
#include "tools/programs/clusters/maintenance_reader.h"
#include "tools/programs/clusters/procfile.h"
#include "tools/programs/clusters/role_reader.h"
#include "tools/programs/nemesis.h"

namespace ordain::clusters {
namespace {

struct CheckFields {
  Raw model, property, initial, initial_by_key, responses;
  bool negative_balances = false;
  CommandTemplate command;
};

struct BuildFields {
  CommandTemplate command;
  Raw inputs;
};

struct TopFields : programs::ClusterDefaults {
  Raw schema, title, roles, client_role, variables, packages, faults;
  Raw procfile, setup, admin;
  CheckFields check;
  BuildFields build;
  Raw facts, invariants;
  Duration recovery_deadline{};
  Raw known_failures;
  std::vector<std::string> output;
  bool ordered = false, shared_machine = false;
  // A real server may compute for seconds, and its endless loops are too rare to cost much.
  ProgramLimits limits{.cpu_between_calls = 10 * ProgramLimits::kSecond};
};

std::shared_ptr<const Table<CheckFields>> check_table() {
  return Table<CheckFields>("check")
      .field("model", &CheckFields::model, "the data type or workload")
      .field("property", &CheckFields::property, "the consistency model")
      .field("initial", &CheckFields::initial, "the initial state of every object")
      .field("initial_by_key", &CheckFields::initial_by_key, "initial states by key")
      .field("responses", &CheckFields::responses, "the meaning of the results of updates")
      .field("negative_balances", &CheckFields::negative_balances,
             "whether a bank allows overdrafts")
      .field("command", &CheckFields::command, "a command that checks history.json")
      .share();
}

Table<TopFields> cluster_table() {
  const auto build = Table<BuildFields>("build")
                         .field("command", &BuildFields::command,
                                R"(such as ["g++", "{{dir}}/server.cc", "-o", "server"])")
                         .required()
                         .field("inputs", &BuildFields::inputs, "the files that the command reads")
                         .share();
  Table<TopFields> out("cluster file");
  out.field("$schema", &TopFields::schema, "ignored")
      .field("name", &TopFields::title, "the test's name")
      .field("about", &TopFields::about, "the test's description")
      .field("procfile", &TopFields::procfile,
             "a Procfile with the commands, or true for its rules alone")
      .field("servers", &TopFields::roles,
             R"(the roles, such as {"db": {"count": 3, "command": ["mydb"]}})")
      .required()
      .field("clients", &TopFields::client_role,
             R"(such as {"count": 3, "command": ["./client.py"]})")
      .field("output", &TopFields::output, R"(the files with a job's result, such as ["out-*"])")
      .field("ordered", &TopFields::ordered, "whether the order of lines in that result matters")
      .field("shared_machine", &TopFields::shared_machine,
             "whether a job and its workers run on one machine")
      .field("setup", &TopFields::setup, "commands that run once the servers are ready")
      .field("admin", &TopFields::admin, "tasks by name, which faults run")
      .object("check", &TopFields::check, check_table(), "how the history is checked")
      .field("facts", &TopFields::facts,
             R"(patterns for log lines, such as {"elected": "is leader"})")
      .field("invariants", &TopFields::invariants, "the invariants on those facts, by name")
      .field("known_failures", &TopFields::known_failures,
             "parts of the messages of failures that are only counted")
      .field("variables", &TopFields::variables, "placeholders that --var overrides")
      .object("build", &TopFields::build, build, "how the programs are built")
      .field("packages", &TopFields::packages, "the packages that provide the commands")
      .object("limits", &TopFields::limits, hosting::program_limits_table(),
              "how much each command may use")
      .field("file_system", &TopFields::file_system, "which states a power loss can leave")
      .field("nemesis", &TopFields::faults, "the kinds of faults");
  const auto duration = [&](const char* key, Duration TopFields::*member, Duration least,
                            const char* about) {
    out.field(key, member, about).at_least(least).at_most(kMaxDuration / 2);
  };
  duration("startup", &TopFields::startup, {}, "the earliest time at which the faults begin");
  duration("time_limit", &TopFields::time_limit, milliseconds(1), "how long the faults go on");
  duration("recovery", &TopFields::recovery, {}, "the time from healing to the final reads");
  duration("recovery_deadline", &TopFields::recovery_deadline, milliseconds(1),
           "the time from healing within which operations must succeed again");
  duration("nemesis_interval", &TopFields::nemesis_interval, milliseconds(1),
           "the time scale of the faults");
  duration("latency", &TopFields::latency, {}, "the mean delay of a packet");
  return out;
}

class FileReader {
 public:
  explicit FileReader(ClusterFile& out) : out_(out) {}

  void read(const At& root) {
    TopFields top;
    top.name = out_.defaults.name;
    has_job_ =
        root.value.find("clients") == nullptr && root.value.at_pointer("/servers/job") != nullptr;
    Table<TopFields> table = cluster_table();
    if (!has_job_) table.require("clients");
    table.read(root, &top, reading_);
    out_.defaults = static_cast<const programs::ClusterDefaults&>(top);
    for_each_element(top.setup, reading_,
                     [&](const At& at) { out_.setup.push_back(read_invocation(at, reading_)); });
    out_.limits = top.limits;
    out_.build_command = top.build.command;
    if (top.procfile.value != nullptr) read_procfile_key(top.procfile.at());
    if (top.title.value != nullptr) read_name(top.title.at());
    if (top.roles.value != nullptr) read_servers(top.roles.at());
    if (top.client_role.value != nullptr) read_clients(top.client_role.at(), out_, reading_);
    read_job(root, top);
    out_.defaults.clients = out_.clients.count;
    read_log_facts(top.facts, top.invariants, out_, reading_);
    read_admin_tasks(top.admin, out_, reading_);
    read_check(top.check);
    set_recovery_deadline(top.recovery_deadline);
    read_variables(top.variables);
    read_lists(top);
    if (const std::string why = obstacle_to_shared_machine(out_);
        out_.shares_machine == true && !why.empty())
      reading_.problem(root, "the lines cannot share a machine, because " + why, "",
                       R"(remove "shared_machine")");
    if (!reading_.clean()) throw InputError(out_.path, reading_.problems());
  }

  void assign(const std::string& variable) {
    const std::string name = NameAndValue(variable).name;
    const bool is_name = name != variable || is_word(name, "_-");
    const std::string shown = is_name ? name : name_for_error(name);
    const auto refuse = [&](const std::string& message, const std::string& word,
                            const std::vector<std::string>& known) {
      throw InputError("--var " + shown,
                       Problem{"", message, known.empty() ? "" : "one of: " + join(known, ", "),
                               did_you_mean(word, known)});
    };
    if (!out_.variables.contains(name)) {
      refuse(out_.path + " has no variable " + to_json(shown), name, keys_of(out_.variables));
    }
    const std::string value = assignment_of("--var", variable).substr(name.size() + 1);
    const std::vector<std::string>& allowed = out_.choices[name];
    if (!allowed.empty() && std::count(allowed.begin(), allowed.end(), value) == 0) {
      refuse(to_json(value) + " is not allowed", value, allowed);
    }
    out_.variables[name] = value;
  }

 private:
  void read_procfile_key(const At& at) {
    out_.has_procfile_rules = at.value.flag || at.value.is(Value::Kind::string);
    if (out_.has_procfile_rules || at.value.is(Value::Kind::boolean)) return;
    reading_.expected(at, R"(a file's name, such as "Procfile", or true)");
  }

  // Few coordinators survive their own crash, so faults spare the job unless it is the only node.
  void make_job(Role& role, const At& at) {
    role.is_job = true;
    if (at.value.find("faults") == nullptr) role.has_faults = at.parent->value.keys.size() == 1;
    if (role.count > 1) reading_.problem(at, "a job runs on one node", "", R"(remove "count")");
  }

  // A job must survive the crash of a worker, but not its own.
  void choose_job_faults(const At& root) {
    std::vector<std::string>& words = out_.defaults.nemesis;
    if (root.value.find("nemesis") == nullptr) words = {"auto"};
    const auto has = [&](const char* word) {
      return std::find(words.begin(), words.end(), word) != words.end();
    };
    const auto is_spared = [](const Role& role) { return role.is_job && !role.has_faults; };
    if (has("auto") && !has("process-kill") &&
        std::any_of(out_.servers.begin(), out_.servers.end(), is_spared))
      words.emplace_back("process-kill");
  }

  void read_job(const At& root, const TopFields& top) {
    if (!has_job_) {
      if (top.output.empty() && root.value.find("ordered") == nullptr &&
          root.value.find("shared_machine") == nullptr)
        return;
      return reading_.problem(root, R"("output", "ordered" and "shared_machine" need a job)", "",
                              "name a line or role job, and remove the clients");
    }
    for (const char* key : {"check", "recovery_deadline", "known_failures"}) {
      if (root.value.find(key) == nullptr) continue;
      reading_.problem(root, '"' + std::string(key) + "\" does not apply to a job", "",
                       "remove it");
    }
    out_.job_output = top.output;
    if (root.value.find("ordered") != nullptr) out_.is_job_output_ordered = top.ordered;
    if (root.value.find("shared_machine") != nullptr) out_.shares_machine = top.shared_machine;
    out_.clients.count = 0;
    if (out_.servers.size() == 1 && top.output.empty() && out_.may_be_lone_command)
      return make_lone_command(out_, root.value.find("time_limit") != nullptr);
    choose_job_faults(root);
    out_.defaults.job = programs::ClusterDefaults::Job::testable;
    if (root.value.find("recovery") == nullptr) out_.defaults.recovery = seconds(120);
  }

  void read_name(const At& at) {
    const std::string name = at.value.is(Value::Kind::string) ? at.value.text : "";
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
    for_each_member(raw(at), reading_, [&](const std::string& name, const At& member) {
      Role& role = out_.servers.emplace_back(read_role(name, member, out_, reading_));
      if (has_job_ && name == "job") make_job(role, member);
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

  // The clients must go on beyond the deadline to show that it is missed.
  void set_recovery_deadline(Duration deadline) {
    out_.recovery_deadline = deadline;
    if (deadline.ns == 0) return;
    out_.defaults.recovery = std::max(out_.defaults.recovery, deadline + seconds(1));
  }

  void read_check(const CheckFields& fields) {
    std::vector<std::string> models = check::model_names();
    for (const std::string& name : check::workload::workload_names()) {
      if (std::count(models.begin(), models.end(), name) == 0) models.push_back(name);
    }
    models.emplace_back(check::verdict::kNoModel);
    cluster::HistoryCheck& how = out_.check;
    const std::string model = fields.model.value != nullptr ? fields.model.value->text : "";
    if (model == "list-append" || model == "rw-register" || model == "txn") {
      reading_.problem(fields.model.at(), "transactions need no model", "",
                       R"(name an isolation level: "property": "serializable")");
    } else {
      how.model = read_one_of(fields.model, models, reading_);
    }
    how.property = read_one_of(fields.property, check::verdict::property_names(), reading_);
    if (how.model == check::verdict::kNoModel && !how.property.empty()) {
      reading_.problem(fields.property.at(), "a property needs a model", "",
                       R"(remove this key, or "model": "none")");
    }
    out_.check_command = fields.command;
    if (!fields.command.empty() && how.model.empty() && how.property.empty())
      how.model = check::verdict::kNoModel;
    how.responses = read_one_of(fields.responses, {"ignored", "after", "before"}, reading_);
    how.negative_balances = fields.negative_balances;
    if (fields.initial.value != nullptr) how.initial = state_of(*fields.initial.value);
    if (fields.initial_by_key.value == nullptr) return;
    how.initial_by_key = state_of(*fields.initial_by_key.value);
    if (how.initial_by_key.is_map()) return;
    reading_.expected(fields.initial_by_key.at(), R"(initial states by key, such as {"x": 1})");
  }

  check::Value state_of(const Value& json) const {
    const std::string list = "[" + write_value_inline(json) + "]";
    check::FormReader reader(list, out_.path, check::FormReader::Dialect::Json);
    return reader.next().value_or(check::Form{}).value;
  }

  void read_variables(const Raw& variables) {
    const std::vector<std::string> taken{"name", "index",  "address", "dir", "build", "port",
                                         "each", "others", "if",      "end", "unless"};
    for_each_member(variables, reading_, [&](const std::string& name, const At& member) {
      if (!is_word(name, "_-") || std::count(taken.begin(), taken.end(), name) > 0) {
        reading_.problem(member, to_json(name) + " cannot name a variable",
                         "lower-case letters, digits, _ and -, but none of: " + join(taken, ", "));
      }
      if (!member.value.is(Value::Kind::array)) {
        out_.variables[name] = read_template(member, reading_).text;
        return;
      }
      if (member.value.items.empty()) return reading_.expected(member, "at least one value");
      for_each_element(raw(member), reading_, [&](const At& choice) {
        out_.choices[name].push_back(read_template(choice, reading_).text);
      });
      out_.variables[name] = out_.choices[name].front();
    });
  }

  void read_lists(const TopFields& top) {
    for_each_element(top.build.inputs, reading_, [&](const At& input) {
      out_.build_inputs.push_back(read_template(input, reading_));
    });
    for_each_element(top.known_failures, reading_, [&](const At& entry) {
      const std::string& text = out_.known_failures.emplace_back(entry.value.text);
      if (!entry.value.is(Value::Kind::string) || text.empty() || text.find('\n') != text.npos) {
        reading_.expected(entry, R"(a part of a failure's message, such as "write failed")");
      }
    });
    for_each_element(top.packages, reading_, [&](const At& name) {
      out_.package_entries.push_back(read_template(name, reading_));
    });
    for_each_element(top.faults, reading_, [&](const At& fault) {
      if (!fault.value.is(Value::Kind::string)) return reading_.expected(fault, "a fault's name");
      const std::string& word = out_.defaults.nemesis.emplace_back(fault.value.text);
      const auto problem = fault_word_problem(word, TestSubject::cluster,
                                              programs::defined_fault_words(out_.defaults));
      if (problem) reading_.problem(fault, problem->message, problem->allowed, problem->suggestion);
    });
  }

  ClusterFile& out_;
  Reading reading_;
  bool has_job_ = false;
};

Value tree_of_file(const std::string& text, ClusterFile& file) {
  return is_procfile(file.path) ? translate_procfile(text, file)
                                : with_named_procfile(read_json(text, file.path), file);
}

std::shared_ptr<const ClusterFile> read_as_engine_0_11(const std::string& text, const Value& tree,
                                                       const ClusterFile& file) try {
  const auto out = std::make_shared<ClusterFile>(ClusterFile{file.path, file.folder});
  out->is_of_engine_0_11 = true;
  out->may_be_lone_command = file.may_be_lone_command;
  const Value old_tree = tree_of_file(text, *out);
  if (write_value_inline(old_tree) == write_value_inline(tree)) return nullptr;
  FileReader(*out).read(At{old_tree});
  return out;
} catch (const InputError&) {
  return nullptr;  // that engine has saved no run of this file
}

}  // namespace

std::string obstacle_to_shared_machine(const ClusterFile& file) {
  if (!file.has_procfile_rules) return R"(the file has no "procfile")";
  if (!file.admin.empty()) return R"(the file has "admin")";
  for (const Role& role : file.servers) {
    if (role.is_job && role.has_faults) return "faults hit the job itself";
    const bool has_ready =
        role.ready_port != 0 || !role.ready_log.text.empty() || !role.ready_command.empty();
    const bool has_log_rules = !role.patterns.empty() || !role.forbidden_log.empty();
    const bool has_own_start = !role.files.empty() || !role.init.empty() || !role.user.empty() ||
                               !role.first_args.empty() || !role.versions.empty();
    if (!role.is_job && (has_ready || has_log_rules || has_own_start))
      return role.name + R"( has settings other than "command", "env", "count" and "faults")";
  }
  return "";
}

ClusterFile read_cluster_file(const std::string& path, const std::vector<std::string>& assignments,
                              EngineRules rules, const Warn& warn) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  if (fs::is_directory(path, ignored)) {
    for (const char* name : {"cluster.json", "Procfile"}) {
      const fs::path inside = fs::path(path) / name;
      if (fs::exists(inside, ignored))
        return read_cluster_file(inside.string(), assignments, rules, warn);
    }
    throw InputError(
        path, Problem{"", "this folder has no cluster.json or Procfile", "",
                      "name a cluster file, or create one with `ordain new NAME --cluster`"});
  }
  const std::string text = read_text_file(path, kMaxFileBytes);
  const fs::path folder = fs::weakly_canonical(
      is_stream(path) ? fs::current_path() : fs::absolute(path).parent_path(), ignored);
  ClusterFile out{path, folder.string()};
  out.warn = warn;
  out.may_be_lone_command = !rules.has(quirk::lone_job_is_batch_job);
  if (folder.has_filename()) out.defaults.name = folder.filename().string();
  const Value tree = tree_of_file(text, out);
  if (tree.find("protocol") != nullptr) {
    throw InputError(path, Problem{"", "this is a scenario, and not a cluster file", "",
                                   "name the file that has the servers' commands"});
  }
  FileReader reader(out);
  reader.read(At{tree});
  const std::map<std::string, std::string> defaults = out.variables;
  for (const std::string& assignment : assignments) reader.assign(assignment);
  resolve_packages(out);
  if (out.has_procfile_rules) out.of_engine_0_11 = read_as_engine_0_11(text, tree, out);
  out.hashes["the cluster file"] = hex64(hash_of(text));
  const ProgramSelection known = selection_of(out);
  for (const auto& [name, value] : out.variables) {
    if (value != defaults.at(name) && !known.variables.contains(name))
      out.secrets.push_back(name + '=' + value);
  }
  out.hashes["the values of --var"] = hex64(hash_of(without_secrets(out).variables));
  out.unkeyed_hashes["the values of --var"] = hex64(hash_of(out.variables));
  add_variable_hashes(out.hashes, out.secrets);
  return out;
}

ClusterFile file_of_command(const std::vector<std::string>& words,
                            const std::vector<std::string>& variables, const Warn& warn) {
  std::error_code error;
  const std::filesystem::path folder = std::filesystem::current_path(error);
  if (error) {
    throw InputError("", Problem{"", "the working directory cannot be read: " + error.message(), "",
                                 "change to the folder of the test"});
  }
  ClusterFile out{"the command", folder.string()};
  out.warn = warn;
  out.is_typed_command = true;
  if (folder.has_filename()) out.defaults.name = folder.filename().string();
  std::vector<std::string> all = variables;
  all.insert(all.end(), words.begin(), words.end());
  const Value tree = translate_command(words, variables, out);
  FileReader(out).read(At{tree});
  out.unkeyed_hashes["the command or --env"] = hex64(hash_of(all));
  out.secrets = variables;
  for (std::string& each : assignments_in(words)) out.secrets.push_back(std::move(each));
  for (std::string& word : all) {
    if (is_listed(word, out.secrets)) word.erase(word.find('=') + 1);
  }
  out.hashes["the command or --env"] = hex64(hash_of(all));
  add_variable_hashes(out.hashes, out.secrets);
  return out;
}

ClusterFile without_secrets(ClusterFile file, const std::string& before, const std::string& after) {
  for (const std::string& secret : file.secrets) {
    const auto found = file.variables.find(NameAndValue(secret).name);
    if (found != file.variables.end()) found->second = before + found->first + after;
  }
  return file;
}

}  // namespace ordain::clusters
