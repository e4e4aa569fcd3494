// Ends a run that has exceeded one of its limits.
#include <algorithm>

#include "sim/base/over_budget.h"
#include "sim/base/text.h"
#include "sim/run/run.h"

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

}  // namespace

[[gnu::noinline]] void Run::check_messages() {
  if (phase_ == Phase::ended || world_.most_waiting() <= limits_.messages) return;
  const MessageCounts& all = world_.messages();
  if (all.sent + all.duplicated <= all.delivered + all.dropped + limits_.messages) return;
  result_.set_undecided(
      {UndecidedKind::message_limit,
       "the run was given up: a message storm put more than " + std::to_string(limits_.messages) +
           " messages in flight (/limits/messages): " + frequent_messages(world_)});
  end();
}

[[gnu::noinline]] void Run::give_up(bool overflows) {
  if (overflows) {
    result_.set_undecided({UndecidedKind::waiting_limit, too_much_waits(world_, limits_.waiting)});
  } else {
    result_.set_undecided(
        {UndecidedKind::event_limit, "the run was given up at its limit of events"});
  }
  end();
}

[[gnu::noinline]] void Run::check_faults() {
  if (phase_ == Phase::ended || world_.struck().size() <= limits_.faults) return;
  result_.set_undecided({UndecidedKind::fault_limit,
                         "the run was given up: more than " + std::to_string(limits_.faults) +
                             " faults were injected (/limits/faults); a fault may trigger itself"});
  end();
}

[[gnu::noinline]] void Run::abandon(const std::bad_alloc& error) {
  const bool has_limit = dynamic_cast<const OverBudget*>(&error) != nullptr;
  result_.set_undecided({has_limit ? UndecidedKind::size_limit : UndecidedKind::out_of_memory,
                         "the run was given up: " + reason_of(error)});
  abandoned_ = true;
  end();
}

}  // namespace ordain
