// Defines the functions of explain.cc for the WebAssembly module, which has no shrinker. One source
// file of the module includes it.
#pragma once

#include <ordain/run.h>

namespace ordain::api {

// NOLINTBEGIN(misc-definitions-in-headers)
ToldWhy explain(const PreparedRun& /*failing*/, const Control& /*control*/) {
  throw InputError("--why",
                   Problem{"", "the browser has no shrinker", "", "use `ordain run --why`"});
}

ToldWhy explain(const Registry& /*registry*/, const PreparedRun& failing, const Control& control) {
  return explain(failing, control);
}

NumberedSteps counterexample(const Registry& /*registry*/, const PreparedRun& failing,
                             const Violation& /*violation*/, const Control& control) {
  return explain(failing, control).counterexample;
}
// NOLINTEND(misc-definitions-in-headers)

}  // namespace ordain::api
