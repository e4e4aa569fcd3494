// Files below a folder, by the paths of web addresses: nothing outside it, nothing hidden, and no
// way out by links.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

namespace ordain::explorer {

// "/scenarios/a%20b.json?x" as "scenarios/a b.json"; nothing where a part of it is empty, hidden or
// leads up. An address that ends with "/" means the index.html there.
std::optional<std::string> path_of(const std::string& target);

class Folder {
 public:
  explicit Folder(std::filesystem::path root);  // throws InputError where there is none

  const std::filesystem::path& root() const { return root_; }
  // Nothing where there is no such file, or where it lies outside.
  std::optional<std::string> read(const std::string& path) const;
  // The same for a scenario or lesson, decoded to UTF-8. Throws InputError for one that is too
  // large or is not text.
  std::optional<std::string> read_text(const std::string& path) const;
  // Replaces the file atomically and durably, and keeps its mode. Returns false if the path leads
  // outside or into a missing folder, or if writing fails.
  bool write(const std::string& path, const std::string& text) const;

 private:
  std::optional<std::filesystem::path> file_inside(const std::string& path) const;

  std::filesystem::path root_;  // without links
};

// Of a text, in quotes, as ETag wants it.
std::string version_of(const std::string& text);

}  // namespace ordain::explorer
