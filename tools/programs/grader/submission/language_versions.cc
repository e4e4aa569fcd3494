#include "tools/programs/grader/submission/language_versions.h"

#include <fnmatch.h>
#include <unistd.h>

#include <filesystem>
#include <sstream>

#include "sim/base/strings.h"
#include "sim/base/text.h"

namespace ordain::grader {
namespace {

// The errors that older versions give for the features of one version.
struct NewerFeatures {
  std::string language, version;
  std::vector<std::string> errors;  // shell patterns for a part of a line
  std::vector<std::string> names;   // new in the standard library
};

const std::vector<NewerFeatures>& newer_features() {
  static const std::vector<NewerFeatures> all{
      {"python", "3.9", {"'type' object is not subscriptable"}, {"removeprefix", "removesuffix"}},
      {"python", "3.10", {"  match *:", "for |: 'type"}, {"pairwise", "bit_count", "TypeAlias"}},
      {"python", "3.11", {" except\\*"}, {"tomllib", "Self", "StrEnum", "UTC", "assert_never"}},
      {"python",
       "3.12",
       {"SyntaxError: f-string", "[!a-z][fF]\"*{*\"*}", "[!a-z][fF]'*{*'*}", "[!a-z][fF][\"']*{\n",
        "  type [A-Za-z_]*=", " def \\[", " class \\["},
       {"batched", "override", "sumprod", "binomialvariate", "is_integer", "TypeAliasType",
        "Buffer", "walk"}},
      {"python",
       "3.13",
       {"'copy' has no attribute 'replace'", "'replace' from 'copy'", "replace() takes no keyword",
        "Queue' object has no attribute 'shutdown'"},
       {"ReadOnly", "TypeIs", "deprecated", "fma", "ShutDown", "PatternError",
        "process_cpu_count"}},
      {"python",
       "3.14",
       {"exception types must be parenthesized", "[ (=]t[\"']*{", "map() takes no keyword"},
       {"heapify_max", "heappush_max", "heappop_max", "uuid7", "Placeholder", "annotationlib",
        "heapreplace_max", "heappushpop_max", "uuid6", "uuid8", "compression"}},
      {"go",
       "1.21",
       {"undefined: min\n", "undefined: max\n", "undefined: clear\n", "package slices is not",
        "package maps is not", "package cmp is not", "package log/slog is not"},
       {}},
      {"go", "1.22", {"cannot range over *int*)", "package math/rand/v2 is not"}, {}},
      {"go", "1.23", {"cannot range over *func(", "package iter is not"}, {}},
      {"go",
       "",
       {"requires go1.", "undefined: [a-z]*.[A-Z]", "(type *.[A-Z]* has no field or method [A-Z]"},
       {}},
      {"cpp", "", {"-std=c++2", "from C++2", "no member named 'contains'"}, {}}};
  return all;
}

// Returns "def [T](" for "def first[T](", because a shell pattern cannot match a name.
std::string without_defined_name(std::string line) {
  for (const std::string_view keyword : {" def ", " class "}) {
    if (const size_t at = line.find(keyword); at != line.npos) {
      const size_t name = at + keyword.size();
      line.erase(name, line.find_first_of("[(:", name) - name);
    }
  }
  return line;
}

// Ends the line at a brace that stays open, as in an f-string whose field has several lines.
std::string up_to_open_brace(const std::string& line) {
  const size_t at = line.find_last_of("{}");
  return at != line.npos && line[at] == '{' ? line.substr(0, at + 1) : line;
}

// A crash's traceback quotes valid source, so only its lines with an error count.
bool shows_features(const NewerFeatures& features, const std::string& error, bool is_of_build) {
  std::vector<std::string> patterns = features.errors;
  for (const std::string& name : features.names) {
    for (const std::string start : {"no attribute '", "import name '", "module named '"}) {
      patterns.push_back(start + name + "'");
    }
  }
  std::istringstream lines(error);
  for (std::string line; std::getline(lines, line);) {
    if (!is_of_build && line.find("Error: ") == line.npos) continue;
    if (is_of_build && features.language == "python") line = up_to_open_brace(line);
    line = without_defined_name(line) + "\n";
    for (const std::string& pattern : patterns) {
      if (fnmatch(("*" + pattern + "*").c_str(), line.c_str(), 0) == 0) return true;
    }
  }
  return false;
}

// Compares only the parts that both have, so 3.11.2 is neither older nor newer than 3.11.
bool is_older_version(const std::string& version, const std::string& other) {
  std::istringstream ours(version), theirs(other);
  for (std::string a, b; std::getline(ours, a, '.') && std::getline(theirs, b, '.');) {
    if (a != b) return parse_u64(a) < parse_u64(b);
  }
  return false;
}

// Returns "" if the tool does not say.
std::string installed_version(const Language& language, const Workspace& workspace,
                              std::string tool = "") {
  if (language.tools().empty()) return "";
  if (tool.empty()) tool = language.tools().front();
  const ToolResult result = workspace.run({tool, tool == "go" ? "version" : "--version"});
  const std::string& text = result.output;
  const size_t start = text.find_first_of("0123456789", text.starts_with(tool) ? tool.size() : 0);
  if (result.end != ToolResult::End::succeeded || start == text.npos) return "";
  return text.substr(start, text.find_first_not_of("0123456789.", start) - start);
}

std::string stated_version(const Lab& lab, const Language& language) {
  return lab.versions.contains(language.name) ? lab.versions.at(language.name) : "";
}

std::string language_title(const std::string& name) {
  return name == "python" ? "Python" : name == "go" ? "Go" : name == "cpp" ? "C++" : name;
}

std::string version_difference(const Lab& lab, const Language& language, const std::string& found) {
  const std::string name = language_title(language.name) + " ";
  return "the lab is for " + name + stated_version(lab, language) + ", and this machine has " +
         name + found;
}

}  // namespace

const std::map<std::string, std::string>& bundled_versions() {
  static const std::map<std::string, std::string> all{{"python", "3.11"}, {"go", "1.19"}};
  return all;
}

std::string handout_version_text(const std::string& language) {
  const auto found = bundled_versions().find(language);
  return "\n## Language version\n\nYour program is graded with " + language_title(language) +
         (found == bundled_versions().end() ? "17" : " " + found->second) +
         ", so use no feature of a later version.\n";
}

bool is_version(const std::string& text) {
  return text.find_first_not_of("0123456789.") == text.npos &&
         ("." + text + ".").find("..") == text.npos;
}

void warn_of_version(const Lab& lab, const Language& language, const Workspace& workspace,
                     const Warn& warn, const std::string& tool) {
  const std::string stated = stated_version(lab, language);
  if (stated.empty()) return;
  const std::string found = installed_version(language, workspace, tool);
  const bool is_newer = is_older_version(stated, found);
  if (!is_newer && !is_older_version(found, stated)) return;
  warn({version_difference(lab, language, found) +
        (is_newer ? "; newer features work here, but fail with the lab's version"
                  : "; a correct program may fail with this older version")});
}

void warn_of_version(const Lab& lab, const StudentProgram& program, const Warn& warn) {
  if (lab.versions.empty()) return;
  const Language* language =
      lab.own_language ? lab.own_language.get() : find_language(lab.language);
  for (const Language& each : languages_of(lab)) {
    if (each.is_source(program.file())) language = &each;
  }
  if (language == nullptr) return;
  const programs::ProgramCommand& command = program.command;
  const std::filesystem::path bin = command.bin;
  std::string tool;
  if (!command.arguments.empty() && bin.filename().string().starts_with(language->name)) {
    tool = bin.has_parent_path() ? std::filesystem::absolute(bin) : bin;
  }
  try {
    const Workspace workspace(std::to_string(command.user ? command.user->uid : geteuid()));
    warn_of_version(lab, *language, workspace, warn, tool);
  } catch (const InputError&) {
    return;  // the grading itself needs no workspace
  }
}

std::string version_doubt(const Lab& lab, const Language& language, const Workspace& workspace,
                          const std::string& error, bool is_of_build) {
  const std::string name = language_title(language.name), stated = stated_version(lab, language);
  const std::string doubt = "the program may need a newer version of " + name;
  for (const NewerFeatures& each : newer_features()) {
    if (!language.newer_build.empty()) break;  // that build has decided
    if (each.language != language.name || !shows_features(each, error, is_of_build)) continue;
    if (each.version.empty()) return doubt + " than the lab's";
    const std::string found = installed_version(language, workspace);
    if (is_older_version(found, each.version))
      return doubt + " (" + each.version + ") than " + found;
  }
  // No list has every newer name, so on an older machine any exception may be due to one.
  if ((!is_of_build && error.find("Error: ") == error.npos) || stated.empty()) return "";
  const std::string found = installed_version(language, workspace);
  if (is_older_version(found, stated)) return version_difference(lab, language, found);
  // The errors of another language's compiler are unknown.
  return is_of_build && find_language(language.name) == nullptr ? doubt + " than " + stated : "";
}

}  // namespace ordain::grader
