#include "tools/programs/runner/test_results.h"

#include <filesystem>

namespace ordain::runner {
namespace {

// Returns false for an empty folder.
template <class Predicate>
bool holds_only(const std::string& folder, const Predicate& is_wanted) {
  std::error_code error;
  bool has_entry = false;
  for (std::filesystem::directory_iterator at(folder, error), end; at != end; at.increment(error)) {
    if (!is_wanted(at->path().native())) return false;
    has_entry = true;
  }
  return has_entry;
}

bool is_named_like_test_run(const std::string& path) {
  constexpr size_t kDateSize = 8, kLeastSize = 15;
  const std::string_view name = std::string_view(path).substr(path.rfind('/') + 1);
  return name.size() >= kLeastSize && name.find_first_not_of("0123456789") == kDateSize &&
         name[kDateSize] == 'T' &&
         name.find_first_not_of("0123456789-", kDateSize + 1) == name.npos;
}

}  // namespace

bool is_test_run(const std::string& path) {
  std::error_code ignored;
  const auto has = [&](const char* name) {
    return std::filesystem::exists(path + '/' + name, ignored);
  };
  return is_named_like_test_run(path) &&
         (has(kResultsMark) || has("node-logs") || (has("scenario.json") && has("results.json")));
}

bool is_results_folder(const std::string& path) {
  const auto leads_to_runs = [&](const std::filesystem::path& each) {
    std::error_code ignored;
    const std::filesystem::path target = std::filesystem::read_symlink(each, ignored);
    if (target.empty()) return holds_only(each, is_test_run);
    const bool is_removed = !std::filesystem::exists(each, ignored);
    return is_removed ? is_named_like_test_run(target) : is_test_run(each.parent_path() / target);
  };
  return leads_to_runs(path) || holds_only(path, leads_to_runs);
}

}  // namespace ordain::runner
