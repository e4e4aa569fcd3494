#include "sim/run/export/brief.h"

#include "sim/run/export/value_text.h"

namespace ordain {

std::string brief(std::string_view json, size_t limit) {
  return print_fields(ValueTree::parse(json).root(), limit);
}

}  // namespace ordain
