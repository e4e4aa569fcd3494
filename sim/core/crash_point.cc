#include "sim/core/crash_point.h"

#include "sim/base/text.h"

namespace ordain {

std::string CrashPoint::phrase() const {
  const std::string name = file == "."    ? "its folder"
                           : file.empty() ? "a file"
                                          : shortened(file, 80);
  switch (call) {
    case CallKind::create:
      return "after creating " + name;
    case CallKind::write:
      return "after writing to " + name;
    case CallKind::truncate:
      return "after truncating " + name;
    case CallKind::rename:
      return "after renaming " + name;
    case CallKind::remove:
      return "after removing " + name;
    case CallKind::chmod:
      return "after changing the mode of " + name;
    case CallKind::sync:
      return "while syncing " + name;
    case CallKind::send:
      return "after a send";
    case CallKind::send_during_sync:
      return "after a send during a sync";
  }
  return "";
}

}  // namespace ordain
