#include "tests/tidy/counts.h"

#include <algorithm>
#include <set>
#include <sstream>

#include "tests/tidy/globals.h"
#include "tests/tidy/layers.h"

namespace ordain::tidy {
namespace {

bool prints(const std::vector<Token>& tokens) {
  static const std::set<std::string_view> functions{"write_to", "printf",  "vprintf",
                                                    "puts",     "putchar", "perror"};
  static const std::set<std::string_view> streams{"cout", "cerr", "clog"};
  // These also write elsewhere, so they count only beside a standard stream.
  static const std::set<std::string_view> writers{"fprintf",   "vfprintf",   "dprintf", "fputs",
                                                  "fputc",     "putc",       "fwrite",  "write",
                                                  "write_all", "write_lines"};
  static const std::set<std::string_view> targets{"stdout", "stderr", "STDOUT_FILENO",
                                                  "STDERR_FILENO"};
  bool in_writer = false;
  for (size_t at = 1; at + 1 < tokens.size(); ++at) {
    std::string_view name = tokens[at].text;
    if (name[0] == ';' || name[0] == '{') in_writer = false;
    if (name.size() == 1) continue;
    name.remove_prefix(name.rfind(':') + 1);
    if (tokens[at + 1].text[0] != '(') {
      if (streams.contains(name) || (in_writer && targets.contains(name))) return true;
    } else if (tokens[at - 1].text != "void" && tokens[at - 1].text != ".") {
      if (functions.contains(name)) return true;
      in_writer |= writers.contains(name);
    }
  }
  return false;
}

void add_quirks(const std::string& path, const std::vector<Token>& tokens,
                std::vector<Finding>& to) {
  for (size_t at = 1; at < tokens.size(); ++at) {
    if (tokens[at - 1].text != "Quirk") continue;
    to.push_back({path, tokens[at].line, std::string(tokens[at].text)});
  }
}

bool is_public_header(const std::string& path) { return path.starts_with("tools/library/ordain/"); }

std::vector<Finding> reached_headers(const std::vector<SourceFile>& files) {
  std::map<std::string, const SourceFile*> unseen;
  std::vector<const SourceFile*> open;
  for (const SourceFile& file : files) {
    if (is_public_header(file.path)) {
      open.push_back(&file);
    } else {
      unseen[file.path] = &file;
    }
  }
  std::vector<Finding> out;
  while (!open.empty()) {
    const SourceFile& file = *open.back();
    open.pop_back();
    for (const Include& include : includes_of(file)) {
      if (const auto header = unseen.extract(include.path)) {
        open.push_back(header.mapped());
        out.push_back({include.path, 0, ""});
      }
    }
  }
  std::sort(out.begin(), out.end(),
            [](const Finding& a, const Finding& b) { return a.path < b.path; });
  return out;
}

std::string place_name(const Finding& place) {
  return place.what.empty() ? place.path : place.path + ":" + place.what;
}

// Removes one place of this name, and returns whether there was one.
bool take_place(std::vector<Finding>& places, const std::string& name) {
  const auto found = std::find_if(places.begin(), places.end(),
                                  [&](const Finding& place) { return place_name(place) == name; });
  if (found == places.end()) return false;
  places.erase(found);
  return true;
}

std::string count_advice(const std::string& counter, const std::vector<Finding>& places,
                         size_t limit) {
  std::string out =
      counter + " is " + std::to_string(places.size()) + ", not " + std::to_string(limit) + "; ";
  out += places.size() < limit
             ? "lower the number"
             : "remove the new place, or add the line \"" + counter + " PLACE REASON\"";
  out += ". The places are:";
  for (const Finding& place : places) out += "\n  " + place_name(place);
  return out;
}

}  // namespace

CountedPlaces count_places(const std::vector<SourceFile>& files) {
  std::vector<Finding> globals, printing, quirks, headers;
  for (const SourceFile& file : files) {
    if (starts_with_any(file.path, {"tests/", "tools/examples/", "tools/labs/"})) continue;
    const std::string code = code_only(file.text);
    const std::vector<Token> tokens = tokens_of(code);
    for (Finding& global : mutable_globals(file.path, tokens)) globals.push_back(std::move(global));
    if (prints(tokens)) printing.push_back({file.path, 0, ""});
    if (file.path.starts_with("sim/base/quirks/")) add_quirks(file.path, tokens, quirks);
    if (is_public_header(file.path)) headers.push_back({file.path, 0, ""});
  }
  return {{"mutable_globals", globals},
          {"printing_files", printing},
          {"quirks", quirks},
          {"public_headers", headers},
          {"reached_headers", reached_headers(files)}};
}

std::vector<Finding> check_counts(CountedPlaces counted, const SourceFile& limits) {
  std::vector<Finding> out;
  std::map<std::string, size_t> numbers;
  int number = 0;
  for (const std::string_view line : lines_of(limits.text)) {
    ++number;
    if (line.empty() || line.starts_with('#')) continue;
    std::string counter, value, reason;
    std::istringstream(std::string(line)) >> counter >> value >> reason;
    const auto refuse = [&](const std::string& why) { out.push_back({limits.path, number, why}); };
    if (!counted.contains(counter)) {
      refuse("there is no counter " + counter);
    } else if (!value.empty() && value.find_first_not_of("0123456789") == value.npos) {
      if (!numbers.emplace(counter, std::stoul(value)).second) refuse("a second number");
    } else if (reason.empty()) {
      refuse("a place needs a reason");
    } else if (!take_place(counted[counter], value)) {
      refuse(value + " is not counted; remove this line");
    }
  }
  for (const auto& [counter, places] : counted) {
    if (places.size() == numbers[counter]) continue;
    out.push_back({limits.path, 0, count_advice(counter, places, numbers[counter])});
  }
  return out;
}

}  // namespace ordain::tidy
