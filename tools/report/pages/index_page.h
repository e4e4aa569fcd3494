// The index of a test or a campaign: the result, each failure, and how much the runs exercised. It
// has no wall-clock figures, so equal campaigns give equal pages.
#pragma once

#include <ordain/fuzz.h>

#include <string>

#include "tools/report/document.h"

namespace ordain::report {

// Links the failures' pages relative to `folder`, in which the index will be, and the files of a
// test that this folder has. It also lists the folder's earlier failures.
std::string index_page(const Document& document, const Registry& registry,
                       const api::FuzzOutcome& campaign, const std::string& folder);

// Saves index.html in the folder of a campaign's repros. Without a repro, it only brings an earlier
// index up to date.
void save_index_of_repros(const Document& document, const Registry& registry,
                          const api::FuzzOutcome& campaign, const std::string& folder,
                          const Warn& warn);

}  // namespace ordain::report
