// Finds the names and roles in a part of a story's entry (sim/story/late_servers.h).
#pragma once

#include "sim/scenario/reading.h"
#include "sim/story/late_servers.h"

namespace ordain {

// A word stands for a server only where the part's reader refuses it. So nodes, the story's keys
// and values, and a state's "role": "leader" take precedence.
class LateText {
 public:
  using Read = std::function<void(const At&, Reading&)>;
  using FindRef = std::function<std::optional<ServerRef>(const Value& word)>;

  LateText(const At& part, const Groups& nodes, const FindRef& find_ref, const Read& read);

  const ServerRefs& refs() const { return refs_; }
  const std::string& pointer() const { return root_; }
  // Returns the part with arbitrary servers, which the reader accepts if any can be found.
  const Value& example() const { return example_; }
  Value with(const ServerSets& servers, const Groups& nodes) const;

 private:
  Reading try_example(const ServerSets& servers, const Groups& nodes, const Read& read);
  void set_refused_example(ServerSets servers, const Groups& nodes, const Read& read);
  ServerSets stand_ins(const Groups& nodes, size_t first) const;
  Value replaced(const At& at, const ServerSets& servers, const Groups& nodes) const;

  Value text_, example_;
  std::string root_;
  ServerRefs refs_;
  std::vector<std::string> pointers_;  // of each ref
};

}  // namespace ordain
