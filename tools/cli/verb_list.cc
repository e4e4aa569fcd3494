// `ordain list WHAT`: what there is to run, to check and to break.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <cctype>
#include <filesystem>
#include <map>
#include <string>
#include <utility>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/protocol.h"
#include "sim/scenario/systems.h"
#include "tools/api/catalogue.h"
#include "tools/api/system_catalogue.h"
#include "tools/cli/options.h"
#include "tools/cli/options/help_examples.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/subcommands.h"
#include "tools/cli/terminal.h"
#include "tools/files/typed_command.h"

namespace ordain::cli {
namespace {

constexpr size_t kFewRows = 12;     // so many are told whole without being asked
constexpr size_t kWidestHead = 24;  // a description stands below longer names

struct ListCommand : Command {
  std::string what;
  std::vector<std::string> words;
  bool whole = false;
};

std::string text_of(const Value& row, const char* key) {
  const Value* value = row.find(key);
  return value == nullptr ? "" : value->text;
}

// What one would type to have it.
std::string heading(const Value& row) {
  const std::string path = text_of(row, "path");
  return path.empty() ? text_of(row, "name") : path;
}

// What else a row says, in one line: "raft; violates election_safety".
std::string remark(const Value& row) {
  if (row.find("path") != nullptr) return "";
  std::vector<std::string> parts;
  for (const auto& [key, before] :
       {std::pair{"protocol", ""}, std::pair{"kind", ""}, std::pair{"violates", "violates "},
        std::pair{"armed_by", "requires "}}) {
    if (const std::string text = text_of(row, key); !text.empty()) parts.push_back(before + text);
  }
  if (const Value* words = row.find("faults"); words != nullptr && !words->items.empty()) {
    std::string option;
    for (const Value& word : words->items)
      option += (option.empty() ? "--faults " : ", ") + word.text;
    parts.push_back(option);
  }
  return join(parts, "; ");
}

std::string description(const Value& row) {
  if (const std::string reporter = text_of(row, "reporter"); !reporter.empty()) {
    const std::string sentence = text_of(row, "sentence");
    return reporter + " " + (sentence.empty() ? "reports it" : sentence) + "; " +
           text_of(row, "about");
  }
  const std::string more = remark(row);
  return text_of(row, "about") + (more.empty() ? "" : " (" + more + ")");
}

// "figure 8", "Figure_8" and "figure-8" are one word to those who look for it.
std::string plain(std::string text) {
  for (char& c : text) {
    c = c == '_' || c == '-' ? ' ' : static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  }
  return text;
}

enum class Match : uint8_t { word_start, anywhere };

bool has_all(const std::string& text, const std::vector<std::string>& words, Match match) {
  const std::string searched = plain(text);
  return std::all_of(words.begin(), words.end(), [&](const std::string& word) {
    const std::string wanted = plain(word);
    for (size_t at = 0; (at = searched.find(wanted, at)) != searched.npos; ++at) {
      if (match == Match::anywhere || at == 0) return true;
      if (std::isalpha(static_cast<unsigned char>(searched[at - 1])) == 0) return true;
    }
    return false;
  });
}

// Returns the protocol's name and its aliases.
std::string protocol_words(const std::string& protocol) {
  const BundledSystem* system = bundled_system(protocol);
  return system == nullptr ? protocol : protocol + ' ' + system->names;
}

// Returns the rows whose names, paths and protocols have words that begin with all the given ones.
// If there are none, descriptions count too, and at last parts of words.
std::vector<Value> chosen(const std::vector<Value>& rows, const ListCommand& options) {
  for (const auto& [described, match] :
       {std::pair{false, Match::word_start}, std::pair{true, Match::word_start},
        std::pair{true, Match::anywhere}}) {
    std::vector<Value> found;
    for (const Value& row : rows) {
      const std::string name = heading(row) + ' ' + protocol_words(text_of(row, "protocol"));
      if (has_all(described ? name + ' ' + description(row) : name, options.words, match)) {
        found.push_back(row);
      }
    }
    if (!found.empty() || options.words.empty()) return found;
  }
  std::vector<std::string> names;
  for (const Value& row : rows) names.push_back(text_of(row, "name"));
  const std::string words = join(options.words, " ");
  throw InputError("list", Problem{"", "no " + options.what + " match \"" + words + "\"",
                                   "`" + command_of("list") + options.what + "` prints all",
                                   did_you_mean(words, names)});
}

// "leader_crash" of "scenarios/raft/leader_crash.json": beside a folder's heading it is enough.
std::string short_heading(const Value& row) {
  const std::filesystem::path path = text_of(row, "path");
  return path.empty() ? text_of(row, "name") : "  " + path.stem().string();
}

// Groups scenarios by folder, each with its own columns. Very long names get a line to themselves.
std::string brief_text(const std::vector<Value>& rows, const Palette& palette) {
  std::map<std::string, size_t> columns;
  const auto folder_of = [](const Value& row) {
    return std::filesystem::path(text_of(row, "path")).parent_path().string();
  };
  for (const Value& row : rows) {
    size_t& column = columns[folder_of(row)];
    column = std::min(std::max(column, short_heading(row).size() + 2), palette.width() * 2 / 5);
  }
  std::string out, folder;
  for (const Value& row : rows) {
    if (folder_of(row) != folder) out += (folder = folder_of(row)) + "/\n";
    std::string line = short_heading(row);
    const size_t column = columns[folder];
    if (line.size() >= column) out += std::exchange(line, "") + "\n";
    line.resize(column, ' ');
    out += hanging(palette, line, description(row), column);
  }
  return out;
}

// All that is said of each: beside short names, below long ones.
std::string whole_text(const std::vector<Value>& rows, const Palette& palette) {
  size_t column = 0;
  for (const Value& row : rows) column = std::max(column, heading(row).size() + 2);
  std::string out;
  for (const Value& row : rows) {
    std::string head = heading(row);
    if (column > kWidestHead) {
      out += head + "\n" + wrapped(palette, description(row), "    ");
    } else {
      head.resize(column, ' ');
      out += hanging(palette, head, description(row), column);
    }
  }
  return out;
}

Report rows_report(Value rows, const ListCommand& options) {
  rows.items = chosen(rows.items, options);
  const bool whole = options.whole || rows.items.size() <= kFewRows;
  if (options.output.json()) return {0, write_value(rows)};
  Report out{0, (whole ? whole_text : brief_text)(rows.items, options.output.palette())};
  if (!whole && options.output.is_full_text())
    out.errors = fmt::format("{} {}; add words to filter them\n", rows.items.size(), options.what);
  return out;
}

[[noreturn]] void refuse_list(const std::string& word, const std::string& allowed,
                              const std::vector<std::string>& known) {
  throw InputError("list", Problem{"", "cannot list \"" + shortened(word, 40) + "\"", allowed,
                                   did_you_mean(word, known)});
}

Value rows_called(const std::string& name, Value rows) {
  std::erase_if(rows.items, [&](const Value& row) { return text_of(row, "name") != name; });
  return rows;
}

// Reports one of the system's lists, or else the entry that the first word names.
Report list_part_of_system(const Protocol& protocol, ListCommand options) {
  const std::vector<std::string> known = api::system_sections();
  const std::string word = options.words.front();
  options.what += " " + word;
  options.words.erase(options.words.begin());
  if (is_listed(word, known)) {
    return rows_report(api::system_section(builtin_registry(), protocol, word), options);
  }
  for (const std::string& section : known) {
    const Value rows =
        rows_called(word, api::system_section(builtin_registry(), protocol, section));
    if (!rows.items.empty()) return rows_report(rows, options);
  }
  refuse_list(word, "one of: " + join(known, ", "), known);
}

// Returns as many names as fit the section's lines, and the number of the others.
std::string abridged_section(const std::string& label, const Value& rows, const Palette& palette) {
  const int most_lines = label == "stories" || label == "scenarios" ? 1 : 2;  // to fit one screen
  std::string names, out;
  for (size_t i = 0; i < rows.items.size(); ++i) {
    names += (i == 0 ? "" : ", ") + rows.items[i].find("name")->text;
    const size_t left = rows.items.size() - i - 1;
    const std::string lines = labelled(
        palette, label, left == 0 ? names : names + " and " + std::to_string(left) + " more");
    if (i == 0 || std::count(lines.begin(), lines.end(), '\n') <= most_lines) out = lines;
  }
  return out;
}

std::string systems_overview(const Registry& registry, const Palette& palette) {
  std::string out = help_examples("list") + "\n";
  for (const BundledSystem& system : kBundledSystems) {
    if (*system.title == '\0') continue;
    out += labelled(palette, listed_words(system.names).front(), system.title);
  }
  std::vector<std::string> others;
  for (const std::string& name : registry.names()) {
    const BundledSystem* system = bundled_system(name);
    const Protocol& protocol = *registry.find(name);
    if (protocol.role_only || protocol.runs_programs) continue;
    if (system == nullptr || *system->title == '\0') others.push_back(name);
  }
  return out + "\n" + wrapped(palette, "Other protocols: " + join(others, ", ")) +
         wrapped(palette, "Lists: " + join(api::catalogue_names(), ", "));
}

// `typed` is the user's name for the protocol. `sections` has the rows of each section by its name.
std::string system_overview(const Protocol& protocol, const std::string& typed,
                            const Value& sections, const Palette& palette) {
  const std::string name = shell_word(typed);
  std::string out = wrapped(palette, protocol.about.substr(0, protocol.about.find(". ")));
  out += "\nExamples:\n";
  const BundledSystem* system = bundled_system(protocol.name);
  if (system != nullptr && *system->story != '\0') {
    out += "  " + command_of("run") + shell_word(typed + "/" + system->story) + "\n";
  }
  if (!protocol.role_only && !protocol.runs_programs) {
    out += "  " + command_of("run") + name + " --seed 7\n";
    out += "  " + command_of("fuzz") + name + "\n";
  }
  out += "  " + command_of("list") + name + " settings   describe one of the lists below\n\n";
  for (size_t i = 0; i < sections.items.size(); ++i) {
    out += abridged_section(sections.keys[i].name, sections.items[i], palette);
  }
  return out;
}

Report list_system(const Protocol& protocol, const ListCommand& options) {
  if (!options.words.empty()) return list_part_of_system(protocol, options);
  const std::vector<std::string> known = api::system_sections();
  Value sections = Value::object();
  for (const std::string& section : known) {
    sections.set(section, api::system_section(builtin_registry(), protocol, section));
  }
  const auto text = [&] {
    const Palette palette = options.output.palette();
    if (!options.whole) return system_overview(protocol, options.what, sections, palette);
    std::string out = wrapped(palette, protocol.about);
    for (const std::string& section : known)
      out += "\n" + section + ":\n" + whole_text(sections.find(section)->items, palette);
    return out;
  };
  const auto json = [&] {
    sections.set("name", Value::string(protocol.name));
    sections.set("about", Value::string(protocol.about));
    return write_value(sections);
  };
  return {0, options.output.json() ? json() : text()};
}

Report list(const Job& job, ListCommand& options) {
  const Registry& registry = builtin_registry();
  if (options.what.empty() || options.what == "systems") {
    if (!options.output.json() && !options.whole && options.words.empty())
      return {0, systems_overview(registry, job.palette)};
    options.what = "protocols";
  }
  if (options.what == "bugs") options.what = "mutants";
  std::vector<std::string> known = api::catalogue_names();
  if (is_listed(options.what, known)) {
    Value rows = api::catalogue(builtin_registry(), options.what);
    if (options.what == "protocols" && !options.output.json()) {
      std::erase_if(rows.items, [&](const Value& row) {
        return registry.find(text_of(row, "name"))->role_only;
      });
    }
    return rows_report(std::move(rows), options);
  }
  if (is_listed(options.what, api::system_sections())) {  // `list facts raft`
    if (options.words.empty()) {
      refuse_list(options.what,
                  "name a system: `" + command_of("list") + "raft " + options.what + "`", {});
    }
    std::swap(options.what, options.words.front());
  }
  if (const Protocol* protocol = registry.find(protocol_called(registry, options.what))) {
    return list_system(*protocol, options);
  }
  if (const Value rows = api::entries_called(registry, options.what); !rows.items.empty())
    return rows_report(rows, options);
  if (is_listed(options.what, {"lab", "labs"}))
    refuse_list(options.what, "use `" + command_of("lab") + "list`", {});
  const std::string allowed = "one of: " + join(known, ", ") + ", " + main_system_names();
  for (const std::string& name : system_names(registry)) known.push_back(name);
  refuse_list(options.what, allowed, known);
}

}  // namespace

void add_list_verb(Parser& parser) {
  auto [verb, command] =
      parser.add<PlainJob<list, ListCommand>>("list", "List systems, stories, mutants and more");
  verb.add_option(
      "WHAT", command.what,
      "a system such as raft, the name of a property, mutant, fault or action, or one of: " +
          join(api::catalogue_names(), ", "));
  verb.add_option("WORD", command.words, "list only entries that match all these words");
  verb.add_flag("--long,-l", command.whole, "print full paths, and descriptions below long names");
  add_output_options(verb, command.output);
  verb.get_option("--quiet")->description("omit the count after the list");
}

}  // namespace ordain::cli
