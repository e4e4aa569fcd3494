// The files that a scenario names as its inputs, read once. What a scenario names lies in its own
// folder: a stranger's reads nothing else, by no path and by no link. What the user types with
// --input may be anywhere.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "sim/scenario/inputs.h"

namespace ordain {

// "*" and "?" stand for characters of a name, "**/" for any folders on the way.
bool matches_pattern(std::string_view path, std::string_view pattern);

// Whether a path goes down from where it begins; and whether the file is elsewhere all the same,
// because of a link on the way. The latter requires that the folder exists.
bool is_path_inside(const std::filesystem::path& path);
bool leads_out(const std::filesystem::path& folder, const std::filesystem::path& file);

inline constexpr uint64_t kMostInputBytes = uint64_t{16} << 30;  // of all inputs together

// `none` reads inputs as engines up to 0.4 did: every file, byte for byte.
enum class Decoding : uint8_t { text, none };
std::string read_input_file(const std::string& path, uint64_t limit, Decoding decoding);

class InputFiles : public InputSource {
 public:
  // `typed`: "NAME=PATH", a file or a folder with all that is in it; several of a name add up.
  InputFiles(const std::string& scenario, const std::vector<std::string>& typed,
             Decoding decoding = Decoding::text);

  std::shared_ptr<const Input> given(const std::string& name) override;
  Input find(const std::string& pattern, Problem& problem) override;
  // Throws InputError for a name that the scenario does not have.
  void check_names(const Value& scenario) const;

 private:
  struct Typed {
    std::string name;
    std::string path;
  };
  void read(const std::filesystem::path& path, std::string name, Input& out);

  std::filesystem::path folder_;
  std::vector<Typed> typed_;
  uint64_t room_;
  Decoding decoding_;
};

}  // namespace ordain
