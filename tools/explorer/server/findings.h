// What campaigns have found: the failing runs that they saved in a folder (`ordain fuzz --out`), as
// they are now. The folder may not be there yet.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

namespace ordain::explorer {

// Whether the file is the original or the story of a shrunk repro that is still there.
bool is_original_of_shrunk(const std::filesystem::path& file);

class Findings {
 public:
  explicit Findings(std::filesystem::path folder) : folder_(std::move(folder)) {}

  // A JSON list, the newest first, and of very many only these. Of each: file, name, protocol,
  // property and saved_ms, since 1970; of a shrunk one, reason, faults and operations, too. An
  // original is not listed beside its shrunk repro, but read() returns it.
  std::string index() const;
  std::optional<std::string> read(const std::string& file) const;

 private:
  std::filesystem::path folder_;
};

}  // namespace ordain::explorer
