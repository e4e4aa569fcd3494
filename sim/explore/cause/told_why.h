// The answer to "why?" as people and programs read it: a sentence or two, a setting, JSON.
#pragma once

#include <string>

#include "sim/base/json_writer.h"
#include "sim/explore/cause/why.h"

namespace ordain {

struct ToldWhy {
  std::string cause;      // "Without the crash of n2 at 1.204s, the run passes."
  std::string avoidable;  // "The failure becomes unavoidable at 0.934s, when ..."
  std::string thing;      // that is left out: "the crash of n2 at 1.204 s"; empty without a cause
  bool passes = false;    // the run without it
  // What `--set` needs to leave the cause out, "/overrides/n1>n2#17 drop=1", and where it is. Empty
  // without a cause.
  std::string setting;
  uint64_t event = 0;
  uint32_t step = 0;
  Time time;
  Why why;

  std::string text() const { return avoidable.empty() ? cause : cause + " " + avoidable; }

  // The same members for the command line, repros and the page, inside of an object that is open:
  // text, avoidable, passes; without, setting, event, step and time where there is a cause;
  // unavoidable_step, curve [{step, time, continuations, violated}], tried, runs. `time_name` is
  // what virtual time is called there.
  void write(JsonWriter& out, std::string_view time_name) const;
  void write_curve(JsonWriter& out, std::string_view time_name) const;  // of these, the member
};

// requires a search that is done, and the specification that it is about
ToldWhy tell(const WhySearch& search, const RunSpec& spec);

}  // namespace ordain
