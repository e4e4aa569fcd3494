// A node's files as an image and a list of changes, so that a large file costs only what is
// written.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "sim/base/describe.h"

namespace ordain {

struct FileChange {
  uint64_t inode = 0;
  friend bool operator==(const FileChange&, const FileChange&) = default;
};
BOOST_DESCRIBE_STRUCT(FileChange, (), (inode))

struct FileImage {
  std::map<std::string, uint64_t> names;
};

}  // namespace ordain
