// inspect() for callers that also need the run's verdict. Not public.
#pragma once

#include <ordain/run.h>

namespace ordain::api {

// Without an `event`, the run goes to its end, and its conclusion is stored in `whole`, if given.
// `folder_before`, if given, receives a program's files before its last step.
// With `spans_handler`, that step begins with the program's handler, which may have waited for a
// disk.
NodeState inspect(const PreparedRun& prepared, const std::string& node,
                  std::optional<uint64_t> event, const Control& control, Conclusion* whole,
                  std::shared_ptr<const FileImage>* folder_before = nullptr,
                  bool spans_handler = false);

// Returns the number of the last event until `time`. Timelines round down to milliseconds, so a
// whole millisecond includes all events that they print with it. Throws InputError if the run ends
// before `time`.
uint64_t last_event_until(const PreparedRun& prepared, Time time, const Control& control);

}  // namespace ordain::api
