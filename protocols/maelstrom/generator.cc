#include "protocols/maelstrom/generator.h"

#include <algorithm>
#include <bit>

#include "sim/base/strings.h"

namespace ordain::maelstrom {
namespace {

constexpr uint64_t kMomentsPerRound = 1'000'000;
// Computing takes no virtual time, so operations would rarely overlap by chance. One in five
// therefore starts with its round, together with those of other clients.
constexpr uint64_t kMomentsAtRoundStart = kMomentsPerRound / 4;
constexpr uint64_t kRegisterValues = 5;
// A register with many indeterminate writes may hold any value, so lin-kv moves on to fresh keys.
constexpr uint64_t kOperationsPerRegister = 50;
// A busy register also hides a lost write, because the next write comes before a read. In version
// 2, each one therefore has quiet registers, which get about two unique values and then only reads.
constexpr uint64_t kQuietPerBusy = 3;
constexpr uint32_t kMostLanes = 16;

int64_t round_length(const Settings& settings) {
  return seconds(1000).ns / settings.rate_per_1000s * settings.roster.clients;
}

// Transactions and logs use one key of each lane at a time. Each lane is used half as often as the
// one before it, and takes a fresh key after about max_writes_per_key writes.
uint32_t lane_count(const Settings& settings) { return std::min(settings.keys(), kMostLanes); }

uint64_t slots_per_key(const Settings& settings, uint32_t lane) {
  const uint32_t halvings = std::min(lane + 1, lane_count(settings) - 1);
  const uint64_t longest = settings.workload == Workload::kafka ? 1 : settings.max_txn_length;
  // An operation has (1 + longest) / 2 parts on average, and half of them write.
  return std::max<uint64_t>((uint64_t{settings.max_writes_per_key} * 4 << halvings) / (1 + longest),
                            1);
}

// The registers at one position. Each generation numbers its busy ones, and then its quiet ones.
struct Registers {
  uint64_t first_busy = 0;
  uint64_t quiet = 0;  // the highest key so far
};

Registers registers_at(const Settings& settings, uint64_t position) {
  const uint64_t busy = settings.keys(), slots = busy * kOperationsPerRegister;
  const uint64_t first = position / slots * busy * (settings.is_thorough() ? 1 + kQuietPerBusy : 1);
  return {first, first + busy + position % slots * kQuietPerBusy / kOperationsPerRegister};
}

uint64_t keys_of_lane(const Settings& settings, uint32_t lane, uint64_t slots) {
  return (slots + slots_per_key(settings, lane) - 1) / slots_per_key(settings, lane);
}

// Counts the keys that the first slots may use.
uint64_t count_old_keys(const Settings& settings, uint64_t slots) {
  if (settings.workload == Workload::lin_kv) return registers_at(settings, slots - 1).quiet + 1;
  uint64_t out = 0;
  for (uint32_t lane = 0; lane < lane_count(settings); ++lane)
    out += keys_of_lane(settings, lane, slots);
  return out;
}

int64_t nth_old_key(const Settings& settings, uint64_t slots, uint64_t index) {
  if (settings.workload == Workload::lin_kv) return static_cast<int64_t>(index);
  uint32_t lane = 0;
  while (index >= keys_of_lane(settings, lane, slots))
    index -= keys_of_lane(settings, lane++, slots);
  return static_cast<int64_t>(index * lane_count(settings) + lane);
}

// Returns a key of the client's share. Each server starts elsewhere, in case time runs out.
std::optional<int64_t> key_to_reread(const Settings& settings, const ClosingStep& step,
                                     uint64_t nth) {
  const Roster& roster = settings.roster;
  const uint64_t slots = step.rounds * roster.clients, count = count_old_keys(settings, slots);
  const uint64_t server = step.client % roster.servers;
  const uint64_t sharers = (roster.clients - server + roster.servers - 1) / roster.servers;
  const uint64_t index = nth * sharers + step.client / roster.servers;
  if (index >= count) return std::nullopt;
  return nth_old_key(settings, slots, (index + count * server / roster.servers) % count);
}

Datum micro_operation(const char* f, const Datum& key, const Datum& value = {}) {
  return Datum::vector({Datum::keyword(f), key, value});
}

const char* write_name(const Settings& settings) {
  return settings.workload == Workload::txn_list_append ? "append" : "w";
}

// The cas leaves the value as it is, so it can be retried after an indeterminate attempt.
std::optional<check::NamedCall> closing_register_call(const Settings& settings,
                                                      const ClosingStep& step) {
  const auto fresh = static_cast<int64_t>(
      count_old_keys(settings, step.rounds * settings.roster.clients) + step.client);
  const int64_t value = 1;
  if (step.done == 0) return check::NamedCall{"write", fresh, value};
  if (step.done == 1) return check::NamedCall{"cas", fresh, Datum::vector({value, value})};
  const std::optional<int64_t> key =
      step.done == 2 ? fresh : key_to_reread(settings, step, step.done - 3);
  if (!key) return std::nullopt;
  return check::NamedCall{"read", *key};
}

int64_t closing_value(const Settings& settings, const ClosingStep& step) {
  const uint64_t slot = (step.rounds + step.failures) * settings.roster.clients + step.client;
  return static_cast<int64_t>(slot * settings.max_txn_length + 1);
}

std::optional<check::NamedCall> closing_lane_call(const Settings& settings,
                                                  const ClosingStep& step) {
  const uint64_t slots = step.rounds * settings.roster.clients;
  const uint64_t length = settings.max_txn_length;
  const auto fresh =
      static_cast<int64_t>(keys_of_lane(settings, 0, slots) * lane_count(settings) + step.client);
  const int64_t unique = closing_value(settings, step);
  if (settings.workload == Workload::kafka) {
    const Datum key{std::to_string(fresh)};
    return check::NamedCall{"send", {}, Datum::vector({micro_operation("send", key, unique)})};
  }
  std::vector<Datum> parts;
  if (step.done == 0) parts.push_back(micro_operation(write_name(settings), fresh, unique));
  for (uint64_t i = 0; step.done > 0 && i < length; ++i) {
    const std::optional<int64_t> key = key_to_reread(settings, step, (step.done - 1) * length + i);
    if (key) parts.push_back(micro_operation("r", *key));
  }
  if (parts.empty()) return std::nullopt;
  return check::NamedCall{"txn", {}, Datum::vector(std::move(parts))};
}

class SlotDrawer {
 public:
  // `number` is unique to the slot. `position` is its time, counted in slots.
  SlotDrawer(const Settings& settings, uint64_t number, uint64_t position, Ctx& ctx)
      : settings_(settings),
        number_(static_cast<int64_t>(number)),
        position_(position),
        ctx_(ctx) {}

