// ordain_mutants: the CPU time that each strategy needs to find each mutant. `./dev bench mutants`.
//
//   ordain_mutants [--strategies A,B] [--campaigns N] [--budget RUNS] [--only TEXT] [--write FILE]
//   ordain_mutants --failures N [--budget RUNS] [--seconds N] [--jobs N] [--only TEXT]
//   ordain_mutants --causes N [--jobs N] [--only TEXT]
//   ordain_mutants --hidden N [--replays N] [--median-events N] [--jobs N] [--only TEXT]
//
// A campaign runs a general swarm with one mutant, until the first violation or for 10,000 runs. A
// mutant's own scenario is written to show it at once, and would measure nothing.
//
// With --failures it judges what `ordain fuzz` saves, in N campaigns: failures.h. With --causes it
// judges what --why says of N mutants: causes.h. With --hidden it checks that shrinking keeps the
// cause of N failures: hidden.h. `--hidden all` measures shrinking by steps: steps.h.
#include <cstdio>
#include <fstream>
#include <sstream>

#include "sim/base/text.h"
#include "sim/explore/strategy/strategy.h"
#include "tests/bench/mutants/campaigns.h"
#include "tests/bench/mutants/causes.h"
#include "tests/bench/mutants/failures.h"
#include "tests/bench/mutants/hidden.h"
#include "tests/bench/mutants/steps.h"

namespace ordain::bench {
namespace {

// Returns nothing if one of the names is unknown.
std::vector<std::string> strategies_in(const std::string& names) {
  std::vector<std::string> out;
  std::istringstream in(names);
  for (std::string name; std::getline(in, name, ',');) {
    if (find_strategy(name) == nullptr) return {};
    out.push_back(name);
  }
  return out;
}

bool parse(int argc, char** argv, Plan& plan) {
  bool has_budget = false;
  for (int i = 1; i + 1 < argc; i += 2) {
    const std::string option = argv[i], value = argv[i + 1];
    const uint64_t number = parse_u64(value).value_or(0);
    if (option == "--campaigns") {
      plan.campaigns = number;
    } else if (option == "--budget") {
      plan.budget = number;
      has_budget = true;
    } else if (option == "--seconds") {
      plan.seconds = static_cast<double>(number);
    } else if (option == "--strategies") {
      plan.strategies = strategies_in(value);
    } else if (option == "--jobs") {
      plan.jobs = static_cast<unsigned>(number);
    } else if (option == "--failures") {
      plan.failures = number;
    } else if (option == "--causes") {
      plan.causes = number;
    } else if (option == "--hidden") {
      plan.hidden = value == "all" ? kEveryMutant : number;
    } else if (option == "--replays") {
      plan.replays = number;
    } else if (option == "--median-events") {
      plan.median_events = number;
    } else if (option == "--only") {
      plan.only = value;
    } else if (option == "--write") {
      plan.write = value;
    } else {
      return false;
    }
  }
  if (!has_budget && plan.hidden + plan.causes + plan.failures == 0) plan.budget = 10'000;
  return argc % 2 == 1 && !plan.strategies.empty() && plan.campaigns > 0 && plan.budget > 0 &&
         plan.jobs > 0;
}

int run(int argc, char** argv) {
  Plan plan;
  if (!parse(argc, argv, plan)) {
    std::fprintf(
        stderr,
        "usage: ordain_mutants [--campaigns N] [--budget RUNS] [--seconds N] [--strategies A,B]"
        " [--jobs N] [--only TEXT] [--write FILE] [--failures N] [--causes N]"
        " [--hidden N] [--replays N] [--median-events N]\n");
    return 2;
  }
  std::vector<Row> rows = rows_of(plan);
  if (rows.empty()) {
    std::fprintf(stderr, "no mutant has '%s' in its name\n", plan.only.c_str());
    return 2;
  }
  if (plan.hidden == kEveryMutant) return judge_steps(rows, plan) ? 0 : 1;
  if (plan.hidden > 0) return judge_hidden(rows, plan) ? 0 : 1;
  if (plan.causes > 0) return judge_causes(rows, plan) ? 0 : 1;
  if (plan.failures > 0) return judge_failures(rows, plan) ? 0 : 1;
  measure(rows, plan);
  const std::string text = mutants_table(rows, plan.strategies, plan.budget);
  std::printf("%s", text.c_str());
  if (!plan.write.empty()) std::ofstream(plan.write) << text;
  return 0;
}

}  // namespace
}  // namespace ordain::bench

int main(int argc, char** argv) { return ordain::bench::run(argc, argv); }
