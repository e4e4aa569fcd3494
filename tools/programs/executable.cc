#include "tools/programs/executable.h"

#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "tools/files/variables.h"
#include "tools/process/search_path.h"
#include "tools/programs/runner/processor/description.h"

namespace ordain::programs {
namespace {

namespace fs = std::filesystem;

fs::file_type type_of_file(const fs::path& path) {
  std::error_code ignored;
  return fs::status(path, ignored).type();
}

// Keeps symbolic links, since a virtual environment's interpreter is found by its own path.
std::string absolute_path(const fs::path& path) {
  fs::path out;
  for (const fs::path& part : fs::absolute(path)) {
    if (part != ".") out /= part;
  }
  return out.string();
}

[[noreturn]] void refuse_program(const std::string& bin, const std::string& why,
                                 const std::string& suggestion) {
  throw InputError("--bin " + without_values({bin}).front(), Problem{"", why, "", suggestion});
}

std::string similar_file(const fs::path& missing) {
  std::vector<std::string> names;
  std::error_code ignored;
  const fs::path folder = missing.has_parent_path() ? missing.parent_path() : ".";
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, ignored)) {
    names.push_back(entry.path().filename().string());
  }
  std::sort(names.begin(), names.end());
  return did_you_mean(missing.filename().string(), names);
}

void check_interpreter(const std::string& bin, const std::string& first_line) {
  if (first_line.ends_with('\r')) {
    refuse_program(bin, "its #! line ends with a carriage return",
                   "save the file with Unix line endings");
  }
  std::istringstream words(first_line.substr(2));
  std::string interpreter, argument;
  words >> interpreter >> argument;
  const bool searched = interpreter.ends_with("/env") && !argument.empty() && argument[0] != '-';
  if (is_executable_file(interpreter) && (!searched || !find_in_path(argument).empty())) return;
  refuse_program(bin,
                 "its #! line names the interpreter \"" + (searched ? argument : interpreter) +
                     "\", which was not found",
                 "install it, or correct the first line");
}

void check_contents(const std::string& bin, const fs::path& path) {
  constexpr size_t kLongestFirstLine = 256;
  std::string start(kLongestFirstLine, '\0');
  std::ifstream file(path, std::ios::binary);
  if (!file) refuse_program(bin, "the file cannot be read", "run chmod +r " + bin);
  start.resize(static_cast<size_t>(file.read(start.data(), kLongestFirstLine).gcount()));
  const bool script = start.starts_with("#!");
  if (!script && !start.starts_with("\177ELF")) {
    refuse_program(bin, "the file is neither a Linux executable nor a script with a #! line",
                   "build it for Linux, or name its interpreter: --bin python3 " + bin);
  }
  if (!is_executable_file(path))
    refuse_program(bin, "the file is not executable", "run chmod +x " + bin);
  if (script) return check_interpreter(bin, start.substr(0, start.find('\n')));
  constexpr size_t kMachineField = 18;
  using runner::processor::kHost;
  if (start.size() <= kMachineField ||
      static_cast<uint8_t>(start[kMachineField]) != kHost.elf_machine) {
    refuse_program(bin, std::string("the executable is not for ") + kHost.name,
                   std::string("build it for ") + kHost.platform);
  }
}

fs::path find_program(const std::string& bin) {
  const fs::file_type type = type_of_file(bin);
  if (type == fs::file_type::regular) return bin;
  if (bin.find('/') == std::string::npos) {
    if (fs::path found = find_in_path(bin); !found.empty()) return found;
  }
  if (type == fs::file_type::directory) {
    refuse_program(bin, "this is a folder", "name the executable file or script");
  }
  if (type != fs::file_type::not_found)
    refuse_program(bin, "this is not a readable, regular file", "");
  std::string hint = similar_file(bin);
  if (bin.find(' ') != std::string::npos) hint = "give the program's arguments as separate words";
  refuse_program(bin, "there is no such file",
                 hint.empty() ? "build the program first, or correct the path" : hint);
}

// A plain word that happens to name a folder, such as "data", stays as it is.
bool names_a_path(const std::string& argument, const fs::path& folder) {
  const fs::file_type type = type_of_file(folder / argument);
  return type == fs::file_type::regular ||
         (type == fs::file_type::directory && argument.find_first_of("./") != std::string::npos);
}

// Makes each existing entry of Java's class path absolute. An entry may end with a wildcard.
std::string absolute_class_path(const std::string& list, const fs::path& folder) {
  std::vector<std::string> out;
  std::istringstream entries(list);
  for (std::string entry; std::getline(entries, entry, ':');) {
    const bool exists =
        type_of_file(folder / entry) != fs::file_type::not_found || entry.ends_with('*');
    out.push_back(exists ? absolute_path(folder / entry) : entry);
  }
  return join(out, ":");
}

// A wrapper script finds its files with `dirname "$0"`, so Maelstrom resolves a link to it. A link
// within one folder stays, because its name may select the script's behaviour.
fs::path without_link_to_script(const fs::path& path) {
  std::ifstream file(path);
  if (!fs::is_symlink(path) || file.get() != '#') return path;
  const fs::path target = fs::canonical(path);
  return fs::equivalent(target.parent_path(), fs::absolute(path).parent_path()) ? path : target;
}

}  // namespace

std::vector<std::string> absolute_arguments(const ProgramCommand& command) {
  const fs::path path = find_program(command.bin);
  check_contents(command.bin, path);
  std::vector<std::string> out = with_absolute_paths(command.arguments, "");
  out.insert(out.begin(), absolute_path(without_link_to_script(path)));
  return out;
}

std::vector<std::string> with_absolute_paths(const std::vector<std::string>& words,
                                             const fs::path& folder) {
  std::vector<std::string> out;
  for (const std::string& word : words) {
    const std::string option = out.empty() ? "" : out.back();
    if (option == "-cp" || option == "-classpath" || option == "--class-path") {
      out.push_back(absolute_class_path(word, folder));
    } else {
      out.push_back(names_a_path(word, folder) ? absolute_path(folder / word) : word);
    }
  }
  return out;
}

}  // namespace ordain::programs
