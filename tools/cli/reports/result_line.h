// The line that states a command's result: "FAILED: election_safety is violated".
#pragma once

#include <ordain/control.h>

#include <algorithm>
#include <string>
#include <string_view>

#include "tools/cli/paragraph.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

inline std::string painted(api::Status status, const Palette& palette) {
  const Colour colour = status == api::Status::passed   ? Colour::green
                        : status == api::Status::failed ? Colour::red
                                                        : Colour::yellow;
  return palette.paint(colour, api::name_of(status));
}

// Returns "PASSED: SUMMARY", wrapped, with a line end.
inline std::string status_line(api::Status status, const std::string& summary,
                               const Palette& palette) {
  return hanging(palette, painted(status, palette) + ": ", summary,
                 api::name_of(status).size() + 2);
}
inline std::string result_line(const Conclusion& conclusion, const Palette& palette) {
  return status_line(conclusion.status(), conclusion.summary, palette);
}

// A failure that recurs has the status 0, but "PASSED" would suggest that it is fixed.
inline constexpr std::string_view kReproduced = "REPRODUCED";
inline std::string reproduced_line(api::Status status, const std::string& summary,
                                   const Palette& palette) {
  if (status != api::Status::passed) return status_line(status, summary, palette);
  return hanging(palette, palette.paint(Colour::yellow, kReproduced) + ": ", summary,
                 kReproduced.size() + 2);
}

// Returns "PASSED: SUMMARY" as one line, for --quiet.
inline std::string unwrapped_result(api::Status status, const std::string& summary,
                                    const Palette& palette) {
  return painted(status, palette) + ": " + summary + "\n";
}

// Returns "reproduce  COMMAND" with a line end. A command is never wrapped, so it can be copied.
inline std::string labelled_command(const Palette& palette, std::string label,
                                    const std::string& command) {
  label.resize(std::max(kLabel, label.size() + 1), ' ');
  return palette.paint(Colour::dim, label) + command + "\n";
}

}  // namespace ordain::cli
