// The fields that reports print as keys or as hashes, as Protocol::field_meanings names them.
#pragma once

#include <string>
#include <vector>

namespace ordain {

struct DeclaredNumbers {
  std::vector<std::string> keys, hashes;
};

}  // namespace ordain
