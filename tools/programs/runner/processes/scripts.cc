#include "tools/programs/runner/processes/scripts.h"

#include <sys/prctl.h>
#include <sys/syscall.h>

#include "tools/programs/runner/os.h"

namespace ordain::runner {

std::vector<std::string> interpreter_words(const std::string& real_path) {
  constexpr size_t kLongestLine = 255;
  std::string line = contents_of(real_path, 1).substr(0, kLongestLine);
  if (!line.starts_with("#!")) return {};
  line = line.substr(0, line.find('\n'));
  line.erase(line.find_last_not_of(" \t") + 1).erase(0, line.find_first_not_of(" \t", 2));
  const size_t space = line.find_first_of(" \t");
  if (space == line.npos) return {line};
  return {line.substr(0, space), line.substr(line.find_first_not_of(" \t", space))};
}

void name_process(Tracee& tracee, const std::string& path) {
  tracee.call(SYS_prctl, {PR_SET_NAME, tracee.stage(std::string(after_last_slash(path)))});
}

}  // namespace ordain::runner
