// The type of one place in a state or message: the union of its variants, optionals and payloads.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/core/state_shape.h"

namespace ordain {

class StateType {
 public:
  using Kind = StateShape::Kind;

  explicit StateType(const NodeShape& node);  // of `node.state`, which may describe a message

  bool empty() const { return shapes_.empty(); }
  bool may_be(Kind kind) const;
  bool may_be_list() const { return may_be(Kind::list) || may_be(Kind::set); }
  bool may_be_number() const;                      // that is printed as one
  bool holds_keys() const;                         // its numbers are printed as a story's keys
  std::vector<std::string_view> patterns() const;  // of its display names (field_format.h)
  bool is_found_by_key() const;
  bool may_be_signed() const;
  bool is_field_of_records(std::string_view name) const;  // of a type in the node's Records
  std::vector<std::string> names(Kind kind) const;        // of the fields, or of the enumerators
  std::string description() const;                        // "a node or null"

  // These are empty if there is no such part. Every part of an opaque type is opaque.
  StateType field(std::string_view name) const;
  StateType element(size_t index = 0) const;  // of a list, set or pair
  StateType key() const { return part({Kind::map}, 0); }
  StateType mapped() const { return part({Kind::map}, 1); }

  StateType or_null() const;
  StateType size() const;
  StateType column(std::string_view name) const;  // the list of that field of each element

 private:
  StateType blank() const;
  StateType part(std::initializer_list<Kind> kinds, size_t index) const;
  void add(const StateShape& shape);

  NodeShape node_;
  std::vector<const StateShape*> shapes_;
  std::shared_ptr<const StateType> column_element_;
  std::string_view number_pattern_;  // of the innermost field
};

}  // namespace ordain
