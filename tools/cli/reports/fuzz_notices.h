// Announces violations before they are verified and shrunk, and names each repro once.
#pragma once

#include <ordain/fuzz.h>

#include <map>
#include <set>
#include <string>

namespace ordain::cli {

class FailureNotices {
 public:
  std::string while_searching(const api::SavedFailure& saved);
  std::string before_reruns(const api::SavedFailure& saved);
  std::string first_storm(const api::SavedFailure& saved);  // empty for any other failure

 private:
  std::string violation_and_file(const api::SavedFailure& saved);

  bool has_shown_storm_ = false;
  std::set<std::string> named_;
  std::map<std::pair<size_t, uint64_t>, uint64_t> announced_;  // a fingerprint by scenario and run
};

}  // namespace ordain::cli
