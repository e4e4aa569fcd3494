// What `ordain check` is asked and what it answers, whatever the property: the seam between the
// verb, which reads and prints, and the judges, one for each family of properties.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/check/history.h"
#include "sim/check/import/format.h"
#include "sim/check/isolation/analysis.h"
#include "sim/check/lin/explain.h"
#include "sim/check/model/responses.h"

namespace ordain::check::verdict {

// Runs task(0) to task(count - 1) on `jobs` threads.
using RunTasks = void (*)(unsigned jobs, size_t count, const std::function<void(size_t)>& task);

struct CheckRequest {
  std::string path;
  std::string text;  // the file's
  check::Format format = check::Format::Edn;
  std::string property;  // empty: what the operations suggest
  std::string model;     // empty: likewise
  std::optional<check::Value> initial;
  check::Reading reading;
  uint64_t max_steps = 200'000'000;
  uint64_t max_bytes = 1'000'000'000;
  unsigned jobs = 1;
  bool explain = true;            // false: the verdict alone
  check::Value initial_by_key{};  // a map from keys to their initial states, or nil
  check::Responses responses = check::Responses::Recognised;
  bool negative_balances = false;
  RunTasks run_tasks = nullptr;  // null: `jobs` is ignored
  bool is_of_run = false;  // `text` is in no file, so findings name things as the run's steps do
};

enum class Answer : uint8_t { Holds, Violated, Unknown };

struct Anomaly {
  std::string name;
  std::vector<uint32_t> cycle;  // operations' indices
  std::string explanation;
  check::Value element{};  // of a set, or the bound that a counter has crossed
};

struct Judgement {
  std::string model;
  std::string verdict;  // "linearizable", "not_linearizable", "unknown"; empty: see levels
  std::vector<std::pair<std::string, Answer>> levels;
  std::vector<Anomaly> anomalies;
  Answer answer = Answer::Unknown;
  uint64_t operations = 0;
  uint64_t steps = 0;
  uint64_t completed = 0;  // operations with a known, successful outcome
  uint64_t observed = 0;   // those among them that tell what they found
  // For the page of --html.
  check::History history;
  std::optional<check::lin::Explanation> explanation;
  check::isolation::Transactions transactions;
  std::vector<check::isolation::Finding> findings;
  // For the search for other readings.
  std::string property{};                     // empty for isolation levels
  std::optional<check::Model> state_model{};  // the model that has the objects' kind of state
  std::vector<check::Value> refuted_keys{};   // of the objects that are not linearizable
  std::string required{};  // the isolation levels that the history's test asked for
};

const char* name_of(Answer answer);

// Every property by name, in the order of the help text.
std::vector<std::string> property_names();

// Judges the history as it was read. Dispatches on the property; throws InputError for an unknown
// one. A text of transactions without times comes with no history.
Judgement judge_as_read(const CheckRequest& request, check::History history);

// Reads the request's text and judges it, in whichever way it may be meant (check_readings.cc).
// The history of an `ordain test` is checked as that test did (history_verdict.h).
Judgement judge(const CheckRequest& request);

}  // namespace ordain::check::verdict
