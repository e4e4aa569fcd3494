// A file that a job makes: reported like a fact, and written by whoever runs it, if anybody asks.
#pragma once

#include <string>

#include "sim/base/bytes.h"

namespace ordain {

struct Output {
  std::string name;  // a path with "/" below the folder of all
  Bytes contents;
};
BOOST_DESCRIBE_STRUCT(Output, (), (name, contents))

// A line of a node's log (Ctx::log).
struct LogLine {
  std::string text;
};
BOOST_DESCRIBE_STRUCT(LogLine, (), (text))

}  // namespace ordain
