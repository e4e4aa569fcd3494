// Reads a message's type and the conditions on its fields, and checks them against the protocol.
#pragma once

#include <map>
#include <set>

#include "sim/core/message_shape.h"
#include "sim/core/state_shape.h"
#include "sim/fault/message_fault.h"
#include "sim/scenario/codec.h"

namespace ordain {

struct Scenario;
class NodeTable;
class Registry;

// The types of messages that a scenario's nodes handle. The first use builds the nodes.
class MessageCatalog {
 public:
  // Requires that the scenario's groups are valid.
  MessageCatalog(const Scenario& scenario, const Registry& registry)
      : scenario_(scenario), registry_(registry) {}

  // Returns the types in the order of their names; none if any node's types are unknown.
  const std::vector<MessageShape>& types();
  // Describes the JSON of types()[index], in the place of a state.
  const NodeShape& json_shape(size_t index) const { return json_shapes_.at(index); }
  // Returns the nodes that handle the type; none if that is unknown, as among several groups.
  std::set<NodeId> handlers(std::string_view type);
  // Returns the names that a trigger's "step" may have; none if the types are unknown.
  const std::vector<std::string>& steps();
  const Scenario& scenario() const { return scenario_; }
  const Registry& registry() const { return registry_; }

 private:
  const Scenario& scenario_;
  const Registry& registry_;
  std::optional<std::vector<MessageShape>> types_;
  std::vector<NodeShape> json_shapes_;
  std::multimap<std::string_view, std::pair<uint32_t, uint32_t>> handlers_;  // ranges of nodes
  std::vector<std::string> steps_;
};

std::vector<std::string> timer_names(const NodeTable& table);
std::vector<std::string> field_names(const MessageShape& shape);

// Reads the members `type_key` and "where" of an object. Either may be absent; `catalog` may be
// null.
MessagePattern read_message_pattern(const At& object, const std::string& type_key,
                                    MessageCatalog* catalog, Reading& reading);
void bind_servers(MessagePattern& pattern, Binding& binding);
void write_message_pattern(const MessagePattern& pattern, std::string_view type_key, Value& object);

}  // namespace ordain
