// The field table: one list of a struct's fields drives its parsing and writing, its defaults, its
// JSON Schema and its page of the reference, so that these cannot disagree.
//
//   std::shared_ptr<const AnyTable> table = Table<Config>("raft")
//       .range("election_timeout", &Config::election_low, &Config::election_high,
//              "how long a follower waits for a leader before it stands for election")
//       .at_least(milliseconds(1))
//       .field("heartbeat", &Config::heartbeat, "how often a leader sends AppendEntries")
//       .share();
//
// A field's type chooses how it is spelled (codec.h); its default is what a fresh struct holds.
// Modifiers (at_least, at_most, required, varies) apply to the field before them.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/any_codec.h"
#include "sim/scenario/codec_model.h"

namespace ordain {

class AnyTable;

enum class NestedAs : uint8_t { object, list };

// The values that the default swarm gives a setting (varied_settings.h).
struct Variation {
  uint32_t low_percent = 0;  // of the scenario's number or duration
  uint32_t high_percent = 0;
  std::string values{};  // a JSON list, which replaces the percentages
};

struct Field {
  std::string key;
  std::string about;
  std::string words;  // its type, for the reference page
  Value fallback;     // its default; null: none
  bool required = false;
  Limits limits;
  std::shared_ptr<const AnyTable> nested;  // of an object, or of a list's elements
  NestedAs nested_as = NestedAs::object;
  std::function<void(const At&, void* object, const Limits&, Reading&)> read;
  std::function<Value(const void* object)> write;  // null: only a later pass knows how
  std::function<Value(const Limits&)> schema;      // its type in JSON Schema; null where nested
  std::optional<Variation> variation{};
  bool is_time_scale = true;  // if it holds a duration (setting_times.h)
  bool is_retired = false;    // saved files may have it, but no reference lists it
};

// One that holds what a table describes; how it is read is still to be said.
Field nested_field(std::string_view key, NestedAs as, std::shared_ptr<const AnyTable> table,
                   std::string_view about);

// A table without its struct's type: what the generators and a protocol's registration see.
class AnyTable {
 public:
  AnyTable(const AnyTable&);
  virtual ~AnyTable();

  const std::string& name() const { return name_; }
  const std::vector<Field>& fields() const { return fields_; }
  std::vector<std::string> keys() const;
  const Field* find(std::string_view key) const;

  // A struct with every default.
  std::shared_ptr<void> fresh() const;
  // Reads an object's members into the struct; unknown keys are problems.
  void read(const At& at, void* object, Reading& reading) const;
  std::shared_ptr<const void> parse(const At& at, Reading& reading) const;
  // The two halves of read(), for an object whose keys two tables share: the members that this
  // table knows; and whether each key is known to this table or is one of `others`.
  void read_known(const At& at, void* object, Reading& reading) const;
  void check_keys(const At& at, const std::vector<std::string>& others, Reading& reading) const;

  // The required members and those in which the struct differs from `base`; a reader that starts
  // from `base` takes them back. Members that a later pass reads are left out.
  Value write(const void* object, const void* base) const;

  // The JSON Schema of such an object; unknown keys are not allowed in it.
  Value schema() const;
  // Only the keys: {"key": {...}, ...}, each with its text and default.
  Value schema_properties() const;

 protected:
  // All that a table needs of its struct's type; the rest is compiled once for all tables.
  struct Type {
    void* (*copy)(const void* object);
    void (*destroy)(void* object);
  };
  // Makes room for one more struct in a member that may hold some, and says where it is.
  using Enter = void* (*)(void* member);
  using Nested = std::shared_ptr<const AnyTable>;

  AnyTable(std::string_view name, Type type, const void* defaults);
  void add(std::string_view key, const AnyCodec& codec, Offsets where, std::string_view about);
  void add_inlined(size_t offset, const AnyTable& table);
  void add_later(std::string_view key, size_t offset, NestedAs as, const Nested& table,
                 std::string_view about);
  // Without `enter` the member is that struct itself.
  void add_nested(std::string_view key, size_t offset, Enter enter, NestedAs as,
                  const Nested& table, std::string_view about);
  void set_schema(const Value& schema, std::string_view words);

  std::vector<Field> fields_;
  std::shared_ptr<const void> defaults_;

 private:
  std::string name_;
  Type type_;
};

template <class C>
class Table : public AnyTable {
 public:
  using Text = std::string_view;

  explicit Table(Text name) : Table(name, C{}) {}
  // A fresh struct is a copy of this one.
  Table(Text name, const C& defaults) : AnyTable(name, {&copy, &destroy}, &defaults) {}

