#include "protocols/cluster/jobs/test_count.h"

#include <optional>
#include <utility>

#include "protocols/cluster/jobs/output_line.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"

namespace ordain::cluster {

using output_line::after;
using output_line::before;
using output_line::consume;

void TestCount::take(std::string_view line) {
  if (has_run_) return;
  read_go(without_blanks(line));
  read_pytest(without_blanks(line, "= "));
  read_unittest(line);
  read_tap(without_blanks(line));
  if (line.starts_with("[  PASSED  ] ")) note(!line.ends_with(" 0 tests."), line);  // GoogleTest
  if (line.ends_with(", 0 benchmarks")) note(false, line);  // Rust, with --list
  if (line.starts_with("test result: ok. ")) {              // Rust
    note(after(line, ". 0 passed; ").find(" 0 measured") == line.npos, before(line, "; finished"));
  }
}

void TestCount::note(bool has_run, std::string_view line) {
  constexpr size_t kLongestQuote = 120;
  has_run_ = has_run_ || has_run;
  if (!has_run) lack_ = shortened(std::string(line), kLongestQuote);
}

// A package's binary ends with PASS even if it has run nothing. The go command then adds a line.
void TestCount::read_go(std::string_view line) {
  if (line == "testing: warning: no tests to run") {  // on stderr, so it may follow its PASS
    note(false, line);
    --go_passes_;
  } else if (line.starts_with("--- SKIP: ")) {
    note(false, before(line, " ("));
    is_go_package_judged_ = true;
  } else if (line.starts_with("--- PASS: ") || line.ends_with(" ns/op")) {
    note(true, line);
  } else if (line == "PASS") {
    if (!std::exchange(is_go_package_judged_, false)) ++go_passes_;
    has_go_result_ = true;
  } else if (line.starts_with("ok  \t")) {
    if (!std::exchange(has_go_result_, false)) note(!line.ends_with("[no tests to run]"), line);
  } else if (line.starts_with("?   \t") && line.ends_with("[no test files]")) {
    note(false, line);
  }
}

// Reads "1 skipped, 2 deselected in 0.01s", and "3 tests collected in 0.01s".
void TestCount::read_pytest(std::string_view line) {
  const std::string_view counts = before(line, " in ");
  if (!parse_u64(before(after(line, " in "), "."))) return;
  if (counts == "no tests ran") return note(false, counts);
  if (!parse_u64(before(counts, " "))) return;
  const auto has = [&](std::string_view word) { return counts.find(word) != counts.npos; };
  const bool has_run = has("passed") || has("failed");  // also xpassed and xfailed
  if (has_run || has(" skipped") || has(" deselected") || has(" collected")) note(has_run, counts);
}

// A skipped class or subtest counts as skipped but not as run, so the totals can be equal although
// a test has passed. Its dot or its "ok" then shows that.
void TestCount::read_unittest(std::string_view line) {
  const bool is_progress = line.find_first_not_of(".sx") == line.npos;
  has_unittest_pass_ = has_unittest_pass_ || line.ends_with(" ... ok") ||
                       (is_progress && line.find_first_not_of('s') != line.npos);
  if (line.starts_with("Ran ") && !after(line, " test").empty()) {
    unittest_total_ = before(line, " in ");
    return;
  }
  if (unittest_total_.empty()) return;
  if (!line.starts_with("OK") && !line.starts_with("NO TESTS RAN") && !line.starts_with("FAILED"))
    return;
  const std::string total = std::exchange(unittest_total_, {});
  const std::optional<uint64_t> tests = parse_u64(before(after(total, " "), " "));
  const uint64_t skipped = parse_u64(before(before(after(line, "skipped="), ")"), ",")).value_or(0);
  const bool has_pass = std::exchange(has_unittest_pass_, false);
  note(tests != 0U && (!tests || *tests > skipped || has_pass),
       skipped == 0 ? total : total + ", " + std::string(line));
}

// Node.js also reports a suite as "ok" if it has skipped all tests, but does not count it.
void TestCount::read_tap(std::string_view line) {
  if (line == "ok" || (line.starts_with("ok ") && !line.starts_with("ok  \t")) ||
      line.starts_with("not ok")) {
    if (lower_case(std::string(line)).find("# skip") != line.npos) return note(false, line);
    has_tap_result_ = true;
  } else if (before(line, " ") == "1..0" || line == "Result: NOTESTS") {
    note(false, line);
  } else if (line == "Result: PASS") {
    note(true, line);
  } else if (std::string_view rest = line;
             (consume(rest, "# pass ") || consume(rest, "\xE2\x84\xB9 pass ")) && parse_u64(rest)) {
    has_tap_result_ = false;
    note(rest != "0", line);
  }
}

}  // namespace ordain::cluster
