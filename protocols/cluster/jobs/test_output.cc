#include "protocols/cluster/jobs/test_output.h"

#include <algorithm>
#include <utility>

#include "protocols/cluster/jobs/output_line.h"
#include "sim/base/quirks/projects.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"

namespace ordain::cluster {
namespace {

using output_line::after;
using output_line::before;
using output_line::consume;
using output_line::source_line;

constexpr size_t kMostTestRecords = 1000, kMostListedTests = 40, kTestTextBytes = 200;

// Returns "FAILURES" for "=== FAILURES ===", and "" for a line without such a frame.
std::string_view framed_title(std::string_view line, char frame) {
  if (!line.starts_with(frame) || !line.ends_with(frame)) return "";
  const std::string_view inner = without_blanks(line, std::string_view(&frame, 1));
  if (!inner.starts_with(' ') || inner.find_first_not_of(" _") == inner.npos) return "";
  return without_blanks(inner);
}

std::string test_text(std::string_view text) {
  return shortened(std::string(without_blanks(text)), kTestTextBytes);
}

// Returns "Some/Suite.Test" for "Some/Suite.Test/3", and "Suite.Test" for "Suite/3.Test".
std::string without_googletest_parameter(std::string_view name) {
  std::string_view suite = before(name, ".");
  if (suite == name) return std::string(name);
  if (const size_t at = suite.rfind('/'); at != suite.npos && parse_u64(suite.substr(at + 1)))
    suite = suite.substr(0, at);
  return std::string(suite) + '.' + std::string(before(after(name, "."), "/"));
}

}  // namespace

void TestOutput::take(std::string_view line, EngineRules rules) {
  misses_tests_ = rules.has(quirk::some_failing_tests_missed);
  if (const auto note = notes_.find(std::exchange(needs_message_, {}));
      note != notes_.end() && !note->first.empty())
    note->second.message = line;
  read_go(line);
  read_go_panic(line);
  read_pytest(line);
  read_unittest(line);
  read_googletest(line);
  read_rust(line);
  read_tap(line);
  if (!misses_tests_) read_node(line);
  previous_line_ = line;
}

void TestOutput::add(std::string_view test, std::string line, std::string message) {
  section_ = Section::none;
  if (failures_.size() < kMostTestRecords)
    failures_.push_back({std::string(test), std::move(line), std::move(message)});
}

void TestOutput::begin(Section section, std::string_view test) {
  const size_t known = failures_.size();
  add(test, "", "");
  if (failures_.size() > known) section_ = section;
}

TestOutput::Failure* TestOutput::note_of(std::string_view test) {
  if (notes_.size() >= kMostTestRecords && !notes_.contains(test)) return nullptr;
  return &notes_[std::string(test)];
}

// Go prints t.Log and t.Fatal alike, so the last line counts. A line of a test file is preferred,
// because a logger may go on printing. With -v, these lines precede the result.
void TestOutput::read_go(std::string_view line) {
  std::string_view rest = without_blanks(line);
  if (line == "FAIL") awaits_closing_line_ = false;
  if (consume(rest, "=== RUN ") || consume(rest, "=== CONT ") || consume(rest, "=== NAME ")) {
    running_ = without_blanks(rest);
    if (section_ == Section::go) section_ = Section::none;
    return;
  }
  const bool has_failed = consume(rest, "--- FAIL: ");
  if (has_failed || consume(rest, "--- PASS: ") || consume(rest, "--- SKIP: ")) {
    const std::string name(before(rest, " "));
    const auto note = notes_.extract(name);
    running_.clear();
    section_ = Section::none;
    if (has_failed) begin(Section::go, before(name, "/"));
    awaits_closing_line_ |= has_failed;
    if (section_ == Section::go && note)
      failures_.back() = {failures_.back().test, note.mapped().line, note.mapped().message};
    return;
  }
  const std::string_view file = before(rest, ":");
  if (!line.starts_with("    ") || !file.ends_with(".go") || source_line(rest).empty()) return;
  if (section_ != Section::go && running_.empty()) return;
  Failure* failure = section_ == Section::go ? &failures_.back() : note_of(running_);
  if (failure == nullptr) return;
  if (!file.ends_with("_test.go") && before(failure->line, ":").ends_with("_test.go")) return;
  failure->line = source_line(rest);
  failure->message = after(rest, ": ");
}

// Go names the test only if the panic is in its own goroutine.
void TestOutput::read_go_panic(std::string_view line) {
  std::string_view rest = line;
  if (consume(rest, "panic: ") || consume(rest, "fatal error: ")) {
    const bool is_dump = consume(rest, "test timed out") || consume(rest, "all goroutines");
    go_panic_ = is_dump ? "" : line;
    awaits_closing_line_ = false;  // its stack names the failure
  } else if (!go_panic_.empty() && consume(rest, "goroutine ") && rest.ends_with("]:")) {
    const bool is_of_test = section_ == Section::go && go_panic_.ends_with(']');  // "[recovered]"
    if (!is_of_test) begin(Section::go, "a goroutine");
    if (section_ != Section::go) return;
    section_ = Section::go_panic;
    failures_.back().message = std::exchange(go_panic_, {});
  } else if (section_ == Section::go_panic && consume(rest, "\t")) {
    for (const char* library : {"panic(", "runtime.", "testing.", "sync.", "internal/"}) {
      if (previous_line_.starts_with(library)) return;
    }
    failures_.back().line = source_line(rest);
    section_ = Section::none;
  }
}

// The first line of a traceback is in the test itself. With --tb=no, there is only the summary.
// With --tb=line, only that names the failed tests, although the errors have their titles.
void TestOutput::read_pytest(std::string_view line) {
  const bool has_tests = pytest_part_ == "FAILURES" || pytest_part_ == "ERRORS";
  if (const std::string_view title = framed_title(line, '='); !title.empty()) {
    pytest_part_ = title;
    if (section_ == Section::pytest) section_ = Section::none;
  } else if (const auto test = framed_title(line, '_'); has_tests && !test.empty()) {
    has_pytest_failures_ |= misses_tests_ || pytest_part_ == "FAILURES";
    has_pytest_errors_ |= misses_tests_ || pytest_part_ == "ERRORS";
    begin(Section::pytest, before(misses_tests_ ? test : before(test, " ("), "["));
  } else if (section_ == Section::pytest) {
    Failure& failure = failures_.back();
    const bool is_frame = !line.starts_with(' ') && before(line, ":").ends_with(".py");
    if (consume(line, "E  ")) {
      if (failure.message.empty()) failure.message = line;
    } else if (is_frame && failure.line.empty()) {
      failure.line = source_line(line);
    }
  } else if (!misses_tests_ && !has_pytest_failures_ && consume(line, "SUBFAILED")) {
    const size_t file = line.find(".py::");  // the subtest's description precedes it
    if (file == line.npos) return;
    line.remove_prefix(line.rfind(' ', file) + 1);
    add(before(before(line, " "), "["), "", std::string(after(line, " - ")));
  } else if ((!has_pytest_failures_ && consume(line, "FAILED ")) ||
             (!has_pytest_errors_ && consume(line, "ERROR "))) {
    const std::string_view name = before(before(line, " "), "[");
    if (before(name, "::").ends_with(".py")) add(name, "", std::string(after(line, " - ")));
  }
}

// A decorator's frame may precede that of the test.
void TestOutput::read_unittest(std::string_view line) {
  const bool follows_rule = previous_line_ == std::string(70, '=');
  if (follows_rule && (consume(line, "FAIL: ") || consume(line, "ERROR: "))) {
    const std::string name(before(line, " ")), owner(before(after(line, "("), ")"));
    return begin(Section::unittest, owner.ends_with('.' + name) ? owner : owner + '.' + name);
  }
  if (section_ != Section::unittest) return;
  Failure& failure = failures_.back();
  if (consume(line, "  File \"")) {
    if (failure.line.empty() || failure.test.ends_with('.' + std::string(after(line, ", in "))))
      failure.line = source_line(before(line, "\""), after(line, "\", line "));
  } else if (!failure.line.empty() && !line.starts_with(' ')) {
    failure.message = line;
    section_ = Section::none;
  }
}

// The first failed check counts. The summary repeats the names, without durations or checks.
void TestOutput::read_googletest(std::string_view line) {
  constexpr std::string_view kKey = "GoogleTest";  // --gtest_brief names a test only at its end
  const auto name = [&] {
    const std::string_view whole = before(before(line, " "), ",");
    return misses_tests_ ? std::string(whole) : without_googletest_parameter(whole);
  };
  const bool may_end_test =
      line.ends_with(" ms)") || (!misses_tests_ && (is_in_googletest_ || notes_.contains(kKey)));
  if (consume(line, "[ RUN      ] ")) {
    running_ = name();
    is_in_googletest_ = true;
    notes_.erase(std::string(kKey));
  } else if (consume(line, "[       OK ] ") || consume(line, "[  SKIPPED ] ")) {
    is_in_googletest_ = false;
  } else if (may_end_test && consume(line, "[  FAILED  ] ")) {
    const auto note = notes_.extract(std::string(kKey));
    const Failure first = note ? note.mapped() : Failure{};
    add(name(), first.line, first.message);
    is_in_googletest_ = false;
    awaits_closing_line_ = true;
  } else if (consume(line, "[  PASSED  ] ")) {
    awaits_closing_line_ = false;
    notes_.erase(std::string(kKey));  // of a check outside the tests
  } else if (line.ends_with(": Failure") && !notes_.contains(kKey)) {
    if (Failure* note = note_of(kKey)) note->line = source_line(line);
    needs_message_ = kKey;
  }
}

// A test that should panic does so too, so only the final list says which have failed.
void TestOutput::read_rust(std::string_view line) {
  if (line == "failures:") {
    section_ = Section::rust_list;
    rust_list_.clear();
  } else if (section_ == Section::rust_list && consume(line, "    ")) {
    if (rust_list_.size() < kMostTestRecords) rust_list_.emplace_back(line);
  } else if (consume(line, "test result: ")) {
    for (const std::string& test : std::exchange(rust_list_, {})) {
      const auto note = notes_.find(test);
      const Failure first = note == notes_.end() ? Failure{} : note->second;
      add(test, first.line, first.message);
    }
    notes_.clear();
    section_ = Section::none;
  } else if (line.ends_with(" stdout ----") && consume(line, "---- ")) {
    section_ = Section::rust;
    running_ = before(line, " stdout ----");
  } else if (consume(line, "thread '") && !after(line, " panicked at ").empty()) {
    const std::string test(section_ == Section::rust ? running_ : before(line, "'"));
    const std::string_view rest = after(line, " panicked at ");
    Failure* note = notes_.contains(test) ? nullptr : note_of(test);
    if (note == nullptr) return;
    const bool has_message = rest.starts_with('\'');  // before Rust 1.73
    note->line = source_line(has_message ? rest.substr(rest.rfind(' ') + 1) : rest);
    if (!has_message) needs_message_ = test;
  }
}

// The details are those of Node.js, Perl's Test::More, Bats and libuv.
void TestOutput::read_tap(std::string_view line) {
  line = without_blanks(line);
  if (line.starts_with("1..")) tap_plans_ += parse_u64(before(after(line, ".."), " ")).value_or(0);
  const bool has_failed = consume(line, "not ok ");
  if (has_failed || consume(line, "ok ")) {
    if (parse_u64(before(line, " "))) ++tap_results_;
    if (section_ == Section::tap) section_ = Section::none;
    const std::string directive = lower_case(std::string(after(line, "# ")));
    if (!has_failed || directive.starts_with("todo") || directive.starts_with("skip")) return;
    const std::string_view text = before(line, " # ");
    const std::string_view name = without_blanks(after(text, " "), "- ");
    if (!parse_u64(before(text, " "))) return;
    has_tap_failure_ = true;
    return begin(Section::tap, name.empty() ? "test " + std::string(text) : std::string(name));
  }
  if (section_ != Section::tap) return;
  Failure& failure = failures_.back();
  if (consume(line, "location: '")) {
    failure.line = source_line(line);
  } else if (consume(line, "error: ") && !line.starts_with('|')) {
    failure.message = line;
  } else if (consume(line, "TestContext.<anonymous> (")) {
    consume(line, "file://");
    failure.line = source_line(line);
    section_ = Section::none;
  } else if (consume(line, "#") && failure.line.empty() && !after(line, " line ").empty()) {
    std::string_view path = without_blanks(before(line, " line "), ",");
    if (path.ends_with(" on")) path.remove_suffix(sizeof "on");
    failure.line = source_line(path.substr(path.rfind(' ') + 1), after(line, " line "));
  }
}

// The reporter `spec` ends with the failing tests, each after its place. A "todo" follows the time.
void TestOutput::read_node(std::string_view line) {
  if (std::string_view place = previous_line_; consume(place, "test at ")) {
    section_ = Section::none;
    if (!line.ends_with("ms)") || !consume(line, "\u2716 ")) return;
    begin(Section::node, line.substr(0, line.rfind(" (")));
    if (section_ == Section::node) failures_.back().line = source_line(place);
  } else if (section_ == Section::node) {
    Failure& failure = failures_.back();
    line = without_blanks(line);
    if (failure.message.empty()) failure.message = line;
    if (!consume(line, "at TestContext.<anonymous> (")) return;
    consume(line, "file://");
    failure.line = source_line(line);
    section_ = Section::none;
  }
}

// The plan of TAP, such as "1..5", may precede its results or follow them.
bool TestOutput::lacks_closing_line() const {
  return (awaits_closing_line_ && !is_in_googletest_) ||
         (has_tap_failure_ && tap_results_ != tap_plans_);
}

std::vector<FailingTest> TestOutput::failing_tests() const {
  std::map<std::string, std::map<std::string, std::string>> messages;  // by test and line
  for (const auto& [test, line, message] : failures_) {
    if (!test_text(test).empty()) messages[test_text(test)].emplace(line, test_text(message));
  }
  if (is_in_googletest_ && !test_text(running_).empty())
    messages[test_text(running_)].emplace("", "it has not ended");
  std::vector<FailingTest> out;
  for (auto& [test, lines] : messages) {
    if (lines.size() > 1) lines.erase("");  // a test that fails only through its subtests
    for (const auto& [line, message] : lines)
      out.push_back({test + (line.empty() ? "" : " at " + test_text(line)), message});
  }
  if (out.size() <= kMostListedTests) return out;
  const size_t others = out.size() - (kMostListedTests - 1);
  out.resize(kMostListedTests);
  out.back() = {std::to_string(others) + " other tests", ""};
  return out;
}

}  // namespace ordain::cluster
