#include "sim/fault/fault_table.h"

#include <algorithm>
#include <array>

#include "sim/base/assert.h"

namespace ordain {
namespace fault_kinds {
namespace {

using enum FaultKind;

constexpr std::string_view kNoMatch = "it selected no message";

constexpr FaultSupport kSimulated{.live = false};
constexpr FaultSupport kEverywhere{.workers = true};
constexpr FaultSupport kProtocols{
    .programs = false,
    .clusters = false,
    .live = false,
    .instead = R"(use "drop", "delay" or "duplicate" for a program's messages)"};
constexpr FaultSupport kClusters{.protocols = false,
                                 .programs = false,
                                 .live = false,
                                 .instead = R"(use "kill" or "crash" to stop other nodes)"};
constexpr FaultSupport only_programs(std::string_view instead) {
  return {.protocols = false, .live = false, .instead = instead};
}

constexpr auto kRows = std::to_array<FaultRow>({
    {.kind = crash,
     .text = faults::Crash::kText,
     .needs = {.power = true},
     .lasts = true,
     .ended_by = restart,
     .support = kEverywhere,
     .harm = FaultHarm::process,
     .tolerance = ToleratedWith::crashes,
     .counted = {"crash", 3},
     .needed_as = NeededFault::power_loss},
    {.kind = restart,
     .text = faults::Restart::kText,
     .needs = {.down = true},
     .support = kEverywhere,
     .harm = FaultHarm::none,
     .tolerance = ToleratedWith::always},
    {.kind = pause,
     .text = faults::Pause::kText,
     .needs = {.up = true, .unpaused = true},
     .lasts = true,
     .ended_by = resume,
     .support = kEverywhere,
     .harm = FaultHarm::speed,
     .tolerance = ToleratedWith::pauses,
     .counted = {"pause", 6},
     .needed_as = NeededFault::pause},
    {.kind = resume,
     .text = faults::Resume::kText,
     .needs = {.paused = true},
     .support = kEverywhere,
     .harm = FaultHarm::none,
     .tolerance = ToleratedWith::always},
    {.kind = slow,
     .text = faults::Slow::kText,
     .lasts = true,
     .harm = FaultHarm::speed,
     .tolerance = ToleratedWith::slow_nodes,
     .counted = {"slowdown", 10},
     .needed_as = NeededFault::slowdown},
    {.kind = wipe,
     .text = faults::Wipe::kText,
     .needs = {.disk = true, .down = true},
     .tolerance = ToleratedWith::never,
     .counted = {"disk wipe", 7},
     .needed_as = NeededFault::wiped_disk},
    {.kind = disk,
     .text = faults::Disk::kText,
     .needs = {.disk = true},
     .lasts = true,
     .tolerance = ToleratedWith::by_fields,
     .counted = {"disk degradation", 15},
     .needed_as = NeededFault::disk_fault},
    {.kind = clock,
     .text = faults::Clock::kText,
     .scope = FaultScope::machines,
     .lasts = true,
     .tolerance = ToleratedWith::by_fields,
     .counted = {"clock error", 11},
     .needed_as = NeededFault::clock_change},
    {.kind = partition,
     .text = faults::Partition::kText,
     .scope = FaultScope::cluster,
     .lasts = true,
     .ended_by = heal,
     .harm = FaultHarm::messages,
     .tolerance = ToleratedWith::partitions,
     .counted = {"partition", 5},
     .needed_as = NeededFault::partition},
    {.kind = heal,
     .text = faults::Heal::kText,
     .scope = FaultScope::cluster,
     .harm = FaultHarm::none,
     .tolerance = ToleratedWith::always},
    {.kind = hold,
     .text = faults::Hold::kText,
     .scope = FaultScope::links,
     .lasts = true,
     .ended_by = release,
     .selects = MessageEffect::hold,
     .harm = FaultHarm::messages,
     .tolerance = ToleratedWith::long_delays,
     .counted = {"network delay", 8},
     .needed_as = NeededFault::message_fault},
    {.kind = release,
     .text = faults::Release::kText,
     .scope = FaultScope::cluster,
     .harm = FaultHarm::none,
     .tolerance = ToleratedWith::always},
    {.kind = link,
     .text = faults::Link::kText,
     .scope = FaultScope::links,
     .lasts = true,
     .harm = FaultHarm::messages,
     .tolerance = ToleratedWith::by_fields,
     .counted = {"link fault", 9},
     .needed_as = NeededFault::message_fault},
    {.kind = kill,
     .text = faults::Kill::kText,
     .needs = {.up = true},
     .lasts = true,
     .ended_by = restart,
     .support = kEverywhere,
     .harm = FaultHarm::process,
     .tolerance = ToleratedWith::crashes,
     .counted = {"kill", 4},
     .needed_as = NeededFault::kill},
    {.kind = drop,
     .text = {"drop", "the selected messages are lost", "the loss of ", kNoMatch},
     .scope = FaultScope::links,
     .lasts = true,
     .support = kSimulated,
     .selects = MessageEffect::drop,
     .harm = FaultHarm::messages,
     .tolerance = ToleratedWith::loss,
     .counted = {"dropped message", 13},
     .needed_as = NeededFault::message_fault},
    {.kind = delay,
     .text = {"delay", "the selected messages arrive later", "the delay of ", kNoMatch},
     .scope = FaultScope::links,
     .lasts = true,
     .support = kSimulated,
     .selects = MessageEffect::delay,
     .harm = FaultHarm::messages,
     .tolerance = ToleratedWith::long_delays,
     .counted = {"delayed message", 14},
     .needed_as = NeededFault::message_fault},
    {.kind = duplicate,
     .text = {"duplicate", "the selected messages arrive twice", "the duplication of ", kNoMatch},
     .scope = FaultScope::links,
     .lasts = true,
     .support = kSimulated,
     .selects = MessageEffect::duplicate,
     .harm = FaultHarm::messages,
     .tolerance = ToleratedWith::duplication,
     .counted = {"duplicated message", 12},
     .needed_as = NeededFault::message_fault},
    {.kind = reset,
     .text = {"reset", "a real server's TCP connection loses a segment, and is reset",
              "the connection reset at ", kNoMatch},
     .scope = FaultScope::links,
     .support = only_programs(R"(use "drop" or "delay" with "first": 1)"),
     .selects = MessageEffect::reset,
     .harm = FaultHarm::messages,
     .tolerance = ToleratedWith::loss,
     .needed_as = NeededFault::message_fault},
    {.kind = lie,
     .text = {"lie", "a Byzantine server changes fields of the selected messages", "the lie in ",
              kNoMatch},
     .scope = FaultScope::links,
     .lasts = true,
     .support = kProtocols,
     .selects = MessageEffect::lie,
     .harm = FaultHarm::messages,
     .tolerance = ToleratedWith::always,  // if its sender is Byzantine
     .counted = {"lie", 2}},
    {.kind = terminate,
     .text = {"terminate", "a real server gets SIGTERM, and is killed after a grace period",
              "the termination of "},
     .scope = FaultScope::programs,
     .lasts = true,
     .ended_by = restart,
     .support = kClusters,
     .servers_only = true,
     .harm = FaultHarm::process,
     .tolerance = ToleratedWith::always,
     .needed_as = NeededFault::clean_restart},
    {.kind = rolling_restart,
     .text = {"rolling_restart", "real servers stop, restart and become ready, one at a time",
              "the rolling restart of "},
     .scope = FaultScope::programs,
     .support = kClusters,
     .servers_only = true,
     .harm = FaultHarm::process,
     .tolerance = ToleratedWith::always,
     .needed_as = NeededFault::clean_restart},
    {.kind = upgrade,
     .text = {"upgrade", "a rolling restart with another version of the cluster file",
              "the upgrade of "},
     .scope = FaultScope::programs,
     .support = kClusters,
     .servers_only = true,
     .harm = FaultHarm::process,
     .tolerance = ToleratedWith::always,
     .needed_as = NeededFault::upgrade},
    {.kind = admin,
     .text = {"admin", "runs an admin task of the cluster file", "the admin task for "},
     .scope = FaultScope::programs,
     .support = kClusters,
     .servers_only = true,
     .harm = FaultHarm::process,
     .tolerance = ToleratedWith::always,
     .needed_as = NeededFault::admin_task},
    {.kind = stall,
     .text = {"stall", "one thread of a program is delayed, while the others run", "the stall of "},
     .scope = FaultScope::programs,
     .lasts = true,
     .support = only_programs(R"(use "pause", or a "disk" fault with "stall")"),
     .servers_only = true,
     .harm = FaultHarm::speed,
     .tolerance = ToleratedWith::always,
     .needed_as = NeededFault::thread_stall},
    {.kind = byzantine,
     .text = {"byzantine",
              "the server may equivocate, omit messages or lie, and properties ignore it",
              "the Byzantine fault of ", "the server was already Byzantine"},
     .needs = {.honest = true},
     .support = kProtocols,
     .servers_only = true,
     .is_permanent = true,
     .tolerance = ToleratedWith::always,  // the run compares their number with the tolerance
     .counted = {"Byzantine server", 1}},
    {.kind = thread_switch,
     .text = {"switch",
              "a program's threads switch at locks, atomics and channels, in no virtual time",
              "the thread switches of ",
              "no second thread was ready at the locks that the seed chose, or the program was "
              "written during the run"},
     .scope = FaultScope::programs,
     .support = only_programs(R"(a protocol's node has no threads; use "pause")"),
     .servers_only = true,
     .harm = FaultHarm::speed,
     .tolerance = ToleratedWith::always,
     .needed_as = NeededFault::thread_switch},
});

constexpr bool has_each_kind_in_order() {
  for (size_t i = 0; i < kRows.size(); ++i) {
    if (kRows[i].kind != static_cast<FaultKind>(i)) return false;
  }
  return kRows.size() == boost::mp11::mp_size<boost::describe::describe_enumerators<FaultKind>>();
}
static_assert(has_each_kind_in_order(), "each FaultKind needs a row, at its own position");

constexpr bool can_be_named_as_need(const FaultRow& row) {
  return row.needed_as || row.is_repair() || !(row.support.programs || row.support.clusters);
}
static_assert(std::all_of(kRows.begin(), kRows.end(), can_be_named_as_need),
              "a kind that programs support needs `needed_as`");

// A struct that is missing here does not compile.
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
  FaultKind operator()(const faults::Switch&) const { return thread_switch; }
};

// The first fault of each kind is its plainest.
std::vector<Action> blanks_of_all_structs() {
  std::vector<Action> out;
  boost::mp11::mp_for_each<faults::Any>([&](const auto& blank) { out.emplace_back(blank); });
  boost::mp11::mp_for_each<boost::describe::describe_enumerators<MaintenanceKind>>(
      [&](auto work) { out.emplace_back(faults::Maintenance{work.value}); });
  for (const FaultRow& row : kRows) {
    if (!row.selects) continue;
    out.emplace_back(faults::Link{
        .settings = 0, .messages = std::make_shared<MessageFault>(MessageFault{*row.selects})});
  }
  return out;
}

}  // namespace
}  // namespace fault_kinds

std::span<const FaultRow> fault_rows() { return fault_kinds::kRows; }

const FaultRow& row_of(FaultKind kind) { return fault_kinds::kRows.at(static_cast<size_t>(kind)); }

const FaultRow* find_fault_row(std::string_view name) {
  for (const FaultRow& row : fault_rows()) {
    if (row.text.name == name) return &row;
  }
  return nullptr;
}

FaultKind kind_of(const Action& fault) { return visit_fault(fault, fault_kinds::KindOfStruct{}); }

Action blank_fault(FaultKind kind) {
  static const std::vector<Action> blanks = fault_kinds::blanks_of_all_structs();
  const auto found = std::find_if(blanks.begin(), blanks.end(),
                                  [&](const Action& blank) { return kind_of(blank) == kind; });
  SIM_ASSERT(found != blanks.end());  // its struct must be in faults::Any
  return *found;
}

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
