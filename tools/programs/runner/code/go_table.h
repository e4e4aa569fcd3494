// The table of functions and lines that every Go program has, even a stripped one (Go 1.2 or
// later).
#pragma once

#include "tools/programs/runner/code/elf_file.h"

namespace ordain::runner::code {

struct SourceLine {
  std::string_view path{};
  int number = 0;
};

class GoTable {
 public:
  explicit GoTable(const ElfFile& file);

  const Functions& functions() const { return functions_; }  // sorted; none without a table
  // Code that is inlined from another file gets the last line before it in the function's own.
  SourceLine line_at(const Function& function, uint64_t address) const;

 private:
  struct Run {
    uint64_t begin = 0;
    uint32_t value = 0;
  };

  void read(const ElfFile& file, uint64_t address);
  uint32_t field(const Function& function, size_t index) const;
  std::vector<Run> runs_until(const Function& function, size_t index, uint64_t address) const;

  std::string_view table_;
  uint64_t units_ = 0, files_ = 0, runs_ = 0;  // positions in the table
  Functions functions_;
};

}  // namespace ordain::runner::code
