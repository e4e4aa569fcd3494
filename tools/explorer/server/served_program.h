// The user's own program, as the command line has named it. A page can ask for a new build, but no
// part of a request reaches the function that makes one.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "sim/scenario/protocol.h"

namespace ordain::explorer {

struct ProgramBuild {
  std::shared_ptr<const void> files;  // keeps `folder` in existence
  std::string folder;                 // of a temporary copy of the sources, with its slash; or ""
  std::vector<std::string> job_options;
  Registry registry;
};

class ServedProgram {
 public:
  struct Description {
    std::string title;
    std::string playground;  // a scenario's text, or ""
    std::string options;     // that name the program in a command: " --bin node.py"
  };

  ServedProgram(Description description, std::function<ProgramBuild()> build)
      : description_(std::move(description)), build_(std::move(build)) {}

  std::string json() const;  // the description

  // Only the one thread that runs programs may call these two. They throw InputError.
  std::shared_ptr<const ProgramBuild> rebuild();
  std::shared_ptr<const ProgramBuild> latest();  // that has succeeded

 private:
  Description description_;
  std::function<ProgramBuild()> build_;
  // A build's idle processes belong to that thread, so it must be the last to release the build.
  std::vector<std::shared_ptr<const ProgramBuild>> builds_;
};

}  // namespace ordain::explorer
