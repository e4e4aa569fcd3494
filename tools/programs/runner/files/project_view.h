// The project's files that show through a node's folder, if a mount puts them at kHome. The host's
// files show in the same way through the node's data folders: /var, /run and /data.
//
// The node reads them in place. Before it changes one, it adopts the file: its folder gets a copy
// that is durable at once, and the original never shows again. Every change, and every power loss,
// then works on the node's own files alone.
#pragma once

#include <map>
#include <set>
#include <string>

namespace ordain::runner {

struct Call;
struct Machine;
struct Place;

struct ProjectView {
  std::set<std::string> adopted{};           // as in FileImage
  std::map<std::string, bool> is_results{};  // by real path
};

bool is_in_data_folder(const Machine& machine, const std::string& path);

// Returns whether the project or a data folder of the host may show at this canonical path.
bool is_in_project_view(const Machine& machine, const std::string& path);
// Requires such a path, which the node's own folder lacks.
bool shows_project_file(Machine& machine, const Place& place);

// Returns the place of a descriptor as its path would give it, if the descriptor is for a project's
// file. An open directory stays the same when the node adopts it.
Place current_place(Call& call, const Place& opened);

// Makes `place` the node's own, with the directories above it. Does nothing outside the view.
void adopt(Call& call, Place& place);
// Also adopts all that is below `place`.
void adopt_tree(Call& call, Place& place);

}  // namespace ordain::runner
