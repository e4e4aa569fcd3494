// The line that states a command's result: "FAILED: election_safety is violated".
#pragma once

#include <ordain/control.h>

#include <algorithm>
#include <string>
#include <string_view>

#include "sim/run/run.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

enum class ResultWord : unsigned char { passed, failed, undecided };

// Agrees with the exit status: a run that ends as its scenario expects has passed.
constexpr ResultWord result_word(bool expected, Verdict verdict) {
  if (expected) return ResultWord::passed;
  return verdict == Verdict::undecided ? ResultWord::undecided : ResultWord::failed;
}

// Returns PASSED, FAILED or UNDECIDED in its colour.
inline std::string painted(ResultWord word, const Palette& palette) {
  if (word == ResultWord::passed) return palette.paint(Colour::green, "PASSED");
  if (word == ResultWord::failed) return palette.paint(Colour::red, "FAILED");
  return palette.paint(Colour::yellow, "UNDECIDED");
}

// Returns "PASSED: SUMMARY", wrapped, with a line end.
inline std::string result_line(ResultWord word, std::string_view summary, const Palette& palette) {
  const size_t column = painted(word, Palette()).size() + 2;
  return hanging(palette, painted(word, palette) + ": ", summary, column);
}

// Returns "PASSED: SUMMARY" as one line, for --quiet.
inline std::string unwrapped_result(api::Status status, const std::string& summary,
                                    const Palette& palette) {
  const Colour colour = status == api::Status::passed   ? Colour::green
                        : status == api::Status::failed ? Colour::red
                                                        : Colour::yellow;
  return palette.paint(colour, api::name_of(status)) + ": " + summary + "\n";
}

// Returns "reproduce  COMMAND" with a line end. A command is never wrapped, so it can be copied.
inline std::string labelled_command(const Palette& palette, std::string label,
                                    const std::string& command) {
  label.resize(std::max(kLabel, label.size() + 1), ' ');
  return palette.paint(Colour::dim, label) + command + "\n";
}

}  // namespace ordain::cli
