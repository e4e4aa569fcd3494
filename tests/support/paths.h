// Where a test finds what lies outside its own binary. Everything comes from the build or from an
// environment variable; no test names a directory of somebody's machine.
#pragma once

#include <string>
#include <vector>

namespace ordain::test {

std::string source_dir();  // the root of the source tree

// The `ordain` program of the same build, for tests that run it as a process.
std::string ordain_program();

// The verdicts.json files of tests/outside_verdicts and, if present, $ORDAIN_HISTORIES/given.
std::vector<std::string> verdict_lists();

// Programs of other compilers and standard libraries whose digests must be the same:
// $ORDAIN_OTHER_BUILDS, separated by colons; empty when it is not set.
std::vector<std::string> other_builds();

// Whether $ORDAIN_REWRITE asks golden files to be written anew instead of compared.
bool rewrite_golden_files();

// Whether $ORDAIN_THOROUGH asks for all seeds and inputs of a test, instead of a sample.
bool is_thorough();

}  // namespace ordain::test
