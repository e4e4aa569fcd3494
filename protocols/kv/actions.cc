#include "protocols/kv/actions.h"

#include "sim/base/text.h"

namespace ordain::kv {
namespace {

StoryOperation read_put_entry(ActionReader& in) {
  const At& at = in.argument();
  if (at.value.keys.size() != 1) {
    in.expected(at, "one key with its value");
    return {};
  }
  StoryOperation out{Function::put, in.member_key(at, 0), in.value(at.key(0))};
  out.parts.add({PartKind::write, true, out.key, out.value});
  in.set_text("put " + at.value.keys[0].name + " = " + at.value.items[0].text);
  return out;
}

StoryOperation read_get_entry(ActionReader& in) {
  StoryOperation out{Function::get, in.key(in.argument())};
  out.parts.add({PartKind::read, false, out.key, 0});
  return out;
}

StoryOperation read_cas_entry(ActionReader& in) {
  const At& at = in.argument();
  if (at.value.keys.size() != 1 || !at.value.items[0].is(Value::Kind::array) ||
      at.value.items[0].items.size() != 2) {
    in.expected(at, "one key with its old and new value (not null)");
    return {};
  }
  const At pair = at.key(0);
  if (pair.value.items[0].is(Value::Kind::null)) {
    in.reading().problem(pair, "cas cannot create a key", "",
                         R"(write its first value with "put")");
    return {};
  }
  StoryOperation out{Function::cas, in.member_key(at, 0), in.compared_value(pair.element(0)),
                     in.value(pair.element(1))};
  out.parts.add({PartKind::compare, true, out.key, out.value});
  out.parts.add({PartKind::write, true, out.key, out.new_value});
  in.set_text("cas " + at.value.keys[0].name + " from " + pair.value.items[0].text + " to " +
              pair.value.items[1].text);
  return out;
}

// Returns the parts' text.
std::string read_transaction_parts(ActionReader& in, const At& at, PartKind kind,
                                   std::vector<TransactionPart>& parts) {
  const bool reads = kind == PartKind::read;
  if (!at.value.is(reads ? Value::Kind::array : Value::Kind::object)) {
    in.expected(at, reads ? "a list of keys" : "keys with their values");
    return "";
  }
  std::vector<std::string> texts;
  for (size_t i = 0; i < at.value.items.size(); ++i) {
    const Value& item = at.value.items[i];
    const bool has_value = !reads && !(kind == PartKind::compare && item.is(Value::Kind::null));
    const auto value =
        kind == PartKind::compare ? &ActionReader::compared_value : &ActionReader::value;
    parts.push_back({kind, has_value, reads ? in.key(at.element(i)) : in.member_key(at, i),
                     has_value ? (in.*value)(at.key(i)) : 0});
    texts.push_back(reads ? item.text
                          : at.value.keys[i].name + " = " + (has_value ? item.text : "null"));
  }
  return std::string(enum_name(kind)) + " " + join(texts, ", ");
}

// A result has only the keys that were read, so any other would count as null.
void check_expected_reads(ActionReader& in, const Transaction& parts) {
  const std::optional<At> expected = in.option("expect");
  for (size_t i = 0; expected && i < expected->value.keys.size(); ++i) {
    const uint64_t key = in.member_key(*expected, i);
    const auto reads = [&](const TransactionPart& part) {
      return part.kind == PartKind::read && part.key == key;
    };
    if (std::any_of(parts.begin(), parts.end(), reads)) continue;
    in.reading().problem(expected->key(i), "the transaction does not read this key", "",
                         R"(add it to "read")");
  }
}

StoryOperation read_transaction_entry(ActionReader& in) {
  const At& at = in.argument();
  const size_t problems = in.reading().count();
  std::vector<TransactionPart> parts;
  std::vector<std::string> texts;
  for (const PartKind kind : {PartKind::read, PartKind::compare, PartKind::write}) {
    const Value* given = at.value.find(enum_name(kind));
    if (given == nullptr) continue;
    texts.push_back(
        read_transaction_parts(in, {*given, &at, pointer_step(enum_name(kind))}, kind, parts));
  }
  StoryOperation out{Function::txn};
  if (in.reading().count() > problems) return out;
  if (texts.size() != at.value.keys.size() || parts.empty() ||
      parts.size() > Transaction::kMaxParts) {
    in.expected(at, R"("read", "compare" or "write" with 1 to 8 keys in all)");
    return out;
  }
  for (const TransactionPart& part : parts) out.parts.add(part);
  check_expected_reads(in, out.parts);
  in.set_text("transaction [" + join(texts, "; ") + "]");
  return out;
}

}  // namespace

ActionSpec put_action() {
  return {.name = "put",
          .about = "writes a key",
          .example = R"({"put": {"x": 1}})",
          .read = read_put_entry,
          .statuses = {"ok", "failed"},
          .interrupts = true};
}

ActionSpec get_action() {
  return {.name = "get",
          .about = "returns a key's value, or null",
          .example = R"({"get": "x", "expect": 1})",
          .read = read_get_entry,
          .returns = ActionReturns::values,
          .statuses = {"ok", "failed"},
          .interrupts = true};
}

ActionList register_actions() {
  ActionList out;
  add_action(out, put_action());
  add_action(out, get_action());
  add_action(out, {.name = "cas",
                   .about = "writes the second value if the key has the first",
                   .example = R"({"cas": {"x": [1, 2]}, "expect": "ok"})",
                   .read = read_cas_entry,
                   .statuses = {"ok", "failed"},
                   .interrupts = true});
  return out;
}

ActionList transaction_actions() {
  ActionList out = register_actions();
  add_action(
      out,
      {.name = "transaction",
       .about = R"(atomically does its "read", "compare" and "write", and returns what it read)",
       .example = R"({"transaction": {"read": ["x"], "write": {"x": 2, "y": 3}}, )"
                  R"("expect": "committed"})",
       .read = read_transaction_entry,
       .returns = ActionReturns::named,
       .statuses = {"committed", "aborted"},
       .interrupts = true,
       .more_examples = {R"({"transaction": {"read": ["x", "y", "z"]}})",
                         R"({"transaction": {"compare": {"x": 1}, "write": {"y": 2}}})"}});
  return out;
}

}  // namespace ordain::kv
