// A part of a story's entry whose servers are known only during the run. The servers then replace
// their names and roles in the part's text, which is read again. So a name means the same as its
// server, wherever it stands.
#pragma once

#include <algorithm>
#include <functional>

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

// An earlier entry's name, or else a role.
struct ServerRef {
  std::string text{};
  std::optional<uint32_t> entry{};
  Target role{};
};

using ServerSets = std::vector<std::vector<NodeId>>;  // one for each ServerRef

struct ServerRefs {
  std::vector<ServerRef> refs{};
  std::vector<NodeId> written{};  // the part's other nodes, which no role chooses again

  bool has_roles() const {
    return std::any_of(refs.begin(), refs.end(), [](const ServerRef& ref) { return !ref.entry; });
  }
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
  std::function<BoundPart<Part>(const ServerSets&)> read{};  // null without `refs`
};

}  // namespace ordain
