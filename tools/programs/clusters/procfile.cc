#include "tools/programs/clusters/procfile.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "sim/base/hash.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/json_reader.h"
#include "tools/files/read_file.h"
#include "tools/files/saved_hashes.h"
#include "tools/files/variables.h"
#include "tools/programs/clusters/dot_env.h"
#include "tools/programs/clusters/shell_line.h"

namespace ordain::clusters {
namespace {

constexpr uint64_t kFirstProcfilePort = 5000, kPortsPerLine = 100;  // as in foreman and honcho
constexpr int64_t kProcfileClients = 3;
constexpr size_t kMostProcfileLines = 200;

struct TextLine {
  std::string text;
  uint32_t number = 0;
};

// Omits empty lines and comments, and joins a line that ends with a backslash to the next one.
std::vector<TextLine> significant_lines(std::string_view text) {
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);
  std::vector<TextLine> out;
  bool continues = false;
  for (uint32_t number = 1; !text.empty(); ++number) {
    std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (line.ends_with('\r')) line.remove_suffix(1);
    if (!continues) {
      line = without_blanks(line, " \t");
      if (line.empty() || line.front() == '#') continue;
      out.push_back({"", number});
    }
    continues = line.ends_with('\\');
    out.back().text += line.substr(0, line.size() - (continues ? 1 : 0));
  }
  return out;
}

// A Procfile has no placeholders.
Value literal_text(std::string text) {
  for (size_t at = 0; (at = text.find("{{", at)) != text.npos; at += 4) text.insert(at, "{{");
  return Value::string(std::move(text));
}

Value literal_command(const std::vector<std::string>& words) {
  Value out = Value::array();
  for (const std::string& word : words) out.items.push_back(literal_text(word));
  return out;
}

std::string single_quoted(const std::string& word) {
  std::string out = "'";
  for (const char c : word) out += c == '\'' ? R"('\'')" : std::string(1, c);
  return out + "'";
}

void set_places(Value& tree, Place place) {
  tree.place = place;
  for (Key& key : tree.keys) key.place = place;
  for (Value& item : tree.items) set_places(item, place);
}

void add_missing_members(Value& tree, const Value& defaults) {
  if (!tree.is(Value::Kind::object) || !defaults.is(Value::Kind::object)) return;
  for (size_t i = 0; i < defaults.keys.size(); ++i) {
    if (Value* own = tree.find(defaults.keys[i].name)) {
      add_missing_members(*own, defaults.items[i]);
    } else {
      tree.keys.push_back(defaults.keys[i]);
      tree.items.push_back(defaults.items[i]);
    }
  }
}

// See quirk::dot_env_by_lines.
DotEnv parse_dot_env_of_0_11(const std::string& text) {
  DotEnv out;
  for (const TextLine& line : significant_lines(text)) {
    std::string_view rest = line.text;
    if (rest.starts_with("export ")) rest.remove_prefix(sizeof "export");
    const size_t name = size_of_variable_name(rest);
    if (name == 0 || rest.substr(name, 1) != "=") continue;
    std::string_view value = rest.substr(name + 1);
    const bool is_quoted = value.starts_with('"') || value.starts_with('\'');
    value = is_quoted ? value.substr(1, value.find(value.front(), 1) - 1)
                      : without_blanks(value.substr(0, value.find(" #")), " \t");
    out.variables[std::string(rest.substr(0, name))] = value;
  }
  return out;
}

constexpr size_t kMostDotEnvWarnings = 10;  // of each kind

void warn_of_ignored_lines(const DotEnv& parsed, const Warn& warn) {
  const size_t shown = std::min(parsed.ignored.size(), kMostDotEnvWarnings);
  for (size_t i = 0; i < shown; ++i) {
    const auto& [number, reason] = parsed.ignored[i];
    warn({".env:" + std::to_string(number) + ": this line is ignored, because " + reason});
  }
  if (shown < parsed.ignored.size()) warn({".env: further lines are ignored"});
}

// The name after a "$" may be a part of a password, so no warning quotes it.
void warn_of_references(const DotEnv& parsed, const Warn& warn) {
  const size_t shown = std::min(parsed.references.size(), kMostDotEnvWarnings);
  for (size_t i = 0; i < shown; ++i) {
    const auto& [number, variable] = parsed.references[i];
    warn({".env:" + std::to_string(number) + ": " + shortened(variable, 60) +
          " refers to a variable, which Ordain does not expand; write the value in full, "
          "or put it in single quotes to keep the \"$\""});
  }
  if (shown < parsed.references.size()) warn({".env: further values refer to variables"});
}

// Reads the file .env, whose variables every line gets.
Value read_dot_env(const std::filesystem::path& path, ClusterFile& file) {
  Value out = Value::object();
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(path, ignored)) return out;  // or a virtual environment
  const std::string text = read_text_file(path.string(), kMaxFileBytes);
  file.hashes["the file .env"] = hash_of_secret(text);
  file.unkeyed_hashes["the file .env"] = hex64(hash_of(text));
  const DotEnv parsed = file.is_of_engine_0_11 ? parse_dot_env_of_0_11(text) : parse_dot_env(text);
  warn_of_ignored_lines(parsed, file.warn);
  warn_of_references(parsed, file.warn);
  file.dot_env = parsed.variables;
  for (const auto& [name, value] : parsed.variables) out.set(name, literal_text(value));
  return out;
}

