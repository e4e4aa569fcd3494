#include "tests/bench/mutants/campaigns.h"

#include <sys/resource.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/explore/campaign/campaign.h"
#include "sim/explore/campaign/tally.h"
#include "sim/scenario/json_reader.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tools/cli/scenario_files.h"

namespace ordain::bench {
namespace {

Scenario load_with_mutant(const std::string& file, const Row& row) {
  std::vector<std::string> settings = row.settings;
  settings.push_back("/mutants=[\"" + row.mutant + "\"]");
  return cli::load_scenario_file(file, {parse_settings(settings)});
}

// Returns the first of the protocol's swarms that arms the mutant, or "".
std::string first_swarm(const Row& row) {
  for (const std::string& file : cli::scenario_files()) {
    if (!std::filesystem::path(file).filename().string().starts_with("swarm")) continue;
    const Value tree = read_json(test::read_text(file), file);
    if (tree.find("protocol")->text != row.protocol) continue;
    try {
      load_with_mutant(file, row);
      return file;
    } catch (const InputError&) {
      continue;  // its configuration does not arm the mutant
    }
  }
  return "";
}

// An entry of swarms.json is a list: the swarm's file name, and then its settings.
void choose_swarm(const Value& exceptions, Row& row) {
  const Value* entry = exceptions.find(row.protocol + ":" + row.mutant);
  if (entry == nullptr) {
    row.swarm = first_swarm(row);
    return;
  }
  row.swarm = test::source_dir() + "/scenarios/" + entry->items.front().text;
  for (size_t i = 1; i < entry->items.size(); ++i) row.settings.push_back(entry->items[i].text);
}

double seconds_with_workers() {
  double out = 0;
  for (const auto who : {RUSAGE_SELF, RUSAGE_CHILDREN}) {
    rusage usage{};
    getrusage(who, &usage);
    for (const timeval& time : {usage.ru_utime, usage.ru_stime}) {
      out += static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
    }
  }
  return out;
}

// As `ordain fuzz --until-failure`, without saving. An undecided run is not a detection.
Found first_detection(const Scenario& scenario, CampaignOptions options) {
  Found out;
  const double start = seconds_with_workers();
  options.until_failure = true;
  while (!out.found && options.runs > 0) {
    const ScenarioOutcome outcome =
        run_campaign({{scenario, scenario.source}}, builtin_registry(), options).scenarios.front();
    out.found = has_violation(outcome);
    out.runs += outcome.runs;
    options.runs -= outcome.runs;
    options.first_seed += outcome.runs;
  }
  out.seconds = seconds_with_workers() - start;
  return out;
}

}  // namespace

std::vector<Row> rows_of(const Plan& plan) {
  const std::string path = test::source_dir() + "/tests/bench/mutants/swarms.json";
  const Value exceptions = read_json(test::read_text(path), path);
  std::vector<Row> out;
  for (const std::string& name : builtin_registry().names()) {
    for (const MutantEntry& mutant : builtin_registry().find(name)->mutants) {
      if (mutant.scenario.empty() || mutant.name.find(plan.only) == std::string::npos) continue;
      out.push_back({mutant.name, name, mutant.violates, mutant.scenario, "", {}, {}});
      choose_swarm(exceptions, out.back());
    }
  }
  return out;
}

void measure(std::vector<Row>& rows, const Plan& plan) {
  CampaignOptions options;
  options.runs = plan.budget;
  for (Row& row : rows) {
    row.cells.resize(plan.strategies.size());
    if (row.swarm.empty()) continue;
    const Scenario scenario = load_with_mutant(row.swarm, row);
    std::fprintf(stderr, "%s:%s", row.protocol.c_str(), row.mutant.c_str());
    for (size_t column = 0; column < plan.strategies.size(); ++column) {
      options.strategy = plan.strategies[column];
      for (uint64_t campaign = 0; campaign < plan.campaigns; ++campaign) {
        options.first_seed = 1 + campaign * 1'000'000;
        const Found found = first_detection(scenario, options);
        std::fprintf(stderr, "  %s %s %.2f s", options.strategy.c_str(),
                     found.found ? std::to_string(found.runs).c_str() : "missed", found.seconds);
        row.cells[column].push_back(found);
      }
    }
    std::fprintf(stderr, "\n");
  }
}

}  // namespace ordain::bench
