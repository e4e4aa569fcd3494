#include "tools/files/saved_hashes.h"

#include <unistd.h>

#include <array>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <optional>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "tools/process/cache_folder.h"
#include "tools/process/file_hash.h"
#include "tools/process/lies_in.h"
#include "tools/process/siphash.h"

namespace ordain {
namespace {

namespace fs = std::filesystem;

using KeyOfSecrets = std::array<uint64_t, 2>;

// The link lets the first of several processes win, and nobody reads half of a key.
void create_key_of_secrets(const std::string& path) {
  std::error_code ignored;
  fs::create_directories(fs::path(path).parent_path(), ignored);
  std::string draft = path + ".XXXXXX";
  const int file = mkstemp(draft.data());  // with mode 600
  if (file < 0) return;
  KeyOfSecrets key{};
  if (getentropy(key.data(), sizeof key) == 0 && write(file, key.data(), sizeof key) == sizeof key)
    fs::create_hard_link(draft, path, ignored);
  close(file);
  fs::remove(draft, ignored);
}

std::optional<KeyOfSecrets> key_of_secrets() {
  if (cache_folder().empty()) return std::nullopt;
  const std::string path = cache_folder() + "/key";
  if (std::error_code ignored; !fs::exists(path, ignored)) create_key_of_secrets(path);
  KeyOfSecrets key{};
  std::ifstream file(path, std::ios::binary);
  if (!file.read(reinterpret_cast<char*>(key.data()), sizeof key)) return std::nullopt;
  return key;
}

std::string key_id_of(const std::string& hash) { return hash.substr(0, hash.find(':') + 1); }

fs::path home_of_user() {
  const char* home = std::getenv("HOME");
  return home != nullptr && *home == '/' ? fs::path(home).lexically_normal() : "/";
}

fs::path repository_or_project(const fs::path& project) {
  std::error_code ignored;
  for (fs::path at = project; at.has_filename(); at = at.parent_path()) {
    if (fs::exists(at / ".git", ignored)) return at;
  }
  return project;
}

}  // namespace

std::string hash_of_secret(const std::string& text) {
  const std::optional<KeyOfSecrets> key = key_of_secrets();
  if (!key) return "none:";
  const auto hash = [&](const std::string& message) {
    return hex64(siphash(key->front(), key->back(), message));
  };
  return hash("id") + ':' + hash("secret " + text);
}

void add_variable_hashes(std::map<std::string, std::string>& hashes,
                         const std::vector<std::string>& assignments) {
  for (const std::string& each : assignments)
    hashes[std::string(kSavedVariable) + NameAndValue(each).name] = hash_of_secret(each);
}

bool is_secret_file(const std::string& path) {
  const std::string name = fs::path(path).filename();
  return name.ends_with(".env") || name.starts_with(".env.");
}

std::string saved_hash_of_file(const std::string& path) {
  const std::string hash = hash_of_file(path);
  return is_secret_file(path) && !hash.empty() ? hash_of_secret(hash) : hash;
}

HashMatch compare_hashes(const std::string& name, const std::string& saved, const std::string& now,
                         const ProgramSelection& selection) {
  if (saved == now) return HashMatch::same;
  const auto unkeyed = selection.unkeyed_hashes.find(name);
  if (unkeyed != selection.unkeyed_hashes.end() && key_id_of(saved).empty())
    return saved == unkeyed->second ? HashMatch::same : HashMatch::changed;
  const bool are_comparable = saved.empty() || now.empty() || key_id_of(saved) == key_id_of(now);
  return are_comparable ? HashMatch::changed : HashMatch::unknown;
}

std::string saved_path(const std::string& path, const std::string& project) {
  const fs::path file = path, top = repository_or_project(project), home = home_of_user();
  if (top.has_filename() && lies_in(top, file)) {
    const std::string relative = file.lexically_relative(project);
    return relative.starts_with("../") ? relative : "./" + relative;
  }
  const bool is_in_home = home.has_filename() && lies_in(home, file);
  return is_in_home ? "~/" + file.lexically_relative(home).string() : path;
}

// The rest keeps its "..", as in the path that the program has opened.
std::string path_from_saved(const std::string& saved, const std::string& project) {
  if (saved.starts_with("~/")) return home_of_user() / saved.substr(2);
  if (saved.starts_with("./")) return fs::path(project) / saved.substr(2);
  if (!saved.starts_with("../")) return saved;
  fs::path folder = project;
  std::string_view rest = saved;
  for (; rest.starts_with("../"); rest.remove_prefix(3)) folder = folder.parent_path();
  return folder / rest;
}

}  // namespace ordain
