// Writes JSON text straight from described values: traces and inspectors emit millions of small
// objects, for which building a tree first would cost more than the run. (Reading JSON is
// nlohmann/json's work, in sim/scenario.) Numbers are integers; times and durations are
// nanoseconds. Nodes are numbers, too, unless the writer is told what they are called.
//
// Text for people is made from the same calls (sim/base/value_tree.h). For that audience alone, the
// writer calls these functions if a type's namespace declares them. Each may return "" for the
// default.
//
//   std::string display_name(const T&);     // in all text: "t17"
//   std::string display_summary(const T&);  // in short counterexamples; it may omit details
//   std::string display_number(const T*, std::string_view field, uint64_t number);
//
// The last one names the unsigned integers in a field of T, including elements and map keys. Its
// pointer is null, and `const void*` selects every struct of the namespace.
//
// A story's conditions compare those names and numbers. This function changes only what is shown.
// It writes one value, or returns false for the default:
//
//   bool display_json(JsonWriter&, const T&);
#pragma once

#include <iterator>
#include <string>
#include <string_view>

#include "sim/base/encode.h"

namespace ordain {

// Saved stories match `text`, so it must not change. Reports show `short_text` or `long_text`.
enum class JsonUse : uint8_t { data, text, short_text, long_text };

// Starts a string that is printed without quotes. U+FDD0 is reserved for internal use.
inline constexpr std::string_view kLabelMark = "\xEF\xB7\x90";

// Returns a duration as text has it: with four significant digits, or "never".
std::string duration_label(int64_t ns);

// What nodes are called by whoever reads what is written.
class NodeNames {
 public:
  virtual ~NodeNames() = default;
  virtual std::string name(NodeId node) const = 0;
  virtual JsonUse json_use() const { return JsonUse::data; }
  // Returns a protocol's text with these names in it.
  virtual std::string sentence(std::string_view text) const { return std::string(text); }
  // These return a story's word for the number, or null.
  virtual const std::string* key_word(uint64_t /*key*/) const { return nullptr; }
  virtual const std::string* value_word(int64_t /*value*/) const { return nullptr; }
  // Returns the name of a value that Ordain generated beside a story, or "".
  virtual std::string generated_name(int64_t /*value*/) const { return ""; }
  // As sentence(), but without those names.
  virtual std::string matched_sentence(std::string_view text) const { return sentence(text); }
};

class ValueTree;  // these three are internal (value_tree.h)
enum class ValueKind : uint8_t;
enum class ValueFormat : uint8_t;

class JsonWriter {
 public:
  // Neither is owned. Lists that are longer than `longest` lose their beginning.
  explicit JsonWriter(std::string& out, const NodeNames* names = nullptr,
                      size_t longest = kEverything)
      : out_(out),
        names_(names),
        longest_(longest),
        use_(names == nullptr ? JsonUse::data : names->json_use()) {}
  static constexpr size_t kEverything = ~size_t{0};

  void begin_object() { open('{'); }
  void end_object() { close('}'); }
  void begin_array() { open('['); }
  void end_array() { close(']'); }
  // Begins a list of so many items; the caller writes those from the returned one on. What is left
  // out stands first: [{"left_out": 9000}, ...].
  size_t begin_list(size_t items);
  void key(std::string_view name);

  void integer(int64_t value);
  void unsigned_integer(uint64_t value);
  void boolean(bool value);
  void null();
  void string(std::string_view text);    // escaped; bytes that are not UTF-8 become U+FFFD
  void number(std::string_view digits);  // a JSON number, as it is spelled
  void node(NodeId node);                // null for none
  void duration(int64_t ns);
  void moment(int64_t ns);

  // Whether a number so far has 16 characters or more. A double holds every shorter integer.
  bool has_long_number() const { return has_long_number_; }
  JsonUse use() const { return use_; }
  bool is_for_reports() const { return use_ == JsonUse::short_text || use_ == JsonUse::long_text; }
  bool label(const std::string& text);  // writes nothing and returns false if it is empty
  struct NumberNames {
    std::string (*name)(std::string_view field, uint64_t number) = nullptr;
    std::string_view field{};
    uint32_t depth = 0;  // of objects; the names apply at 1
  };
  // Sets the names for the next object, and returns the earlier ones for the caller to restore.
  NumberNames exchange_number_names(const NumberNames& names);

