#include "tools/programs/runner/sanitizer_output.h"

#include <algorithm>
#include <utility>

#include "sim/base/stack_frames.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/base/text_encoding.h"
#include "tools/programs/runner/code/elf_file.h"
#include "tools/programs/runner/os.h"

namespace ordain::runner {
namespace {

constexpr char kUbsan[] = "UndefinedBehaviorSanitizer", kUbsanOptions[] = "UBSAN_OPTIONS";
constexpr char kLsanOptions[] = "LSAN_OPTIONS";
constexpr std::string_view kUbsanMark = ": runtime error: ";
constexpr size_t kMostReportLines = 1000, kLongestReportLine = 100'000, kLongestShownText = 200;
constexpr size_t kShownStacks = 2, kShownFrames = 3;

struct ReportedFrame {
  std::string text() const {
    return function.empty() ? place : shortened(function, kLongestShownText) + " (" + place + ")";
  }

  std::string function{};
  std::string place{};  // "store.c:21", or "server+0x12ab" without debug information
  bool is_own = false;  // it has a source line, outside the runtime and the standard library
};

struct ReportedStack {
  std::string title;
  std::vector<ReportedFrame> frames{};
};

std::string_view text_before(std::string_view text, std::string_view end) {
  return text.substr(0, text.find(end));
}

// Returns "a.c:4" for "/src/a.c:4:81".
std::string file_and_line(std::string_view path) {
  const std::string_view name = after_last_slash(path);
  return std::string(name.substr(0, name.find(':', name.find(':') + 1)));
}

// Reads "#0 [ADDRESS in] [FUNCTION] [SOURCE] [(FILE+OFFSET)] [(BuildId: HASH)]".
ReportedFrame parse_native_frame(std::string_view line) {
  line = text_before(line, " (BuildId: ");
  for (const std::string_view word : {"#", " 0x", " in "}) {
    if (line.starts_with(word)) line = code::bytes_from(line, line.find(' ', 1));
  }
  ReportedFrame out;
  if (const size_t at = line.rfind(" ("); at != line.npos && line.ends_with(')')) {
    out.place = after_last_slash(line.substr(at + 2, line.size() - at - 3));
    line = line.substr(0, at);
  }
  const size_t at = std::min(line.find(" /"), line.rfind(' '));
  const std::string_view source = without_blanks(code::bytes_from(line, at));
  if (source.find(':') != source.npos && parse_u64(source.substr(source.rfind(':') + 1))) {
    out.place = file_and_line(source);
    out.is_own = StackFrame{"", std::string(source)}.is_own();
    line = line.substr(0, at);
  }
  out.function = without_blanks(replace_all(line, " <null>", ""));
  return out;
}

// Reads "FUNCTION()" and "SOURCE +OFFSET".
ReportedFrame parse_go_frame(std::string_view call, std::string_view source) {
  call.remove_suffix(2);
  return {std::string(call), file_and_line(without_blanks(text_before(source, " +0x"))),
          !is_of_go_library(call)};
}

// Returns the first stacks, which are those of the two accesses in a race. Each begins with the
// program's own first frame, if it has one.
std::vector<ReportedStack> first_stacks(const std::vector<std::string>& lines) {
  std::vector<ReportedStack> out(1);
  for (size_t i = 1; i < lines.size() && out.size() <= kShownStacks; ++i) {
    const std::string_view line = without_blanks(lines[i]);
    if (line.starts_with('#')) {
      out.back().frames.push_back(parse_native_frame(line));
    } else if (line.ends_with("()") && i + 1 < lines.size() && lines[i + 1].starts_with("      ")) {
      out.back().frames.push_back(parse_go_frame(line, lines[++i]));
    } else {
      if (!out.back().frames.empty()) out.emplace_back();
      out.back().title = shortened(std::string(line), kLongestShownText);
    }
  }
  if (out.back().frames.empty()) out.pop_back();
  for (ReportedStack& stack : out) {
    std::vector<ReportedFrame>& frames = stack.frames;
    const auto own = std::find_if(frames.begin(), frames.end(),
                                  [](const ReportedFrame& frame) { return frame.is_own; });
    if (own != frames.end()) frames.erase(frames.begin(), own);
    frames.resize(std::min(frames.size(), kShownFrames));
  }
  return out;
}

// Either access of a race may come first. Without source lines, the first frame may be the
// runtime's, so its caller counts too.
std::string places_of_stacks(const std::vector<ReportedStack>& stacks) {
  std::vector<std::string> places;
  for (const ReportedStack& stack : stacks) {
    places.push_back(stack.frames[0].text());
    if (!stack.frames[0].is_own && stack.frames.size() > 1) places.back() += stack.frames[1].text();
  }
  std::sort(places.begin(), places.end());
  return join(places, ", ");
}

}  // namespace

// ThreadSanitizer also warns about its own problems, but then gives no process id.
std::optional<SanitizerOutput::Heading> SanitizerOutput::parse_heading(const std::string& line) {
  constexpr std::pair<std::string_view, const char*> kTools[] = {
      {"ThreadSanitizer", "TSAN_OPTIONS"},
      {"AddressSanitizer", "ASAN_OPTIONS"},
      {"MemorySanitizer", "MSAN_OPTIONS"},
      {kUbsan, kUbsanOptions}};
  if (line == "WARNING: DATA RACE") return Heading{"Go's race detector", "data race", "GORACE"};
  if (const size_t at = line.find(kUbsanMark); at != line.npos)
    return Heading{kUbsan, line.substr(at + kUbsanMark.size()), kUbsanOptions};
  for (const auto& [tool, variable] : kTools) {
    const std::string mark = ": " + std::string(tool) + ": ";
    const std::string_view level = text_before(line, mark);
    if (level.size() == line.size()) continue;
    std::string_view kind = std::string_view(line).substr(level.size() + mark.size());
    const bool is_fatal = level.ends_with("ERROR");
    const bool is_finding = kind.find(" (pid=") != kind.npos || kind.starts_with("use-of-uninit");
    if (!is_fatal && !(level.ends_with("WARNING") && is_finding)) continue;
    for (const std::string_view end : {" (", " on ", ":", " 0x"}) kind = text_before(kind, end);
    return Heading{std::string(tool), std::string(kind), variable, is_fatal};
  }
  return std::nullopt;
}

bool SanitizerOutput::ends_report(const std::string& line) const {
  if (line.starts_with("SUMMARY: ") || line.starts_with("==========")) return true;
  if (heading_.tool != kUbsan || heading_.is_fatal) return false;
  return line.empty() || flag(kUbsanOptions, "print_stacktrace") == false;
}

std::string SanitizerOutput::options_in(const std::string& variable) const {
  const std::string all = '\0' + environment_, start = '\0' + variable + '=';
  const size_t at = all.find(start);
  return at == all.npos ? "" : &all[at + start.size()];
}

// As in the sanitizers, the last setting counts.
std::optional<bool> SanitizerOutput::flag(const std::string& variable,
                                          std::string_view name) const {
  const std::string options = options_in(variable);
  std::optional<bool> out;
  for (size_t at = 0, end = 0; at < options.size(); at = end + 1) {
    end = std::min(options.find_first_of(" ,:\t\r\n", at), options.size());
    const NameAndValue option(options.substr(at, end - at));
    if (option.name == name && option.value)
      out = !is_listed(without_blanks(*option.value, "'\""), {"0", "no", "false"});
  }
  return out;
}

std::string SanitizerOutput::variable_for_stacks() const {
  if (flag(kUbsanOptions, "print_stacktrace").has_value()) return "";
  return kUbsanOptions + ('=' + options_in(kUbsanOptions)) + ":print_stacktrace=1" + '\0';
}

// AddressSanitizer reads LSAN_OPTIONS after its own variable, and after the program's defaults.
std::optional<bool> SanitizerOutput::leak_check() const {
  const std::optional<bool> last = flag(kLsanOptions, "detect_leaks");
  return last.has_value() ? last : flag("ASAN_OPTIONS", "detect_leaks");
}

std::string SanitizerOutput::variable_against_leak_check() const {
  if (leak_check() == false) return "";
  return kLsanOptions + ('=' + options_in(kLsanOptions)) + ":detect_leaks=0" + '\0';
}

// A runtime also writes to its symbolizer, and tests addresses by writing from them to a pipe.
std::vector<SanitizerReport> SanitizerOutput::take(int descriptor, const std::string& text) {
  if (descriptor != descriptor_ && is_in_report()) return {};
  if (std::exchange(descriptor_, descriptor) != descriptor ||
      unfinished_line_.size() > kLongestReportLine)
    unfinished_line_.clear();
  std::vector<SanitizerReport> out;
  for (const char c : text) {
    if (c != '\n') {
      unfinished_line_ += c;
      continue;
    }
    std::string line = without_colours(std::exchange(unfinished_line_, {}));
    if (!is_in_report()) {
      std::optional<Heading> heading = parse_heading(line);
      if (!heading) continue;
      heading_ = std::move(*heading);
    }
    lines_.push_back(std::move(line));
    if (ends_report(lines_.back()) || lines_.size() == kMostReportLines)
      out.push_back(finish_report());
  }
  return out;
}

SanitizerReport SanitizerOutput::finish_report() {
  const std::vector<std::string> lines = std::exchange(lines_, {});
  const std::vector<ReportedStack> stacks = first_stacks(lines);
  SanitizerReport out{.summary = heading_.tool + ": " + shortened(heading_.kind, kLongestShownText),
                      .is_fatal = heading_.is_fatal,
                      .halts = flag(heading_.variable, "halt_on_error").value_or(true)};
  // UBSan knows its place without debug information, and its message has the operands.
  const bool has_own_place = heading_.tool == kUbsan && !heading_.is_fatal;
  if (has_own_place) {
    const std::string place(after_last_slash(text_before(lines.at(0), kUbsanMark)));
    out.signature = heading_.tool + ": " + place;
    out.summary += " at " + place;
  } else {
    out.signature = out.summary + ": " + places_of_stacks(stacks);
    if (!stacks.empty()) out.summary += " in " + stacks[0].frames[0].text();
  }
  for (const ReportedStack& stack : stacks) {
    if (!has_own_place && !stack.title.empty()) out.stacks += '\n' + stack.title;
    for (const ReportedFrame& frame : stack.frames) out.stacks += "\n  " + frame.text();
  }
  return out;
}

}  // namespace ordain::runner
