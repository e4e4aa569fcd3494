#include "tools/cli/state_text.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "sim/base/text.h"
#include "sim/core/file_changes.h"
#include "sim/explore/counterexample/shown_changes.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/narrator.h"
#include "sim/run/export/value_text.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/reports/json_report.h"
#include "tools/files/program_folder.h"

namespace ordain::cli {
namespace {

using nlohmann::ordered_json;

constexpr size_t kMostElements = 6;  // of a list; of a longer one the last are told
constexpr size_t kMostBytes = 400;   // of a value

// "{term=1 command=7}": as messages are told, but with brackets around an object.
std::string value_text(ValueRef value) {
  if (value.is(ValueKind::text) || value.is(ValueKind::label)) return value.text();
  if (value.is_none()) return "none";
  const size_t braces = value.is(ValueKind::record) ? 1 : 0;  // a record that is cut keeps both
  const std::string text = print_value(value, kMostBytes + braces, Digits::readable);
  return text.size() > kMostBytes + braces ? text + std::string(braces, '}') : text;
}

// Of a list of objects each has a line.
std::string list_text(const std::vector<ValueRef>& list) {
  if (list.empty()) return "empty";
  const size_t size = list.size();
  const size_t left_out = size > kMostElements ? list.size() - kMostElements : 0;
  const bool lines = list.back().is_nested() && list.size() > 1;
  std::string out = left_out > 0 ? count(size, "element") + ", ending with:" : "";
  for (size_t i = left_out; i < list.size(); ++i) {
    if (!out.empty()) out += lines ? "\n" : " ";
    out += (lines ? ordinal_of(i) + " " : "") + value_text(list[i]);
  }
  return out;
}

// Of an object of objects, such as what is known of each node, each has a line.
std::string members_text(const std::vector<ValueRef>& members) {
  std::string out;
  for (const ValueRef member : members) {
    out += (out.empty() ? "" : "\n") + member.key().text() + " " + value_text(member);
  }
  return out;
}

std::string field_text(ValueRef value) {
  const std::vector<ValueRef> items = value.items();
  if (value.is(ValueKind::list)) return list_text(items);
  const bool lines =
      items.size() > 1 && std::all_of(items.begin(), items.end(),
                                      [](ValueRef member) { return member.is(ValueKind::record); });
  return lines ? members_text(items) : value_text(value);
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
std::string variable_text(ValueRef value) {
  if (!value.is_nested()) return std::string(value.json());
  std::string out;
  for (const ValueRef item : value.items())
    out += (out.empty() ? "" : ", ") + (item.key() ? single_line(item.key().text()) + ": " : "") +
           variable_text(item);
  return value.is(ValueKind::record) ? "{" + out + "}" : "[" + out + "]";
}

std::string fields_text(const std::vector<ValueRef>& fields, const Palette& palette,
                        std::string (*text_of)(ValueRef)) {
  size_t column = 0;
  for (const ValueRef field : fields) column = std::max(column, field.name().size() + 4);
  std::string out;
  for (const ValueRef field : fields) {
    std::string head = "  " + std::string(field.name());
    head.resize(column, ' ');
    out += field_lines(palette, palette.paint(Colour::dim, head), text_of(field), column);
  }
  return out;
}

// A program's `variables` are a member of its state, and get a section of their own.
std::string state_sections(ValueRef state, ValueRef variables, const Palette& palette) {
  if (!state.is(ValueKind::record)) return wrapped(palette, field_text(state), "  ");
  std::vector<ValueRef> fields = state.items();
  std::erase_if(fields, [&](ValueRef field) { return field.key() == variables.key(); });
  return fields_text(fields, palette, field_text) +
         (variables.is_blank() ? "" : "\nIts variables:\n") +
         fields_text(variables.items(), palette, variable_text);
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
  const bool has_names = !state.named_now.empty();
  const ValueTree now = ValueTree::parse(has_names ? state.named_now : state.now);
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
  ValueRef variables = now.root().member("variables");
  if (!state.folder || !variables.is(ValueKind::record)) variables = {};
  out += state_sections(now.root(), variables, palette) + folder_text(state, palette) +
         step_text(state, names, palette);
  if (state.before.empty()) return out;
  std::vector<std::string> changes;
  if (folder_before != nullptr && state.folder)
    changes = folder_changes(*folder_before, *state.folder);
  const ValueTree before = ValueTree::parse(has_names ? state.named_before : state.before);
  for (const ShownChange& change : shown_changes(before.root(), now.root(), kMostBytes)) {
    const bool repeats_log = !variables.is_blank() && change.field == "last_log_lines";
    if (!repeats_log) changes.push_back(change.whole.text());
  }
  out += changes.empty()
             ? "\nThe step changed " +
                   std::string(state.folder && variables.is_blank()
                                   ? "no file. Ordain does not see a program's memory.\n"
                                   : "nothing.\n")
             : "\nThe step changed:\n";
  for (const std::string& change : changes) out += hanging(palette, "  ", change, 4);
  return out;
}

void write_state(JsonWriter& out, const NodeState& state, const Scenario& scenario,
                 const Names& names) {
  out.field("scenario", scenario.name);
  out.field("seed", std::to_string(scenario.seed));
  out.field("node", names.node(state.node));
  out.field("event", state.event);
  out.field("virtual_time_ns", state.time.ns);
  out.field("up", state.up);
  out.key("state");
  out.number(state.now);  // writes any JSON value as it is spelled
  out.key("before");
  out.number(state.before.empty() ? "null" : state.before);
  if (state.folder) out.field("files", file_sizes(*state.folder));
  write_objects(out, "step", state.step, [&](const TraceEvent& event) {
    out.field("event", event.number);
    out.field("kind", event.kind);
    out.field("text", event_text(event, names));
  });
}

}  // namespace ordain::cli
