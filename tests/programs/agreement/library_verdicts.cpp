// Prints the library's conclusions for agreement_test.py, as one JSON object for each function:
//   library_verdicts SCENARIO [--bin PROGRAM ROLE MODE | --cluster FILE --var VARIABLE] [--verify]
// Without arguments, it prints the table of rules as the manual's first columns.
#include <ordain/api.h>

#include <cstdio>

#include "sim/check/conclusion/rules.h"

namespace ordain {
namespace {

void print_rules() {
  constexpr const char* kSubjects[] = {"", "protocols", "`--bin`", "", "`--cluster`",
                                       "", "programs",  "all"};
  for (int i = 0; i <= static_cast<int>(VerdictRule::scenario); ++i) {
    const RuleRow& row = row_of(static_cast<VerdictRule>(i));
    SIM_ASSERT(static_cast<int>(row.rule) == i);
    std::printf("| `%s`%s | %d | %s |\n", std::string(enum_name(row.rule)).c_str(),
                row.lack == RunLack::recovery ? " †" : "", static_cast<int>(row.status),
                kSubjects[row.subjects]);
  }
}

void print(const auto& outcome) {
  SIM_ASSERT(outcome.status == outcome.conclusion.status());
  std::fputs(json_line([&](JsonWriter& out) { outcome.conclusion.write_members(out); }).c_str(),
             stdout);
}

void print_conclusions(const std::vector<std::string>& words) {
  const std::string subject = words.size() > 1 ? words[1] : "";
  const Registry registry =
      subject == "--bin"
          ? api::prepare_program_test({words[2], {words[3], words[4]}, "g-counter", 1}).registry
      : subject == "--cluster" ? api::prepare_cluster_test({words[2], {words[4]}}).registry
                               : builtin_registry();
  const Scenario scenario = api::load(registry, words[0]);
  const bool verify = words.back() == "--verify";
  print(api::run(registry, scenario, {.verify = verify}));
  const uint64_t runs = subject.empty() ? 10 : 2;  // the rule `every_kind` needs ten
  print(api::run_seeds(registry, scenario, {scenario.seed, scenario.seed + runs - 1},
                       {.verify = verify}));
}

}  // namespace
}  // namespace ordain

int main(int count, char** words) {
  count == 1 ? ordain::print_rules() : ordain::print_conclusions({words + 1, words + count});
}
