// The file to which the Antithesis SDKs write. Its text becomes ProgramOutput::assertions, so no
// fault of the disk touches it, and a process that truncates it loses nothing of another's.
//
// An open one is /dev/null with unusual flags. Duplicates, children and copies thus need no care.
#pragma once

#include "tools/programs/runner/files/paths.h"

namespace ordain::runner {

inline constexpr char kAssertionFolder[] = "/dev", kAssertionFile[] = "/dev/sdk.jsonl";

// Describes a pseudo-terminal, on which glibc flushes each line.
void make_line_buffered(struct stat& status);

Place assertion_file_place();
bool is_assertion_file(const Descriptor& file);

// Returns the flags with which the program must open the place's real path.
int assertion_file_flags(int flags);
Outcome write_assertion_file(Call& call);

}  // namespace ordain::runner
