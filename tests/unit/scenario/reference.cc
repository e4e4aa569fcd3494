#include "tests/unit/scenario/reference.h"

#include <map>

#include "sim/base/strings.h"
#include "sim/scenario/documents.h"
#include "sim/scenario/fault_reader.h"
#include "sim/scenario/scenario_text.h"
#include "sim/scenario/story/program_actions.h"
#include "sim/scenario/story/story_reader.h"
#include "sim/scenario/systems.h"

namespace ordain {
namespace {

// A cell of a table; a bar would end it.
std::string cell(const std::string& text) {
  std::string out;
  for (char c : text) {
    if (c == '|') out += '\\';
    out += c;
  }
  return out;
}

// "from 1 to 1000" of whole numbers; the schema has the limits of everything else.
std::string limits_of(const Field& field) {
  if (!field.words.starts_with(Codec<int64_t>::words())) return "";
  const auto& [low, high] = field.limits;
  if (low && high) return ", " + std::to_string(*low) + " to " + std::to_string(*high);
  if (high) return ", at most " + std::to_string(*high);
  return low ? ", at least " + std::to_string(*low) : "";
}

std::string fallback_of(const Field& field) {
  if (field.required) return "required";
  const bool plain = !field.fallback.is(Value::Kind::null) &&
                     !(field.fallback.is(Value::Kind::string) && field.fallback.text.empty()) &&
                     !(field.fallback.is(Value::Kind::array) && field.fallback.items.empty());
  return plain ? "`" + write_value_inline(field.fallback) + "`" : "";
}

// A row of a table: a name, and its other cells.
using ReferenceRows = std::vector<std::pair<std::string, std::string>>;

constexpr const char* kKeyColumns = "| key | value | default | description |\n|---|---|---|---|\n";

// Writes each row once. A later table names the row, and links to its first place.
class ReferencePage {
 public:
  void add_text(const std::string& text) { out_ += text; }
  const std::string& text() const { return out_; }

  void begin_section(const std::string& title) {
    out_ += "## " + title + "\n\n";
    std::string anchor = replace_all(lower_case(title), " ", "-");
    std::erase_if(anchor, [](char c) { return c == '`' || c == ','; });
    section_ = "[" + replace_all(title, "Protocol ", "") + "](#" + anchor + ")";
  }

  void add_table(const std::string& caption, const std::string& columns,
                 const ReferenceRows& rows) {
    if (rows.empty()) return;
    std::string own;
    std::map<std::string, std::vector<std::string>> shared;  // the names, by their first place
    for (const auto& [name, cells] : rows) {
      const std::string line = "| `" + name + "` | " + cells + " |\n";
      const auto [found, is_new] = places_.try_emplace(line, section_, caption);
      const auto& [section, table] = found->second;
      if (is_new) {
        own += line;
      } else {
        shared[section + (table == caption || table.empty() ? "" : " (" + table + ")")].push_back(
            name);
      }
    }
    std::vector<std::string> sentences;
    if (!caption.empty()) sentences.push_back("**" + caption + ".**");
    for (const auto& [place, names] : shared)
      sentences.push_back("As in " + place + ": `" + join(names, "`, `") + "`.");
    if (!sentences.empty()) out_ += join(sentences, " ") + "\n\n";
    if (!own.empty()) out_ += columns + own + "\n";
  }

  // Returns false if it was called with this table before.
  bool is_first(const AnyTable& table) {
    if (is_listed(&table, tables_)) return false;
    tables_.push_back(&table);
    return true;
  }

