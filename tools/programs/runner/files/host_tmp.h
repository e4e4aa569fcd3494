// The part of the host's /tmp that shows through a node's own.
//
// Programs are often built or unpacked there, so their code must be visible. State that a native
// run has left there must not be. An entry of /tmp is therefore shown only if the command, its
// environment or its configuration names it, or once the node looks up a program, library or script
// in it.
#pragma once

#include <set>
#include <string>

namespace ordain::runner {

class HostTmp {
 public:
  void show_paths_in(const std::string& text);
  void show_if_code(const std::string& path);
  void hide(const std::string& path) { removed_.insert(path); }  // the node has removed it
  // Requires a canonical path below /tmp.
  bool shows(const std::string& path) const;

 private:
  std::set<std::string> texts_, removed_;
};

}  // namespace ordain::runner
