// The scenarios of a folder as they are now: a file that somebody adds or edits is there with the
// next question.
#pragma once

#include <map>
#include <vector>

#include "tools/explorer/server/folder.h"

namespace ordain::explorer {

class Shelf {
 public:
  explicit Shelf(const std::filesystem::path& root) : folder_(root) {}  // throws InputError

  const Folder& folder() const { return folder_; }
  // Of each scenario: file, name, about, protocol and what it expects, as a JSON list.
  std::string index();
  // Scenarios and the texts beside them, sorted: what a page may read.
  std::vector<std::string> files() const;

 private:
  struct Known {
    std::filesystem::file_time_type time;
    uint64_t size = 0;
    std::string entry;  // empty: no scenario
  };
  const std::string& entry_of(const std::string& file);

  Folder folder_;
  std::map<std::string, Known> known_;
};

bool is_scenario_file(const std::string& path);  // by its name

}  // namespace ordain::explorer
