#include "sim/scenario/story/message_pattern.h"

#include <algorithm>
#include <set>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/story/server_words.h"
#include "sim/scenario/story/where_reader.h"

namespace ordain {
namespace message_pattern {
namespace {

NodeShape json_shape_of(const NodeTable& table, size_t message) {
  NodeShape out = (table.size() > 0 ? table.inner_table(NodeId(0)) : table).shape();
  const bool is_known =
      out.messages != nullptr && out.messages->parts.size() == table.message_shapes().size();
  out.state = is_known ? &out.messages->parts[message].shape() : &state_shape<void*>();
  return out;
}

void check_type(const At& name, const std::vector<MessageShape>& types, Reading& reading) {
  std::vector<std::string> names;
  for (const MessageShape& type : types) {
    if (names.empty() || names.back() != type.name) names.emplace_back(type.name);
  }
  const std::string& text = name.value.text;
  if (names.empty() || is_listed(text, names)) return;
  const auto folded = [](std::string word) {
    std::erase(word, '_');
    return lower_case(word);
  };
  std::string suggestion = reading.suggest(text, names);
  for (const std::string& known : names) {
    if (folded(known) == folded(text)) suggestion = "did you mean \"" + known + "\"?";
  }
  reading.problem(name, "unknown message type " + describe(name.value),
                  "types: " + join(names, ", "), suggestion);
}

}  // namespace
}  // namespace message_pattern

const std::vector<MessageShape>& MessageCatalog::types() {
  if (types_) return *types_;
  std::vector<MessageShape> all;
  for (const ScenarioGroup& group : scenario_.groups) {
    const Protocol* protocol = registry_.find(group.protocol);
    if (protocol == nullptr || protocol->runs_programs) return types_.emplace();
    uint32_t end = 0;
    for (const auto& table : protocol->build(group.plan)) {
      const uint32_t first = std::exchange(end, end + table->size());
      size_t index = 0;
      for (const MessageShape& shape : table->message_shapes()) {
        if (shape.name.empty()) return types_.emplace();
        handlers_.emplace(shape.name, std::pair(first, end));
        const auto later = [&](const MessageShape& other) { return other.name > shape.name; };
        const auto place = std::find_if(all.begin(), all.end(), later) - all.begin();
        all.insert(all.begin() + place, shape);
        json_shapes_.insert(json_shapes_.begin() + place,
                            message_pattern::json_shape_of(*table, index++));
      }
    }
  }
  return types_.emplace(std::move(all));
}

std::set<NodeId> MessageCatalog::handlers(std::string_view type) {
  std::set<NodeId> out;
  if (scenario_.groups.size() > 1 || types().empty()) return out;
  for (const auto& [name, nodes] : handlers_) {
    if (name != type) continue;
    for (uint32_t node = nodes.first; node < nodes.second; ++node) out.emplace(node);
  }
  return out;
}

const std::vector<std::string>& MessageCatalog::steps() {
  if (!steps_.empty() || types().empty()) return steps_;
  std::set<std::string> names{std::string(kStartStep), std::string(kRestartStep)};
  for (const MessageShape& type : types()) names.emplace(type.name);
  for (const ScenarioGroup& group : scenario_.groups) {
    for (const auto& table : registry_.find(group.protocol)->build(group.plan)) {
      for (std::string& name : timer_names(*table)) names.insert(std::move(name));
    }
  }
  steps_.assign(names.begin(), names.end());
  return steps_;
}

std::vector<std::string> timer_names(const NodeTable& table) {
  std::vector<std::string> out;
  for (unsigned timer = 0; timer <= UINT8_MAX; ++timer) {
    const std::string_view name = table.timer_name(static_cast<uint8_t>(timer));
    if (name != "?") out.emplace_back(name);
  }
  return out;
}

std::vector<std::string> field_names(const MessageShape& shape) {
  std::vector<std::string> out(shape.count);
  for (uint32_t i = 0; i < shape.count; ++i) out[i] = shape.fields[i].name;
  return out;
}

MessagePattern read_message_pattern(const At& object, const std::string& type_key,
                                    MessageCatalog* catalog, Reading& reading) {
  MessagePattern out;
  const Value *type = object.value.find(type_key), *where = object.value.find("where");
  if (type != nullptr && type->is(Value::Kind::string)) out.type = type->text;
  if (out.type == kAnyMessage && where == nullptr) return out;
  if (catalog != nullptr && type != nullptr && out.type != kAnyMessage)
    message_pattern::check_type({*type, &object, "/" + type_key}, catalog->types(), reading);
  if (where == nullptr) return out;
  const At conditions{*where, &object, "/where"};
  if (!where->is(Value::Kind::object)) {
    reading.expected(conditions, R"(an object such as {"term": 2})");
    return out;
  }
  std::vector<MatchedPlace> types;  // several may have the name
  for (size_t i = 0; catalog != nullptr && i < catalog->types().size(); ++i) {
    const MessageShape& shape = catalog->types()[i];
    if (out.type == kAnyMessage || out.type == shape.name)
      types.push_back({StateType(catalog->json_shape(i)), TypedField{shape}});
  }
  const PatternRules rules(conditions, catalog);
  out.fields = conditions_of(read_message_fields(conditions, types, rules, reading));
  out.where = write_value_inline(*where);
  out.bound_where = bound_text(conditions, reading);
  return out;
}

void bind_servers(MessagePattern& pattern, Binding& binding) {
  if (!pattern.bound_where) return;
  pattern.where = std::exchange(pattern.bound_where, nullptr)(binding);
  pattern.fields = pattern.fields->bound(binding);
}

void write_message_pattern(const MessagePattern& pattern, std::string_view type_key,
                           Value& object) {
  object.set(type_key, Value::string(pattern.type));
  if (!pattern.where.empty()) object.set("where", read_json(pattern.where, "where"));
}

}  // namespace ordain
