// Renders a document as parts of a page.
#pragma once

#include <string>

#include "tools/report/document.h"

namespace ordain::report {

std::string tone_of(api::Status status);  // the CSS class of its colour
std::string tone_of(const Document& document);

// Returns the verdict as the page's heading, the reasons that no row gives, and the warnings.
std::string heading_html(const Document& document);
std::string warnings_html(const std::vector<std::string>& warnings);
// Links are relative to `folder`, in which the page will be.
std::string blocks_html(const Blocks& blocks, const std::string& folder = ".");

}  // namespace ordain::report
