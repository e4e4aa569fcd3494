#include "tools/programs/grader/view.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "sim/base/strings.h"
#include "tools/files/file_kinds.h"
#include "tools/files/path_claims.h"
#include "tools/process/lies_in.h"
#include "tools/process/search_path.h"
#include "tools/programs/executable.h"
#include "tools/programs/grader/grade.h"

namespace ordain::grader {
namespace {

namespace fs = std::filesystem;

std::string inherited_value(const char* name) {
  const char* value = std::getenv(name);
  return value != nullptr ? value : "";
}

// Returns the absolute paths in a word such as "/a", "-I/a" or "NAME=/a:/b/*".
std::vector<fs::path> paths_in_word(const std::string& word) {
  std::vector<fs::path> out;
  const size_t start = word.starts_with('-') ? word.find('/') : word.find('=') + 1;
  std::istringstream list(word.substr(std::min(start, word.size())));
  for (std::string path; std::getline(list, path, ':');) {
    if (path.ends_with("/*")) path.pop_back();
    std::error_code ignored;
    if (path.starts_with('/') && fs::exists(path, ignored)) out.emplace_back(path);
  }
  return out;
}

// The folders of the system and of the tools.
class Toolchain {
 public:
  explicit Toolchain(std::vector<fs::path> private_paths) : private_(std::move(private_paths)) {
    for (const char* folder : {"/", "/usr", "/usr/local"}) add_installation(folder);
    shown_.insert({"/etc", "/sys", "/usr/share", "/usr/local/share", "/nix/store", "/gnu/store"});
  }

  void add_word(const std::string& word) {
    for (const fs::path& path : paths_in_word(word)) {
      add_installation(path);
      add_tool(path);
    }
    if (word.find('/') != word.npos) return;
    // Which match runs depends on the user, and a wrapper may run the next one.
    std::istringstream folders(inherited_value("PATH"));
    for (std::string folder; std::getline(folders, folder, ':');) {
      add_tool(fs::absolute(folder + "/" + word));
    }
  }

  void add_strings(const Value& tree) {
    if (tree.is(Value::Kind::string)) add_word(tree.text);
    for (const Value& item : tree.items) add_strings(item);
  }

  // Below a shown folder, the whole entry that leads to a private path is hidden, because the
  // teacher's other files are likely to lie beside that path.
  View view() const {
    View out{{shown_.begin(), shown_.end()}, {"/"}};
    std::set<fs::path> real;
    for (const fs::path& path : shown_) real.insert(resolved_path(path));
    for (fs::path path : private_) {
      for (; path.has_filename() && !real.contains(path); path = path.parent_path()) {
        if (real.contains(path.parent_path())) out.hidden.push_back(path);
      }
    }
    return out;
  }

 private:
  // A tool's installation may be a folder that also has private files, such as the home folder.
  void add_installation(const fs::path& folder) {
    const fs::path real = resolved_path(folder);
    if (std::ranges::none_of(private_, [&](const fs::path& each) { return lies_in(real, each); })) {
      shown_.insert(folder);
      return;
    }
    std::error_code error;
    for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
      const std::string name = at->path().filename();
      if (is_listed(name, {"bin", "sbin", "lib", "lib32", "lib64", "libexec", "include"}) ||
          name.ends_with("-linux-gnu") || name == "pyvenv.cfg") {
        shown_.insert(at->path());
      }
    }
  }

  void add_tool(const fs::path& file) {
    if (!is_executable_file(file) || !tools_.insert(file).second) return;
    const fs::path folder = resolved_path(file.parent_path());
    const bool has_parts = is_listed(folder.filename().string(), {"bin", "sbin", "shims"});
    add_installation(has_parts ? folder.parent_path() : folder);
    if (has_parts) shown_.insert(file.parent_path());
    std::error_code no_link;
    const fs::path target = fs::read_symlink(file, no_link);
    if (!no_link) return add_tool(folder / target);
    // A student may have written this line, so it can name only installed programs.
    constexpr size_t kLongestFirstLine = 256;
    std::string line(kLongestFirstLine, '\0');
    std::ifstream(file).getline(line.data(), kLongestFirstLine);
    std::istringstream words(line.starts_with("#!") ? line.c_str() + 2 : "");
    for (std::string word; words >> word;) {
      if (word.find('/') == word.npos) add_word(word);
      if (fs::path(word).parent_path().filename() == "bin") add_tool(word);
    }
  }

