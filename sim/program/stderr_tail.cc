#include "sim/program/stderr_tail.h"

#include <algorithm>
#include <array>
#include <utility>

#include "sim/base/text.h"
#include "sim/run/signature.h"

namespace ordain::hosting {
namespace {

constexpr size_t kTailLines = 10;
constexpr size_t kTailLineBytes = 200;

// Recognises the line with which common runtimes name an uncaught error. Stack frames are indented.
bool names_an_error(const std::string& line) {
  constexpr std::array<std::string_view, 7> kMarks{"panic: ",         "panicked at", "fatal error",
                                                   "Error",           "Exception",   "Assertion",
                                                   "terminate called"};
  if (line.empty() || line[0] == ' ' || line[0] == '\t') return false;
  if (line.starts_with("main.") || line.starts_with("runtime.")) return false;  // but Go's are not
  return std::any_of(kMarks.begin(), kMarks.end(),
                     [&](std::string_view mark) { return line.find(mark) != std::string::npos; });
}

}  // namespace

std::vector<std::string> complete_lines(std::string& partial, const std::string& text) {
  std::vector<std::string> out;
  size_t begin = 0;
  for (size_t end = 0; (end = text.find('\n', begin)) != std::string::npos; begin = end + 1) {
    std::string line = std::exchange(partial, {}).append(text, begin, end - begin);
    if (line.ends_with('\r')) line.pop_back();
    out.push_back(std::move(line));
  }
  partial.append(text, begin);
  return out;
}

std::vector<std::string> StderrTail::take(const std::string& text, bool last) {
  std::vector<std::string> out = complete_lines(partial_, text);
  if (last && !partial_.empty()) out.push_back(std::exchange(partial_, {}));
  for (const std::string& line : out) {
    if (line.empty() || line.starts_with(kFactPrefix)) continue;
    if (lines_.size() == kTailLines) lines_.erase(lines_.begin());
    lines_.push_back(shortened(line, kTailLineBytes));
    if ((!last && !now_) || !names_an_error(line)) continue;
    error_line_ = lines_.back();
    error_time_ = now_.value_or(0);
  }
  return out;
}

void StderrTail::set_time(int64_t now) {
  constexpr int64_t kLongestExit = 100'000'000;
  now_ = now;
  if (now - error_time_ > kLongestExit) error_line_.clear();
}

std::string StderrTail::text() const {
  return std::string("Its ") + name_ + " ends with:\n  " + join(lines_, "\n  ");
}

NodeError StderrTail::crash(const std::string& what, const std::string& signature) const {
  std::string reason = error_line_.empty() ? what : what + ": " + error_line_;
  if (!lines_.empty()) reason += '\n' + text();
  if (reason.find("No such file") != std::string::npos ||
      reason.find("Cannot find module") != std::string::npos) {
    reason +=
        "\nCheck the file's name. A node runs in a folder of its own, so the path may have to be "
        "absolute";
  }
  return {"no_crash", reason, signature + ": " + failure_signature(error_line_)};
}

}  // namespace ordain::hosting