  check::NamedCall draw() {
    const Workload workload = settings_.workload;
    if (workload == Workload::unique_ids) return {"generate"};
    if (workload == Workload::echo) {
      return {"echo",
              {},
              std::string_view("Please echo " + std::to_string(pick(SlotPick::value, 128)))};
    }
    if (workload == Workload::lin_kv) return register_call();
    if (is_transactional(workload)) return {"txn", {}, transaction()};
    const bool writes = pick(SlotPick::function, 2) == 0;
    if (workload == Workload::kafka) return log_call(writes);
    if (!writes) return {"read"};
    if (is_set(workload)) return {workload == Workload::g_set ? "add" : "broadcast", {}, number_};
    const int64_t least = workload == Workload::pn_counter ? -5 : 0;
    const auto drawn = ctx_.pick(SlotPick::value, static_cast<uint64_t>(5 - least));
    return {"add", {}, 4 - static_cast<int64_t>(drawn)};
  }

 private:
  int64_t pick(SlotPick name, uint64_t bound) {
    return static_cast<int64_t>(ctx_.pick(name, bound));
  }

  check::NamedCall register_call() {
    const uint64_t keys = settings_.keys();
    const Registers registers = registers_at(settings_, position_);
    const int64_t key = static_cast<int64_t>(registers.first_busy) + pick(SlotPick::key, keys);
    const int64_t function = pick(SlotPick::function, 4);
    const int64_t value = pick(SlotPick::value, kRegisterValues);
    const int64_t expected = pick(SlotPick::value, kRegisterValues);
    if (settings_.test_and_set) return test_and_set_call(key);
    if (settings_.is_thorough()) {
      const auto quiet = static_cast<int64_t>(registers.quiet);
      const int64_t use = pick(SlotPick::reuse, 8);
      const int64_t age = pick(SlotPick::reuse, use == 6 ? 2 : registers.quiet + 1);
      if (use == 5) return {"write", quiet, number_ + int64_t{kRegisterValues}};
      if (use > 5) return {"read", quiet - age};
    }
    if (function == 0) return {"write", key, value};
    if (function == 3) return {"cas", key, Datum::vector({expected, value})};
    return {"read", key};
  }

  // A write that is executed twice lets two cas succeed. A cas that fails and is then executed
  // again leaves a value that no other operation explains.
  check::NamedCall test_and_set_call(int64_t key) {
    const int64_t function = pick(SlotPick::function, 3), unset = 0;
    if (function == 0) return {"write", key, unset};
    if (function == 1) return {"read", key};
    return {"cas", key, Datum::vector({unset, number_ + 1})};
  }

  int64_t lane_key() {
    const uint32_t lanes = lane_count(settings_);
    const uint64_t bits = ctx_.pick(SlotPick::key, uint64_t{1} << (lanes - 1));
    const auto lane = static_cast<uint32_t>(std::countr_one(bits));
    return static_cast<int64_t>(position_ / slots_per_key(settings_, lane) * lanes + lane);
  }

