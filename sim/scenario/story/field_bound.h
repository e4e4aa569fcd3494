// Reads a single value of a "where" by its field's declared format, as the timeline prints it.
#pragma once

#include "sim/core/message_shape.h"
#include "sim/scenario/protocol.h"
#include "sim/scenario/story/matcher.h"

namespace ordain {

class MessageCatalog;

// A smaller number is not taken for the stored form of a name such as t1.
inline constexpr uint64_t kFirstPackedName = 1 << 16;

// What depends on a pattern's scenario, and on its place there.
struct PatternRules {
  // `catalog` may be null.
  PatternRules(const At& pattern, const MessageCatalog* catalog);

  bool is_state = false;
  bool is_typed = false;   // stored numbers that could be misread, such as 2 for n3, are refused
  bool is_trigger = true;  // it takes those of servers, as the triggers of "faults" do
  bool is_never = false;   // a misspelt condition would pass, so each must be checkable
  EngineRules engine{};
  const StorySpec* story = nullptr;
  std::vector<const Protocol*> protocols;  // by group
};

// A field of a fact, or one that a message reaches through structs alone.
struct TypedField {
  MessageShape shape{};
  NumberPattern number_pattern = nullptr;  // of its struct
  bool names_parties = false;              // its servers are replicated groups
  const FactType* fact = nullptr;          // set if the field is one of its words
  uint32_t word = 0;

  FieldKind kind() const { return shape.format == nullptr ? FieldKind::other : shape.format->kind; }
  bool is_struct() const { return shape.kind == MessageShape::Kind::object; }
  bool is_list() const { return kind() == FieldKind::list || kind() == FieldKind::servers; }
};

// Returns none for a list, and for a value that the format does not describe. The comparison must
// not be "!=".
std::optional<Matcher> read_field_bound(const At& at, const TypedField& field,
                                        Comparison comparison, const PatternRules& rules,
                                        Reading& reading);
// Reads a node, or a story's name or role. Returns none for any other value. `rank` is that of
// read_server_ref().
std::optional<Matcher> read_server_bound(const At& at, Comparison comparison, Reading& reading,
                                         Matcher::ForServer for_server, uint32_t rank = 0);

// Returns the names of the field's values if it is an enumeration.
std::vector<std::string> names_of_values(const FactType& type, uint32_t field);
// Returns whether the text has one of the forms of a display_pattern() (field_format.h).
bool fits_pattern(std::string_view text, std::string_view pattern);
// Returns the value as a JsonWriter would write it.
std::string compact_json(const Value& value);

}  // namespace ordain
