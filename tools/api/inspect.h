// inspect() for callers that also need the run's verdict. Not public.
#pragma once

#include <ordain/run.h>

namespace ordain::api {

// Without an `event`, the run goes to its end, and its conclusion is stored in `whole`, if given.
// `folder_before`, if given, receives a program's files before its last step.
NodeState inspect(const PreparedRun& prepared, const std::string& node,
                  std::optional<uint64_t> event, const Control& control, Conclusion* whole,
                  std::shared_ptr<const FileImage>* folder_before = nullptr);

}  // namespace ordain::api
