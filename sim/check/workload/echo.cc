// The echo workload: each reply carries its request's payload.
#include "sim/base/text.h"
#include "sim/check/workload/object_check.h"

namespace ordain::check::workload {

void check_echo(ObjectCheck& check) {
  for (const uint32_t i : check.operations()) {
    const Operation& op = check.op(i);
    if (op.f != "echo") check.refuse(i, "this workload has no operation " + op.f);
    if (op.outcome != Outcome::Ok) continue;
    check.count_observation();
    // Maelstrom records the whole body of the reply.
    const Value* field = op.result == op.argument ? nullptr : op.result.field("echo");
    const Value& echoed = field != nullptr ? *field : op.result;
    if (echoed == op.argument) continue;
    check.violation("wrong echo", {i},
                    check.server(i) + " echoed " + shortened(echoed.json(), 60) + " instead of " +
                        shortened(op.argument.json(), 60));
  }
}

}  // namespace ordain::check::workload
