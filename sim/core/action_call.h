// How a node carries out an action of a story (sim/scenario/actions.h). It has these hooks:
//
//   void on_action(const ActionCall&, Ctx&);   // begins the action
//   void on_action_timeout(Ctx&);              // optional: the story has stopped waiting
//
// and calls finish_action() in any handler. A node gets one action at a time.
#pragma once

#include <any>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/context.h"

namespace ordain {

inline constexpr Duration kStoryTimeout = seconds(5);

// The node that carries out an action: an idle client of the story, the world's last node (such as
// an operator), or the action's subject.
enum class Performer : uint8_t { client, last_node, subject };

// The member of ActionResult that a successful action fills.
enum class ActionReturns : uint8_t { nothing, values, named };

// Nodes are in the group's numbers.
struct ActionCall {
  std::string name{};
  std::any argument{};             // from ActionSpec::read
  NodeId to{};                     // the entry's "to"; invalid if it has none
  NodeId subject{};                // from ActionReader::subject()
  std::vector<NodeId> subjects{};  // from ActionReader::subjects(), unless it has set `subject`

  template <class T>
  const T& as() const {
    return std::any_cast<const T&>(argument);
  }
};

struct NamedValue {
  std::string name{};
  std::optional<int64_t> value{};
  friend bool operator==(const NamedValue&, const NamedValue&) = default;
};
BOOST_DESCRIBE_STRUCT(NamedValue, (), (name, value))

inline constexpr const char* kNoResponse = "no response";

struct ActionResult {
  std::string status = "ok";        // one of ActionSpec::statuses, or kNoResponse
  std::vector<int64_t> values{};    // none for null; several, in any order, for a list
  std::vector<NamedValue> named{};  // for an object, of which "expect" may list a part
  NodeId server{};                  // that answered, for the timeline
};
BOOST_DESCRIBE_STRUCT(ActionResult, (), (status, values, named, server))

// Ends the node's action. It has no effect, even on the digest, if the node has none.
void finish_action(Ctx& ctx, ActionResult result = {});

// Returns the story's word for the key, or "k3".
std::string key_name(const Ctx& ctx, uint64_t key);

}  // namespace ordain
