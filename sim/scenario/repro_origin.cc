#include "sim/scenario/repro_origin.h"

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/base/typed_number.h"
#include "sim/scenario/inputs.h"

namespace ordain {
namespace {

// A shrunk repro and its unshrunk run share these members of "repro".
constexpr const char* kSharedByBothRuns[] = {"search",    "processor", "versions",
                                             "variables", "folder",    "files"};

Value changes_between(Value from, Value to, std::initializer_list<const char*> ignored) {
  for (const char* key : ignored) {
    from.erase(key);
    to.erase(key);
  }
  Value out = Value::object();
  for (size_t i = 0; i < to.keys.size(); ++i) {
    const Value* before = from.find(to.keys[i].name);
    if (before == nullptr || write_value_inline(*before) != write_value_inline(to.items[i]))
      out.set(to.keys[i].name, to.items[i]);
  }
  for (const Key& key : from.keys) {
    if (to.find(key.name) == nullptr) out.set(key.name, {});
  }
  return out;
}

Value with_changed_keys(Value tree, const Value& changes) {
  tree.erase("about");
  tree.erase("repro");
  for (size_t i = 0; i < changes.keys.size(); ++i) {
    if (changes.items[i].is(Value::Kind::null)) {
      tree.erase(changes.keys[i].name);
    } else {
      tree.set(changes.keys[i].name, changes.items[i]);
    }
  }
  return tree;
}

uint64_t count_in_search(const Scenario& repro, const std::string& key, uint64_t most) {
  const std::string pointer = "/repro/search/" + key;
  const Value* value = repro.tree.at_pointer(pointer);
  const std::optional<uint64_t> out = value != nullptr ? parse_count(value->text) : std::nullopt;
  if (out && *out >= 1 && *out <= most) return *out;
  throw InputError(repro.source,
                   Problem{pointer, "expected a count", "1 to " + std::to_string(most), ""});
}

}  // namespace

void keep_unshrunk(Value& shrunk, const Value& found) {
  Value changes = changes_between(with_known_inputs(shrunk), with_known_inputs(found),
                                  {"$schema", "name", "about", "repro"});
  for (const char* key : {"seed", "expect"}) {  // a repro that is saved again gets new ones
    if (const Value* value = found.find(key)) changes.set(key, *value);
  }
  Value& own = changes.set("repro", *found.find("repro"));
  own.erase("cause");
  for (const char* key : kSharedByBothRuns) own.erase(key);
  Value& repro = *shrunk.find("repro");
  if (const Value* search = found.at_pointer("/repro/search")) repro.set("search", *search);
  repro.set("unshrunk", std::move(changes));
}

std::optional<Value> unshrunk_tree(const Value& shrunk) {
  const Value* own = shrunk.at_pointer("/repro/unshrunk/repro");
  if (own == nullptr || !own->is(Value::Kind::object)) return std::nullopt;
  const Value& repro = *shrunk.find("repro");
  Value out = with_changed_keys(shrunk, *repro.find("unshrunk"));
  for (const char* key : kSharedByBothRuns) {
    if (const Value* value = repro.find(key)) out.find("repro")->set(key, *value);
  }
  return out;
}

void record_failure_rate(Value& repro, uint64_t runs, uint64_t failures) {
  repro.find("repro")->set("search",
                           Value::object()
                               .with("runs", Value::number(std::to_string(runs)))
                               .with("failures", Value::number(std::to_string(failures))));
}

void record_campaign(Value& repro, const Scenario& scenario, const std::string& strategy) {
  Value changes =
      changes_between(repro, scenario.unexpanded ? *scenario.unexpanded : scenario.tree,
                      {"$schema", "name", "about", "inputs", "seed", "expect", "reach", "repro"});
  Value& search = *repro.find("repro")->find("search");
  search.set("strategy", Value::string(strategy));
  if (!changes.keys.empty()) search.set("scenario", std::move(changes));
}

std::optional<ReproSearch> read_search(const Scenario& repro) {
  constexpr uint64_t kMostRuns = uint64_t{1} << 53;
  const Value* search = repro.tree.at_pointer("/repro/search");
  if (search == nullptr) return std::nullopt;
  ReproSearch out;
  out.runs = count_in_search(repro, "runs", kMostRuns);
  out.failures = count_in_search(repro, "failures", out.runs);
  if (const Value* strategy = search->find("strategy")) out.strategy = strategy->text;
  if (const Value* changes = search->find("scenario"))
    out.scenario = with_changed_keys(repro.tree, *changes);
  return out;
}

}  // namespace ordain
