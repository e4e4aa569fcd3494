// The folder for the results of one `ordain test`, laid out like Maelstrom's: STORE/NAME/TIME, with
// the link STORE/latest. It is always new, so no file in it replaces another.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace ordain::programs {

class ResultsFolder {
 public:
  // Creates the folder. An empty `store` means no folder, and the other members then write nothing.
  // Throws InputError, as do the others.
  ResultsFolder(std::string store, const std::string& name);
  ~ResultsFolder();  // removes all that it has created, unless keep() was called
  ResultsFolder(const ResultsFolder&) = delete;
  ResultsFolder& operator=(const ResultsFolder&) = delete;

  const std::string& path() const { return path_; }
  // Adds the text to a file, given by its relative path. It may stay in a buffer until keep().
  void append(const std::string& file, std::string_view text);
  // Completes the files, and points STORE/latest to the folder.
  void keep();

 private:
  void flush(const std::string& file, std::string& buffer) const;
  void remove_created();

  std::filesystem::path store_;
  std::string path_;
  std::vector<std::filesystem::path> created_;  // the folders above it, the innermost first
  std::map<std::string, std::string> buffers_;
  bool kept_ = false;
};

}  // namespace ordain::programs
