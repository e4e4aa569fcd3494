// inspect() for callers that also need the run's verdict. Not public.
#pragma once

#include <ordain/run.h>

namespace ordain::api {

// Without an `event`, the run goes to its end, and its conclusion is stored in `whole`, if given.
NodeState inspect(const PreparedRun& prepared, const std::string& node,
                  std::optional<uint64_t> event, const Control& control, Conclusion* whole);

}  // namespace ordain::api
