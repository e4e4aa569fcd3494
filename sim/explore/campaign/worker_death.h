// Describes the death of a worker, from what it has left behind.
#pragma once

#include "sim/base/step_hook.h"
#include "sim/explore/campaign/worker_pool.h"
#include "sim/platform/handler_record.h"

namespace ordain {

// `status` is that of waitpid(), and the file `errors` has the worker's standard error.
WorkResult crashed_work(int status, int errors);

// Adds the event, the node and the handler, if the worker has recorded them.
void add_place(WorkResult& death, const platform::HandlerRecord& record,
               const RunPosition& position);

}  // namespace ordain
