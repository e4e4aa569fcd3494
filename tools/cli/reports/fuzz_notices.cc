#include "tools/cli/reports/fuzz_notices.h"

#include <utility>

namespace ordain::cli {
namespace {

std::string seed_option_of(const RunSummary& run) {
  return run.token.empty() ? std::to_string(run.seed()) : run.token;
}

}  // namespace

std::string FailureNotices::violation_and_file(const api::SavedFailure& saved) {
  const DistinctFailure& failure = saved.failure;
  if (failure.expected || failure.first.violations.empty()) return "";
  const uint64_t fingerprint = failure.violation.fingerprint;
  const auto run =
      announced_.try_emplace({saved.scenario, failure.first.index()}, fingerprint).first;
  if (run->second != fingerprint) return "";
  const bool is_new = !saved.repro.empty() && named_.insert(saved.repro).second;
  return failure.violation.property + " is violated with seed " + seed_option_of(failure.first) +
         "\n" + (is_new ? "  saved as " + saved.repro + "\n" : "");
}

std::string FailureNotices::first_storm(const api::SavedFailure& saved) {
  const RunSummary& run = saved.failure.first;
  if (!run.is_storm || std::exchange(has_shown_storm_, true)) return "";
  return "found: a message storm with seed " + seed_option_of(run) + "\n";
}

std::string FailureNotices::while_searching(const api::SavedFailure& saved) {
  const std::string text = violation_and_file(saved);
  return text.empty() ? "" : "found: " + text;
}

std::string FailureNotices::before_reruns(const api::SavedFailure& saved) {
  const std::string text = violation_and_file(saved);
  if (text.empty()) return "";
  return "FAILED: " + text + "  Ordain now reruns it for the full report; Ctrl-C skips that.\n";
}

}  // namespace ordain::cli
