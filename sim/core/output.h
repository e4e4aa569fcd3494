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

// Marks a line that Ordain has added to a program's log: a `refusal` of a system call, `data_loss`
// in its files, a `warning` about its behaviour, or any other `note`. A native node gets one when a
// `buggify` point fires.
BOOST_DEFINE_ENUM_CLASS(Remark, none, note, warning, refusal, data_loss, buggify)

// A line of a node's log (Ctx::log).
struct LogLine {
  static constexpr std::string_view kRemarkPrefix = "ordain: ";  // of the text of every remark

  std::string text;
  Remark remark = Remark::none;
};
BOOST_DESCRIBE_STRUCT(LogLine, (), (text, remark))

}  // namespace ordain
