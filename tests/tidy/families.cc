#include "tests/tidy/families.h"

#include <map>
#include <set>
#include <sstream>
#include <string>

namespace ordain::tidy {
namespace {

using FamilyGraph = std::map<std::string, std::set<std::string>>;

// Returns the text between `before` and the next `end`, or "" if the line has none.
std::string text_between(std::string_view line, std::string_view before, std::string_view end) {
  const size_t found = line.find(before);
  if (found == std::string_view::npos) return "";
  line.remove_prefix(found + before.size());
  const size_t length = line.find(end);
  return length == std::string_view::npos ? "" : std::string(line.substr(0, length));
}

std::string family_of(const SourceFile& file) {
  return file.path.starts_with("protocols/") ? text_between(file.path, "protocols/", "/") : "";
}

FamilyGraph declared_dependencies(const SourceFile& cmake) {
  FamilyGraph out;
  for (const std::string_view line : lines_of(cmake.text)) {
    if (!line.starts_with("ordain_family(")) continue;
    std::istringstream layers(text_between(line, " ", ")"));
    for (std::string layer; layers >> layer;) {
      if (!layer.starts_with("protocols_") || layer == "protocols_kv") continue;
      out[text_between(line, "(", " ")].insert(layer.substr(layer.find('_') + 1));
    }
  }
  return out;
}

bool depends_on(const FamilyGraph& graph, const std::string& from, const std::string& to) {
  std::set<std::string> seen;
  for (std::vector<std::string> open{from}; !open.empty();) {
    const auto direct = graph.find(open.back());
    open.pop_back();
    if (direct == graph.end()) continue;
    for (const std::string& next : direct->second) {
      if (seen.insert(next).second) open.push_back(next);
    }
  }
  return seen.contains(to);
}

// Maps the name of each protocol to the family that registers it.
std::map<std::string, std::string> registering_families(const std::vector<SourceFile>& files) {
  std::map<std::string, std::string> out;
  for (const SourceFile& file : files) {
    if (family_of(file).empty() || !file.path.ends_with("/registration.cc")) continue;
    for (const std::string_view line : lines_of(file.text)) {
      const std::string name = text_between(line, ".name = \"", "\"");
      if (!name.empty()) out[name] = family_of(file);
    }
  }
  return out;
}

// Returns the family that a line of code includes or looks up, or "". A protocol whose family is
// unknown stands for a family of its own name.
std::string family_used_by(std::string_view line,
                           const std::map<std::string, std::string>& registered) {
  line = line.substr(0, line.find("//"));
  if (line.starts_with("#include <ordain/adapter.h>")) return "adapter";
  const std::string name = text_between(line, "registry.find(\"", "\"");
  if (name.empty()) return text_between(line, "#include \"protocols/", "/");
  return registered.contains(name) ? registered.at(name) : name;
}

}  // namespace

std::vector<Finding> check_family_dependencies(const SourceFile& cmake,
                                               const std::vector<SourceFile>& files) {
  const FamilyGraph declared = declared_dependencies(cmake);
  const std::map<std::string, std::string> registered = registering_families(files);
  std::vector<Finding> out;
  FamilyGraph used;
  for (const SourceFile& file : files) {
    const std::string from = family_of(file);
    if (from.empty() || !is_cpp(file.path)) continue;
    int number = 0;
    for (const std::string_view line : lines_of(file.text)) {
      ++number;
      const std::string to = family_used_by(line, registered);
      if (to.empty() || to == from || to == "kv") continue;
      used[from].insert(to);
      if (depends_on(declared, from, to)) continue;
      out.push_back(
          {file.path, number, "uses " + to + ", but " + cmake.path + " does not declare that"});
    }
  }
  for (const auto& [from, others] : declared) {
    if (depends_on(declared, from, from)) out.push_back({cmake.path, 0, from + " is in a cycle"});
    for (const std::string& to : others) {
      if (!used[from].contains(to)) out.push_back({cmake.path, 0, from + " does not use " + to});
    }
  }
  return out;
}

}  // namespace ordain::tidy
