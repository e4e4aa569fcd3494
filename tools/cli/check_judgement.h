// Forwarding header.
#pragma once

#include "sim/check/verdict/check_judgement.h"

namespace ordain::cli {
using namespace ordain::check::verdict;
}