  // A member of the struct, or of one that it derives from.
  template <class T, class Of>
  Table& field(Text key, T Of::*member, Text about) {
    add(key, kMemberCodec<T>, {offset<T>(member)}, about);
    return *this;
  }
  // One that was made by hand.
  Table& field(Field whole) {
    fields_.push_back(std::move(whole));
    return *this;
  }
  // Two members, spelled as one range: ["150ms", "300ms"], or one value for both ends.
  template <class T, class Of>
  Table& range(Text key, T Of::*low, T Of::*high, Text about) {
    add(key, kRangeCodec<T>, {offset<T>(low), offset<T>(high)}, about);
    return *this;
  }
  // A member spelled as W, a struct with the one field `value` and a codec of its own.
  template <class W, class T>
  Table& field_as(Text key, T C::*member, Text about) {
    add(key, kWrappedCodec<W, T>, {offset(member)}, about);
    return *this;
  }
  // All fields of a member's table, as if they were this struct's own.
  template <class T>
  Table& inlined(T C::*member, const Table<T>& table) {
    add_inlined(offset(member), table);
    return *this;
  }
  // An object or a list of objects that a later pass reads; its table is for the documents.
  Table& later(Text key, Raw C::*member, NestedAs as, const Nested& table, Text about) {
    add_later(key, offset(member), as, table, about);
    return *this;
  }

  // A struct with a table of its own, a list of such structs, or one that may be left out.
  template <class T>
  Table& object(Text key, T C::*member, std::shared_ptr<const Table<T>> table, Text about) {
    add_nested(key, offset(member), nullptr, NestedAs::object, table, about);
    return *this;
  }
  template <class T>
  Table& objects(Text key, std::vector<T> C::*member, std::shared_ptr<const Table<T>> table,
                 Text about) {
    const Enter enter = [](void* list) -> void* {
      return &static_cast<std::vector<T>*>(list)->emplace_back();
    };
    add_nested(key, offset(member), enter, NestedAs::list, table, about);
    return *this;
  }
  template <class T>
  Table& maybe_object(Text key, std::optional<T> C::*member, std::shared_ptr<const Table<T>> table,
                      Text about) {
    const Enter enter = [](void* maybe) -> void* {
      return &static_cast<std::optional<T>*>(maybe)->emplace();
    };
    add_nested(key, offset(member), enter, NestedAs::object, table, about);
    return *this;
  }

  // The schema of the field before, where its codec cannot know it.
  Table& with_schema(const Value& schema, Text words) {
    set_schema(schema, words);
    return *this;
  }
  Table& at_least(int64_t low) {
    fields_.back().limits.low = low;
    return *this;
  }
  Table& at_most(int64_t high) {
    fields_.back().limits.high = high;
    return *this;
  }
  Table& at_least(Duration low) { return at_least(low.ns); }
  Table& at_most(Duration high) { return at_most(high.ns); }
  // Lets the default swarm vary a protocol's setting: a number or duration between these
  // percentages of the scenario's value, and a switch or enumeration over all its values.
  Table& varies(uint32_t low_percent = 10, uint32_t high_percent = 300) {
    fields_.back().variation = Variation{low_percent, high_percent};
    return *this;
  }
  // Does the same with the values of a JSON list, such as "[1, 8]".
  Table& varies_among(Text values) {
    fields_.back().variation = Variation{.values = std::string(values)};
    return *this;
  }
  // Declares that faults and the grace period need not outlast this duration, such as an upper
  // bound or a deadline of the test.
  Table& no_time_scale() {
    fields_.back().is_time_scale = false;
    return *this;
  }
  Table& retired() {
    fields_.back().is_retired = true;
    return *this;
  }
  Table& required() {
    fields_.back().required = true;
    fields_.back().fallback = {};
    return *this;
  }
  Table& require(Text key) {
    for (Field& field : fields_) field.required = field.required || field.key == key;
    return *this;
  }

  std::shared_ptr<const Table> share() const {
    const AnyTable* shared = new Table(*this);  // counted as any table is
    return std::static_pointer_cast<const Table>(Nested(shared));
  }

 private:
  static void* copy(const void* object) { return new C(*static_cast<const C*>(object)); }
  static void destroy(void* object) { delete static_cast<C*>(object); }

  template <class T>
  size_t offset(T C::*member) const {
    const void* field = &(static_cast<const C*>(defaults_.get())->*member);
    return static_cast<size_t>(static_cast<const char*>(field) -
                               static_cast<const char*>(defaults_.get()));
  }
};

}  // namespace ordain
