#include "sim/scenario/story/state_type.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/core/output.h"
#include "sim/core/transaction.h"

namespace ordain {

StateType::StateType(const NodeShape& node) : node_(node) {
  if (node.state != nullptr) add(*node.state);
}

StateType StateType::blank() const { return StateType({nullptr, node_.messages, node_.records}); }

void StateType::add(const StateShape& shape) {
  if (is_listed(&shape, shapes_)) return;
  shapes_.push_back(&shape);
  if (shape.kind == Kind::choice) {
    for (const StateShape::Part& alternative : shape.parts) add(alternative.shape());
  } else if (shape.kind == Kind::payload) {
    if (node_.records != nullptr) add(*node_.records);
    if (node_.messages != nullptr) add(*node_.messages);
    add(state_shape<std::variant<std::monostate, Transaction, Output>>());  // as in payloads_of()
  } else if (shape.kind == Kind::node) {
    add(state_shape<std::monostate>());
  }
}

bool StateType::may_be(Kind kind) const {
  return std::any_of(shapes_.begin(), shapes_.end(),
                     [&](const StateShape* shape) { return shape->kind == kind; });
}

bool StateType::may_be_number() const {
  return std::any_of(shapes_.begin(), shapes_.end(), [](const StateShape* shape) {
    return (shape->kind == Kind::signed_number || shape->kind == Kind::unsigned_number) &&
           shape->pattern == nullptr;
  });
}

bool StateType::holds_keys() const {
  return may_be(Kind::unsigned_number) && number_pattern_ == kKeyPattern;
}

std::vector<std::string_view> StateType::patterns() const {
  std::vector<std::string_view> out;
  if (may_be(Kind::unsigned_number) && !number_pattern_.empty() && !holds_keys())
    out.push_back(number_pattern_);
  for (const StateShape* shape : shapes_) {
    if (shape->pattern != nullptr) out.push_back(shape->pattern());
  }
  return out;
}

bool StateType::is_found_by_key() const {
  return std::any_of(shapes_.begin(), shapes_.end(),
                     [](const StateShape* shape) { return shape->is_found_by_key; });
}

bool StateType::may_be_signed() const {
  return std::any_of(shapes_.begin(), shapes_.end(),
                     [](const StateShape* shape) { return shape->is_signed; });
}

bool StateType::is_field_of_records(std::string_view name) const {
  return is_listed(name, StateType({node_.records}).names(Kind::record));
}

std::vector<std::string> StateType::names(Kind kind) const {
  std::vector<std::string> out;
  for (const StateShape* shape : shapes_) {
    for (const StateShape::Part& member : shape->parts) {
      if (shape->kind == kind && !is_listed(member.name, out)) out.emplace_back(member.name);
    }
  }
  return out;
}

std::string StateType::description() const {
  std::vector<std::string> out;
  if (may_be(Kind::boolean)) out.emplace_back("true or false");
  if (may_be_number()) out.emplace_back(holds_keys() ? "a key of the story" : "a whole number");
  if (may_be(Kind::signed_number)) out.emplace_back("a value of the story");
  if (may_be(Kind::time)) out.emplace_back("a duration");
  if (may_be(Kind::node)) out.emplace_back("a node");
  if (may_be(Kind::text)) out.emplace_back("a string");
  if (may_be(Kind::enumeration)) out.emplace_back("the name of a value");
  if (may_be(Kind::record) || may_be(Kind::map)) out.emplace_back("an object");
  if (may_be_list()) out.emplace_back("a list");
  if (may_be(Kind::pair)) out.emplace_back("a list of two values");
  if (!patterns().empty()) out.emplace_back("the name that --state prints");
  if (may_be(Kind::null)) out.emplace_back("null");
  return join(out, " or ");
}

StateType StateType::field(std::string_view name) const {
  StateType out = blank();
  bool may_be_absent = false;
  for (const StateShape* shape : shapes_) {
    if (shape->kind == Kind::opaque) out.add(*shape);
    if (shape->kind != Kind::record) continue;
    const auto found = std::find_if(shape->parts.begin(), shape->parts.end(),
                                    [&](const auto& member) { return member.name == name; });
    if (found == shape->parts.end()) {
      may_be_absent = true;
    } else {
      out.add(found->shape());
      if (out.number_pattern_.empty() && shape->number_pattern != nullptr)
        out.number_pattern_ = shape->number_pattern(name);
    }
  }
  if (name == "key") out.number_pattern_ = kKeyPattern;  // as JsonWriter prints it
  return may_be_absent && !out.empty() ? out.or_null() : out;
}

StateType StateType::part(std::initializer_list<Kind> kinds, size_t index) const {
  StateType out = blank();
  out.number_pattern_ = number_pattern_;
  for (const StateShape* shape : shapes_) {
    if (shape->kind == Kind::opaque) out.add(*shape);
    if (is_listed(shape->kind, kinds))
      out.add(shape->parts[std::min(index, shape->parts.size() - 1)].shape());
  }
  return out;
}

StateType StateType::element(size_t index) const {
  return column_element_ ? *column_element_ : part({Kind::list, Kind::set, Kind::pair}, index);
}

StateType StateType::or_null() const {
  StateType out = *this;
  out.add(state_shape<std::monostate>());
  return out;
}

StateType StateType::size() const {
  StateType out = blank();
  out.add(state_shape<uint64_t>());
  return out;
}

StateType StateType::column(std::string_view name) const {
  static constexpr StateShape kColumn{Kind::list};
  const StateType row = element(), cell = row.field(name);
  StateType out = blank();
  if (!may_be_list() || cell.empty()) return out;
  out.add(kColumn);
  out.column_element_ = std::make_shared<StateType>(row.may_be(Kind::null) ? cell.or_null() : cell);
  return out;
}

}  // namespace ordain
