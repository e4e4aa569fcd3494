#include "tests/tidy/layers.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

namespace ordain::tidy {
namespace {

// It shows what a user can write, so it gets nothing that a user lacks.
constexpr std::string_view kPublicExample = "protocols/pbft";

const std::map<std::string, std::vector<std::string>>& arrows() {
  static const std::map<std::string, std::vector<std::string>> table{
      {"sim/base", {}},
      {"sim/core", {"sim/base"}},
      {"sim/net", {"sim/core"}},
      {"sim/disk", {"sim/core"}},
      {"sim/clock", {"sim/core"}},
      {"sim/machine", {"sim/core"}},
      {"sim/fault", {"sim/net", "sim/disk", "sim/clock"}},
      {"sim/world", {"sim/fault", "sim/machine"}},
      {"sim/check", {"sim/core"}},
      {"sim/story", {"sim/world"}},
      {"sim/run", {"sim/story", "sim/check"}},
      {"sim/scenario", {"sim/run"}},
      {"sim/program", {"sim/scenario"}},
      {"sim/platform", {"sim/base"}},
      {"sim/explore", {"sim/scenario", "sim/platform"}},
      {"protocols", {"sim/scenario"}},
      {"tools/process", {"sim/platform"}},
      {"tools/programs/runner", {"sim/core", "sim/platform"}},
      {"tools/files", {"sim/explore", "tools/process"}},
      {"tools/api", {"tools/files"}},
      {"tools/report", {"tools/api"}},
      {"tools/explorer", {"tools/api"}},
      {"tools/live", {"tools/api"}},
      {"tools/library/new", {"tools/files"}},
      {"tools/programs",
       {"tools/report", "tools/programs/runner", "sim/program", "protocols/maelstrom",
        "protocols/cluster"}},
      {"tools/programs/clusters", {"tools/programs", "protocols/cluster"}},
      {"tools/programs/grader", {"tools/programs/clusters", "tools/library/new"}},
      {"tools/cli",
       {"tools/explorer", "tools/live", "tools/programs/grader", "tools/programs/clusters",
        "protocols"}},
      {"tools/library",
       {"tools/cli", "protocols/kv", "protocols/adapter", "protocols/paxos", "protocols/raft",
        "protocols/replicated"}},
      {"tools/wasm", {"tools/explorer", "protocols"}},
  };
  return table;
}

bool is_registration(const std::string& path) {
  return path.ends_with("/registration.cc") || path.ends_with("/registration.h");
}

// Who else than the tests may include a library, by the beginning of its headers' names.
struct Library {
  std::string prefix;
  std::vector<std::string> users;
};

const std::vector<Library>& libraries() {
  static const std::vector<Library> table{
      {"boost/archive", {"tools/explorer/server/course.cc"}},
      {"boost/asio", {"tools/explorer/", "tools/live/"}},
      {"boost/beast", {"tools/explorer/"}},
      {"boost/core/demangle", {"tools/programs/runner/code/source_map.cc"}},
      {"boost/describe", {"sim/", "protocols/", "tools/"}},
      {"boost/mp11", {"sim/", "protocols/", "tools/"}},
      {"boost/iterator", {"tools/programs/clusters/line_search.cc"}},
      {"boost/regex", {"tools/programs/clusters/line_search.cc"}},
      {"boost/unordered", {"sim/base/lookup_table.h", "sim/base/number_map.h"}},
      {"CLI/", {"tools/cli/"}},
      {"ordain/", {"tools/", "protocols/libraft/", "protocols/pbft/"}},
      {"raft.h", {"protocols/libraft/c_api.h"}},
      {"nlohmann/", {"sim/scenario/", "sim/explore/", "tools/", "protocols/maelstrom/message.cc"}},
      {"fmt/", {"tools/report/format.h"}},
      {"xxhash.h", {"sim/base/"}},
      {"utf8.h", {"sim/base/"}},
      {"fnmatch.h", {"sim/program/file_damage.cc", "tools/"}},
      {"zlib.h", {"tools/process/gunzip.cc"}},
      {"archive", {"tools/programs/"}},
      {"gtest/", {"tools/library/"}},
      {"gmock/", {}},
      {"benchmark/", {}},
  };
  return table;
}

// A third-party header nobody decided about is refused, so that a new library is a decision.
std::optional<std::string> refused_library(const std::string& file, const std::string& header) {
  if (file.starts_with("tests/")) return std::nullopt;
  // The other public headers belong to layers above the protocols.
  if (file.starts_with("protocols/") && header.starts_with("ordain/") &&
      !starts_with_any(header,
                       {"ordain/adapter.h", "ordain/kv.h", "ordain/mutant.h", "ordain/node.h",
                        "ordain/property.h", "ordain/protocol.h", "ordain/state.h"})) {
    return "<" + header + "> is not for writing a protocol";
  }
  const bool standard = header.find_first_of("/.") == std::string::npos;
  // Processes and terminals are the system's; below, nobody knows of them.
  const bool system =
      header.ends_with(".h") && starts_with_any(file, {"tools/", "sim/explore/", "sim/platform/"});
  for (const Library& library : libraries()) {
    if (!header.starts_with(library.prefix)) continue;
    if (starts_with_any(file, library.users)) return std::nullopt;
    return "<" + header + "> does not belong in " + layer_of(file);
  }
  if (standard || system) return std::nullopt;
  return "<" + header + "> is of a library that nothing here uses yet";
}

std::vector<std::string> allowed_layers(const SourceFile& file) {
  const std::string layer = layer_of(file.path);
  if (file.path == "sim/scenario/swarm/timing_probe.cc")
    return {"sim/platform", "sim/run", "sim/story", layer};
  if (!layer.starts_with("protocols/")) return layers_below(layer);
  std::vector<std::string> out = layers_below("sim/check");
  if (layer == "protocols/maelstrom" || layer == "protocols/cluster") {
    return layers_below("sim/program");
  }
  if (layer == "protocols/adapter") out.push_back("sim/platform");
  if (is_registration(file.path)) out.push_back("sim/scenario");
  return out;
}

std::optional<std::string> refused_layer(const SourceFile& file, const std::string& header) {
  if (file.path.starts_with("tests/")) return std::nullopt;
  const std::string from = layer_of(file.path), to = layer_of(header);
  if (from == kPublicExample && to != from) {
    return from + " may include only its own files and <ordain/*.h> (\"" + header + "\")";
  }
  const bool both_protocols = from.starts_with("protocols/") && to.starts_with("protocols/");
  if (both_protocols && (from == to || !is_registration(header))) return std::nullopt;
  // A protocol registers an action beside the type that its nodes receive.
  if (from.starts_with("protocols/") && header == "sim/scenario/actions.h") return std::nullopt;
  // A registration reads the entries of ClusterPlan::story. That header does not reach the world.
  if (is_registration(file.path) && header == "sim/story/story.h") return std::nullopt;
  // Its child processes cannot change a run.
  if ((from == "sim/world" || from == "sim/run") &&
      (header == "sim/platform/run_ahead.h" || header == "sim/platform/watchdog.h"))
    return std::nullopt;
  const bool registers = from == "protocols" || is_registration(file.path);
  if (registers && to.starts_with("protocols/") && is_registration(header)) return std::nullopt;
  const std::vector<std::string> allowed = allowed_layers(file);
  if (std::find(allowed.begin(), allowed.end(), to) != allowed.end()) return std::nullopt;
  return from + " may not include " + to + " (\"" + header + "\")";
}

}  // namespace

std::vector<Include> includes_of(const SourceFile& file) {
  std::vector<Include> out;
  int number = 0;
  for (const std::string_view line : lines_of(file.text)) {
    ++number;
    if (!line.starts_with("#include")) continue;
    const size_t open = line.find_first_of("\"<");
    if (open == std::string_view::npos) continue;
    const bool quoted = line[open] == '"';
    const size_t close = line.find(quoted ? '"' : '>', open + 1);
    out.push_back({number, std::string(line.substr(open + 1, close - open - 1)), quoted});
  }
  return out;
}

std::string layer_of(const std::string& path) {
  const size_t first = path.find('/');
  if (path.starts_with("tests/")) return "tests";
  const size_t second = path.find('/', first + 1);
  const std::string nested = path.substr(0, path.find('/', second + 1));
  if (second != std::string::npos && arrows().contains(nested)) return nested;
  return path.substr(0, second == std::string::npos ? first : second);
}

std::vector<std::string> layers_below(const std::string& layer) {
  std::set<std::string> seen;
  std::vector<std::string> open{layer};
  while (!open.empty()) {
    const std::string next = open.back();
    open.pop_back();
    if (!seen.insert(next).second) continue;
    const auto found = arrows().find(next);
    if (found == arrows().end()) continue;
    open.insert(open.end(), found->second.begin(), found->second.end());
  }
  return {seen.begin(), seen.end()};
}

std::vector<Finding> check_includes(const SourceFile& file, const std::vector<std::string>& paths) {
  // Students build a lab's files in one folder, outside the tree.
  if (starts_with_any(file.path, {"tools/labs/", "tests/labs/"})) return {};
  std::vector<Finding> out;
  for (const Include& include : includes_of(file)) {
    std::optional<std::string> refused;
    if (!include.quoted) {
      refused = refused_library(file.path, include.path);
    } else if (std::find(paths.begin(), paths.end(), include.path) == paths.end()) {
      refused = "\"" + include.path + "\" is not a path from the root of the tree";
    } else {
      refused = refused_layer(file, include.path);
    }
    if (refused) out.push_back({file.path, include.line, *refused});
  }
  return out;
}

std::vector<Finding> check_own_header_first(const SourceFile& file,
                                            const std::vector<std::string>& paths) {
  if (!file.path.ends_with(".cc")) return {};
  const std::string header = file.path.substr(0, file.path.size() - 2) + "h";
  if (std::find(paths.begin(), paths.end(), header) == paths.end()) return {};
  const std::vector<Include> includes = includes_of(file);
  if (!includes.empty() && includes.front().path == header) return {};
  return {{file.path, 1, "includes something before \"" + header + "\""}};
}

}  // namespace ordain::tidy
