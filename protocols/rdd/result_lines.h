// The text of a result or of a saved file: a line for each element.
#pragma once

#include "protocols/rdd/config.h"

namespace ordain::rdd {

inline Bytes lines_of(const Bytes& elements, const Program& program) {
  std::string out;
  for_each_element(elements.view(), [&](const Element& element) {
    out.append(element.key);
    if (!element.value.empty()) out.append("\t").append(element.value);
    out.push_back('\n');
  });
  return mapreduce::output_text(Bytes(std::move(out)), program.tables);
}

}  // namespace ordain::rdd
