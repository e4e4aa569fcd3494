#include "sim/story/story_pattern.h"

#include "sim/fault/fault_engine.h"

namespace ordain {

bool StoryPattern::has_type_of(const Sighting& seen) const {
  if (!seen.message) return !trigger.message && trigger.fact.type == seen.fact.fact.type;
  if (!trigger.message || trigger.message->at_receiver != seen.is_receipt) return false;
  const std::string& type = trigger.message->pattern.type;
  return type == kAnyMessage || type == seen.message.name();
}

bool StoryPattern::matches(const Sighting& seen, const Groups& groups) const {
  if (!has_type_of(seen) || !seen.node.is_among(node)) return false;
  if (trigger.fact.type != nullptr) return ordain::matches(trigger.fact, seen.fact, seen.node.id);
  if (trigger.fact.group != kAnyGroup && trigger.fact.group != seen.node.group) return false;
  return !trigger.message || (seen.node.is_among(seen.is_receipt ? to : from) &&
                              seen.peer.is_among(seen.is_receipt ? from : to) &&
                              trigger.message->pattern.matches(seen.message, groups, seen.channel));
}

}  // namespace ordain
