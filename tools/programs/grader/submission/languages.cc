#include "tools/programs/grader/submission/languages.h"

#include <algorithm>
#include <filesystem>

#include "sim/scenario/json_reader.h"
#include "tools/files/read_file.h"
#include "tools/files/typed_command.h"
#include "tools/programs/grader/lab/bundled_labs.h"

namespace ordain::grader {
namespace {

bool has_extension_in(const std::string& path, const std::vector<std::string>& extensions) {
  return std::any_of(extensions.begin(), extensions.end(),
                     [&](const std::string& each) { return path.ends_with(each); });
}

bool lab_has_file(const Lab& lab, const std::string& path) {
  std::error_code ignored;
  return std::filesystem::is_regular_file(lab.file(path), ignored);
}

std::vector<std::string> bundled_student_files(const std::string& name) {
  std::vector<std::string> out;
  for (const ProjectFile& file : embedded_folder("labs/" + name)) {
    if (file.path != "lab.json") continue;
    const Value tree = read_json(file.text, file.path);
    if (const Value* files = tree.find("student_files")) {
      for (const Value& each : files->items) out.push_back(each.text);
    }
  }
  return out;
}

void add_bundled_files(const Lab& lab, LabFiles& out) {
  const std::string& language = out.language->name;
  for (ProjectFile& file : embedded_folder("labs/" + lab.name + "/" + language)) {
    const bool is_students = std::count(out.students.begin(), out.students.end(), file.path) > 0;
    (is_students ? out.skeleton : out.given)[file.path] = std::move(file.text);
  }
  if (out.skeleton.empty()) out.given.clear();  // the labs share only their name
  for (ProjectFile& file : embedded_folder("labs/common/" + language)) {
    if (lab.needs_run_command()) out.given[file.path] = std::move(file.text);
  }
  if (language == "go") out.given.emplace("go.mod", "module node\n\ngo 1.18\n");
}

void add_teachers_files(const Lab& lab, LabFiles& out) {
  std::vector<std::string> paths = lab.given_files;
  std::erase_if(paths, [&](const std::string& path) {
    return std::ranges::any_of(languages_of(lab), [&](const Language& other) {
      return &other != out.language && other.is_source_or_header(path);
    });
  });
  if (!lab.student_files.empty() && lab.needs_run_command())
    paths.push_back(out.language->main_file);
  for (const auto& [path, text] : out.given) paths.push_back(path);
  for (const std::string& path : paths) {
    if (lab_has_file(lab, path)) out.given[path] = read_file(lab.file(path), kMaxFileBytes);
  }
  for (const std::string& path : out.students) out.given.erase(path);
}

// A compiler finds the entry point in any file.
void require_main_file(const Lab& lab, const LabFiles& files) {
  const std::string& name = files.language->main_file;
  if (!lab.run.empty() || !lab.needs_run_command()) return;
  if (files.language->is_compiled() || files.given.contains(name)) return;
  if (std::count(files.students.begin(), files.students.end(), name) > 0) return;
  throw InputError(lab.path, Problem{"/student_files", "the lab has no " + name + " to start", "",
                                     "put that file into the lab's folder, or list it here"});
}

// Returns the built-in language that the lab names, or else that of its students' files, or null.
const Language* closest_language(const Lab& lab) {
  if (const Language* named = find_language(lab.language)) return named;
  for (const Language& language : languages()) {
    const auto is_source = [&](const std::string& path) { return language.is_source(path); };
    if (std::ranges::any_of(lab.student_files, is_source)) return &language;
  }
  return nullptr;
}

Language language_of_files(const Lab& lab) {
  Language out;
  out.name = lab.language;
  for (const std::filesystem::path path : lab.student_files) {
    if (!path.has_extension()) continue;
    if (out.name.empty()) out.name = path.extension().string().substr(1);
    (path.extension() == ".h" ? out.headers : out.sources).push_back(path.extension());
  }
  return out;
}

}  // namespace

std::vector<std::string> with_sources(const std::vector<std::string>& command,
                                      const std::vector<std::string>& files) {
  std::vector<std::string> out;
  for (const std::string& word : command) {
    if (out.empty() || !word.starts_with("*.")) {
      out.push_back(word);
      continue;
    }
    for (const std::string& file : files) {
      if (file.ends_with(word.substr(1))) out.push_back("./" + file);  // never an option
    }
  }
  return out;
}

std::vector<std::string> Language::tools() const {
  std::vector<std::string> out;
  if (!build.empty()) out.push_back(build.front());
  if (!run.empty() && run.front().find('/') == std::string::npos) out.push_back(run.front());
  return out;
}

bool Language::is_source(const std::string& path) const { return has_extension_in(path, sources); }

bool Language::is_source_or_header(const std::string& path) const {
  return is_source(path) || has_extension_in(path, headers);
}

const std::vector<Language>& languages() {
  static const std::vector<Language> all{
      {.name = "python",
       .sources = {".py"},
       .headers = {},
       .main_file = "node.py",
       .build = {"python3", "-I", "-m", "py_compile", "*.py"},
       .run = {"python3", "node.py"},
       .probe = {"python3", "-I", "-c", "import sys; sys.exit(sys.version_info < (3, 8))"},
       .requirement = "Python 3.8 or later",
       .typed_build = "",
       .packages = {"python3:/usr/bin/python3"}},
      {.name = "go",
       .sources = {".go"},
       .headers = {},
       .main_file = "main.go",
       .build = {"go", "build", "-buildvcs=false", "-buildmode=exe", "-o", "node"},
       .run = {"./node"},
       .probe = {"go", "list", "-buildvcs=false", "fmt"},
       .requirement = "Go 1.18 or later",
       .typed_build = "go build -o node",
       .packages = {"golang-go:/usr/bin/go"},
       .list_imports = {"go", "list", "-buildvcs=false", "-e", "-deps", "-f",
                        "{{if not .Dir}}{{.ImportPath}}{{end}}"},
       .fill_cache = {"go", "build", "encoding/json", "hash/maphash", "log", "math/rand"}},
      {.name = "cpp",
       .sources = {".cc", ".cpp", ".cxx"},
       .headers = {".h", ".hpp", ".hh"},
       .main_file = "main.cc",
       .build = {"c++", "-std=c++17", "-O1", "-w", "-o", "node", "*.cc", "*.cpp", "*.cxx"},
       .run = {"./node"},
       .probe = {"c++", "-std=c++17", "-M", "-include", "nlohmann/json.hpp", "-xc++", "/dev/null"},
       .requirement = "a C++17 compiler and nlohmann/json",
       .typed_build = "c++ -std=c++17 -O1 -o node *.cc",
       .packages = {"g++:/usr/bin/c++", "nlohmann-json3-dev:/usr/include/nlohmann/json.hpp"},
       .list_imports = {"c++", "-std=c++17", "-w", "-M", "-MG", "-MT", ".", "*.cc", "*.cpp",
                        "*.cxx"},
       .newer_build = {"c++", "-std=c++2b", "-w", "-o", "node", "*.cc", "*.cpp", "*.cxx"}}};
  return all;
}

std::vector<std::string> language_names() {
  std::vector<std::string> out;
  for (const Language& language : languages()) out.push_back(language.name);
  return out;
}

const Language* find_language(const std::string& name) {
  for (const Language& language : languages()) {
    if (language.name == name) return &language;
  }
  return nullptr;
}

std::shared_ptr<const Language> define_language(const Lab& lab) {
  const Language* base = closest_language(lab);
  if (lab.build.empty() && lab.run.empty() && (base != nullptr || !lab.has_clusters())) return {};
  Language out = base != nullptr ? *base : language_of_files(lab);
  if (!lab.run.empty()) out.run = lab.run;
  if (!lab.build.empty()) {
    std::vector<std::string> typed = out.build = lab.build;
    for (std::string& word : typed) word = word.starts_with("*.") ? word : shell_quoted(word);
    out.typed_build = join(typed, " ");
    out.probe.clear();
    out.list_imports.clear();
    out.newer_build.clear();
  }
  return std::make_shared<const Language>(std::move(out));
}

std::span<const Language> languages_of(const Lab& lab) {
  if (lab.own_language) return {lab.own_language.get(), 1};
  return languages();
}

std::vector<std::string> student_files(const Lab& lab) {
  if (!lab.student_files.empty()) return lab.student_files;
  std::vector<std::string> out = bundled_student_files(lab.name);
  if (std::any_of(out.begin(), out.end(), [&](auto& path) { return lab_has_file(lab, path); })) {
    return out;
  }
  out.clear();
  for (const Language& language : languages()) out.push_back("node" + language.sources.front());
  return out;
}

std::vector<LabFiles> lab_files(const Lab& lab) {
  std::vector<LabFiles> out;
  if (!lab.runs_program()) return out;
  if (!lab.own_language && !lab.language.empty() && find_language(lab.language) == nullptr) {
    throw InputError(lab.path,
                     Problem{"/language", "Ordain cannot build " + to_json(lab.language),
                             "one of: " + join(language_names(), ", "),
                             R"(add "student_files", "build" and "run", or grade with --bin)"});
  }
  const std::vector<std::string> names = student_files(lab);
  for (const Language& language : languages_of(lab)) {
    LabFiles files{&language, names, {}, {}};
    std::erase_if(files.students, [&](auto& path) { return !language.is_source_or_header(path); });
    if (files.students.empty()) continue;
    add_bundled_files(lab, files);
    add_teachers_files(lab, files);
    require_main_file(lab, files);
    out.push_back(std::move(files));
  }
  const auto is_of_lab = [&](const LabFiles& each) {
    return lab.own_language || each.language->name == lab.language;
  };
  if (!lab.student_files.empty() && !lab.language.empty() &&
      std::none_of(out.begin(), out.end(), is_of_lab)) {
    throw InputError(lab.path, Problem{"/student_files", "no file is in the lab's language", "",
                                       R"(add one, or change "language")"});
  }
  return out;
}

}  // namespace ordain::grader
