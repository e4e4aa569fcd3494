// What the clients beside a story have written, and which unexpected results that explains.
#pragma once

#include <map>
#include <set>

#include "sim/core/operation.h"
#include "sim/story/story.h"

namespace ordain {

// Each `operation` is an invocation, because a write may take effect before its response.
class BackgroundWrites {
 public:
  void add(const OpEvent& operation);

  // Follows each action. If these writes may have made it fail, its own writes are missing, so its
  // keys may have any value from now on.
  void note_result(const StoryEntry& entry, const OpEvent& operation, const ActionResult& result);

  // Requires a result that the entry does not expect.
  bool explain(const StoryEntry& entry, const OpEvent& operation, const ActionResult& result) const;

 private:
  struct Written {
    std::set<int64_t> values{};
    bool may_be_anything = false;
  };

  bool may_decide(const OpEvent& operation, bool has_succeeded) const;
  bool may_have(uint64_t key, std::optional<int64_t> value) const;

  std::map<uint64_t, Written> keys_;
};

}  // namespace ordain
