#include "sim/run/exceeded_limits.h"

#include "sim/base/over_budget.h"
#include "sim/base/text.h"
#include "sim/core/harness_failure.h"

namespace ordain {
namespace {

std::string too_much_waits(const World& world, uint64_t limit) {
  std::string out = "the run was given up: more than " + std::to_string(limit) +
                    " events wait at once (/limits/waiting)";
  const std::map<std::string_view, uint64_t> messages = world.messages_waiting();
  const auto most = std::max_element(messages.begin(), messages.end(),
                                     [](auto& a, auto& b) { return a.second < b.second; });
  if (most == messages.end()) return out;
  return out + ", " + std::to_string(most->second) + " of them messages " +
         std::string(most->first);
}

// Returns the three most frequent types of the messages in flight: "9000 Ping, 12 Pong".
std::string frequent_messages(const World& world) {
  std::multimap<uint64_t, std::string_view, std::greater<>> by_count;
  for (const auto& [name, times] : world.messages_waiting()) by_count.emplace(times, name);
  std::vector<std::string> out;
  for (const auto& [times, name] : by_count) {
    if (out.size() < 3) out.push_back(std::to_string(times) + " " + std::string(name));
  }
  return join(out, ", ");
}

uint64_t default_message_limit(uint64_t nodes) {
  constexpr uint64_t kPerLink = 2'000;
  constexpr uint64_t kLeastMessageLimit = 100'000;
  return std::max(kLeastMessageLimit, kPerLink * nodes * nodes);
}

bool has_message_storm(const World& world, uint64_t limit) {
  const MessageCounts& all = world.messages();
  return world.most_waiting() > limit &&
         all.sent + all.duplicated > all.delivered + all.dropped + limit;
}

}  // namespace

RunLimits effective_limits(const RunSpec& spec, uint64_t nodes) {
  RunLimits out = spec.limits;
  if (out.messages > 0) return out;
  // A scenario that sets its own limit on pending events expects many messages.
  const bool by_nodes = out.waiting == RunLimits{}.waiting;
  out.messages = by_nodes ? default_message_limit(nodes) : out.waiting;
  return out;
}

std::optional<Undecided> exceeded_limit(const RunLimits& limits, const World& world,
                                        uint64_t steps) {
  if (world.most_waiting() > limits.waiting)
    return Undecided{UndecidedKind::waiting_limit, too_much_waits(world, limits.waiting)};
  if (is_at_event_limit(limits, world, steps))
    return Undecided{UndecidedKind::event_limit, "the run was given up at its limit of events"};
  if (steps % kStepsPerFullCheck != 0) return std::nullopt;
  if (world.struck().size() > limits.faults) {
    return Undecided{UndecidedKind::fault_limit,
                     "the run was given up: more than " + std::to_string(limits.faults) +
                         " faults were injected (/limits/faults); a fault may trigger itself"};
  }
  if (!has_message_storm(world, limits.messages)) return std::nullopt;
  return Undecided{UndecidedKind::message_limit,
                   "the run was given up: a message storm put more than " +
                       std::to_string(limits.messages) +
                       " messages in flight (/limits/messages): " + frequent_messages(world)};
}

Undecided livelock_storm(const RunLimits& limits, const World& world) {
  const std::string messages = frequent_messages(world);
  return {UndecidedKind::message_limit,
          "the run was given up: a livelock took more than " +
              std::to_string(most_idle_steps(limits)) + " steps while the time stayed at " +
              format_seconds(world.now().ns) + " (/limits/messages)" +
              (messages.empty() ? "" : "; in flight: " + messages),
          "", "livelock"};
}

Undecided exceeded_memory(const std::bad_alloc& error) {
  const bool has_limit = dynamic_cast<const OverBudget*>(&error) != nullptr;
  const bool of_harness = dynamic_cast<const HarnessFailure::EndOfRun*>(&error) != nullptr;
  return {has_limit ? UndecidedKind::size_limit : UndecidedKind::out_of_memory,
          "the run was given up: " + reason_of(error), "",
          of_harness ? HarnessFailure::kSignature : ""};
}

}  // namespace ordain
