#include "tests/bench/mutants/table.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>

#include "sim/base/text.h"

namespace ordain::bench {
namespace {

std::string decimal(double value) {
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), "%.2f", value);
  return text.data();
}

// The means of one strategy's campaigns for one mutant.
struct Means {
  explicit Means(const std::vector<Found>& cell) {
    const auto campaigns = static_cast<double>(cell.size());
    for (const Found& each : cell) {
      found += each.found ? 1 / campaigns : 0;
      runs += static_cast<double>(each.runs) / campaigns;
      seconds += each.seconds / campaigns;
    }
  }
  double found = 0, runs = 0, seconds = 0;
};

std::string cell_text(const std::vector<Found>& cell) {
  if (cell.empty()) return "no swarm";
  std::vector<std::string> runs;
  runs.reserve(cell.size());
  for (const Found& each : cell) runs.push_back(each.found ? std::to_string(each.runs) : "missed");
  return join(runs, ", ") + " (" + decimal(Means(cell).seconds) + " s)";
}

std::string totals_line(const std::vector<Row>& rows, size_t column, const std::string& strategy) {
  Means sum({});
  std::vector<std::string> missed;
  for (const Row& row : rows) {
    const Means means(row.cells[column]);
    sum.runs += means.runs;
    sum.seconds += means.seconds;
    if (means.found < 0.5) missed.push_back("`" + row.mutant + "`");
  }
  return "| `" + strategy + "` | " + std::to_string(rows.size() - missed.size()) + " of " +
         std::to_string(rows.size()) + " | " + decimal(sum.seconds) + " | " +
         decimal(1000 * sum.seconds / std::max(sum.runs, 1.0)) + " | " + join(missed, ", ") +
         " |\n";
}

}  // namespace

std::string mutants_table(const std::vector<Row>& rows, const std::vector<std::string>& strategies,
                          uint64_t budget) {
  std::string out =
      "# CPU time to the first detection\n\nEach mutant runs in a general swarm of its protocol "
      "until any property is violated, for at most " +
      std::to_string(budget) +
      " runs.\n\n| Strategy | Found | CPU seconds | ms per run | Missed |\n|---|---|---|---|---|\n";
  for (size_t column = 0; column < strategies.size(); ++column) {
    out += totals_line(rows, column, strategies[column]);
  }
  out += "\nA cell has the runs of each campaign, and their mean CPU time.\n\n| Mutant | Swarm | " +
         join(strategies, " | ") + " |\n|---|---|";
  for (size_t column = 0; column < strategies.size(); ++column) out += "---|";
  for (const Row& row : rows) {
    out += "\n| `" + row.mutant + "` | " + row.protocol + "/" +
           std::filesystem::path(row.swarm).stem().string();
    for (const std::string& setting : row.settings) out += " `" + setting + "`";
    for (const std::vector<Found>& cell : row.cells) out += " | " + cell_text(cell);
    out += " |";
  }
  return out + "\n";
}

}  // namespace ordain::bench
