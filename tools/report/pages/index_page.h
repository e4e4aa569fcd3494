// The index of a test or a campaign: the result, each failure, and how much the runs exercised. It
// has no wall-clock figures, so equal campaigns give equal pages.
#pragma once

#include <ordain/fuzz.h>
#include <ordain/run.h>

#include <string>
#include <vector>

namespace ordain::report {

// The limits of the result of an `ordain test`.
struct TestScope {
  std::vector<std::string> untried{};  // the words of --faults that no run had
  std::string software{};              // the programs and their versions
};

// Both link the failures' pages relative to `folder`, in which the index will be, and the files of
// a test that this folder has. They also list the folder's earlier failures.
std::string index_page(const api::FuzzOutcome& campaign, const std::string& folder,
                       const TestScope& scope = {});
// `saved` is ignored unless the run has a violation.
std::string index_page(const api::RunOutcome& run, const api::SavedFailure& saved,
                       const std::string& folder, const TestScope& scope = {});

// Saves index.html in the folder of a campaign's repros. Without a repro, it only brings an earlier
// index up to date. Returns the file's path, or "" if it saves nothing.
std::string save_index_of_repros(const api::FuzzOutcome& campaign, const std::string& folder,
                                 const TestScope& scope = {});

}  // namespace ordain::report
