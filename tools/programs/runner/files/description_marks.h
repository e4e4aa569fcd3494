// Flags that the runner keeps for an open file description.
//
// They are stored in the description itself, as its F_SETSIG, so that they follow dup(), fork() and
// close(). A regular file never raises that signal, and a program cannot read it.
#pragma once

#include <fcntl.h>

#include <algorithm>
#include <cstdint>

#include "tools/programs/runner/os.h"

namespace ordain::runner {

enum class DescriptionMark : uint8_t {
  sync_error = 1,  // its next sync returns EIO
  direct = 2,      // the program has set O_DIRECT, which the real description never has
};

inline int marks_of(const Descriptor& file) { return std::max(fcntl(file.get(), F_GETSIG), 0); }

inline bool has_mark(const Descriptor& file, DescriptionMark mark) {
  return (marks_of(file) & static_cast<int>(mark)) != 0;
}

inline void set_mark(const Descriptor& file, DescriptionMark mark, bool is_set) {
  const int bit = static_cast<int>(mark);
  fcntl(file.get(), F_SETSIG, (marks_of(file) & ~bit) | (is_set ? bit : 0));
}

inline void copy_marks(const Descriptor& from, const Descriptor& to) {
  if (const int marks = marks_of(from)) fcntl(to.get(), F_SETSIG, marks);
}

}  // namespace ordain::runner
