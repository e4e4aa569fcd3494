#include "tools/cli/compare.h"

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/scenario/json_reader.h"
#include "tools/cli/compare_report.h"
#include "tools/cli/progress.h"

namespace ordain::cli {
namespace {

// At the commas that stand outside of brackets and strings.
std::vector<std::string> split_words(const std::string& text) {
  std::vector<std::string> out(1);
  int depth = 0;
  bool quoted = false;
  for (size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '"' && (i == 0 || text[i - 1] != '\\')) quoted = !quoted;
    if (!quoted && (c == '{' || c == '[')) ++depth;
    if (!quoted && (c == '}' || c == ']')) --depth;
    c == ',' && depth == 0 && !quoted ? static_cast<void>(out.emplace_back())
                                      : out.back().push_back(c);
  }
  return out;
}

ContenderName parse_contender(const std::string& word) {
  const size_t colon = word.find(':');
  ContenderName out{word.substr(0, colon), {}};
  if (colon != std::string::npos) {
    out.config = read_json(word.substr(colon + 1), "--compare " + word);
    if (!out.config.is(Value::Kind::object)) {
      throw InputError("--compare", Problem{"", "expected settings, got " + describe(out.config),
                                            "raft:{\"heartbeat\": \"20ms\"}", ""});
    }
  }
  return out;
}

}  // namespace

std::vector<ContenderName> parse_contenders(const std::vector<std::string>& words) {
  std::vector<ContenderName> out;
  for (const std::string& word : words) {
    for (const std::string& part : split_words(word)) out.push_back(parse_contender(part));
  }
  return out;
}

int compare(const Comparison& comparison) {
  const Stopwatch stopwatch;
  ProgressDisplay display(comparison.output.quiet);
  const api::CompareOutcome outcome = api::compare(builtin_registry(), comparison.scenario,
                                                   {comparison.contenders,
                                                    {comparison.first, comparison.last},
                                                    comparison.outage,
                                                    display.control()});
  display.finish();
  const CompareReport report{comparison.scenario.name,
                             comparison.first,
                             comparison.last,
                             comparison.outage,
                             outcome.variants,
                             outcome.status == api::Status::interrupted,
                             stopwatch.ms()};
  write_to(stdout, comparison.output.json() ? compare_json(report)
                                            : compare_text(report, comparison.output.palette()));
  return static_cast<int>(outcome.status);
}

}  // namespace ordain::cli
