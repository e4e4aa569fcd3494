// Reads one comparison of a "where" by its field's type, in the form that the timeline prints.
#pragma once

#include "sim/fault/fault_spec.h"
#include "sim/scenario/protocol.h"

namespace ordain {

class MessageCatalog;

// What depends on a pattern's scenario, and on its place there.
struct PatternRules {
  // `catalog` may be null.
  PatternRules(const At& pattern, const MessageCatalog* catalog);

  bool is_typed = false;     // stored numbers that could be misread, such as 2 for n3, are refused
  bool is_trigger = true;    // it takes those of servers, as the triggers of "faults" do
  bool is_never = false;     // a misspelt condition would pass, so each must be checkable
  bool writes_zero = false;  // the story has the value 0
  std::vector<const Protocol*> protocols;  // by group
};

struct TypedField {
  std::string_view name;
  const FieldFormat* format = nullptr;     // null: unknown
  NumberPattern number_pattern = nullptr;  // of its struct
  bool is_struct = false;
  bool names_parties = false;  // its servers are replicated groups
};

struct FieldBound {
  Comparison comparison = Comparison::equal;
  FieldKind kind = FieldKind::other;
  Value data{};                     // the bound in the form of JsonUse::data
  std::optional<Value> printed{};   // the field also equals the bound if it is printed so
  std::optional<uint64_t> word{};   // set if comparing a fact's word gives the same result
  std::vector<std::string> path{};  // to the field
};

FieldBound read_field_bound(const At& at, const TypedField& field, Comparison comparison,
                            const PatternRules& rules, Reading& reading);

// Returns whether the fact or message that `json` writes with the given names meets all bounds.
bool meets_bounds(const std::vector<FieldBound>& bounds, const NodeNames& names,
                  const std::function<std::string(const NodeNames&)>& json);

// Returns whether the text has one of the forms of a display_pattern() (field_format.h).
bool fits_pattern(std::string_view text, std::string_view pattern);
bool is_ordering(Comparison comparison);
// Returns a whole number, or a duration's nanoseconds, as a pair that sorts as the number does.
std::optional<std::pair<bool, uint64_t>> ordinal_of(const Value& value);

}  // namespace ordain
