// A state, message or fact as a tree of typed values, which reports and a story's conditions read.
// A JsonWriter fills it while it writes, so each value also has its JSON, by which it is compared.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/json_writer.h"

namespace ordain {

// A label is a display name or a summary (json_writer.h).
enum class ValueKind : uint8_t { absent, null, boolean, number, text, label, list, record };

// What a leaf stands for, whether it is written as a number or by a name.
enum class ValueFormat : uint8_t { plain, unsigned_number, signed_number, time, node, key, hash };

// Refers to a value in a tree, which must stay in place. The default is an absent value.
class ValueRef {
 public:
  ValueRef() = default;

  ValueKind kind() const;
  ValueFormat format() const;
  bool is(ValueKind wanted) const { return kind() == wanted; }
  bool is(ValueFormat wanted) const { return format() == wanted; }
  bool is_nested() const { return kind() >= ValueKind::list; }
  bool is_none() const { return kind() <= ValueKind::null; }
  explicit operator bool() const { return tree_ != nullptr; }
  bool is_blank() const;  // none, 0, false or empty

  std::string_view json() const;     // "" if it is absent
  std::string_view escaped() const;  // the same, without quotes and a label's mark
  std::string text() const;          // and without escapes
  size_t offset() const;             // of json() in the tree's text; requires a value

  // These return the elements of a list or the members of a record. A leaf has none.
  std::vector<ValueRef> items() const;
  size_t size() const;
  ValueRef member(std::string_view escaped_name) const;
  ValueRef key() const;  // absent unless this is a member
  std::string_view name() const { return key().escaped(); }

  friend bool operator==(ValueRef a, ValueRef b) { return a.json() == b.json(); }

 private:
  friend class ValueTree;
  ValueRef(const ValueTree* tree, uint32_t index) : tree_(tree), index_(index) {}
  template <class IsWanted>
  ValueRef find_item(const IsWanted& is_wanted) const;

  const ValueTree* tree_ = nullptr;
  uint32_t index_ = 0;
};

class ValueTree {
 public:
  // Returns the one value that `write` gives to its writer.
  template <class Write>
  static ValueTree written(const NodeNames* names, const Write& write) {
    ValueTree tree;
    JsonWriter out = tree.writer(names);
    write(out);
    tree.close_down_to(kNoParent);
    return tree;
  }
  template <class T>
  static ValueTree of(const T& value, const NodeNames* names = nullptr) {
    return written(names, [&](JsonWriter& out) { write_json(out, value); });
  }
  // Reads a program's or a recording's JSON, whose leaves are all plain. It accepts any text.
  static ValueTree parse(std::string_view json);
  // Writes a value of another tree with its formats, or null. Requires the writer of written().
  static void copy(JsonWriter& out, ValueRef value);
  // Writes a hash of a type that many protocols share, and so none declares.
  static void write_hash(JsonWriter& out, uint64_t hash);

  ValueRef root() const { return nodes_.empty() ? ValueRef() : ValueRef(this, 0); }

  // Gives each unsigned number the format that `format_of` returns for it.
  template <class FormatOf>
  void declare_numbers(const FormatOf& format_of) {
    for (uint32_t i = 0; i < nodes_.size(); ++i) {
      if (nodes_[i].format == ValueFormat::unsigned_number)
        nodes_[i].format = format_of(ValueRef(this, i));
    }
  }

 private:
  friend class JsonWriter;
  friend class ValueRef;
  static constexpr uint32_t kNoParent = ~uint32_t{0};

  // The nodes are in the order of the text, so a member follows its key.
  struct Node {
    uint32_t begin, end;  // in `json_`
    uint32_t next;        // after its descendants; while it is open, its parent
    ValueKind kind;
    ValueFormat format = ValueFormat::plain;
    bool is_key = false;
  };

  JsonWriter writer(const NodeNames* names);
  void add(ValueKind kind, size_t begin, size_t end);  // a list or record stays open
  void close(size_t end);
  void close_down_to(uint32_t parent);
  void parse_from(size_t begin);

  std::string json_;
  std::vector<Node> nodes_;
  uint32_t open_ = kNoParent;
};

}  // namespace ordain
