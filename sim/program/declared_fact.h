// A type of fact that a scenario declares, and the words that stand for its values.
#pragma once

#include <string>
#include <vector>

#include "sim/core/fact.h"
#include "sim/scenario/value.h"

namespace ordain {
class Ctx;
}  // namespace ordain

namespace ordain::hosting {

inline constexpr size_t kShownFieldBytes = 80;

struct DeclaredField {
  enum class Type : uint8_t { integer, boolean, server, json, choice };
  std::string name;
  Type type = Type::integer;
  std::vector<std::string> choices{};
  size_t shown_bytes = kShownFieldBytes;  // of a JSON value
  bool operator==(const DeclaredField&) const = default;
};

struct DeclaredFact : FactType {
  std::string own_name;
  std::vector<DeclaredField> declared;
};

// Returns the same object for equal declarations, and keeps it until the process ends: facts are
// compared by the address of their type, also between a scenario and its shrunk copies.
// Requires at most kFactWords fields.
const DeclaredFact* declare_fact(const std::string& name, const std::vector<DeclaredField>& fields);

// Returns a type of bookkeeping that Ordain itself reports. `sentence` must be a literal.
DeclaredFact bookkeeping_fact(const std::string& name, const std::vector<DeclaredField>& fields,
                              std::string_view sentence);

// Returns the word for a value of the type `json`, which must be in a canonical spelling. A
// non-negative integer is its own word. Other values are hashed, and their text is kept for output.
uint64_t json_word(const Value& value, size_t shown_bytes = kShownFieldBytes);

// Reports facts of any type.
void report_facts(std::vector<Fact> facts, Ctx& ctx, bool behind_writes = false);

// Writes the value for which a field's word stands.
void write_word(JsonWriter& out, const DeclaredField& field, uint64_t word);

// A fact holds only a value's hash. These keep the value's JSON for reports.
void keep_text_of_word(uint64_t word, std::string text);
std::string text_of_word(uint64_t word);

}  // namespace ordain::hosting
