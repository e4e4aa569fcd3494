#include "tools/programs/runner/files/host_tmp.h"

#include <sys/stat.h>

#include <algorithm>
#include <string_view>

#include "tools/programs/runner/os.h"

namespace ordain::runner {
namespace {

std::string entry_of_tmp(const std::string& path) {
  return path.substr(0, path.find('/', sizeof "/tmp"));
}

bool is_code(const std::string& path) {
  struct stat status {};
  if (stat(path.c_str(), &status) != 0) return false;
  if (S_ISDIR(status.st_mode)) {
    return path.ends_with("/node_modules") || is_code(path + "/__init__.py");
  }
  if (!S_ISREG(status.st_mode)) return false;
  for (const char* ending : {".so", ".py", ".js", ".mjs", ".cjs", ".ts", ".rb", ".pl", ".sh",
                             ".jar", ".class", ".dll", ".beam", "/package.json"}) {
    if (path.ends_with(ending)) return true;
  }
  if ((status.st_mode & S_IXUSR) == 0 && path.find(".so.") == path.npos) return false;
  const std::string start = contents_of(path, 1);  // data files are often executable too
  return start.starts_with("\177ELF") || start.starts_with("#!");
}

bool mentions(const std::string& text, const std::string& entry) {
  constexpr std::string_view kSeparators = "/:;, \t\n'\")";
  for (size_t at = 0; (at = text.find(entry, at)) != text.npos;) {
    at += entry.size();
    if (at == text.size() || kSeparators.find(text[at]) != text.npos) return true;
  }
  return false;
}

}  // namespace

void HostTmp::show_paths_in(const std::string& text) {
  if (text.find("/tmp/") != text.npos) texts_.insert(text);
}

void HostTmp::show_if_code(const std::string& path) {
  if (!shows(path) && is_code(path)) texts_.insert(entry_of_tmp(path));
}

bool HostTmp::shows(const std::string& path) const {
  const std::string entry = entry_of_tmp(path);
  return !removed_.contains(path) &&
         std::any_of(texts_.begin(), texts_.end(),
                     [&](const std::string& text) { return mentions(text, entry); });
}

}  // namespace ordain::runner
