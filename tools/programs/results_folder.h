// The folder for the results of one `ordain test`, laid out like Maelstrom's: STORE/NAME/TIME, with
// the link STORE/latest. It is always new, so no file in it replaces another.
#pragma once

#include <filesystem>
#include <fstream>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/time.h"

namespace ordain::programs {

class ResultsFolder {
 public:
  // Creates the folder. An empty `store` means no folder, and the other members then write nothing.
  // Throws InputError.
  ResultsFolder(std::string store, const std::string& name);
  // Writes into this folder instead, which gets no link and is never removed.
  explicit ResultsFolder(std::string path) : path_(std::move(path)), kept_(true) {}
  ~ResultsFolder();  // removes all that it has created, unless it holds any data
  ResultsFolder(const ResultsFolder&) = delete;
  ResultsFolder& operator=(const ResultsFolder&) = delete;

  const std::string& path() const { return path_; }
  // Adds the text to a file, given by its relative path. Nothing is buffered, so that the logs
  // survive any end of the process. A file gets no more text after an error.
  void append(const std::string& file, std::string_view text);
  // Adds to a node's log, after the virtual time if there is one.
  void append_log(const std::string& node, const std::string& text, std::optional<Time> time = {});
  void clear_logs();
  // Moves the other folder's entries here, where they replace those with the same names.
  void take_files_of(const ResultsFolder& other);
  // Keeps the folder, and points STORE/latest to it. The first text does so too.
  void keep();
  bool is_complete() const { return failed_.empty(); }
  // Throws InputError for the first file that could not be written.
  void require_complete() const;

 private:
  void remove_created();
  void note_failure(const std::string& file, const std::string& error);

  std::filesystem::path store_;
  std::string path_;
  std::vector<std::filesystem::path> created_;  // the folders above it, the innermost first
  std::string open_name_;                       // of the file that was written last
  std::ofstream open_file_;
  std::set<std::string> failed_, logs_;
  std::string first_failed_, first_error_;
  bool kept_ = false;
};

}  // namespace ordain::programs
