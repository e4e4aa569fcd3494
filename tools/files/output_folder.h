// The folder in which a run leaves its files (`run --output`). Their names come from the scenario,
// and so perhaps from a stranger: none leads out of the folder, by ".." or by a link.
//
// Only files with a job's own names are ever deleted: part-00000 and so on, and `counters`.
#pragma once

#include <map>
#include <string>

#include "sim/base/bytes.h"
#include "tools/files/warnings.h"

namespace ordain {

class OutputFolder {
 public:
  // Claims the folder and the job files in it, and creates it if it is missing. Throws InputError.
  explicit OutputFolder(std::string path);
  // Writes the files and removes the parts that an earlier job left beside them. Checks every path
  // before it changes anything; throws InputError.
  void write(const std::map<std::string, Bytes>& files, const Warn& warn) const;

 private:
  std::string path_;
};

}  // namespace ordain
