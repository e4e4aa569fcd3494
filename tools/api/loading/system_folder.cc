#include "tools/api/loading/system_folder.h"

#include <filesystem>

#include "sim/base/error.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/systems.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/files/read_file.h"
#include "tools/files/scenario_files.h"

namespace ordain {
namespace {

enum class FolderEntry : uint8_t { other, passing_swarm, single_scenario };

Value read_tree(const std::string& file) {
  return read_json(read_text_file(file, kMaxFileBytes), file);
}

FolderEntry folder_entry(const Value& tree, const Protocol& protocol) {
  const Value* name = tree.find("protocol");
  if (name == nullptr || name->text != protocol.name || tree.find("repro") != nullptr)
    return FolderEntry::other;
  const Value* swarm = tree.find("swarm");
  if (swarm == nullptr || (swarm->is(Value::Kind::object) && swarm->keys.empty()))
    return FolderEntry::single_scenario;
  const Value* verdict = tree.at_pointer("/expect/verdict");
  const bool passes = tree.at_pointer("/expect/violates") == nullptr &&
                      (verdict == nullptr || verdict->text == "pass");
  return passes ? FolderEntry::passing_swarm : FolderEntry::other;
}

// Such a file may be a mistyped scenario of any protocol, so no campaign may pass without it.
bool lacks_known_protocol(const Value& tree, const Registry& registry) {
  const Value* name = tree.find("protocol");
  return name == nullptr || registry.find(name->text) == nullptr;
}

}  // namespace

std::vector<std::string> project_swarms(const Protocol& protocol) {
  const std::string folder = protocol.uses_project_scenarios ? project_scenarios_folder() : "";
  const std::string main = folder + "/swarm.json";
  if (folder.empty() || folder_entry(read_tree(main), protocol) == FolderEntry::other) return {};
  std::vector<std::string> out{main};
  for (const std::string& file : scenario_files_in(folder)) {
    try {
      if (file != main && folder_entry(read_tree(file), protocol) == FolderEntry::passing_swarm)
        out.push_back(file);
    } catch (const InputError&) {  // single_scenarios() reports it; `run` does not need the file
    }
  }
  return out;
}

std::vector<std::string> single_scenarios(const Protocol& protocol, const Registry& registry) {
  const BundledSystem* system = bundled_system(protocol.name);
  std::string folder, own;
  if (system != nullptr && !bundled_folder().empty()) {
    own = *system->swarm == '\0' ? protocol.name
                                 : std::filesystem::path(system->swarm).parent_path().string();
    folder = bundled_folder() + "/" + own;
  } else if (protocol.uses_project_scenarios) {
    folder = project_scenarios_folder();
  }
  std::vector<std::string> out;
  for (const std::string& file : scenario_files_in(folder)) {
    const Value tree = read_tree(file);
    if (folder_entry(tree, protocol) != FolderEntry::single_scenario &&
        !lacks_known_protocol(tree, registry))
      continue;
    const std::string name = own + file.substr(0, file.rfind('.')).substr(folder.size());
    out.push_back(!own.empty() && may_be_scenario_name(name) ? name : file);
  }
  return out;
}

}  // namespace ordain
