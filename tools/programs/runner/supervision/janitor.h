// A directory for node folders that is removed even if Ordain is killed.
//
// A shell waits for the end of a pipe that Ordain holds, and then removes the directory.
#pragma once

#include <memory>
#include <string>

#include "tools/programs/runner/os.h"

namespace ordain::runner {

class Janitor {
 public:
  // Returns this thread's janitor for `scratch`. It lives as long as any folder uses it.
  static std::shared_ptr<Janitor> of(const std::string& scratch);

  explicit Janitor(std::string directory);  // takes over an existing directory
  Janitor(const Janitor&) = delete;
  Janitor& operator=(const Janitor&) = delete;
  ~Janitor();

  std::string make_folder();
  // Does nothing in a process that has inherited the janitor through fork().
  void remove_folder(const std::string& path) const;

 private:
  pid_t owner_;
  pid_t shell_ = 0;
  std::string directory_;
  Descriptor lifeline_;
  uint64_t folders_made_ = 0;
};

}  // namespace ordain::runner
