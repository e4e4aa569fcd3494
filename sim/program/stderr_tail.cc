#include "sim/program/stderr_tail.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "sim/base/text.h"
#include "sim/base/text_encoding.h"
#include "sim/run/signature.h"

namespace ordain::hosting {
namespace {

constexpr size_t kTailLines = 10, kRecentLines = 100;
constexpr size_t kTailLineBytes = 200;
constexpr size_t kClueBytes = 1000;  // the message of a structured line may follow many fields

// Returns the line's words in lower case. Paths and qualified names stay whole, so that the frames
// of a stack do not look like log levels.
std::set<std::string> words_of_log_line(std::string_view line) {
  std::set<std::string> out;
  std::string word;
  for (size_t i = 0; i <= line.size(); ++i) {
    char c = i < line.size() ? line[i] : ' ';
    if (c == '\x1b') i = std::min(line.find('m', i), line.size());  // a colour
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '.' || c == '/' || c == '_' ||
        (c == '-' && !word.empty()) || (c & 0x80) != 0) {
      word += c;
      continue;
    }
    word.erase(word.find_last_not_of('.') + 1);
    if (!word.empty()) out.insert(std::exchange(word, {}));
  }
  return out;
}

enum class LogSeverity : uint8_t { plain, error, fatal };

LogSeverity severity_of(const std::set<std::string>& words) {
  for (const char* word : {"fatal", "panic", "critical", "crit", "emerg", "severe"}) {
    if (words.contains(word)) return LogSeverity::fatal;
  }
  for (const char* word : {"error", "err", "failed", "cannot", "unable"}) {
    if (words.contains(word)) return LogSeverity::error;
  }
  return LogSeverity::plain;
}

}  // namespace

bool names_an_error(const std::string& line) {
  constexpr std::array<std::string_view, 7> kMarks{"panic: ",         "panicked at", "fatal error",
                                                   "Error",           "Exception",   "Assertion",
                                                   "terminate called"};
  if (line.empty() || line[0] == ' ' || line[0] == '\t') return false;
  if (line.starts_with("main.") || line.starts_with("runtime.")) return false;  // but Go's are not
  return std::any_of(kMarks.begin(), kMarks.end(),
                     [&](std::string_view mark) { return line.find(mark) != std::string::npos; });
}

bool continues_error(const std::string& error, const std::string& line) {
  return error.ends_with(':') || (!error.empty() && line.starts_with("  what():"));
}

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
    if (!last && !now_) continue;
    if (recent_.size() == kRecentLines) recent_.pop_front();
    recent_.emplace_back(now_.value_or(0), shortened(line, kClueBytes));
    if (std::exchange(follows_error_, false) && continues_error(error_line_, line)) {
      error_line_ += ' ' + lines_.back();
    } else if (names_an_error(line)) {
      error_line_ = lines_.back();
      error_time_ = now_.value_or(0);
      follows_error_ = true;
    }
  }
  return out;
}

void StderrTail::set_time(int64_t now) {
  constexpr int64_t kLongestExit = 100'000'000;
  now_ = now;
  if (now - error_time_ > kLongestExit) error_line_.clear();
  while (!recent_.empty() && now - recent_.front().first > kLongestExit) recent_.pop_front();
}

std::string StderrTail::text() const {
  return std::string("Its ") + name_ + " ends with:\n  " + join(lines_, "\n  ");
}

NodeError StderrTail::crash(const std::string& what, const std::string& signature,
                            bool is_deliberate) const {
  std::string cited = error_line_, cause = failure_signature(error_line_);
  LogSeverity worst = is_deliberate ? LogSeverity::plain : LogSeverity::fatal;
  for (const auto& [time, line] : recent_) {
    const std::set<std::string> words = words_of_log_line(line);
    // The order and number of the words do not count, because a line may list a request's data.
    std::string own = failure_signature(join({words.begin(), words.end()}, " "));
    const LogSeverity severity = severity_of(words);
    if (!error_line_.empty() || own.empty() || severity < worst) continue;
    worst = severity;
    cause = std::move(own);
    if (severity > LogSeverity::plain) cited = shortened(line, kTailLineBytes);
  }
  std::string reason = cited.empty() ? what : what + ": " + cited;
  if (!lines_.empty()) reason += '\n' + text();
  if (reason.find("cannot open shared object file") != std::string::npos) {
    reason += "\nInstall the library's package, or add its folder to the node's LD_LIBRARY_PATH";
  }
  return {"no_crash", without_colours(reason), signature + ": " + cause};
}

}  // namespace ordain::hosting
