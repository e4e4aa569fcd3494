// The clients' part of the liveness check. After healing, each client issues a fresh write and then
// a fresh read, and retries each until it is answered. They are part of the history, marked with
// OpEvent::fresh, and operations_complete.h waits for them.
//
// The first kv::Driver goes on with the workload's other kinds of operation. If every server must
// answer, it then repeats all stages at each healthy one.
#pragma once

#include <algorithm>
#include <cstdint>

#include "sim/base/describe.h"
#include "sim/base/time.h"
#include "sim/core/story_words.h"

namespace ordain::kv {

// due: the write follows the operation that was in flight at healing.
// retry: the operation was in flight at healing, and another lane makes the fresh ones.
BOOST_DEFINE_FIXED_ENUM_CLASS(Fresh, uint8_t, none, due, write, read, cas, txn, fenced_write,
                              release, retry)

inline bool is_issued(Fresh stage) { return stage >= Fresh::write && stage < Fresh::retry; }

// Returns the stage that follows the operation of `stage`.
inline Fresh next_stage(Fresh stage) {
  if (stage == Fresh::due) return Fresh::write;
  return stage == Fresh::write ? Fresh::read : Fresh::none;
}

// Returns the timeout of an attempt (from 1) during the check. It starts at a second or less, so
// that stopped servers do not use up the bound, and doubles up to `longest` each time that the
// client has tried all servers.
inline Duration fresh_timeout(Duration configured, Duration longest, uint32_t attempt,
                              uint32_t servers) {
  Duration out = std::min(configured, seconds(1));
  for (; attempt > servers && out < longest; attempt -= servers) {
    out = out + std::min(out, longest - out);
  }
  return out;
}

// Added to the values that a client generates, so that they differ from the numbers in a story.
inline constexpr int64_t kValuesBesideStory = StoryWords::kFirstGenerated;

}  // namespace ordain::kv
