// The index of a test or a campaign: the result, each failure, and how much the runs exercised. It
// has no wall-clock figures, so equal campaigns give equal pages.
#pragma once

#include <ordain/fuzz.h>
#include <ordain/run.h>

#include <string>
#include <vector>

namespace ordain::report {

// Both link the failures' pages relative to `folder`, in which the index will be, and the files of
// a test that this folder has. `untried` lists the words of --nemesis that no run had.
std::string index_page(const api::FuzzOutcome& campaign, const std::string& folder,
                       const std::vector<std::string>& untried = {});
// `saved` is ignored unless the run has a violation.
std::string index_page(const api::RunOutcome& run, const api::SavedFailure& saved,
                       const std::string& folder, const std::vector<std::string>& untried = {});

// Saves index.html in the folder of a campaign's repros. Without a repro, it only brings an earlier
// index up to date. Returns the file's path, or "" if it saves nothing.
std::string save_index_of_repros(const api::FuzzOutcome& campaign, const std::string& folder);

}  // namespace ordain::report
