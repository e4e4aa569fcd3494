#include "tools/explorer/server/public_files.h"

#include <algorithm>
#include <array>
#include <filesystem>

#include "sim/base/error.h"
#include "sim/scenario/json_reader.h"
#include "tools/explorer/server/folder.h"
#include "tools/explorer/server/site.h"

namespace ordain::explorer {
namespace {

// Many configuration files have a "protocol" too.
template <class HasKey>
bool has_scenario_keys(const HasKey& has) {
  constexpr std::array kTypical{"nodes", "groups", "about", "faults", "swarm", "mutants"};
  return has("protocol") && std::any_of(kTypical.begin(), kTypical.end(), has);
}

}  // namespace

bool resembles_scenario(const std::string& text) {
  try {
    const Value tree = read_json(text, "");
    return has_scenario_keys([&](const char* key) { return tree.find(key) != nullptr; });
  } catch (const InputError&) {
    return has_scenario_keys(
        [&](const std::string& key) { return text.find('"' + key + '"') != std::string::npos; });
  }
}

bool resembles_lesson(const std::string& text) {
  return text.find("```json lesson") != std::string::npos ||
         text.find("```json run") != std::string::npos;
}

bool is_image_file(const std::string& path) { return type_of(path).starts_with("image/"); }

std::vector<std::string> linked_documents(const std::string& file, const std::string& text) {
  constexpr size_t kLongestTarget = 1000;
  const std::filesystem::path folder = std::filesystem::path(file).parent_path();
  std::vector<std::string> out;
  for (size_t at = 0; (at = text.find("](", at)) != std::string::npos;) {
    std::string target = text.substr(at += 2, kLongestTarget);
    target.resize(std::min(target.find_first_of(")# \n"), target.size()));
    if (!target.ends_with(".md") && !is_image_file(target)) continue;
    const auto path = path_of("/" + (folder / target).lexically_normal().string());
    if (path) out.push_back(*path);
  }
  return out;
}

}  // namespace ordain::explorer
