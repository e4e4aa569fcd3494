// The scenarios of a folder as they are now: a file that somebody adds or edits is there with the
// next question.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <vector>

#include "sim/scenario/protocol.h"
#include "tools/explorer/server/folder.h"

namespace ordain::explorer {

class Shelf {
 public:
  // If `root` is a file, its neighbours stay private. With a registry, which is not owned, a
  // lab's scenarios are served with the keys that they take from their lab. Throws InputError.
  explicit Shelf(const std::filesystem::path& root, const Registry* registry = nullptr);

  // Lists no subfolders, because a working directory can be as large as a home directory.
  static Shelf of_working_directory(const Registry* registry);

  const Folder& folder() const { return folder_; }
  // Of each scenario: file, name, about, protocol and what it expects, as a JSON list.
  std::string index(const std::function<bool(const std::string& file)>& is_wanted = {});
  // Returns the published files, sorted: scenarios, lessons, the lessons' README.md and
  // TEACHING.md, and the documents and images that these link to.
  std::vector<std::string> files() const;
  // Returns those of them that are lessons, documents and images.
  std::set<std::string> documents() const { return documents(candidates()); }
  // Like Folder::read_text(), but returns nothing for a file that is not published.
  std::optional<std::string> read(const std::string& file) const;
  // Return the text that read() would give, even if the file is not published.
  std::optional<std::string> text(const std::string& file) const;
  std::string completed(const std::string& text, const std::string& file) const;
  // Lets read() return a file that the editor has saved, however incomplete it is.
  void note_saved(const std::string& file) { saved_.insert(file); }

 private:
  struct Known {
    std::filesystem::file_time_type time;
    uint64_t size = 0;
    std::string entry;  // empty: no scenario
  };
  const std::string& entry_of(const std::string& file);
  std::vector<std::string> candidates() const;
  std::set<std::string> documents(const std::vector<std::string>& candidates) const;

  std::string only_file_;  // "" for a whole folder
  bool lists_subfolders_ = true;
  Folder folder_;
  const Registry* registry_;
  std::map<std::string, Known> known_;
  std::set<std::string> saved_;
};

bool is_scenario_file(const std::string& path);  // by its name

}  // namespace ordain::explorer
