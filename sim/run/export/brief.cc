#include "sim/run/export/brief.h"

#include "sim/run/export/value_text.h"

namespace ordain {

std::string brief(std::string_view json, size_t limit) {
  return print_fields(ValueTree::parse(json).root(), limit);
}

std::string brief_value(std::string_view json, size_t limit) {
  return print_value(ValueTree::parse(json).root(), limit);
}

std::vector<std::string_view> json_parts(std::string_view json) {
  const ValueTree tree = ValueTree::parse(json);
  std::vector<std::string_view> out;
  for (const ValueRef item : tree.root().items()) {
    for (const ValueRef part : {item.key(), item}) {
      if (part) out.push_back(json.substr(part.offset(), part.json().size()));
    }
  }
  return out;
}

bool is_label(std::string_view json) { return ValueTree::parse(json).root().is(ValueKind::label); }

}  // namespace ordain
