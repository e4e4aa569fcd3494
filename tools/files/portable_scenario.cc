#include "tools/files/portable_scenario.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/saved_inputs.h"
#include "tools/files/input_origins.h"
#include "tools/files/input_reference.h"
#include "tools/files/output_file.h"
#include "tools/files/write_repro.h"

namespace ordain {
namespace {

constexpr uint64_t kMostCarriedBytes = 3'000'000;  // of the whole scenario, as JSON
constexpr size_t kMostCarriedFiles = 10'000;
constexpr uint64_t kMostKeptBytes = 256'000'000;  // in the temporary folder, for one command

// The space that a scenario has left for carried inputs.
class CarryingRoom {
 public:
  explicit CarryingRoom(Value tree) {
    tree.erase("inputs");
    bytes_ -= std::min<uint64_t>(bytes_, write_value_inline(tree).size());
  }

  // Replaces the entry by the texts of its files, unless they do not fit.
  bool carry(Value& entry) {
    const Input& input = *entry.files;
    uint64_t bytes = 0;
    for (const InputFile& file : input) bytes += file.contents.size();
    if (bytes > bytes_ || input.size() > files_ || !is_utf8_text(input)) return false;
    Value carried = carried_form(input);
    bytes = write_value_inline(carried).size();
    if (bytes > bytes_) return false;
    bytes_ -= bytes;
    files_ -= input.size();
    entry = std::move(carried);
    return true;
  }

 private:
  uint64_t bytes_ = kMostCarriedBytes;
  size_t files_ = kMostCarriedFiles;
};

bool lacks_origin(const Input& input) {
  return std::any_of(input.begin(), input.end(),
                     [](const InputFile& file) { return origin_of(file.contents).empty(); });
}

uint64_t bytes_without_origin(const Value& tree) {
  const Value* inputs = tree.find("inputs");
  uint64_t bytes = 0;
  for (size_t i = 0; inputs != nullptr && i < inputs->items.size(); ++i) {
    for (const InputFile& file : *inputs->items[i].files) {
      if (origin_of(file.contents).empty()) bytes += file.contents.size();
    }
  }
  return bytes;
}

// Indentation must not make a long list of keys too large to be read back.
std::string readable_text(const Value& tree) {
  std::string text = write_scenario(tree);
  return text.size() <= kMaxFileBytes ? text : write_value_inline(tree) + "\n";
}

std::filesystem::path private_folder() {
  std::error_code error;
  const std::filesystem::path folder =
      std::filesystem::temp_directory_path(error) / ("ordain-piped-" + std::to_string(getuid()));
  struct stat found {};
  if (!error) mkdir(folder.c_str(), S_IRWXU);
  if (error || lstat(folder.c_str(), &found) != 0 || !S_ISDIR(found.st_mode) ||
      found.st_uid != getuid()) {
    throw InputError(folder.string(), Problem{"", "this folder for piped files cannot be used", "",
                                              "set TMPDIR to a writable folder"});
  }
  return folder;
}

}  // namespace

std::string portable_text(Value tree, const std::string& saved_file) {
  Value* repro = tree.find("repro");
  Value* unshrunk = repro != nullptr ? repro->find("unshrunk") : nullptr;
  Value* of_unshrunk = unshrunk != nullptr ? unshrunk->find("inputs") : nullptr;
  if (tree.find("inputs") == nullptr && of_unshrunk == nullptr) return readable_text(tree);
  CarryingRoom room(tree);
  for (Value* inputs : {tree.find("inputs"), of_unshrunk}) {
    for (size_t i = 0; inputs != nullptr && i < inputs->items.size(); ++i) {
      Value& entry = inputs->items[i];
      if (entry.files == nullptr) continue;
      const bool wanted = is_short_text(*entry.files) || lacks_origin(*entry.files);
      if (!wanted || !room.carry(entry)) entry = make_reference(*entry.files, saved_file);
    }
  }
  return readable_text(tree);
}

std::string self_contained_text(Value tree, const std::string& option) {
  if (Value* repro = tree.find("repro")) {  // a page shows one run, and its links hold this text
    repro->erase("unshrunk");
    repro->erase("search");
  }
  Value* inputs = tree.find("inputs");
  if (inputs == nullptr) return readable_text(tree);
  CarryingRoom room(tree);
  for (size_t i = 0; i < inputs->items.size(); ++i) {
    Value& entry = inputs->items[i];
    if (entry.files == nullptr || room.carry(entry)) continue;
    throw InputError(
        option, Problem{"", "an HTML file cannot hold the input \"" + inputs->keys[i].name + "\"",
                        "at most 3 MB of UTF-8 text in 10,000 files, for all inputs together",
                        "use a smaller input, or a trace such as run.perfetto.json"});
  }
  std::string text = readable_text(tree);
  // The page hands the text to its core as a JSON string, which escapes it once more.
  constexpr size_t kRoomForSettings = 50'000;
  if (write_value_inline(Value::string(text)).size() + kRoomForSettings > kMaxFileBytes) {
    throw InputError(option,
                     Problem{"", "the scenario with its inputs is too large for an HTML file", "",
                             "use a smaller input, or a trace such as run.perfetto.json"});
  }
  return text;
}

std::string keep_piped_scenario(const Scenario& scenario) {
  if (bytes_without_origin(scenario.tree) > kMostKeptBytes) {
    throw InputError("--input", Problem{"", "the piped input is too large to keep a copy",
                                        "at most 256 MB", "save it to a file first"});
  }
  const std::string stem = (private_folder() / safe_file_name(scenario.name)).string();
  const Bytes text(portable_text(scenario.tree, stem));
  OutputFile file("the copy of a piped file", stem + "-" + hex64(text.hash()) + ".json");
  file.write(text.view());
  file.close();
  return file.path();
}

}  // namespace ordain
