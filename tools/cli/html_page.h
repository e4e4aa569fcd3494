// Forwarding header.
#pragma once

#include "tools/report/html_page.h"

namespace ordain::cli {
using namespace ordain::report;
}
