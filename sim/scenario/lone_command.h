// The facts about a lone command that campaigns and reports need: which scenarios run one, and
// which of its tests a violation stands for.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/check/property.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// Begins the name of a probe. The rest is the line of the command's output that says so.
inline constexpr std::string_view kRanNoTest = "ran no test: ";

bool is_lone_command(const Scenario& scenario);
bool is_switch(const FaultRule& rule);

struct FailingTest {
  std::string label;    // "TestRestart at raft_test.go:24"; it is the same in every run
  std::string message;  // one line, or empty
};

// Returns the lines that must follow the first line of the violation's reason.
std::string failing_test_lines(const std::vector<FailingTest>& tests);
std::string signature_of_tests(const std::vector<FailingTest>& tests);

// Returns the labels, or nothing if the violation has another signature than that of its tests.
std::vector<std::string> failing_tests_of(const Violation& violation);

// Returns the lines that the violation quotes from the command's output, each under its words. The
// words leave out numbers, such as "17", "250ms" and "0x1f". Returns nothing for other properties.
std::map<std::string, std::string> quoted_output_of(const Violation& violation);
// Returns a hash of those words, whatever the order of the lines, or 0 for other properties.
uint64_t ending_of_output(const Violation& violation);

}  // namespace ordain
