// A trace as Chrome trace events, which open in the Perfetto UI.
//
// A process a node: thread 1 its handlers, thread 2 its client's operations, thread 3 its timers;
// cuts, drops and the number of messages in flight stand on a process of their own, "network".
// A message is a flow from the handler that sent it to the handler that took it in.
// Operations, crashes, pauses and partitions are spans. One that is open when the trace ends is
// closed there, with the argument "unfinished".
//
// Handlers take no virtual time, but a flow needs a slice to attach to and slices of a thread must
// nest: each is drawn 1 us long, and pushed behind the one before it and behind the send that
// caused it. The true time stands in its arguments.
#pragma once

#include "sim/run/export/recorded_run.h"

namespace ordain {

std::unique_ptr<TraceWriter> perfetto_writer(const Names& names, const ExportOptions& options,
                                             TraceDraft& draft);

}  // namespace ordain