 private:
  std::string out_, section_;
  std::map<std::string, std::pair<std::string, std::string>>
      places_;  // a row's section and caption
  std::vector<const AnyTable*> tables_;
};

ReferenceRows key_rows(const AnyTable& table) {
  ReferenceRows out;
  for (const Field& field : table.fields()) {
    if (field.is_retired) continue;
    out.emplace_back(field.key, cell(field.words + limits_of(field)) + " | " +
                                    cell(fallback_of(field)) + " | " + cell(field.about) +
                                    (field.variation ? "; the default swarm varies it" : ""));
  }
  return out;
}

// A value with several forms, such as a partition, has its keys only in its schema.
void add_schema_rows(const Value& schema, const std::string& prefix, ReferenceRows& out) {
  if (const Value* forms = schema.find("anyOf")) {
    for (const Value& form : forms->items) add_schema_rows(form, prefix, out);
  }
  if (const Value* each = schema.find("additionalProperties"))
    add_schema_rows(*each, prefix + "NAME.", out);
  const Value* keys = schema.find("properties");
  for (size_t i = 0; keys != nullptr && i < keys->keys.size(); ++i) {
    const Value* about = keys->items[i].find("description");
    const Field* top = scenario_text::top_table()->find(keys->keys[i].name);
    if (about == nullptr || (top != nullptr && top->about == about->text)) continue;
    out.emplace_back(prefix + keys->keys[i].name, cell(about->text));
    add_schema_rows(keys->items[i], prefix + keys->keys[i].name + ".", out);
  }
}

void add_entries(ReferencePage& page, const std::string& caption, const ReferenceRows& rows,
                 const std::string& column = "description") {
  page.add_table(caption, "| name | " + column + " |\n|---|---|\n", rows);
}

void add_keys(ReferencePage& page, const AnyTable& table, const std::string& caption) {
  page.add_table(caption, kKeyColumns, key_rows(table));
  ReferenceRows inner;
  for (const Field& field : table.fields()) {
    if (!field.nested && field.schema)
      add_schema_rows(field.schema(field.limits), field.key + ".", inner);
  }
  add_entries(page, "Keys inside these", inner);
}

// Gives the table a section, and then each table inside it.
void add_sections(ReferencePage& page, const AnyTable& table, const std::string& title) {
  if (!page.is_first(table)) return;
  page.begin_section(title);
  add_keys(page, table, "");
  for (const Field& field : table.fields()) {
    if (!field.nested) continue;
    const std::string inner = "`" + field.key + "`";
    add_sections(page, *field.nested, table.name() == "scenario" ? inner : title + ", " + inner);
  }
}

void add_nested_keys(ReferencePage& page, const AnyTable& table, const std::string& path) {
  for (const Field& field : table.fields()) {
    if (!field.nested) continue;
    const std::string inner = path + "." + field.key;
    const char* each = field.nested_as == NestedAs::list ? "each entry of " : "";
    add_keys(page, *field.nested, std::string("Keys of ") + each + "`" + inner + "`");
    add_nested_keys(page, *field.nested, inner);
  }
}

const char kIntroduction[] = R"(# Scenario reference

This file is generated from the parser's tables: do not edit it. `ordain validate FILE` checks a
scenario and lists all its errors. Editors can use [scenario.schema.json](scenario.schema.json).

Value types:

- **duration**: `"150ms"`, `"1.5s"`. The units are ns, us, ms, s, m and h; only 0 needs none. The
  maximum is 24h.
- **ratio**: `"5%"`, `0.05` or `"1/20"`, read exactly; from 0 to 1.
- **distribution** of durations, one of
  - `"5ms"`: a constant;
  - `{"uniform": ["1ms", "10ms"]}`, or only `["1ms", "10ms"]`;
  - `{"exponential": {"mean": "5ms", "min": "1ms", "max": "1s"}}`: `mean` is the mean of the part
    above `min`, and `max` defaults to `min` plus 20 times the mean;
  - `{"bimodal": {"fast": ["1ms", "2ms"], "slow": ["50ms", "80ms"], "ratio": "1%"}}`;
  - `{"table": [["1ms", 10], ["5ms", 1]]}`: durations with weights.
- **node**: `"n1"`, `"n2"`, ... are the servers, `"c1"`, ... the clients.
- **nodes**: one node, a region, a list of these, `"servers"` or `"clients"`.
- **target** of a fault, chosen when it is injected: a node, a list of nodes, `leader`, `follower`
  (one), `followers`, `any` (one that is up), `majority` and `minority` (random sets of servers),
  `any_client` (one that is up),
  `crashed`, `paused`, `writing` (one with a disk write in progress), `all`; a region; or one of
  these words within a region or group, as in `any of east`.

)";

const char kOverrides[] = R"(## Names of choices, in `overrides`

Each random choice is named by its cause, with the numbers that traces and repros show. A sampled
time or drift is given as an offset from the minimum of its range.

| name | value |
|---|---|
| `n1>n2#17 drop` | 1 drops message 17 from n1 to n2; likewise `duplicate`, `corrupt` |
| `n1>n2#17 delay` | that message's extra delay, such as `"40ms"`; likewise `duplicate_delay` |
| `n1>n1#2 delay` | how long message 2 of n1 to itself waits, and with it the state invariants |
| `n3 election_timeout#2` | n3's random choice 2 of that name: a number or a duration |
| `n1 lie#3 byzantine` | decision 3 of that name by a Byzantine n1; 0 is honest |
| `disk n1#4 latency` | the extra latency of write 4 |
| `disk n1#4 stall` | 1 stalls write 4; likewise `lying`, `write_error` |
| `disk n1#1 lost` | the number of unsynced records lost at crash 1 |
| `disk n1#1 torn` | 1 tears a write at crash 1; `read_error` counts recoveries, `rot` records |
| `clock n2 drift` | the drift of n2's clock; likewise `skew` |
| `clock n2#3 after` | the full length of the third timer that n2 sets; `late` is an extra delay |
| `clock n2#3 work` | the length of the third piece of work or read of n2; it needs no processor |
| `fault 2#0 target` | the candidate that injection 0 of fault 2 selects; both count from 0 |
| `fault 2#0 after` | its extra delay; likewise `interval`, `duration`, `shape`, `amount` |
| `fault 2#0 skip` | 1 skips injection 0 of fault 2, but not later ones |

)";

