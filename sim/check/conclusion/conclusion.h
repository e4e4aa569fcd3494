// The result of a run or a campaign. Every output prints a Conclusion, and none decides a status.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/time.h"
#include "sim/check/conclusion/reason.h"
#include "sim/check/review.h"

namespace ordain {
namespace api {

// The overall result of a call. Each value is the exit status that the program gives for it.
// Invalid input (status 2) is not a result: it throws InputError.
enum class Status : uint8_t {
  passed = 0,            // ended as the scenario expects, which may be with a violation
  failed = 1,            // an unexpected violation occurred, or an expected one did not
  nondeterministic = 3,  // two runs of one seed differed
  undecided = 4,         // a limit was reached, or there was nothing to check
  interrupted = 130,     // Control::stop returned true; the result is partial
};

// Returns "PASSED", "FAILED", "NONDETERMINISTIC", "UNDECIDED" or "INTERRUPTED".
std::string_view name_of(Status status);

}  // namespace api

class JsonWriter;
struct StoryAccount;

// Returns the names whose count is 0.
std::vector<std::string> never_counted(const std::map<std::string, uint64_t>& counts);

// How far the runs of one scenario have followed its story. Each number counts runs.
struct StoryEvidence {
  struct Check {
    std::string label{};
    uint64_t held = 0, excused = 0;
    std::string ignored_event{};  // one run's note of a match that a `never` did not count
  };

  uint64_t runs = 0, disturbed = 0;
  uint64_t as_written = 0;             // each entry happened, and each expectation held
  std::map<uint64_t, Check> checks{};  // by the index of the entry
  // Null without a story. Copies share it until one of them adds to it.
  std::shared_ptr<StoryAccount> account{};

  void add(const StoryEvidence& more);
};

// How much one or several runs exercised: without it, a pass may only mean that nothing happened.
struct Evidence {
  uint64_t runs = 0;  // that it covers: files of engines before 0.8 and lost runs have none
  uint64_t invoked = 0;
  uint64_t ok = 0;
  uint64_t runs_without_ok = 0;  // of those that have clients
  uint64_t runs_ok_only_after_healing = 0;
  uint64_t recovered_runs = 0;  // in which every liveness property held
  uint64_t late_runs = 0;       // those of them that needed the grace period
  Duration longest_recovery{};
  // The runs in which each fault of the scenario took effect: "/faults/0 (crash)", "loss".
  std::map<std::string, uint64_t> faults{};
  // The next three come from sim/explore/campaign/activity.h.
  uint64_t watched_runs = 0;
  uint64_t runs_with_input = 0;  // in which a property received a fact or an operation
  // The runs in which each invoked kind of operation succeeded.
  std::map<std::string, uint64_t> operations{};
  uint64_t passing_runs = 0;
  std::map<std::string, uint64_t> damage{};  // the runs in which each file pattern was damaged
  // The runs in which a type of node had no handler for a type of message.
  std::map<std::pair<std::string, std::string>, uint64_t> unhandled{};
  std::map<uint64_t, uint64_t> cluster_sizes{};  // the runs with each number of servers
  // Replica groups elect leaders and send messages even if they are idle, so they do not count.
  uint64_t runs_with_messages = 0;
  // The next two count only facts that a property received, and only if none checks a history.
  uint64_t runs_with_facts = 0, runs_with_elections = 0;
  uint64_t runs_without_model = 0;                   // see Report::note_no_model
  std::map<std::string, uint64_t> known_failures{};  // the runs in which each occurred
  bool explored_operations = false;  // the run is an exhaustive search of clients' operations
  // The runs of a campaign in which a node handled each type of message and each timer, and in
  // which it made each pick. A BUGGIFY point is a pick that counts only if it fires.
  uint64_t runs_with_step_counts = 0;
  std::map<std::string, uint64_t> messages{}, timers{}, picks{};
  StoryEvidence story{};
  std::map<std::string, uint64_t> fault_kinds{};  // internal; see campaign/fault_account.h
  detail::Findings findings{};

  void add(const Evidence& more);
  std::vector<std::string> faults_without_effect() const;
  std::vector<std::string> operations_without_success() const { return never_counted(operations); }
  bool properties_had_no_input() const { return watched_runs > 0 && runs_with_input == 0; }
};

// In the order of saved files.
inline constexpr std::array kEvidenceCounts{&Evidence::runs,
                                            &Evidence::invoked,
                                            &Evidence::ok,
                                            &Evidence::runs_without_ok,
                                            &Evidence::runs_ok_only_after_healing,
                                            &Evidence::recovered_runs,
                                            &Evidence::late_runs};

inline constexpr std::array kStepCounts{&Evidence::messages, &Evidence::timers, &Evidence::picks};

struct Conclusion {
  std::string summary{};                 // follows the status on the result line
  std::vector<VerdictReason> reasons{};  // by precedence; a pass has none
  Evidence evidence{};

  api::Status status() const;  // that of the first reason's rule
  bool passed() const { return status() == api::Status::passed; }
  // A reason that changes the status also becomes the summary.
  void add(const VerdictReason& reason);
  void add(const Conclusion& part);
  const VerdictReason* first_of_a_run() const;  // null if no reason has a seed
  // Returns "; TEXT" for each reason that no count of runs explains.
  std::string uncounted_reasons() const;
  void write_members(JsonWriter& out) const;  // "status", as a number, and "reasons"
};

}  // namespace ordain
