// A lesson's file with the scenarios that it names, run and checked (tools/explorer/lesson).
#pragma once

#include <string>
#include <vector>

#include "sim/base/error.h"
#include "sim/scenario/protocol.h"

namespace ordain::explorer {

// Whether the file is named as Markdown or, under another name than *.json, holds a lesson's
// block. Throws InputError for a file that exists and cannot be read.
bool is_lesson(const std::string& path);

// Everything that is wrong with it. Throws InputError where it cannot even be run.
std::vector<Problem> check_lesson_file(const Registry& registry, const std::string& text,
                                       const std::string& path);

}  // namespace ordain::explorer