std::string field_list(const FactType& fact) {
  std::string out;
  for (uint32_t i = 0; i < fact.fields; ++i) {
    out += (i > 0 ? ", `" : "`") + std::string(fact.field_names[i]) + '`';
  }
  return out;
}

ReferenceRows action_rows(const Protocol& protocol) {
  ReferenceRows out;
  for (const auto& action : listed_actions(protocol)) {
    std::string about = action->about;
    for (const NamedEntry& option : action->options)
      about += "; `" + option.name + "`: " + option.about;
    if (action->statuses.size() > 1) about += "; results: `" + join(action->statuses, "`, `") + "`";
    out.emplace_back(action->name, cell(about) + " | `" + cell(action->example) + "`");
  }
  return out;
}

void add_protocol(ReferencePage& page, const Protocol& protocol) {
  page.begin_section("Protocol `" + protocol.name + "`");
  page.add_text(protocol.about + (protocol.paper.empty() ? "" : " Paper: " + protocol.paper + ".") +
                " It runs on " + std::to_string(protocol.min_servers) + " to " +
                std::to_string(protocol.max_servers) + " servers.\n\n");
  page.add_table("Actions of `events`", "| action | description | example |\n|---|---|---|\n",
                 action_rows(protocol));
  if (protocol.config) {
    add_keys(page, *protocol.config, "Keys of `config`");
    add_nested_keys(page, *protocol.config, "config");
  }
  ReferenceRows workloads, facts, properties, mutants;
  for (const WorkloadEntry& workload : protocol.workloads)
    workloads.emplace_back(workload.name, cell(workload.about));
  add_entries(page, "Workloads", workloads);
  for (const WorkloadEntry& workload : protocol.workloads) {
    if (!workload.options) continue;
    add_keys(page, *workload.options, "Keys of `clients` for `" + workload.name + "`");
    add_nested_keys(page, *workload.options, "clients");
  }
  for (const FactType* fact : protocol.facts) facts.emplace_back(fact->name, field_list(*fact));
  add_entries(page, "Facts", facts, "fields");
  for (const PropertyEntry& property : protocol.properties) {
    properties.emplace_back(property.name, std::string(enum_name(property.kind)) +
                                               (property.on_request ? ", on request: " : ": ") +
                                               cell(property.about));
  }
  add_entries(page, "Properties", properties);
  for (const MutantEntry& mutant : protocol.mutants)
    mutants.emplace_back(mutant.name, cell(mutant.about) + "; violates `" + mutant.violates + "`");
  add_entries(page, "Mutants", mutants);
}

}  // namespace

std::string scenario_reference(const Registry& registry) {
  ReferencePage page;
  page.add_text(kIntroduction);
  add_sections(page, *scenario_text::top_table(), "Top level");
  page.begin_section("`events`");
  page.add_text(
      "An entry has the keys of a [fault](#faults), or one of its protocol's actions, and "
      "these:\n\n");
  page.add_table("", kKeyColumns, key_rows(*story_table()));
  page.add_text(kOverrides);
  // The main systems come first, so that their variants refer to them.
  for (const BundledSystem& system : kBundledSystems) {
    if (const Protocol* protocol = registry.find(system.protocol)) add_protocol(page, *protocol);
  }
  for (const std::string& name : registry.names()) {
    if (bundled_system(name) == nullptr) add_protocol(page, *registry.find(name));
  }
  std::string out = page.text();
  while (out.size() > 1 && out[out.size() - 2] == '\n') out.pop_back();
  return out;
}

}  // namespace ordain
