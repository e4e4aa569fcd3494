#include "tools/programs/clusters/builds/packages.h"

#include <algorithm>
#include <cstdlib>

#include "sim/base/text.h"
#include "tools/programs/clusters/builds/conda_groups.h"
#include "tools/programs/clusters/builds/package_cache.h"
#include "tools/programs/clusters/codecs.h"
#include "tools/programs/clusters/placeholders.h"

namespace ordain::clusters {

namespace {

constexpr std::string_view kCondaForge = "conda-forge", kDebianSuite = "debian/", kAlias = " as ";

// Parses "[SOURCE:]NAME[=VERSION][ as ALIAS]". No part can be an option, a path or a channel.
Package parse_package(const Template& entry, std::string text, const ClusterFile& file) {
  const auto refuse = [&](const std::string& word, const char* what, const char* allowed,
                          const std::string& hint = "") {
    throw mistake_in(entry, file, {"", to_json(shortened(word, 60)) + what, allowed, hint});
  };
  Package out{entry};
  if (const size_t at = text.find(kAlias); at != text.npos) {
    out.alias = text.substr(at + kAlias.size());
    text.resize(at);
    if (!is_word(out.alias, "_-")) refuse(out.alias, " is not an alias", "a lower-case word");
  }
  if (const size_t colon = text.find(':'); colon < text.find('=')) {
    out.source = text.substr(0, colon);
    text.erase(0, colon + 1);
    const bool is_suite = out.source.starts_with(kDebianSuite) &&
                          is_word(out.source.substr(kDebianSuite.size()), "-");
    if (!is_suite && out.source != "debian" && out.source != kCondaForge) {
      refuse(out.source, " is not a source of packages", "debian, debian/SUITE or conda-forge",
             did_you_mean(out.source, {"debian", std::string(kCondaForge)}));
    }
  }
  out.request = text;
  out.name = text.substr(0, text.find('='));
  const char* marks = out.source.empty() ? "+-." : out.source == kCondaForge ? "+-._=" : "+-.=:~";
  if (!is_word(text, marks) || text.ends_with('=')) {
    refuse(text, " is not a package",
           R"(an entry such as "debian:etcd-server" or "conda-forge:etcd=3.4.3")");
  }
  if (out.alias.empty()) out.alias = out.name;
  return out;
}

// Packages of one source share a folder, so that a program finds the libraries beside it.
bool shares_folder(const Package& a, const Package& b) {
  return a.source == b.source && a.alias == a.name && b.alias == b.name;
}

}  // namespace

void resolve_packages(ClusterFile& file) {
  for (const Template& entry : file.package_entries) {
    const std::string text = expand(entry, file, {});
    if (text.empty() && !entry.text.empty()) continue;  // a variable has switched it off
    const Package package = parse_package(entry, text, file);
    for (const Package& other : file.packages) {
      if (other.alias != package.alias || package.source.empty()) continue;
      throw mistake_in(entry, file,
                       {"", "two packages are named " + package.alias, "",
                        R"(give one of them another name, by adding " as NAME")"});
    }
    file.packages.push_back(package);
  }
}

void fetch_packages(ClusterFile& file, const SavedProgram& saved) {
  std::vector<std::vector<Package*>> groups;
  for (Package& package : file.packages) {
    if (package.source.empty()) continue;
    const auto found = std::find_if(groups.begin(), groups.end(), [&](const auto& group) {
      return shares_folder(*group.front(), package);
    });
    (found == groups.end() ? groups.emplace_back() : *found).push_back(&package);
  }
  for (const std::vector<Package*>& group : groups) {
    if (group.size() > 1 && group.front()->source == kCondaForge) {
      fetch_conda_group(file, group, saved);
    } else {
      fetch_together(file, group);
    }
  }
}

void add_search_paths(const ClusterFile& file, std::vector<std::string>& environment) {
  for (const auto& [name, folders] : file.search_paths) {
    const std::string start = name + '=';
    const auto own = std::find_if(environment.begin(), environment.end(),
                                  [&](const std::string& each) { return each.starts_with(start); });
    if (own != environment.end()) {
      *own += ':' + join(folders, ":");
      continue;
    }
    std::string& setting = environment.emplace_back(start + join(folders, ":"));
    if (name != "PATH") continue;
    // Like the runner's own PATH, it has one length on every host, since runtimes copy it.
    constexpr size_t kLength = 3072;
    const char* inherited = std::getenv("PATH");
    setting += ':' + std::string(inherited != nullptr ? inherited : "/usr/bin:/bin");
    setting += ":/usr/sbin:/nonexistent";
    setting.append(kLength - setting.size() % kLength, '/');
  }
}

std::string packages_to_install(const ClusterFile& file) {
  std::vector<std::string> names;
  for (const Package& package : file.packages) {
    if (package.source.empty()) names.push_back(package.name);
  }
  return join(names, " ");
}

}  // namespace ordain::clusters
