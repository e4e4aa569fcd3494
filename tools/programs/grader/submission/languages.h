// The languages of labs, and which files of a lab in each are the students' and which are given.
#pragma once

#include <map>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "tools/programs/grader/lab/lab.h"

namespace ordain::grader {

using Files = std::map<std::string, std::string>;  // contents by relative path

struct Language {
  std::string name;
  std::vector<std::string> sources, headers;  // extensions, with their dots
  std::string main_file;
  std::vector<std::string> build;  // a command, in which "*.EXT" stands for those source files
  std::vector<std::string> run;
  std::vector<std::string> probe;     // a command that fails if this machine cannot build any lab
  std::string requirement;            // "Go 1.19 or later"
  std::string typed_build;            // the handouts' command; empty for an interpreted language
  std::vector<std::string> packages;  // for apt: "NAME:FILE", where FILE shows that it is there
  // Commands in the form of `build`, which find the cause of its failure. They may be empty.
  std::vector<std::string> list_imports{};  // prints missing imports, and perhaps paths of others
  std::vector<std::string> newer_build{};   // succeeds if a later standard accepts the program
  std::vector<std::string> fill_cache{};    // compiles the usual parts of the standard library

  bool is_compiled() const { return !typed_build.empty(); }
  std::string program() const { return is_compiled() ? "node" : main_file; }
  std::vector<std::string> tools() const;  // the programs in PATH that `build` and `run` start
  bool is_source(const std::string& path) const;
  bool is_source_or_header(const std::string& path) const;
};

// Replaces each "*.EXT" in the command.
std::vector<std::string> with_sources(const std::vector<std::string>& command,
                                      const std::vector<std::string>& files);

const std::vector<Language>& languages();
std::vector<std::string> language_names();
const Language* find_language(const std::string& name);  // null if there is none

// Returns the language of the lab's own commands, or null if the built-in ones serve.
std::shared_ptr<const Language> define_language(const Lab& lab);
std::span<const Language> languages_of(const Lab& lab);

// Returns the lab's `student_files`. Without that key, a copy of a bundled lab has the bundled
// lab's, and any other lab has a `node` file in each language.
std::vector<std::string> student_files(const Lab& lab);

// The files of one lab in one language.
struct LabFiles {
  const Language* language = nullptr;
  std::vector<std::string> students;
  Files skeleton;  // of the students' files; never from the lab's folder, which may have a solution
  Files given;     // from the lab's folder, or else from the bundled lab of its name
};

// Returns an entry for each language that has a student file. Throws InputError.
std::vector<LabFiles> lab_files(const Lab& lab);

}  // namespace ordain::grader
