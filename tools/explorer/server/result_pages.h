// Serves the pages of a results folder, and the files that they link to, at /results/KEY/.
//
// The folder may come from another machine, so its pages run in a sandbox, without the owner's
// rights. A sandboxed page's links do not carry the owner's cookie, so the key gives the access.
#pragma once

#include <optional>
#include <string>

#include "tools/explorer/server/folder.h"
#include "tools/explorer/server/guard.h"

namespace ordain::explorer {

class ResultPages {
 public:
  // `key` must be secret, and differ from the owner's token. Throws InputError.
  ResultPages(const std::filesystem::path& folder, const Access& access, const std::string& key)
      : folder_(folder), guard_(access), path_("results/" + key + "/") {}

  const std::string& path() const { return path_; }
  // Returns nothing for a request outside of path().
  std::optional<Reply> answer(const Request& request) const;

 private:
  Folder folder_;
  Guard guard_;
  std::string path_;
};

}  // namespace ordain::explorer
