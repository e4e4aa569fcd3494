#include "sim/scenario/saved_inputs.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "sim/base/utf8.h"
#include "sim/scenario/json_reader.h"

namespace ordain {
namespace {

uint64_t bytes_of_input(const Input& input) {
  uint64_t bytes = 0;
  for (const InputFile& file : input) bytes += file.contents.size();
  return bytes;
}

bool is_same_entry(const Value& first, const Value& second) {
  if (first.find("hash") == nullptr && second.find("hash") == nullptr) {
    return write_value_inline(first) == write_value_inline(second);
  }
  return hash_of_entry(first) == hash_of_entry(second);
}

SavedComparison compare_saved_trees(Value first, Value second) {
  // The loader gives rules to a playground or a repro that was saved without them.
  const bool has_implied_rules =
      (first.find("playground") != nullptr || first.find("repro") != nullptr) &&
      (first.find("fault_semantics") == nullptr || second.find("fault_semantics") == nullptr);
  for (Value* tree : {&first, &second}) {
    for (const char* key : {"$schema", "about", "reach"}) tree->erase(key);  // they change no run
    if (has_implied_rules) tree->erase("fault_semantics");
  }
  std::string differs;
  const Value* ours = first.find("inputs");
  Value* theirs = second.find("inputs");
  for (size_t i = 0; ours != nullptr && theirs != nullptr && i < ours->keys.size(); ++i) {
    Value* other = theirs->find(ours->keys[i].name);
    if (other == nullptr) return {};
    if (differs.empty() && !is_same_entry(ours->items[i], *other)) differs = ours->keys[i].name;
    *other = ours->items[i];
  }
  if (write_value_inline(first) != write_value_inline(second)) return {};
  return {differs.empty(), differs};
}

}  // namespace

Value hashed_form(const Input& input) {
  Encoder contents;
  for (const InputFile& file : input) file.contents.encode(contents);
  return Value::object()
      .with("bytes", Value::number(std::to_string(bytes_of_input(input))))
      .with("hash", Value::string(hex64(hash_bytes(contents.data(), contents.size()))));
}

Value carried_form(const Input& input) {
  Value out = Value::array({});
  for (const InputFile& file : input) {
    out.items.push_back(Value::object()
                            .with("name", Value::string(file.name))
                            .with("text", Value::string(std::string(file.contents.view()))));
  }
  return out;
}

bool is_utf8_text(const Input& input) {
  return std::all_of(input.begin(), input.end(), [](const InputFile& file) {
    return find_invalid_utf8(file.contents.view()) == std::string_view::npos;
  });
}

bool is_short_text(const Input& input) {
  constexpr uint64_t kMostBytes = 65'536, kMostFiles = 1000;
  return input.size() <= kMostFiles && bytes_of_input(input) <= kMostBytes && is_utf8_text(input);
}

std::optional<Input> carried_input(const Value& entry) {
  Value inputs = Value::object().with("input", entry);
  inputs.items.front().files = nullptr;
  Reading reading;
  const Inputs found = read_inputs(inputs, nullptr, reading);
  return reading.clean() ? std::optional(*found.at("input")) : std::nullopt;
}

std::string hash_of_entry(const Value& entry) {
  if (const Value* hash = entry.find("hash")) return hash->text;
  const std::optional<Input> carried = carried_input(entry);
  return carried ? hashed_form(*carried).find("hash")->text : "";
}

SavedComparison compare_saved(std::string_view first, std::string_view second) {
  if (first == second) return {true, ""};
  try {
    return compare_saved_trees(read_json(first, ""), read_json(second, ""));
  } catch (const InputError&) {
    return {};
  }
}

}  // namespace ordain
