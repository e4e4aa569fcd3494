#include "sim/run/export/run_values.h"

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/core/liveness_keys.h"

namespace ordain {
namespace {

// No declaration reaches the keys of maps and sets, but those of the liveness check are reserved.
ValueTree with_declared_numbers(ValueTree tree, const Group& group) {
  const DeclaredNumbers* declared = group.naming.numbers.get();
  tree.declare_numbers([&](ValueRef number) {
    if (!number.key() && !liveness_key_name(parse_u64(number.json()).value_or(0)).empty())
      return ValueFormat::key;
    if (declared == nullptr) return number.format();
    if (is_listed(number.name(), declared->hashes)) return ValueFormat::hash;
    return is_listed(number.name(), declared->keys) ? ValueFormat::key : number.format();
  });
  return tree;
}

}  // namespace

ValueTree message_tree(const Payload& message, uint16_t group, const Names& names, JsonUse use) {
  const GroupNames inside = names.inside(group, use);
  return with_declared_numbers(ValueTree::of(message, &inside), names.groups()[group]);
}

ValueTree fact_tree(const Fact& fact, uint16_t group, const Names& names, JsonUse use) {
  const GroupNames inside = names.inside(group, use);
  return with_declared_numbers(ValueTree::of(fact, &inside), names.groups()[group]);
}

ValueTree state_tree(const World& world, NodeId node) {
  const uint16_t group = world.groups().of(node);
  const GroupNames inside(world.groups(), group, JsonUse::short_text);
  const auto write = [&](JsonWriter& out) { world.table(node).write_json(world.slot(node), out); };
  return with_declared_numbers(ValueTree::written(&inside, write), world.groups()[group]);
}

std::string print_message(const TraceEvent& event, const Names& names, size_t limit, Digits digits,
                          JsonUse use) {
  if (!event.payload) return "";
  return print_fields(message_tree(event.payload, event.channel, names, use).root(), limit, digits);
}

std::string print_fact(const TraceEvent& event, const Names& names, Digits digits, JsonUse use) {
  if (event.fact.type == nullptr) return "fact";
  const ValueTree fact = fact_tree(event.fact, event.channel, names, use);
  std::string out(event.fact.type->name);
  for (const ValueRef field : fact.root().items()) {
    // A native fact has no lists, so an empty one is a set.
    const bool is_empty_set = field.is(ValueKind::list) && field.is_blank();
    out.append(" ").append(field.name()).append("=");
    out += is_empty_set ? "{}" : print_value(field, std::string::npos, digits);
  }
  return out;
}

}  // namespace ordain
