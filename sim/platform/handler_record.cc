#include "sim/platform/handler_record.h"

namespace ordain::platform {
namespace {

// These have no destructors, which a handler's exit() would run.
thread_local HandlerRecord own_record;
thread_local HandlerRecord* shared_record = nullptr;

}  // namespace

HandlerRecord& handler_record() { return shared_record != nullptr ? *shared_record : own_record; }

void share_handler_record(HandlerRecord* record) {
  if (record == nullptr) own_record = handler_record();
  shared_record = record;
}

}  // namespace ordain::platform
