// Chooses a file's sites, and decides which of them synchronise.
#pragma once

#include "tools/programs/runner/code/elf_file.h"
#include "tools/programs/runner/code/sites.h"

namespace ordain::runner::code {

CodeSites find_sites(const ElfFile& file, bool omits_sanitizer);

}  // namespace ordain::runner::code
