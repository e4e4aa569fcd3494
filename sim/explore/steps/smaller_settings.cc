#include "sim/explore/steps/smaller_settings.h"

#include <algorithm>
#include <set>

#include "sim/base/text.h"
#include "sim/scenario/saved_inputs.h"

namespace ordain::stepwise {
namespace {

std::vector<Value> lower_numbers(uint64_t number) {
  constexpr uint64_t kSmall = 6;
  std::set<uint64_t> lower{1, 2, number / 16, number / 4, number / 2};
  if (number <= kSmall) lower.insert(number - 1);
  std::vector<Value> out;
  for (const uint64_t one : lower) {
    if (one > 0 && one < number) out.push_back(Value::number(std::to_string(one)));
  }
  return out;
}

// Returns the first element, the last one, both halves, and a short list without each element.
template <class T>
std::vector<std::vector<T>> shorter(const std::vector<T>& list) {
  constexpr ptrdiff_t kShort = 6;
  const auto size = std::ssize(list);
  std::vector<std::vector<T>> out;
  for (const ptrdiff_t kept : std::set<ptrdiff_t>{1, size / 2}) {
    if (kept == 0 || kept >= size) continue;
    out.emplace_back(list.begin(), list.begin() + kept);
    out.emplace_back(list.end() - kept, list.end());
  }
  for (ptrdiff_t i = size; size > 2 && size <= kShort && i-- > 0;) {
    std::vector<T>& rest = out.emplace_back(list);
    rest.erase(rest.begin() + i);
  }
  return out;
}

std::vector<Value> reductions_of(const Value& value) {
  if (value.is(Value::Kind::number)) return lower_numbers(parse_u64(value.text).value_or(0));
  std::vector<Value> out;
  if (!value.is(Value::Kind::array)) return out;
  for (std::vector<Value>& items : shorter(value.items)) {
    out.push_back(Value::array(std::move(items)));
  }
  return out;
}

const Value* default_at(const AnyTable* table, const std::string& pointer) {
  const Field* field = nullptr;
  for (const std::string& key : pointer_steps(pointer)) {
    field = table == nullptr ? nullptr : table->find(key);
    if (field == nullptr) return nullptr;
    table = field->nested.get();
  }
  return field == nullptr ? nullptr : &field->fallback;
}

Value with_value_at(Value tree, const std::string& pointer, Value value) {
  Value* place = &tree;
  for (const std::string& key : pointer_steps(pointer)) {
    if (!place->is(Value::Kind::object)) *place = Value::object();
    place = place->find(key) != nullptr ? place->find(key) : &place->set(key, Value::object());
  }
  *place = std::move(value);
  return tree;
}

// Returns the pointer of the object that describes the group. "shard12" may be in "shard".
std::string pointer_of(const Scenario& scenario, const ScenarioGroup& group) {
  const Value* groups = scenario.tree.find("groups");
  for (std::string name = group.name; groups != nullptr && !name.empty(); name.pop_back()) {
    if (groups->find(name) != nullptr) return "/groups" + pointer_step(name);
  }
  return "";
}

void add_lower_settings(const Scenario& quiet, const Protocol& protocol, const std::string& group,
                        std::vector<SmallerSetting>& out) {
  // A group without a configuration of its own may inherit one, which a new object would hide.
  if (!group.empty() && quiet.tree.at_pointer(group + "/config") == nullptr) return;
  for (const ShrinkableSetting& setting : protocol.shrinkable) {
    const std::string pointer = group + "/config" + setting.pointer;
    const Value* value = quiet.tree.at_pointer(pointer);
    if (value == nullptr) value = default_at(protocol.config.get(), setting.pointer);
    if (value == nullptr || (quiet.liveness.on && !setting.less_work)) continue;
    const bool is_written = quiet.tree.at_pointer(pointer) != nullptr;
    for (Value& lower : reductions_of(*value)) {
      out.push_back({with_value_at(quiet.tree, pointer, std::move(lower)), pointer,
                     setting.less_work && is_written});
    }
  }
}

void add_fewer_operations(const Scenario& quiet, const std::string& group,
                          std::vector<SmallerSetting>& out) {
  for (const char* key : {"/clients/outstanding", "/clients/operations"}) {
    const Value* value = quiet.tree.at_pointer(group + key);
    if (value == nullptr || quiet.liveness.on) continue;
    for (Value& lower : reductions_of(*value)) {
      out.push_back({with_value_at(quiet.tree, group + key, std::move(lower)), group + key});
    }
  }
}

// Returns the input with fewer files, or its only file with fewer lines. Of a large file, only the
// beginning is tried.
std::vector<Input> parts_of(const Input& input) {
  constexpr size_t kMostLines = 1000;
  if (input.size() != 1) return shorter(input);
  std::vector<std::string_view> lines;
  for (std::string_view rest = input.front().contents.view();
       !rest.empty() && lines.size() < kMostLines; rest.remove_prefix(lines.back().size())) {
    lines.push_back(rest.substr(0, std::min(rest.find('\n'), rest.size() - 1) + 1));
  }
  std::vector<Input> out;
  for (const std::vector<std::string_view>& kept : shorter(lines)) {
    out.push_back({{input.front().name, Bytes(join({kept.begin(), kept.end()}, ""))}});
  }
  return out;
}

// No file on the disk has the shorter input, so the repro must be able to contain it.
void add_shorter_inputs(const Value& tree, std::vector<SmallerSetting>& out) {
  const Value* inputs = tree.find("inputs");
  for (size_t i = 0; inputs != nullptr && i < inputs->keys.size(); ++i) {
    if (inputs->items[i].files == nullptr) continue;
    const std::string pointer = "/inputs" + pointer_step(inputs->keys[i].name);
    for (const Input& part : parts_of(*inputs->items[i].files)) {
      if (!is_short_text(part)) continue;
      out.push_back({with_value_at(tree, pointer, carried_form(part)), pointer});
    }
  }
}

}  // namespace

std::vector<SmallerSetting> smaller_settings(const Scenario& quiet, const Registry& registry) {
  std::vector<SmallerSetting> out;
  std::set<std::string> described;
  bool is_job = true;
  for (const ScenarioGroup& group : quiet.groups) {
    const Protocol& protocol = *registry.find(group.protocol);
    const std::string pointer = pointer_of(quiet, group);
    if (described.insert(pointer).second) {
      add_lower_settings(quiet, protocol, pointer, out);
      add_fewer_operations(quiet, pointer, out);
    }
    is_job = is_job && protocol.workloads.empty();
  }
  if (is_job) add_shorter_inputs(quiet.tree, out);
  return out;
}

Value with_setting_of(const Value& earlier, Value tree, const std::string& pointer) {
  if (const Value* value = earlier.at_pointer(pointer)) {
    return with_value_at(std::move(tree), pointer, *value);
  }
  const std::string parent = pointer.substr(0, pointer.rfind('/'));
  if (tree.at_pointer(parent) == nullptr) return tree;
  Value rest = *tree.at_pointer(parent);
  rest.erase(pointer_steps(pointer).back());
  if (rest.items.empty()) return with_setting_of(earlier, std::move(tree), parent);
  return with_value_at(std::move(tree), parent, std::move(rest));
}

}  // namespace ordain::stepwise
