#include "tools/programs/runner/code/random_code.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>

namespace ordain::runner {

void hide_random_instructions(Machine& machine, const Tracee& tracee, const std::string& link,
                              const MemoryRegion& code) {
  thread_local std::map<std::array<uint64_t, 5>, processor::CodePatches> searched;
  const std::string path = proc_entry(tracee.id(), link);
  struct stat file {};
  if (traps_instructions() || stat(path.c_str(), &file) != 0 || !S_ISREG(file.st_mode)) return;
  const uint64_t begin = code.file_offset;
  const uint64_t end = std::min<uint64_t>(begin + code.end - code.begin, file.st_size);
  const uint64_t changed = file.st_ctim.tv_sec * kSecond + file.st_ctim.tv_nsec;
  const auto [entry, is_new] =
      searched.try_emplace({file.st_dev, file.st_ino, changed, begin, end});
  processor::CodePatches& found = entry->second;
  if (is_new) {
    const Descriptor opened(open(path.c_str(), O_RDONLY | O_CLOEXEC));
    if (opened) found = processor::find_patches(opened, begin, end);
  }
  if (found.is_incomplete) machine.real_randomness.push_back(link_target(path));
  for (const auto& [offset, opcode] : found.patches) {
    tracee.write_code(code.begin + offset - begin,
                      {reinterpret_cast<const char*>(&opcode), sizeof opcode});
  }
}

}  // namespace ordain::runner
