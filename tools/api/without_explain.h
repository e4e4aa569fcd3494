// Defines the functions of explain.cc for builds that leave out that file and the shrinker: the
// build with only `run`, and the WebAssembly module. One source file of such a build includes it.
#pragma once

#include <ordain/run.h>

namespace ordain::api {

// NOLINTBEGIN(misc-definitions-in-headers)
ToldWhy explain(const PreparedRun& /*failing*/, const Control& /*control*/) {
  throw InputError(
      "--why", Problem{"", "this build has no shrinker", "", "build with -DORDAIN_RUN_ONLY=OFF"});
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
