// Finds the results that a server reports twice, as a coordinator that is also a participant does
// with its decision. A timeline shows only the first report.
#pragma once

#include <algorithm>
#include <deque>
#include <string>

#include "sim/core/trace.h"

namespace ordain::cli {

class RepeatedResults {
 public:
  // Returns whether the event is a declared progress fact whose sentence adds nothing to a recent
  // one with the same server and subject. After a crash, every result is new.
  bool take(const TraceEvent& event, const std::string& sentence) {
    constexpr size_t kMostRecent = 64;
    if (event.kind == EventKind::crash)
      std::erase_if(recent_, [&](const Shown& shown) { return shown.node == event.node; });
    const Fact& fact = event.fact;
    if (event.kind != EventKind::fact || !fact.is_progress() || fact.type->meaning.sentence.empty())
      return false;
    const auto covers = [&](const Shown& shown) {
      return shown.node == event.node && shown.fact.type == fact.type &&
             shown.fact.subject() == fact.subject() &&
             (shown.fact.words == fact.words || shown.sentence.starts_with(sentence + ":"));
    };
    if (std::any_of(recent_.begin(), recent_.end(), covers)) return true;
    if (recent_.size() == kMostRecent) recent_.pop_front();
    recent_.push_back({event.node, fact, sentence});
    return false;
  }

 private:
  struct Shown {
    NodeId node;
    Fact fact;
    std::string sentence;
  };
  std::deque<Shown> recent_;
};

}  // namespace ordain::cli
