// A run as one HTML file that opens from disk, without a server or a network: the explorer, with
// either the simulator and the scenario, or a recording of the run.
#pragma once

#include <string>

#include "sim/scenario/scenario.h"

namespace ordain::cli {

// Where the page is: in $ORDAIN_PAGE, where `./dev page` put it beside the program's build folder,
// or where the package has it. Throws InputError, with `option` as its source, where there is none.
std::string page_folder(const std::string& option);

enum class PageContent { simulator, recording };

// Returns `recording` if the explorer's simulator lacks a protocol of the scenario. A caller may
// also choose `recording` for any scenario.
PageContent page_content(const Scenario& scenario, const Registry& registry);

// Returns the page without a run. Throws like page_folder, and if the page cannot hold the
// scenario's runs, so call it before the run starts.
std::string page_template(const std::string& option, const Scenario& scenario, PageContent content);
// Puts a run into a template that was made for the same content.
std::string page_of_run(std::string page, const Scenario& scenario, uint64_t seed,
                        const Registry& registry, PageContent content);

}  // namespace ordain::cli