  // One read in eight returns to any key so far.
  int64_t key_to_read() {
    const int64_t current = lane_key();
    if (!settings_.is_thorough() || pick(SlotPick::reuse, 8) < 7) return current;
    const uint64_t slots = position_ + 1;
    return nth_old_key(settings_, slots,
                       ctx_.pick(SlotPick::reuse, count_old_keys(settings_, slots)));
  }

  Datum transaction() {
    const int64_t length = 1 + pick(SlotPick::length, settings_.max_txn_length);
    std::vector<Datum> parts;
    for (int64_t i = 0; i < length; ++i) {
      const bool writes = pick(SlotPick::function, 2) == 0;
      const Datum unique = number_ * settings_.max_txn_length + i + 1;
      parts.push_back(writes ? micro_operation(write_name(settings_), lane_key(), unique)
                             : micro_operation("r", key_to_read()));
    }
    return Datum::vector(std::move(parts));
  }

  check::NamedCall log_call(bool sends) {
    const Datum key{std::to_string(sends ? lane_key() : key_to_read())};
    if (!sends) return {"poll", key, Datum::vector({Datum::vector({Datum::keyword("poll")})})};
    return {"send", {}, Datum::vector({micro_operation("send", key, number_ + 1)})};
  }

  const Settings& settings_;
  int64_t number_;
  uint64_t position_;
  Ctx& ctx_;
};

}  // namespace

Duration round_start(const Settings& settings, uint64_t round) {
  const int128 since = settings.rate_per_1000s == 0 ? 0 : int128{round_length(settings)} * round;
  constexpr Duration kTimeToInitialize = milliseconds(50);
  return kTimeToInitialize + settings.start +
         Duration{static_cast<int64_t>(std::min<int128>(since, kForever.ns))};
}

std::optional<Slot> draw_slot(const Settings& settings, uint64_t round, Ctx& ctx) {
  const uint64_t first = round * settings.roster.clients;
  const uint64_t number = first + ctx.self().value - settings.roster.servers;
  if (settings.rate_per_1000s == 0 || number >= settings.operations) return std::nullopt;
  const uint64_t drawn = ctx.pick(SlotPick::time, kMomentsAtRoundStart + kMomentsPerRound);
  const uint64_t moment = std::max(drawn, kMomentsAtRoundStart) - kMomentsAtRoundStart;
  const Duration offset{
      static_cast<int64_t>(int128{round_length(settings)} * moment / kMomentsPerRound)};
  const uint64_t position = first + settings.roster.clients * moment / kMomentsPerRound;
  return Slot{round_start(settings, round) + offset,
              SlotDrawer(settings, number, position, ctx).draw()};
}

uint64_t rounds_begun(const Settings& settings, Duration now) {
  if (settings.rate_per_1000s == 0 || now < round_start(settings, 0)) return 0;
  const uint64_t clients = settings.roster.clients;
  const int64_t over = (now - round_start(settings, 0)).ns / round_length(settings);
  return std::min(static_cast<uint64_t>(over) + 1, (settings.operations + clients - 1) / clients);
}

std::optional<check::NamedCall> closing_call(const Settings& settings, const ClosingStep& step) {
  const Workload workload = settings.workload;
  if (step.rounds == 0) return std::nullopt;
  if (workload == Workload::lin_kv) return closing_register_call(settings, step);
  if (is_transactional(workload)) return closing_lane_call(settings, step);
  if (step.done > 0) return std::nullopt;
  if (workload == Workload::kafka) return closing_lane_call(settings, step);
  if (workload == Workload::echo) return check::NamedCall{"echo", {}, "Please echo again"};
  if (workload == Workload::unique_ids) return check::NamedCall{"generate"};
  return std::nullopt;
}

// A read is enough only where it must be up to date. Key 0 is the busiest of the first keys.
std::optional<check::NamedCall> closing_probe(const Settings& settings, ClosingStep step) {
  const Workload workload = settings.workload;
  if (step.rounds == 0) return std::nullopt;
  const int64_t key = 0, unique = closing_value(settings, step);
  if (workload == Workload::kafka)
    return check::NamedCall{"send", {}, Datum::vector({micro_operation("send", "0", unique)})};
  if (workload == Workload::txn_list_append && settings.max_txn_length > 1 &&
      !is_listed("strict-serializable", settings.consistency_models)) {
    return check::NamedCall{
        "txn",
        {},
        Datum::vector({micro_operation("append", key, unique), micro_operation("r", key)})};
  }
  step.done = workload == Workload::lin_kv ? 2 : is_transactional(workload) ? 1 : 0;
  return closing_call(settings, step);
}

std::vector<Datum> kafka_keys_before(const Settings& settings, uint64_t round) {
  const uint64_t slots = round * settings.roster.clients, count = count_old_keys(settings, slots);
  std::vector<Datum> out;
  out.reserve(count);
  for (uint64_t i = 0; i < count; ++i) {
    out.emplace_back(std::string_view(std::to_string(nth_old_key(settings, slots, i))));
  }
  return out;
}

}  // namespace ordain::maelstrom