  template <class T>
  void field(std::string_view name, const T& value);
  using Count = std::pair<std::string_view, uint64_t>;
  void counts(std::string_view name, std::initializer_list<Count> members);  // as an object
  // A member under a node's name: where nodes have names.
  bool names_nodes() const { return names_ != nullptr; }
  template <class T>
  void field(NodeId node, const T& value);

 private:
  friend class ValueTree;

  void open(char bracket);
  void close(char bracket);
  void separate();
  void leaf(ValueKind kind, std::string_view json);
  bool story_word(const std::string* word, int64_t value);
  void set_format(ValueFormat format);  // of the last leaf

  std::string& out_;
  const NodeNames* names_;
  size_t longest_;
  JsonUse use_;
  bool comma_ = false;
  bool is_at_key_ = false;  // the next value is a member `key`, for which a story has words
  bool has_long_number_ = false;
  NumberNames numbers_;
  ValueTree* tree_ = nullptr;  // it owns `out_`, and gets each value too
};

template <class T>
concept WritesJson = requires(JsonWriter& out, const T& value) {
  value.write_json(out);
};

namespace detail {
template <class T>
struct IsId : std::false_type {};
template <class Tag, class Rep>
struct IsId<Id<Tag, Rep>> : std::true_type {};
template <class T>
struct IsMoment : std::false_type {};
template <class Clock>
struct IsMoment<Moment<Clock>> : std::true_type {};
template <class T>
struct IsTextMap : std::false_type {};
template <class K, class V>
struct IsTextMap<std::map<K, V>> : std::is_convertible<const K&, std::string_view> {};
template <class T>
struct IsNodeMap : std::false_type {};
template <class V>
struct IsNodeMap<std::map<NodeId, V>> : std::true_type {};
template <class T>
struct IsOptional : std::false_type {};
template <class T>
struct IsOptional<std::optional<T>> : std::true_type {};
template <class T>
struct IsVariant : std::false_type {};
template <class... T>
struct IsVariant<std::variant<T...>> : std::true_type {};
template <class T>
struct IsPair : std::false_type {};
template <class A, class B>
struct IsPair<std::pair<A, B>> : std::true_type {};

template <class Range>
void write_range(JsonWriter& out, const Range& values);

struct WriteField {
  JsonWriter& out;
  void operator()(std::string_view name, const auto& value) const { out.field(name, value); }
};

template <class T>
concept HasDisplayName = !std::is_arithmetic_v<T> && requires(const T& value) {
  std::string(display_name(value));
};
template <class T>
concept HasDisplaySummary = std::is_class_v<T> && requires(const T& value) {
  std::string(display_summary(value));
};
template <class T>
concept HasDisplayJson = std::is_class_v<T> && requires(JsonWriter& out, const T& value) {
  bool{display_json(out, value)};
};
template <class T>
concept HasDisplayNumber = requires(const T* owner) {
  std::string(display_number(owner, std::string_view(), uint64_t{}));
};

template <class T>
std::string number_in(std::string_view field, uint64_t number) {
  return std::string(display_number(static_cast<const T*>(nullptr), field, number));
}

// Returns false if the value keeps its default form.
template <class T>
bool write_displayed(JsonWriter& out, const T& value) {
  if constexpr (HasDisplaySummary<T>) {
    if (out.use() == JsonUse::short_text && out.label(std::string(display_summary(value))))
      return true;
  }
  if constexpr (HasDisplayJson<T>) {
    if (out.is_for_reports() && display_json(out, value)) return true;
  }
  if constexpr (HasDisplayName<T>) {
    if (out.use() != JsonUse::data && out.label(std::string(display_name(value)))) return true;
  }
  return false;
}
}  // namespace detail

template <class T>
void write_json(JsonWriter& out, const T& value) {
  if constexpr (detail::HasDisplaySummary<T> || detail::HasDisplayJson<T> ||
                detail::HasDisplayName<T>) {
    if (detail::write_displayed(out, value)) return;
  }
  if constexpr (WritesJson<T>) {
    value.write_json(out);
  } else if constexpr (std::is_same_v<T, bool>) {
    out.boolean(value);
  } else if constexpr (DescribedEnum<T>) {
    out.string(enum_name(value));
  } else if constexpr (std::is_enum_v<T>) {
    out.integer(static_cast<int64_t>(value));
  } else if constexpr (std::is_integral_v<T> && std::is_signed_v<T>) {
    out.integer(value);
  } else if constexpr (std::is_integral_v<T>) {
    out.unsigned_integer(value);
  } else if constexpr (std::is_same_v<T, NodeId>) {
    out.node(value);
  } else if constexpr (detail::IsId<T>::value) {
    out.unsigned_integer(value.value);
  } else if constexpr (std::is_same_v<T, Duration>) {
    out.duration(value.ns);
  } else if constexpr (detail::IsMoment<T>::value) {
    out.moment(value.ns);
  } else if constexpr (std::is_convertible_v<const T&, std::string_view>) {
    out.string(value);
  } else if constexpr (std::is_same_v<T, std::monostate>) {
    out.null();
  } else if constexpr (detail::IsOptional<T>::value) {
    value ? write_json(out, *value) : out.null();
  } else if constexpr (detail::IsVariant<T>::value) {
    std::visit([&](const auto& alternative) { write_json(out, alternative); }, value);
  } else if constexpr (detail::IsPair<T>::value) {
    out.begin_array();
    write_json(out, value.first);
    write_json(out, value.second);
    out.end_array();
  } else if constexpr (DescribedStruct<T> && detail::HasDisplayNumber<T>) {
    const JsonWriter::NumberNames outer = out.exchange_number_names({&detail::number_in<T>});
    out.begin_object();
    for_each_field(value, detail::WriteField{out});
    out.end_object();
    out.exchange_number_names(outer);
  } else if constexpr (DescribedStruct<T>) {
    out.begin_object();
    for_each_field(value, detail::WriteField{out});
    out.end_object();
  } else if constexpr (detail::IsTextMap<T>::value) {
    out.begin_object();
    for (const auto& [name, mapped] : value) out.field(name, mapped);
    out.end_object();
  } else if constexpr (detail::IsNodeMap<T>::value) {
    if (!out.names_nodes()) return detail::write_range(out, value);
    out.begin_object();
    for (const auto& [node, mapped] : value) out.field(node, mapped);
    out.end_object();
  } else if constexpr (requires { value.begin(); }) {
    detail::write_range(out, value);
  } else {
    static_assert(sizeof(T) == 0,
                  "this type cannot be written as JSON: describe it with BOOST_DESCRIBE_STRUCT, "
                  "or give it a member void write_json(JsonWriter&) const");
  }
}

namespace detail {
// Also of a map with keys that are not text, as an array of pairs: JSON has no other keys.
template <class Range>
void write_range(JsonWriter& out, const Range& values) {
  auto value = values.begin();
  std::advance(value, out.begin_list(std::distance(value, values.end())));
  for (; value != values.end(); ++value) write_json(out, *value);
  out.end_array();
}
}  // namespace detail

template <class T>
void JsonWriter::field(std::string_view name, const T& value) {
  key(name);
  write_json(*this, value);
}

template <class T>
void JsonWriter::field(NodeId node, const T& value) {
  field(names_->name(node), value);
}

template <class T>
std::string to_json(const T& value, const NodeNames* names = nullptr) {
  std::string text;
  JsonWriter out(text, names);
  write_json(out, value);
  return text;
}

// Returns one object, whose members `write` adds, and a line end.
template <class Write>
std::string json_line(const Write& write) {
  std::string text;
  JsonWriter out(text);
  out.begin_object();
  write(out);
  out.end_object();
  return text + "\n";
}

}  // namespace ordain
