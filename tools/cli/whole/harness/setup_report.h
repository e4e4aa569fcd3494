// The section of a report that helps to find a mistake in a cluster's set-up.
#pragma once

#include <string>

#include "tools/cli/document_text.h"
#include "tools/programs/setup_findings.h"

namespace ordain::cli {

Blocks setup_section(const programs::SetupFindings& setup);

}  // namespace ordain::cli