// Returns the index of the first argument for the program of `go run`, or 0 for another command.
size_t end_of_go_sources(const std::vector<std::string>& words) {
  if (words.size() < 3 || words[0] != "go" || words[1] != "run") return 0;
  size_t at = 2;
  while (at < words.size() && words[at].starts_with('-')) {
    at += is_listed(words[at], {"-tags", "-ldflags", "-gcflags", "-mod"}) ? 2 : 1;
  }
  if (at >= words.size()) return 0;
  const bool has_files = words[at++].ends_with(".go");
  while (has_files && at < words.size() && words[at].ends_with(".go")) ++at;
  return at;
}

class ProcfileTranslator {
 public:
  ProcfileTranslator(std::string path, ClusterFile& file)
      : path_(std::move(path)),
        warn_(file.warn),
        variables_(file.is_typed_command ? Value::object()
                                         : read_dot_env(file.folder + "/.env", file)),
        is_typed_command_(file.is_typed_command),
        is_of_engine_0_11_(file.is_of_engine_0_11) {
    if (const Value* port = variables_.find("PORT"))
      port_ = parse_u64(port->text).value_or(kFirstProcfilePort);
  }

  // `naming_file` is the cluster file that adds to the lines, or null.
  Value translate(const std::string& text, const Value* naming_file) {
    // A command that was copied from a web page may have no-break spaces.
    const std::vector<TextLine> lines =
        significant_lines(replace_all(replace_all(text, "\u00a0", " "), "\u202f", " "));
    if (lines.size() > kMostProcfileLines) {
      throw InputError(path_, Problem{"", "there are too many lines",
                                      "at most " + std::to_string(kMostProcfileLines), ""});
    }
    for (const TextLine& line : lines) add_line(line);
    if (!problems_.empty()) throw InputError(path_, problems_);
    const bool has_other_servers =
        naming_file != nullptr && naming_file->find("servers") != nullptr;
    if (tree_.find("servers")->items.empty() && !has_other_servers) {
      throw InputError(path_, Problem{"", "no line starts a server", "",
                                      "add one, such as `db: ./server --port 7000`"});
    }
    const bool has_job = tree_.at_pointer("/servers/job") != nullptr;
    if (naming_file == nullptr && !has_job && tree_.find("clients") == nullptr) {
      throw InputError(
          path_,
          Problem{"", "no line is named client", "",
                  "add one, such as `client: python3 client.py`, or get a "
                  "client with `ordain new . --cluster`; for a batch program, name its line job"});
    }
    return finished_tree();
  }

  Value translate_job(const ShellLine& line) {
    tree_.find("servers")->set("job", invocation_of(line, {}));
    return finished_tree();
  }

 private:
  Value finished_tree() {
    if (!builds_.empty()) {
      const std::string script = "(" + join(builds_, "\n) && (") + "\n)";
      Value build = Value::object().with("command", literal_command({"sh", "-c", script}));
      set_places(tree_.set("build", std::move(build)), build_place_);
    }
    return std::move(tree_);
  }

  void refuse(Place place, const std::string& message, const std::string& suggestion) {
    constexpr size_t kMostProblems = 10;
    if (problems_.size() < kMostProblems)
      problems_.push_back({std::to_string(place.line), message, "", suggestion});
  }

