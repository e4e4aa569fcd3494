// A part of a story's entry whose servers are known only during the run. The part is read once,
// with a placeholder for each name or role (sim/scenario/story/server_words.h). The run replaces
// these in a copy, so a name means the same as its server, wherever it stands.
#pragma once

#include <algorithm>
#include <functional>

#include "sim/base/error.h"
#include "sim/core/group.h"
#include "sim/fault/action.h"

namespace ordain {

// How a target gets its nodes: as "leader" does, as "follower" does, or as "followers" does.
enum class Selects : uint8_t { definite, sample, every };

constexpr Selects selection_of(TargetKind kind) {
  using enum TargetKind;
  if (kind == nodes || kind == leader || kind == reporter || kind == writing)
    return Selects::definite;
  if (kind == all || kind == followers || kind == crashed || kind == paused) return Selects::every;
  return Selects::sample;
}

// No cluster has nodes with these ids, and no world sees one.
inline constexpr uint32_t kFirstPlaceholder = 0x8000'0000;
constexpr bool is_placeholder(NodeId node) {
  return node.valid() && node.value >= kFirstPlaceholder;
}

// An earlier entry's name, or else a role.
struct ServerRef {
  std::string text{};
  std::optional<uint32_t> entry{};
  Target role{};
  NodeId placeholder{};
};

using ServerSets = std::vector<std::vector<NodeId>>;  // one for each ServerRef

struct ServerRefs {
  std::vector<ServerRef> refs{};
  std::vector<NodeId> written{};  // the part's other nodes, which no role chooses again

  bool has_roles() const {
    return std::any_of(refs.begin(), refs.end(), [](const ServerRef& ref) { return !ref.entry; });
  }
};

// Replaces the placeholders of one part, and keeps the first reason why their servers do not fit.
class Binding {
 public:
  Binding(const std::vector<ServerRef>& refs, const ServerSets& servers, const Groups& nodes)
      : refs_(refs), servers_(servers), nodes_(nodes) {}

  const Groups& nodes() const { return nodes_; }
  // Returns at least one node. A node that is no placeholder stands for itself.
  std::vector<NodeId> servers(NodeId node) const;
  // Refuses a placeholder for several servers, and then returns the first.
  NodeId one(NodeId node);
  // Replaces each placeholder with those of its servers that the list lacks.
  void splice(std::vector<NodeId>& list) const;

  // `problem.place` is the JSON pointer of the refused value, or empty for the whole part.
  void refuse(Problem problem);
  void refuse(std::string reason) { refuse(Problem{"", std::move(reason), "", ""}); }
  const std::optional<Problem>& problem() const { return problem_; }
  // Returns the problem's message, after the servers of each name and role.
  std::string explanation() const;

 private:
  const std::vector<ServerRef>& refs_;
  const ServerSets& servers_;
  const Groups& nodes_;
  std::optional<Problem> problem_;
};

template <class Part>
struct BoundPart {
  std::shared_ptr<const Part> part{};  // null if the servers do not fit
  std::string problem{};
  ServerSets servers{};
};

template <class Part>
struct LatePart : ServerRefs {
  std::shared_ptr<const Part> example{};  // has arbitrary servers for `refs`; null: no such part
  std::function<BoundPart<Part>(const ServerSets&)> bind{};  // null without `refs`
};

}  // namespace ordain
