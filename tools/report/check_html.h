// The page of `ordain check --report`: the verdict, why, and what lies around it.
#pragma once

#include <string>

#include "sim/check/verdict/check_judgement.h"
#include "tools/report/document.h"

namespace ordain::report {

using check::verdict::Anomaly, check::verdict::Answer, check::verdict::Judgement;

std::string check_page(const Document& document, const Judgement& judgement);

// Of transactions: the levels, the cycles with what each transaction did, and those around them.
std::string isolation_view(const Judgement& judgement);

}  // namespace ordain::report
