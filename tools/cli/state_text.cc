#include "tools/cli/state_text.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "sim/base/text.h"
#include "sim/core/file_changes.h"
#include "sim/explore/counterexample/state_changes.h"
#include "sim/run/export/brief.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/narrator.h"
#include "tools/cli/paragraph.h"
#include "tools/files/program_folder.h"

namespace ordain::cli {
namespace {

using nlohmann::ordered_json;

constexpr size_t kMostElements = 6;  // of a list; of a longer one the last are told
constexpr size_t kMostBytes = 400;   // of a value

bool is_nothing(const ordered_json& value) {
  return value.is_null() || value == false || value == 0 || value == "" ||
         (value.is_structured() && value.empty());
}

// A live recording has no types, so only its keys tell which numbers are times.
void add_time_units(std::string_view key, ordered_json& value) {
  if (value.is_structured()) {
    for (const auto& item : value.items()) add_time_units(item.key(), item.value());
  } else if (value.is_number_integer()) {
    const std::string time = time_with_unit(key, value.get<int64_t>());
    if (!time.empty()) value = time;
  }
}

// What is 0, false or empty inside of an object says little, and there is much of it.
ordered_json without_nothing(const ordered_json& value) {
  ordered_json out = value.is_array() ? ordered_json::array() : value;
  if (value.is_array()) {
    for (const ordered_json& element : value) out.push_back(without_nothing(element));
  } else if (value.is_object()) {
    out = ordered_json::object();
    for (const auto& [key, field] : value.items()) {
      ordered_json kept = without_nothing(field);
      if (!is_nothing(kept)) out[key] = std::move(kept);
    }
  }
  return out;
}

// The ends of time, which stand for "not yet" and "not ever".
std::string with_never(std::string text) {
  for (const char* end : {"-9223372036854775808", "9223372036854775807"}) {
    for (size_t at = 0; (at = text.find(end, at)) != text.npos;) {
      text.replace(at, std::string_view(end).size(), "never");
    }
  }
  return text;
}

// "{term=1 command=7}": as messages are told, but with brackets around an object.
std::string value_text(const ordered_json& value) {
  if (value.is_string()) {
    const auto& text = value.get_ref<const std::string&>();
    return text.substr(text.starts_with(kLabelMark) ? kLabelMark.size() : 0);
  }
  if (value.is_null()) return "none";
  const ordered_json kept = without_nothing(value);
  const std::string text = with_never(
      brief(kept.dump(-1, ' ', false, ordered_json::error_handler_t::replace), kMostBytes));
  return value.is_object() ? "{" + text + "}" : text;
}

// Of a list of objects each has a line.
std::string list_text(const ordered_json& list) {
  if (list.empty()) return "empty";
  const size_t size = list.size();
  const size_t left_out = size > kMostElements ? list.size() - kMostElements : 0;
  const bool lines = list.back().is_structured() && list.size() > 1;
  std::string out = left_out > 0 ? count(size, "element") + ", ending with:" : "";
  for (size_t i = left_out; i < list.size(); ++i) {
    if (!out.empty()) out += lines ? "\n" : " ";
    out += (lines ? ordinal_of(i) + " " : "") + value_text(list[i]);
  }
  return out;
}

// Of an object of objects, such as what is known of each node, each has a line.
std::string members_text(const ordered_json& members) {
  std::string out;
  for (const auto& [name, member] : members.items()) {
    out += (out.empty() ? "" : "\n") + name + " " + value_text(member);
  }
  return out;
}

std::string field_text(const ordered_json& value) {
  if (value.is_array()) return list_text(value);
  const bool lines = value.is_object() && value.size() > 1 &&
                     std::all_of(value.begin(), value.end(),
                                 [](const ordered_json& member) { return member.is_object(); });
  return lines ? members_text(value) : value_text(value);
}

// `text` may have several lines.
std::string field_lines(const Palette& palette, std::string head, const std::string& text,
                        size_t column) {
  std::string out;
  for (size_t at = 0; at <= text.size();) {
    const size_t end = std::min(text.find('\n', at), text.size());
    out += hanging(palette, head, text.substr(at, end - at), column);
    head = std::string(column, ' ');
    at = end + 1;
  }
  return out;
}

// A program has already cut its values short, and its zeros may matter.
std::string variable_text(const ordered_json& value) {
  if (!value.is_structured()) return value.dump();
  std::string out;
  for (const auto& [key, item] : value.items())
    out += (out.empty() ? "" : ", ") + (value.is_object() ? single_line(key) + ": " : "") +
           variable_text(item);
  return value.is_object() ? "{" + out + "}" : "[" + out + "]";
}

std::string fields_text(const ordered_json& state, const Palette& palette,
                        std::string (*text_of)(const ordered_json&) = field_text) {
  if (!state.is_object()) return wrapped(palette, field_text(state), "  ");
  size_t column = 0;
  for (const auto& [key, value] : state.items()) column = std::max(column, key.size() + 4);
  std::string out;
  for (const auto& [key, value] : state.items()) {
    std::string head = "  " + key;
    head.resize(column, ' ');
    out += field_lines(palette, palette.paint(Colour::dim, head), text_of(value), column);
  }
  return out;
}

// Removes a program's variables from its state, and returns them as a section.
std::string take_variables(ordered_json& state, const Palette& palette) {
  if (!state.contains("variables") || !state["variables"].is_object()) return "";
  const std::string lines = fields_text(state["variables"], palette, variable_text);
  state.erase("variables");
  return lines.empty() ? "" : "\nIts variables:\n" + lines;
}

std::string step_text(const NodeState& state, const Names& names, const Palette& palette) {
  if (state.step.empty()) return "";
  std::string out = "\nLast step, at " + format_seconds(state.step.front().time.ns) + ":\n";
  for (const TraceEvent& event : state.step) {
    std::string number = std::to_string(event.number);
    number.insert(0, number.size() < 7 ? 7 - number.size() : 0, ' ');
    out += hanging(palette, palette.paint(Colour::dim, number + "  "), event_text(event, names), 9);
  }
  return out;
}

std::string folder_text(const NodeState& state, const Palette& palette) {
  constexpr size_t kMostFiles = 40;
  if (!state.folder) return "";
  const std::map<std::string, uint64_t> sizes = file_sizes(*state.folder);
  if (sizes.empty()) return "";
  std::string out = "\nIts files, which --output exports:\n";
  size_t listed = 0;
  for (const auto& [path, size] : sizes) {
    if (++listed > kMostFiles)
      return out + "  and " + count(sizes.size() - kMostFiles, "other") + "\n";
    out += hanging(palette, "  ", single_line(path) + ": " + count(size, "byte"), 4);
  }
  return out;
}

std::vector<std::string> folder_changes(const FileImage& before, const FileImage& now) {
  std::vector<std::string> out;
  const auto add = [&](const std::string& path, const std::string& change) {
    out.push_back("file " + single_line(path) + ": " + change);
  };
  for (const auto& [path, inode] : now.names) {
    const FileImage::Inode& file = now.inodes.at(inode);
    const std::string size = count(file.contents.size, "byte");
    const auto earlier = before.names.find(path);
    if (earlier == before.names.end()) {
      add(path, "new, " + size);
    } else if (const FileImage::Inode& old = before.inodes.at(earlier->second); old != file) {
      add(path, old.contents.size == file.contents.size
                    ? "modified"
                    : std::to_string(old.contents.size) + " -> " + size);
    }
  }
  for (const auto& [path, inode] : before.names) {
    if (!now.names.contains(path)) add(path, "removed");
  }
  return out;
}

}  // namespace

std::string state_text(const NodeState& state, const Scenario& scenario, uint64_t seed,
                       const Names& names, const Palette& palette, const FileImage* folder_before) {
  const bool has_names = !state.named_now.empty();  // a live recording has none
  const std::string& json = has_names ? state.named_now : state.now;
  ordered_json now = ordered_json::parse(json);
  if (!has_names) add_time_units("", now);
  std::string out = palette.paint(Colour::bold, names.node(state.node)) + " in " + scenario.name +
                    ", seed " + std::to_string(seed) + ", at event " + std::to_string(state.event) +
                    ", " + format_seconds(state.time.ns) + "\n";
  if (state.violation) {
    out += wrapped(palette, violation_sentence(*state.violation));
  }
  out += state.up ? "\n" : "\nThe node is down. This was its state when it stopped:\n";
  out += wrapped(palette,
                 palette.paint(Colour::dim,
                               "(Inside {}, fields that are 0, false or empty are omitted. Times "
                               "without a unit are in nanoseconds.)"),
                 "  ");
  const std::string variables = state.folder ? take_variables(now, palette) : "";
  out += fields_text(now, palette) + variables + folder_text(state, palette) +
         step_text(state, names, palette);
  if (state.before.empty()) return out;
  std::vector<std::string> changes;
  if (folder_before != nullptr && state.folder)
    changes = folder_changes(*folder_before, *state.folder);
  for (const FieldChange& change :
       state_changes(has_names ? state.named_before : state.before, json, kMostBytes)) {
    const bool repeats_log = !variables.empty() && change.path.starts_with("last_log_lines");
    if (!repeats_log) changes.push_back(change.text());
  }
  out += changes.empty()
             ? "\nThe step changed " +
                   std::string(state.folder && variables.empty()
                                   ? "no file. Ordain does not see a program's memory.\n"
                                   : "nothing.\n")
             : "\nThe step changed:\n";
  for (const std::string& change : changes) out += hanging(palette, "  ", change, 4);
  return out;
}

std::string state_json(const NodeState& state, const Scenario& scenario, uint64_t seed,
                       const Names& names) {
  ordered_json out;
  out["scenario"] = scenario.name;
  out["seed"] = std::to_string(seed);
  out["node"] = names.node(state.node);
  out["event"] = state.event;
  out["virtual_time_ns"] = state.time.ns;
  out["up"] = state.up;
  out["state"] = ordered_json::parse(state.now);
  out["before"] = state.before.empty() ? ordered_json() : ordered_json::parse(state.before);
  if (state.folder) out["files"] = file_sizes(*state.folder);
  out["step"] = ordered_json::array();
  for (const TraceEvent& event : state.step) {
    out["step"].push_back({{"event", event.number},
                           {"kind", std::string(enum_name(event.kind))},
                           {"text", event_text(event, names)}});
  }
  return out.dump(2, ' ', false, ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace ordain::cli
