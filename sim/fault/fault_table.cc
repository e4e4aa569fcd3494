#include "sim/fault/fault_table.h"

#include <array>

namespace ordain {
namespace fault_kinds {
namespace {

using enum FaultKind;

constexpr std::string_view kNoMatch = "it selected no message";

constexpr FaultSupport kSimulated{.live = false};
constexpr FaultSupport kProtocols{.programs = false, .clusters = false, .live = false};
constexpr FaultSupport kPrograms{.protocols = false, .live = false};
constexpr FaultSupport kClusters{.protocols = false, .programs = false, .live = false};

constexpr auto kRows = std::to_array<FaultRow>({
    {.kind = crash,
     .text = faults::Crash::kText,
     .needs = {.power = true},
     .lasts = true,
     .ended_by = restart},
    {.kind = restart, .text = faults::Restart::kText, .needs = {.down = true}},
    {.kind = pause,
     .text = faults::Pause::kText,
     .needs = {.up = true, .unpaused = true},
     .lasts = true,
     .ended_by = resume},
    {.kind = resume, .text = faults::Resume::kText, .needs = {.paused = true}},
    {.kind = slow, .text = faults::Slow::kText, .lasts = true},
    {.kind = wipe, .text = faults::Wipe::kText, .needs = {.disk = true, .down = true}},
    {.kind = disk, .text = faults::Disk::kText, .needs = {.disk = true}, .lasts = true},
    {.kind = clock, .text = faults::Clock::kText, .scope = FaultScope::machines, .lasts = true},
    {.kind = partition,
     .text = faults::Partition::kText,
     .scope = FaultScope::cluster,
     .lasts = true,
     .ended_by = heal},
    {.kind = heal, .text = faults::Heal::kText, .scope = FaultScope::cluster},
    {.kind = hold,
     .text = faults::Hold::kText,
     .scope = FaultScope::links,
     .lasts = true,
     .ended_by = release},
    {.kind = release, .text = faults::Release::kText, .scope = FaultScope::cluster},
    {.kind = link, .text = faults::Link::kText, .scope = FaultScope::links, .lasts = true},
    {.kind = kill,
     .text = faults::Kill::kText,
     .needs = {.up = true},
     .lasts = true,
     .ended_by = restart},
    {.kind = drop,
     .text = {"drop", "the selected messages are lost", "the loss of ", kNoMatch},
     .scope = FaultScope::links,
     .lasts = true,
     .support = kSimulated},
    {.kind = delay,
     .text = {"delay", "the selected messages arrive later", "the delay of ", kNoMatch},
     .scope = FaultScope::links,
     .lasts = true,
     .support = kSimulated},
    {.kind = duplicate,
     .text = {"duplicate", "the selected messages arrive twice", "the duplication of ", kNoMatch},
     .scope = FaultScope::links,
     .lasts = true,
     .support = kSimulated},
    {.kind = reset,
     .text = {"reset", "a real server's TCP connection loses a segment, and is reset",
              "the connection reset at ", kNoMatch},
     .scope = FaultScope::links,
     .support = kPrograms},
    {.kind = lie,
     .text = {"lie", "a Byzantine server changes fields of the selected messages", "the lie in ",
              kNoMatch},
     .scope = FaultScope::links,
     .lasts = true,
     .support = kProtocols},
    {.kind = terminate,
     .text = {"terminate", "a real server gets SIGTERM, and is killed after a grace period",
              "the termination of "},
     .scope = FaultScope::programs,
     .lasts = true,
     .ended_by = restart,
     .support = kClusters},
    {.kind = rolling_restart,
     .text = {"rolling_restart", "real servers stop, restart and become ready, one at a time",
              "the rolling restart of "},
     .scope = FaultScope::programs,
     .support = kClusters},
    {.kind = upgrade,
     .text = {"upgrade", "a rolling restart with another version of the cluster file",
              "the upgrade of "},
     .scope = FaultScope::programs,
     .support = kClusters},
    {.kind = admin,
     .text = {"admin", "runs an admin task of the cluster file", "the admin task for "},
     .scope = FaultScope::programs,
     .support = kClusters},
    {.kind = stall,
     .text = {"stall", "one thread of a program is delayed, while the others run", "the stall of "},
     .scope = FaultScope::programs,
     .lasts = true,
     .support = kPrograms},
    {.kind = byzantine,
     .text = {"byzantine",
              "the server may equivocate, omit messages or lie, and properties ignore it",
              "the Byzantine fault of ", "the server was already Byzantine"},
     .needs = {.honest = true},
     .support = kProtocols},
});

constexpr bool has_each_kind_in_order() {
  for (size_t i = 0; i < kRows.size(); ++i) {
    if (kRows[i].kind != static_cast<FaultKind>(i)) return false;
  }
  return kRows.size() == boost::mp11::mp_size<boost::describe::describe_enumerators<FaultKind>>();
}
static_assert(has_each_kind_in_order(), "each FaultKind needs a row, at its own position");

struct KindOfStruct {
  FaultKind operator()(const faults::Crash&) const { return crash; }
  FaultKind operator()(const faults::Restart&) const { return restart; }
  FaultKind operator()(const faults::Pause&) const { return pause; }
  FaultKind operator()(const faults::Resume&) const { return resume; }
  FaultKind operator()(const faults::Slow&) const { return slow; }
  FaultKind operator()(const faults::Wipe&) const { return wipe; }
  FaultKind operator()(const faults::Disk&) const { return disk; }
  FaultKind operator()(const faults::Clock&) const { return clock; }
  FaultKind operator()(const faults::Partition&) const { return partition; }
  FaultKind operator()(const faults::Heal&) const { return heal; }
  FaultKind operator()(const faults::Hold&) const { return hold; }
  FaultKind operator()(const faults::Release&) const { return release; }
  FaultKind operator()(const faults::Link&) const { return link; }
  FaultKind operator()(const faults::Kill&) const { return kill; }
  FaultKind operator()(const MessageFault& fault) const {
    constexpr std::array kByEffect{drop, delay, duplicate, hold, reset, lie};
    return kByEffect.at(static_cast<size_t>(fault.effect));
  }
  FaultKind operator()(const faults::Maintenance& work) const {
    constexpr std::array kByWork{terminate, rolling_restart, upgrade, admin};
    return kByWork.at(static_cast<size_t>(work.kind));
  }
  FaultKind operator()(const faults::Stall&) const { return stall; }
  FaultKind operator()(const faults::Byzantine&) const { return byzantine; }
};

}  // namespace
}  // namespace fault_kinds

std::span<const FaultRow> fault_rows() { return fault_kinds::kRows; }

const FaultRow& row_of(FaultKind kind) { return fault_kinds::kRows.at(static_cast<size_t>(kind)); }

FaultKind kind_of(const Action& fault) { return visit_fault(fault, fault_kinds::KindOfStruct{}); }

const ActionText& message_fault_text(MessageEffect effect) {
  constexpr ActionText kHold = faults::Hold::kText;
  static constexpr ActionText kSelectiveHold{kHold.name, kHold.about, "the hold on ",
                                             fault_kinds::kNoMatch};
  if (effect == MessageEffect::hold) return kSelectiveHold;
  return row_of(fault_kinds::KindOfStruct{}(MessageFault{effect})).text;
}

std::string_view unmet_need(const Action& fault, const NodeCondition& node) {
  const NodeNeeds& needs = row_of(fault).needs;
  if (needs.disk && !node.has_disk) return " has no disk";
  if (needs.down && node.is_up) return " is not down; crash it first";
  if ((needs.up && !node.is_up) || (needs.power && !node.has_power)) return " is down";
  if (needs.paused && !node.is_paused) return " is not paused";
  if (needs.unpaused && node.is_paused) return " is already paused";
  if (needs.honest && node.is_faulty) return " is already Byzantine";
  const auto* clock = fault.as<faults::Clock>();
  const bool thaws = clock != nullptr && clock->change == ClockChange::thaw;
  return thaws && !node.has_frozen_clock ? "'s clock is not frozen" : "";
}

}  // namespace ordain
