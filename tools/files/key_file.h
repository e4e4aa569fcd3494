// The lists that "--set /pointer=@FILE" takes from a file, such as the keys of a placement.
#pragma once

#include "sim/scenario/request/setting.h"
#include "tools/files/warnings.h"

namespace ordain {

// Replaces "@FILE" with the JSON list of the file's lines, trimmed and without the blank ones.
// Leaves other settings unchanged. Throws InputError for a file with no line or too many.
void read_key_file(TreeSetting& setting, const Warn& warn);

}  // namespace ordain
