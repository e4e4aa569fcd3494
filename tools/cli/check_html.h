// Forwarding header.
#pragma once

#include "tools/report/check_html.h"

namespace ordain::cli {
using namespace ordain::report;
}
