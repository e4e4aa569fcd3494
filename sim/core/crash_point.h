// A program's system call, directly after which a kill or power loss can be injected.
#pragma once

#include <string>

#include "sim/base/describe.h"

namespace ordain {

// `truncate` is any change of a file's size without a write. The crash point of a `sync` lies
// inside the call.
BOOST_DEFINE_ENUM_CLASS(CallKind, create, write, truncate, rename, remove, chmod, sync, send,
                        send_during_sync)

struct CrashPoint {
  bool is_send() const { return call == CallKind::send || call == CallKind::send_during_sync; }
  // Returns "after truncating data.json".
  std::string phrase() const;

  CallKind call = CallKind::send;
  std::string file{};            // relative to the node's folder, which is "."; may be empty
  bool starts_burst = false;     // the program has been idle since its previous crash point
  bool starts_recovery = false;  // it is the first one of a restarted program
  bool tearable = false;         // it is a write that crosses a page boundary
};
BOOST_DESCRIBE_STRUCT(CrashPoint, (), (call, file, starts_burst, starts_recovery, tearable))

}  // namespace ordain
