// Operations as Jepsen prints them, a line an event: in its log of any age, and in history.txt.
//
//     2026-02-26 23:39:01,300{GMT}  INFO  [jepsen worker 1] jepsen.util: 1  :invoke  :write  [0 2]
//     1  :invoke  :write  [0 2]
//     INFO  jepsen.util - 3 :invoke :cas [1 2]
//
// What follows the value is an error's text. Lines that tell no operation are skipped: a log holds
// much else. The last form is that of the etcd logs that Porcupine is tested with, and is read as
// it reads them: the register begins as nil, an ok read of nil observed that, and a failed cas is
// an observation (an ok operation with the result false: the register did not hold what it
// expected) unless it names an error.
#pragma once

#include <string>
#include <string_view>

#include "sim/check/import/record.h"

namespace ordain::check {

struct LogRecord {
  Record record;
  bool of_etcd = false;
};

LogRecord read_jepsen_log(std::string_view text, const std::string& source);

// Returns the text without its last line if that line may have been cut within its value: it has
// neither a line end nor a closing bracket or quote. Otherwise returns the whole text.
std::string_view without_cut_line(std::string_view text);

// Whether a line tells of an operation, or is one of a log that may.
bool is_jepsen_log(std::string_view first_line);

}  // namespace ordain::check
