#include "tools/files/file_kinds.h"

#include <array>
#include <cctype>
#include <filesystem>
#include <fstream>
#include <string_view>

#include "sim/base/strings.h"
#include "tools/files/path_claims.h"

namespace ordain {
namespace {

struct KindEntry {
  std::string_view name, options, extensions;  // each word of the lists ends with a blank
};

// In the order of FileKind.
constexpr std::array<KindEntry, 9> kKindEntries{{
    {"a file of another kind", "", ""},
    {"a scenario", "--save-scenario ", ".json "},
    {"a repro", "--save-repro ", ".json "},
    {"a JUnit report", "--junit ", ".xml "},
    {"an HTML page", "--report --html ", ".html "},
    {"a trace", "--trace ", ".ndjson .json .html "},
    {"a history", "--history ", ".ndjson .json .edn "},
    {"a live feed", "--feed ", ".ndjson "},
    {"a ZIP archive", "", ".zip "},
}};

bool lists_word(std::string_view list, const std::string& word) {
  return !word.empty() && list.find(word + " ") != std::string_view::npos;
}

std::string first_bytes(const std::string& path, uint64_t most) {
  std::error_code error;
  const uint64_t size = std::filesystem::file_size(path, error);  // fails unless it is regular
  if (error || named_descriptor(path) >= 0) return "";
  std::string out(std::min(size, most), '\0');
  std::ifstream(path, std::ios::binary).read(out.data(), std::ssize(out));
  return out;
}

FileKind kind_of_contents(const std::string& path, std::string_view start) {
  const auto has = [&](std::string_view text) { return start.find(text) != start.npos; };
  if ((start.starts_with("<!doctype") || start.starts_with("<!DOCTYPE")) && has("html")) {
    return FileKind::page;
  }
  if (start.starts_with('<')) return has("<testsuite") ? FileKind::junit : FileKind::other;
  if (start.starts_with("PK\3\4")) return FileKind::archive;
  for (const char* mark :
       {"{\"event\":", "{\"displayTimeUnit\":", "(?<event>", "sequenceDiagram"}) {
    if (start.starts_with(mark)) return FileKind::trace;
  }
  for (const char* mark : {"{:index ", "[{:index ", "{\"index\":", "[{\"index\":", "[]", "[\n]"}) {
    if (start.starts_with(mark)) return FileKind::history;
  }
  if (start.starts_with('{') && has(",\"indeterminate\":") && has(",\"events\":[")) {
    return FileKind::feed;
  }
  const Value tree = peek_json(path);
  if (tree.find("digest") != nullptr) return FileKind::other;  // the JSON report of a run
  if (tree.find("repro") != nullptr) return FileKind::repro;
  const bool is_scenario = tree.find("protocol") != nullptr || tree.find("groups") != nullptr;
  return is_scenario ? FileKind::scenario : FileKind::other;
}

}  // namespace

void require_kind(const std::string& option, const std::string& path, FileKind kind) {
  constexpr uint64_t kStartBytes = 4096;
  const std::string start = first_bytes(path, kStartBytes);
  if (start.size() < kStartBytes && start.find_first_not_of(" \r\n") == std::string::npos) return;
  const FileKind found = kind_of_contents(path, start);
  const std::string extension = resolved_path(path).extension().string();
  if (found == kind || (found == FileKind::page && kind == FileKind::trace)) return;
  const KindEntry& wanted = kKindEntries.at(static_cast<size_t>(kind));
  const bool is_plain =
      found == FileKind::other && std::isalnum(static_cast<unsigned char>(start[0])) != 0;
  if (is_plain && lists_word(wanted.extensions, extension)) return;
  const std::string old(kKindEntries.at(static_cast<size_t>(found)).name);
  throw InputError(
      option, Problem{"",
                      "\"" + path + "\" is " + old + ", and " + std::string(wanted.name) +
                          " would replace it",
                      "", "name the output file after " + option + ", or remove this file first"});
}

void require_kind_of_option(const std::string& option, const std::string& path) {
  for (size_t i = 0; i < kKindEntries.size(); ++i) {
    if (lists_word(kKindEntries[i].options, option))
      require_kind(option, path, static_cast<FileKind>(i));
  }
}

bool names_html_file(const std::string& path) {
  const std::string name = lower_case(path);
  return name.ends_with(".html") || name.ends_with(".htm");
}

Problem not_html_problem(const std::string& path) {
  return {"", "\"" + path + "\" is no HTML file", "expected FILE.html",
          path.ends_with(".json") ? "for JSON, use --format json"
          : path.ends_with(".xml")
              ? "`run`, `test`, `fuzz` and `merge` write JUnit XML with --junit FILE"
              : ""};
}

Value peek_json(const std::string& path) {
  try {
    return read_json(first_bytes(path, kMaxFileBytes), path);
  } catch (const InputError&) {
    return {};
  }
}

}  // namespace ordain