  void add_line(const TextLine& line) {
    const Place place{line.number, 1};
    const size_t colon = std::min(line.text.find(':'), line.text.size());
    const std::string name(without_blanks(std::string_view(line.text).substr(0, colon), " \t"));
    if (colon == line.text.size() || name.empty() || name.find_first_of(" \t") != name.npos) {
      return refuse(place, "this line has no name",
                    "write NAME: COMMAND, such as `db: ./server --port 7000`");
    }
    const std::string command = line.text.substr(colon + 1);
    const std::optional<ShellLine> shell = read_shell_line(command, std::to_string(port_));
    if (!shell) return refuse(place, "a quotation has no end", "close it");
    if (shell->script.empty()) {
      return refuse(place, "this line has no command", "add one after the colon");
    }
    if (name == "build") return add_build(command, place);
    if (name == "job" && shell->hides_go_test) {
      warn_({path_ + ":" + std::to_string(line.number) +
             ": this line needs a shell, so Go compiles in every run; write `go test` "
             "alone, with patterns in single quotes"});
    }
    Value role = invocation_of(*shell, place);
    if (name != "client" && name != "setup") port_ += kPortsPerLine;
    if (name == "client") role.set("count", Value::number(kProcfileClients));
    set_places(role, place);
    if (name == "setup" || name == "release") {
      return tree_.find("setup")->items.push_back(std::move(role));
    }
    Value& parent = name == "client" ? tree_ : *tree_.find("servers");
    const std::string key = name == "client" ? "clients" : name;
    if (parent.find(key) != nullptr) {
      return refuse(place, "two lines are named " + shortened(name, 60),
                    name == "client" ? "keep one; it runs on each of the clients' nodes"
                                     : "give each node a name of its own");
    }
    parent.set(key, std::move(role));
    parent.keys.back().place = place;
  }

  void add_build(const std::string& command, Place place) {
    if (builds_.empty()) build_place_ = place;
    builds_.push_back(command);
  }

  // A node would otherwise run the compiler at each start.
  void replace_go_run(std::vector<std::string>& words, Place place) {
    const auto end = words.begin() + static_cast<ptrdiff_t>(end_of_go_sources(words));
    if (end == words.begin()) return;
    std::string sources;
    for (auto word = words.begin() + 2; word != end; ++word) sources += ' ' + single_quoted(*word);
    const auto [known, is_new] =
        go_programs_.try_emplace(sources, "./go-run-" + std::to_string(go_programs_.size() + 1));
    if (is_new) add_build("go build -o " + known->second + sources, place);
    words.insert(words.erase(words.begin(), end), known->second);
  }

  Value invocation_of(ShellLine shell, Place place) {
    Value variables = variables_;
    if (!is_typed_command_) variables.set("PORT", Value::string(std::to_string(port_)));
    // The shell would otherwise only shorten the path of the node's folder.
    const bool goes_up =
        shell.script.starts_with("cd ") &&
        without_blanks(std::string_view(shell.script).substr(2), " \"'").starts_with("..");
    if (goes_up && !is_of_engine_0_11_) shell.script.insert(2, " -P");
    if (shell.words.empty()) shell = {.words = {"/bin/sh", "-c", shell.script}};
    replace_go_run(shell.words, place);
    for (const auto& [name, value] : shell.variables) variables.set(name, literal_text(value));
    return Value::object()
        .with("command", literal_command(shell.words))
        .with("env", std::move(variables));
  }

  std::string path_;
  Warn warn_;
  Value variables_;
  bool is_typed_command_, is_of_engine_0_11_;
  uint64_t port_ = kFirstProcfilePort;
  Value tree_ = Value::object()
                    .with("procfile", Value::boolean(true))
                    .with("servers", Value::object())
                    .with("setup", Value::array());
  std::vector<std::string> builds_;
  Place build_place_;
  std::map<std::string, std::string> go_programs_;  // by their sources
  std::vector<Problem> problems_;
};

}  // namespace

Value translate_procfile(const std::string& text, ClusterFile& file) {
  return ProcfileTranslator(file.path, file).translate(text, nullptr);
}

Value translate_command(const std::vector<std::string>& words,
                        const std::vector<std::string>& variables, ClusterFile& file) {
  ShellLine line;
  for (const std::string& variable : variables) {
    const auto [name, value] = NameAndValue(variable);
    line.variables.emplace_back(name, value.value_or(""));
  }
  for (const std::string& word : words) {
    const size_t name = size_of_variable_name(word);
    if (line.words.empty() && name > 0 && word.compare(name, 1, "=") == 0) {
      line.variables.emplace_back(word.substr(0, name), word.substr(name + 1));
    } else {
      line.words.push_back(word);
    }
  }
  if (line.words.empty() || line.words.front().empty()) {
    throw InputError("", Problem{"", "the command after -- names no program", "",
                                 "write it as in a shell, such as `-- go test -run Election`"});
  }
  return ProcfileTranslator(file.path, file).translate_job(line);
}

Value with_named_procfile(Value tree, ClusterFile& file) {
  const Value* name = tree.find("procfile");
  if (name == nullptr || !name->is(Value::Kind::string)) return tree;
  const std::string path = (std::filesystem::path(file.folder) / name->text).string();
  const std::string text = read_text_file(path, kMaxFileBytes);
  file.hashes["the Procfile"] = hex64(hash_of(text));
  Value lines = ProcfileTranslator(path, file).translate(text, &tree);
  file.procfile = {(std::filesystem::path(file.path).parent_path() / name->text).string(),
                   name->place, lines};
  set_places(lines, name->place);
  add_missing_members(tree, lines);
  return tree;
}

}  // namespace ordain::clusters
