#include "sim/scenario/lone_command.h"

#include <algorithm>

#include "sim/base/hash.h"
#include "sim/base/strings.h"

namespace ordain {
namespace {

constexpr std::string_view kPropertyOfCommand = "exits_with_0";

std::string words_without_numbers(std::string_view line) {
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  const auto is_in_word = [&](char c) {
    return is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
           static_cast<unsigned char>(c) >= 0x80;
  };
  std::string out;
  for (auto at = line.begin(); at != line.end();) {
    const auto first = std::find_if(at, line.end(), is_in_word);
    at = std::find_if_not(first, line.end(), is_in_word);
    std::string word(first, at);
    if (word.empty() || is_digit(word.front())) continue;
    const bool has_digits = std::erase_if(word, is_digit) > 0;
    if (!has_digits || word.find_first_not_of("abcdefABCDEF") != word.npos) out += word + ' ';
  }
  return out;
}

}  // namespace

bool is_switch(const FaultRule& rule) { return rule.action.as<faults::Switch>() != nullptr; }

bool is_lone_command(const Scenario& scenario) {
  return scenario.nodes.is_cluster_file() &&
         std::any_of(scenario.groups.begin(), scenario.groups.end(), [](const ScenarioGroup& each) {
           return is_listed(kPropertyOfCommand, each.properties);
         });
}

std::string failing_test_lines(const std::vector<FailingTest>& tests) {
  std::string out = tests.empty() ? "" : "\nFailing tests:";
  for (const auto& [label, message] : tests)
    out += "\n  " + label + (message.empty() ? "" : "\n    " + message);
  return out;
}

std::string signature_of_tests(const std::vector<FailingTest>& tests) {
  std::string out;
  for (const FailingTest& test : tests) out += test.label + '\n';
  return out;
}

// Campaigns save only a violation's reason and fingerprint. The layout of the first gives the
// labels, and the second proves that they are the list of tests.
std::vector<std::string> failing_tests_of(const Violation& violation) {
  constexpr size_t kLinesBeforeList = 2;
  std::vector<std::string> out;
  std::vector<FailingTest> tests;
  std::string_view rest = violation.reason;
  for (size_t number = 0; !rest.empty(); ++number) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    if (number < kLinesBeforeList || line.starts_with("    ")) continue;
    if (!line.starts_with("  ")) break;
    tests.push_back({out.emplace_back(line.substr(2)), ""});
  }
  Report signer;
  signer.add(violation, signature_of_tests(tests));
  if (signer.violations().front().fingerprint != violation.fingerprint) out.clear();
  return out;
}

// The first line is followed by the failing tests, if any, and then by the output. Each has a
// heading and indented lines. What follows them is Ordain's own.
std::map<std::string, std::string> quoted_output_of(const Violation& violation) {
  std::map<std::string, std::string> out;
  if (violation.property != kPropertyOfCommand) return out;
  const size_t last_heading = failing_tests_of(violation).empty() ? 2 : 3;
  std::string_view rest = violation.reason;
  for (size_t headings = 0; !rest.empty() && headings <= last_heading;) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    if (line.starts_with("  ")) {
      out.emplace(words_without_numbers(line), line);
    } else {
      ++headings;
    }
  }
  out.erase("");
  return out;
}

uint64_t ending_of_output(const Violation& violation) {
  if (violation.property != kPropertyOfCommand) return 0;
  std::string all;
  for (const auto& [words, line] : quoted_output_of(violation)) all += words + '\n';
  return hash_bytes(all.data(), all.size());
}

}  // namespace ordain
