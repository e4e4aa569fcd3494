// `ordain complete -- WORDS...`: what a shell offers for the last of the words, which is under way.
// The scripts in tools/completion ask it, so that what they offer is what there is.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/check/verdict/check_judgement.h"
#include "sim/explore/strategy/strategy.h"
#include "sim/scenario/faults/named_faults.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/systems.h"
#include "tools/api/catalogue.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/api/system_catalogue.h"
#include "tools/cli/options/shipped_paths.h"
#include "tools/cli/scenario_files.h"
#include "tools/cli/subcommands.h"
#include "tools/cli/terminal.h"
#include "tools/files/read_file.h"

namespace ordain::cli {
namespace {

struct Candidate {
  std::string word;
  std::string about;
};
using Candidates = std::vector<Candidate>;

Candidates verbs_offered(const CLI::App& app) {
  Candidates out;
  for (const CLI::App* verb : listed_subcommands(app))
    out.push_back({verb->get_name(), verb->get_description()});
  return out;
}

Candidates options_offered(const CLI::App& verb) {
  Candidates out;
  for (const CLI::Option* option : verb.get_options()) {
    if (option->get_group().empty()) continue;  // an old spelling
    for (const std::string& name : option->get_lnames()) {
      out.push_back({"--" + name, option->get_description()});
    }
  }
  return out;
}

// The places of a scenario that --set can change: those in the file, and its protocol's settings.
void add_places(const Value& value, const std::string& place, Candidates& to) {
  for (size_t i = 0; i < value.keys.size(); ++i) {
    const std::string below = place + pointer_step(value.keys[i].name);
    to.push_back({below + "=", ""});
    add_places(value.items[i], below, to);
  }
}

// Returns the scenarios that the words name, by a path or by a name.
std::vector<Value> scenarios_among(const std::vector<std::string>& words) {
  std::vector<Value> out;
  for (const std::string& word : words) {
    const NamedScenario named = find_named_scenario(builtin_registry(), word);
    if (!named.text.empty()) out.push_back(read_json(named.text, word));
    std::error_code error;
    const std::string path = named.files.empty() ? shipped_file(word) : named.files.front();
    const bool is_json = path.ends_with(".json") || path.ends_with(".jsonc");
    if (!is_json || !std::filesystem::is_regular_file(path, error)) continue;
    out.push_back(read_json(read_text_file(path, kMaxFileBytes), path));
  }
  return out;
}

const Protocol* protocol_in(const Value& scenario) {
  const Value* name = scenario.find("protocol");
  return name == nullptr ? nullptr : builtin_registry().find(name->text);
}

Candidates places_of(const std::vector<std::string>& words) {
  Candidates out;
  for (const Value& tree : scenarios_among(words)) {
    add_places(tree, "", out);
    const Protocol* protocol = protocol_in(tree);
    if (protocol == nullptr || !protocol->config) continue;
    for (const Field& field : protocol->config->fields()) {
      if (!field.is_retired) out.push_back({"/config/" + field.key + "=", field.about});
    }
  }
  return out;
}

Candidates mutants_offered(const std::vector<std::string>& words) {
  Candidates out;
  for (const Value& tree : scenarios_among(words)) {
    const Protocol* protocol = protocol_in(tree);
    if (protocol == nullptr) continue;
    for (const MutantEntry& mutant : protocol->mutants) out.push_back({mutant.name, mutant.about});
  }
  return out;
}

// The scripts add the user's files to candidates with the description "scenario".
Candidates scenarios_offered(const std::string& begun) {
  std::vector<std::string> names = shipped_completions(begun);
  const size_t slash = begun.find('/');
  if (slash == std::string::npos) {
    for (const std::string& name : system_names(builtin_registry())) names.push_back(name);
  } else {
    const std::string typed = begun.substr(0, slash);
    const std::string protocol = protocol_called(builtin_registry(), typed);
    for (const std::string& name : bundled_scenario_names()) {
      names.push_back(name.starts_with(protocol + "/") ? typed + name.substr(protocol.size())
                                                       : name);
    }
  }
  Candidates out;
  for (const std::string& name : names) out.push_back({name, "scenario"});
  return out;
}

Candidates values_of(const CLI::Option& option, const std::vector<std::string>& words) {
  Candidates out;
  const std::string name = option.get_lnames().empty() ? "" : option.get_lnames().front();
  if (name == "set") return places_of(words);
  if (name == "mutant") return mutants_offered(words);
  if (name == "format" && words.front() == "grade") {
    return {{"text", ""}, {"json", ""}, {"junit", ""}, {"gradescope", ""}};
  }
  if (name == "lang") return {{"python", ""}, {"go", ""}};
  if (name == "format") return {{"text", ""}, {"json", ""}};
  if (name == "debugger") return {{"gdb", ""}, {"dlv", "for Go"}, {"py-spy", "for Python"}};
  if (name == "color") return {{"auto", ""}, {"always", ""}, {"never", ""}};
  if (name == "latency-dist") return {{"constant", ""}, {"uniform", ""}, {"exponential", ""}};
  const auto subject = words.front() == "test" ? TestSubject::cluster : TestSubject::protocol;
  if (name == "faults" && words.front() != "explore") {
    for (const std::string& each : fault_words(subject)) out.push_back({each, ""});
  }
  for (const NamedFault& row : named_faults()) {
    if (name == "nemesis" && row.applies_to(subject)) out.push_back({std::string(row.name), ""});
  }
  const Protocol* maelstrom = builtin_registry().find("maelstrom");
  if (name == "workload" && maelstrom != nullptr) {
    for (const WorkloadEntry& each : maelstrom->workloads) out.push_back({each.name, each.about});
  } else if (name == "topology") {
    for (const char* each : {"grid", "line", "total", "tree", "tree2", "tree3", "tree4"}) {
      out.push_back({each, ""});
    }
  } else if (name == "strategy") {
    for (const StrategyEntry& each : strategies()) out.push_back({each.name, each.about});
  } else if (name == "compare") {
    for (const Protocol& each : builtin_registry().protocols()) {
      out.push_back({each.name, each.about});
    }
  } else if (name == "protocol") {
    for (const std::string& each : system_names(builtin_registry())) out.push_back({each, ""});
  } else if (name == "property") {
    for (const std::string& each : check::verdict::property_names()) out.push_back({each, ""});
  }
  return out;
}

// None: a file, or anything. `words` are those behind the program's name.
Candidates complete(const CLI::App& app, const std::vector<std::string>& words) {
  if (words.size() < 2) return verbs_offered(app);
  const CLI::App* verb = subcommand_named(app, words.front());
  if (verb == nullptr) return {};
  if (const CLI::Option* option = awaits_value(*verb, words[words.size() - 2])) {
    return values_of(*option, words);
  }
  if (words.back().starts_with('-')) return options_offered(*verb);
  Candidates out;
  if (words.front() == "list" && words.size() == 2) {
    for (const std::string& name : api::catalogue_names()) out.push_back({name, ""});
    for (const std::string& name : system_names(builtin_registry())) out.push_back({name, ""});
  } else if (words.front() == "list" && words.size() == 3 &&
             !protocol_called(builtin_registry(), words[1]).empty()) {
    for (const std::string& name : api::system_sections()) out.push_back({name, ""});
  } else if (words.front() == "lab" && words.size() == 2) {
    out = {{"list", ""}, {"new", ""}, {"package", ""}};
  } else if (words.front() == "serve" ||
             (verb->get_option_no_throw("--set") != nullptr && words.front() != "test")) {
    return scenarios_offered(words.back());
  }
  return out;
}

struct CompleteCommand : Command {
  const CLI::App* app = nullptr;
  std::vector<std::string> words;
};

Report completions(const Job& /*job*/, const CompleteCommand& command) {
  std::string out;
  const std::string begun = command.words.empty() ? "" : command.words.back();
  try {
    for (const Candidate& each : complete(*command.app, command.words)) {
      // A key of a scenario may hold any character; a tab or a line end would split its line.
      const bool typable =
          each.word.find_first_of("\t\n") == each.word.npos && harmless(each.word) == each.word;
      if (typable && each.word.starts_with(begun)) out += each.word + "\t" + each.about + "\n";
    }
  } catch (const InputError&) {  // a scenario that cannot be read offers nothing
  }
  return {0, out};
}

}  // namespace

void add_complete_verb(Parser& parser) {
  auto [verb, command] = parser.add<PlainJob<completions, CompleteCommand>>(
      "complete", "Print shell completions for the last word");
  verb.group("");  // for shells, not for people
  verb.add_option("WORD", command.words);
  command.app = &parser.app;
}

}  // namespace ordain::cli