  std::vector<fs::path> private_;
  std::set<fs::path> shown_, tools_;
};

std::vector<fs::path> teachers_paths(const Lab& lab, const GradeOptions& options) {
  std::vector<std::string> paths = options.private_paths;
  paths.insert(paths.end(), {lab.file("."), lab.path, options.secret_file, options.submission,
                             options.examples.folder});
  if (std::error_code ignored; fs::is_regular_file("/dev/stdout", ignored))
    paths.emplace_back("/dev/stdout");
  for (const LabTest& test : lab.tests) paths.push_back(lab.file(test.scenario_file));
  for (const std::string& path : lab.driver_files()) paths.push_back(lab.file(path));
  std::erase(paths, "");
  std::vector<fs::path> out(paths.size());
  std::ranges::transform(paths, out.begin(), resolved_path);
  return out;
}

std::vector<std::string> folders_of_program(const programs::ProgramCommand& command) {
  std::vector<std::string> words = programs::with_absolute_paths(command.arguments, ""), out;
  words.insert(words.end(), command.environment.begin(), command.environment.end());
  std::vector<fs::path> paths;
  for (const std::string& word : words) {
    for (const fs::path& path : paths_in_word(word)) paths.push_back(path);
  }
  std::error_code ignored;
  if (fs::is_regular_file(command.bin, ignored)) paths.push_back(fs::absolute(command.bin));
  for (const fs::path& path : paths) {
    for (const fs::path& each : {path, resolved_path(path)})
      out.push_back(fs::is_directory(each, ignored) ? each : each.parent_path());
  }
  return out;
}

}  // namespace

void View::confine(programs::ProgramCommand& command) const {
  command.hidden_paths = hidden;
  command.visible_paths = visible;
  // The runner simulates these. A node may write below /var, whose folders must exist for that.
  for (const char* path : {"/dev", "/proc", "/var/cache/(empty)", "/var/lib/(empty)",
                           "/var/log/(empty)", "/var/run/(empty)", "/var/tmp/(empty)"}) {
    command.visible_paths.emplace_back(path);
  }
}

View view_of_submission(const Lab& lab, const GradeOptions& options, const std::string& folder) {
  const std::vector<fs::path> teachers = teachers_paths(lab, options);
  std::vector<fs::path> private_paths = teachers;
  std::error_code ignored;
  const fs::path home = inherited_value("HOME");
  for (const fs::path& path :
       {fs::path("."), home / ".", home / ".local", fs::temp_directory_path(ignored) / "."}) {
    private_paths.push_back(resolved_path(path));
  }
  Toolchain toolchain(std::move(private_paths));
  for (const Language& language : languages_of(lab)) {
    for (const auto& words : {language.tools(), lab.build, lab.run})
      toolchain.add_strings(Value::strings(words));
  }
  for (const LabTest& test : lab.tests) {
    if (!test.cluster.empty()) toolchain.add_strings(peek_json(lab.file(test.cluster)));
  }
  for (const char* name : kToolFolderVariables) toolchain.add_word(inherited_value(name));
  if (const std::string& bin = options.program.bin; folder.empty() && !bin.empty())
    toolchain.add_word(fs::is_regular_file(bin, ignored) ? fs::absolute(bin).string() : bin);

  View out = toolchain.view();
  std::vector<std::string> own{folder};
  if (folder.empty()) {
    own = folders_of_program(options.program);
    for (const std::string& path : lab.given_files) own.push_back(lab.file(path));
  }
  out.visible.insert(out.visible.end(), own.begin(), own.end());
  for (const fs::path& path : teachers) {
    const auto has_it = [&](const std::string& each) { return lies_in(resolved_path(each), path); };
    if (std::ranges::any_of(own, has_it)) out.hidden.push_back(path);
  }
  return out;
}

}  // namespace ordain::grader
