#include "tools/api/replay_nearby.h"

#include <algorithm>
#include <array>

#include "sim/explore/shrink/kept_faults.h"

namespace ordain::api {
namespace {

struct ScheduleChange {
  bool has_new_seed = false;
  int64_t calls = 0;   // moves a fault that waits for a call
  int64_t millis = 0;  // moves any other fault
  bool samples_calls = false;
};

constexpr std::array<ScheduleChange, 8> kScheduleChanges{
    {{},
     {.has_new_seed = true},
     {.calls = 1, .millis = 1},
     {.has_new_seed = true, .samples_calls = true},
     {.calls = -1, .millis = -1},
     {.has_new_seed = true},
     {.calls = 2, .millis = 10},
     {.has_new_seed = true, .samples_calls = true}}};

void move_nth(Value& site, uint32_t nth, int64_t calls) {
  if (calls != 0 && nth + calls >= 1 && nth + calls <= INT32_MAX)
    site.set("nth", Value::number(nth + calls));
}

// Returns the member of the fault that changes, and its new value.
std::pair<std::string, Value> changed_member(const FaultRule& rule, const Value& text,
                                             bool is_missed, const ScheduleChange& change) {
  if (const Value* saved = text.find("crash_point");
      saved != nullptr && rule.crash_point && saved->is(Value::Kind::object)) {
    Value point = *saved;
    move_nth(point, rule.crash_point->nth.value_or(1), change.calls);
    if (is_missed) point.erase("file");
    for (const char* key : {"call", "file", "nth"}) {
      if (change.samples_calls) point.erase(key);
    }
    return {"crash_point", point};
  }
  if (const Value* target = text.at_pointer("/stall/target")) {
    const auto& stall = *rule.action.as<faults::Stall>();
    if (is_missed || change.samples_calls || stall.site.empty()) return {"stall", *target};
    Value site = *text.find("stall");
    move_nth(site, stall.nth, change.calls);
    return {"stall", site};
  }
  const Duration at = rule.trigger.at - Time{} + milliseconds(change.millis);
  if (change.millis == 0 || rule.trigger.at.ns == 0 || at.ns < 0) return {};
  return {"at", Value::string(format_duration(at))};
}

std::vector<std::string> fault_settings(const Scenario& repro, const std::vector<uint32_t>& missed,
                                        const ScheduleChange& change) {
  std::vector<std::string> out;
  for (uint32_t i = 0; i < repro.faults.size(); ++i) {
    const std::string pointer = "/faults/" + std::to_string(i);
    const Value* text = repro.tree.at_pointer(pointer);
    if (text == nullptr || repro.faults[i].trigger.times != 1) continue;
    const bool is_missed = std::find(missed.begin(), missed.end(), i) != missed.end();
    const auto [key, value] = changed_member(repro.faults[i], *text, is_missed, change);
    const Value* before = text->find(key);
    if (before == nullptr || write_value_inline(*before) == write_value_inline(value)) continue;
    out.push_back(pointer + pointer_step(key) + "=" + write_value_inline(value));
  }
  return out;
}

}  // namespace

std::vector<std::vector<std::string>> nearby_schedules(const Scenario& repro,
                                                       const std::vector<uint32_t>& missed) {
  std::vector<std::vector<std::string>> out;
  uint64_t seed = repro.seed;
  for (const ScheduleChange& change : kScheduleChanges) {
    std::vector<std::string> settings = fault_settings(repro, missed, change);
    if (change.has_new_seed) settings.push_back("/seed=" + std::to_string(++seed));
    if (settings.empty() || std::find(out.begin(), out.end(), settings) != out.end()) continue;
    out.push_back(std::move(settings));
  }
  return out;
}

std::vector<std::string> calm_schedule(const Scenario& repro) {
  const Duration longer = repro.duration + std::clamp(repro.duration, seconds(5), seconds(600));
  std::vector<std::string> out{"/duration=" + format_duration(longer)};
  Value kept = Value::array();
  for (const auto& [id, fault] : shrinking::kept_faults_of(repro.tree)) kept.items.push_back(fault);
  if (!repro.faults.empty()) out.push_back("/faults=" + write_value_inline(kept));
  if (!repro.overrides.empty()) out.emplace_back("/overrides={}");
  if (repro.tree.at_pointer("/clients/only") != nullptr) {
    Value clients = *repro.tree.find("clients");
    clients.erase("only");
    out.push_back("/clients=" + write_value_inline(clients));
  }
  return out;
}

}  // namespace ordain::api
