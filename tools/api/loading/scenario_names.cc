#include "tools/api/loading/scenario_names.h"

#include <filesystem>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/platform/platform.h"
#include "sim/scenario/systems.h"
#include "tools/api/loading/starter_scenario.h"
#include "tools/api/loading/system_folder.h"
#include "tools/files/scenario_files.h"
#include "tools/files/typed_command.h"

namespace ordain {
namespace {

namespace fs = std::filesystem;

// Returns those of the bundled files that exist. The folder may be a copy from an earlier release.
NamedScenario files_of_system(const std::string& word, const std::vector<std::string>& names) {
  NamedScenario out;
  const fs::path folder = bundled_folder();
  std::error_code error;
  for (const std::string& name : names) {
    const fs::path file = folder / (name + ".json");
    if (!folder.empty() && fs::exists(file, error)) out.files.push_back(file);
  }
  if (out.found()) return out;
  throw InputError(word, Problem{"", "this program cannot find scenarios/" + names[0] + ".json", "",
                                 "run it from its source tree or its installed package"});
}

std::string missing_model_text(const BundledSystem& system) {
  std::string out = "This system has no small model.";
  if (*system.story == '\0') return out;
  return out + " To try every fault in a story instead, explore " + system.protocol + "/" +
         system.story + ".";
}

enum class NamedFor : uint8_t { fuzzing, model_checking };

NamedScenario scenario_of_system(const Registry& registry, const std::string& word, NamedFor use) {
  const std::string name = protocol_called(registry, word);
  const BundledSystem* system = system_called(registry, word);
  if (system != nullptr) {
    const std::vector<std::string> names =
        use == NamedFor::fuzzing ? declared_swarms(*system) : listed_words(system->model);
    if (!names.empty()) return files_of_system(word, names);
  }
  const Protocol* protocol = registry.find(name);
  if (protocol == nullptr || protocol->role_only) return {};
  if (use == NamedFor::fuzzing) {
    if (NamedScenario own{project_swarms(*protocol)}; own.found()) return own;
  }
  Value tree = starter_scenario(*protocol);
  if (use == NamedFor::model_checking) {
    tree.erase("swarm");
    if (system != nullptr) tree.set("about", Value::string(missing_model_text(*system)));
    if (Value* clients = tree.find("clients")) clients->set("count", Value::number(1));
  }
  return {{}, write_value(tree)};
}

// Replaces an alias in place of a folder by its protocol's name.
std::string with_protocol_folder(const Registry& registry, const std::string& word) {
  const std::string start = is_replaced_folder(word) ? word.substr(0, word.find('/') + 1) : "";
  const size_t slash = word.find('/', start.size());
  const std::string protocol =
      protocol_called(registry, word.substr(0, slash).substr(start.size()));
  return protocol.empty() || slash == word.npos ? word : start + protocol + word.substr(slash);
}

std::string similar_name(const Registry& registry, const std::string& word) {
  std::error_code error;
  if (fs::exists(word + ".json", error)) return word + ".json";
  std::vector<std::string> known = system_names(registry), in_folders;
  for (const std::string& name : bundled_scenario_names()) {
    if (word == "scenarios/" + name) return name;
    known.push_back(name);
    if (name.ends_with("/" + word)) in_folders.push_back(name);
  }
  if (in_folders.size() == 1) return in_folders.front();
  return nearest(with_protocol_folder(registry, word), known).value_or("");
}

// A name without its folder may be one of several systems' scenarios, so all are listed.
std::string valid_names(const Registry& registry, const std::string& word) {
  const std::string folder = word.substr(0, word.find('/'));
  const BundledSystem* system = system_called(registry, folder);
  if (system != nullptr && *system->story != '\0') {
    return "for example: " + folder + "/" + system->story + "; `" + command_of("list") +
           "scenarios " + shell_word(folder) + "` lists all";
  }
  std::vector<std::string> names = scenarios_of_protocol(protocol_called(registry, folder));
  if (!names.empty()) return folder + "/ has " + join(names, ", ");
  for (const std::string& name : bundled_scenario_names()) {
    if (nearest(word, {name.substr(name.rfind('/') + 1)})) names.push_back(name);
  }
  if (!names.empty()) return "a system and its scenario are one word: " + join(names, ", ");
  return "the systems are " + main_system_names() + "; for example: `ordain run raft --seed 7`";
}

}  // namespace

std::string replaced_file(const std::string& file, const std::string& folder) {
  std::error_code error;
  const fs::path whole = fs::absolute(file, error).lexically_normal();
  for (fs::path above = whole; !folder.empty() && above.has_filename();) {
    above = above.parent_path();
    const fs::path earlier = above / folder / whole.lexically_relative(above);
    if (fs::is_regular_file(earlier, error)) return earlier;
  }
  return file;
}

std::string replaced_word(const Registry& registry, const std::string& word,
                          const std::string& folder) {
  const bool is_name = may_be_scenario_name(word);
  const std::string file =
      is_name ? bundled_folder() + "/" + with_protocol_folder(registry, word) + ".json"
              : shipped_file(word);
  const std::string earlier = replaced_file(file, folder);
  if (earlier == file) return word;
  return is_name ? folder + "/" + word : earlier;
}

bool may_be_scenario_name(const std::string& word) {
  if (word.empty() || word == "-" || word.starts_with('/') || word.find('.') != std::string::npos) {
    return false;
  }
  std::error_code error;
  return !fs::exists(fs::symlink_status(word, error)) || fs::is_directory(word, error) ||
         fs::equivalent(word, platform::own_executable(), error);
}

NamedScenario find_named_scenario(const Registry& registry, const std::string& word) {
  if (!may_be_scenario_name(word)) return {};
  const size_t slash = word.find('/');
  if (slash == std::string::npos) return scenario_of_system(registry, word, NamedFor::fuzzing);
  const std::string folder = bundled_folder();
  const std::string file = folder + "/" + with_protocol_folder(registry, word) + ".json";
  std::error_code error;
  if (!folder.empty() && fs::exists(file, error)) return {{file}};
  if (!word.starts_with("explore/")) return {};
  return scenario_of_system(registry, word.substr(slash + 1), NamedFor::model_checking);
}

std::string system_swarm_name(const std::string& file) {
  const std::string folder = bundled_folder() + "/", stem = file.substr(0, file.rfind('.'));
  std::string out;
  for (const BundledSystem& system : kBundledSystems) {  // a variant follows its main system
    const std::string start = folder + system.swarm;
    if (start != folder && stem.starts_with(start)) {
      out = listed_words(system.names).front() + stem.substr(start.size());
    }
  }
  return out;
}

void refuse_unknown_name(const Registry& registry, const std::string& word) {
  std::error_code error;
  if (!may_be_scenario_name(word) || fs::exists(word, error)) return;
  const std::string similar = similar_name(registry, word);
  throw InputError(word, Problem{"", "there is no such file, system or bundled scenario",
                                 similar.empty() ? valid_names(registry, word) : "",
                                 similar.empty() ? "" : "did you mean \"" + similar + "\"?"});
}

std::vector<std::string> bundled_scenario_names() {
  const std::string folder = bundled_folder();
  std::vector<std::string> out = scenario_files_in(folder);
  for (std::string& file : out) file = file.substr(0, file.rfind('.')).substr(folder.size() + 1);
  return out;
}

std::vector<std::string> scenarios_of_protocol(const std::string& protocol) {
  std::vector<std::string> out;
  for (const std::string& name : bundled_scenario_names()) {
    if (name.starts_with(protocol + "/")) out.push_back(name.substr(protocol.size() + 1));
  }
  return out;
}

}  // namespace ordain
