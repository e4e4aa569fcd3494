// Recognises an existing file by its contents, so that an output replaces only one of its own kind.
// Otherwise `--junit *.json`, with the report's name forgotten, would destroy the first scenario.
#pragma once

#include <cstdint>
#include <string>

#include "sim/base/error.h"
#include "sim/scenario/json_reader.h"

namespace ordain {

enum class FileKind : uint8_t {
  other,
  scenario,
  repro,
  junit,
  page,
  trace,
  history,
  feed,
  archive
};

// Throws InputError if the path holds a file of another kind. An empty file may be replaced, and so
// may plain text in a file with the extension of the kind.
void require_kind(const std::string& option, const std::string& path, FileKind kind);
// Does the same for the kind that the option writes. `--out` has several, so it is not checked.
void require_kind_of_option(const std::string& option, const std::string& path);

bool names_html_file(const std::string& path);
// Returns why --report does not write a page under another name.
Problem not_html_problem(const std::string& path);

// Returns a regular file's JSON, or null. The file does not become an input (path_claims.h).
Value peek_json(const std::string& path);

}  // namespace ordain
