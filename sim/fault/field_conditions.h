// The conditions of a "where" on the fields of a fact or message
// (sim/scenario/story/where_reader.h).
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/core/fact.h"
#include "sim/core/group.h"
#include "sim/core/payload.h"

namespace ordain {

class Binding;  // sim/story/late_servers.h

// A fact, or else a message.
struct EventFields {
  const Fact* fact = nullptr;
  const Payload* message = nullptr;
  const Groups& groups;
  uint16_t channel = 0;  // the group whose node ids it contains
};

class FieldConditions {
 public:
  virtual ~FieldConditions() = default;

  virtual bool hold(const EventFields& event) const = 0;
  virtual bool cannot_match() const = 0;
  // Returns the values that contradict them, such as "term = 1".
  virtual std::vector<std::string> unmet(const EventFields& event) const = 0;
  // Returns a text that is the same for all spellings, and empty if they require nothing.
  virtual std::string normal_form() const = 0;
  // Returns them with servers in place of a story's names and roles.
  virtual std::shared_ptr<const FieldConditions> bound(Binding& binding) const = 0;
};

}  // namespace ordain
