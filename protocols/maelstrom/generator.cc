#include "protocols/maelstrom/generator.h"

#include <algorithm>
#include <bit>

namespace ordain::maelstrom {
namespace {

constexpr uint64_t kMomentsPerRound = 1'000'000;
// Computing takes no virtual time, so operations would rarely overlap by chance. One in five
// therefore starts with its round, together with those of other clients.
constexpr uint64_t kMomentsAtRoundStart = kMomentsPerRound / 4;
constexpr uint64_t kRegisterValues = 5;
// A register with many indeterminate writes may hold any value, so lin-kv moves on to fresh keys.
constexpr uint64_t kOperationsPerRegister = 50;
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
    const auto first = static_cast<int64_t>(position_ / (keys * kOperationsPerRegister) * keys);
    const int64_t key = first + pick(SlotPick::key, keys);
    const int64_t function = pick(SlotPick::function, 4);
    const int64_t value = pick(SlotPick::value, kRegisterValues);
    const int64_t expected = pick(SlotPick::value, kRegisterValues);
    if (function == 0) return {"write", key, value};
    if (function == 3) return {"cas", key, Datum::vector({expected, value})};
    return {"read", key};
  }

  int64_t lane_key() {
    const uint32_t lanes = lane_count(settings_);
    const uint64_t bits = ctx_.pick(SlotPick::key, uint64_t{1} << (lanes - 1));
    const auto lane = static_cast<uint32_t>(std::countr_one(bits));
    return static_cast<int64_t>(position_ / slots_per_key(settings_, lane) * lanes + lane);
  }

  Datum transaction() {
    const char* write = settings_.workload == Workload::txn_list_append ? "append" : "w";
    const int64_t length = 1 + pick(SlotPick::length, settings_.max_txn_length);
    std::vector<Datum> parts;
    for (int64_t i = 0; i < length; ++i) {
      const bool writes = pick(SlotPick::function, 2) == 0;
      const Datum unique = number_ * settings_.max_txn_length + i + 1;
      parts.push_back(Datum::vector(
          {Datum::keyword(writes ? write : "r"), lane_key(), writes ? unique : Datum()}));
    }
    return Datum::vector(std::move(parts));
  }

  check::NamedCall log_call(bool sends) {
    const Datum key{std::to_string(lane_key())};
    if (!sends) return {"poll", key, Datum::vector({Datum::vector({Datum::keyword("poll")})})};
    return {"send", {}, Datum::vector({Datum::vector({Datum::keyword("send"), key, number_ + 1})})};
  }

  const Settings& settings_;
  int64_t number_;
  uint64_t position_;
  Ctx& ctx_;
};

}  // namespace

Duration round_start(const Settings& settings, uint64_t round) {
  const int128 since = int128{round_length(settings)} * round;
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

std::vector<Datum> kafka_keys_before(const Settings& settings, uint64_t round) {
  const uint32_t lanes = lane_count(settings);
  std::vector<Datum> out;
  for (uint32_t lane = 0; lane < lanes; ++lane) {
    const uint64_t slots = slots_per_key(settings, lane);
    for (uint64_t i = 0; i * slots < round * settings.roster.clients; ++i) {
      out.emplace_back(std::string_view(std::to_string(i * lanes + lane)));
    }
  }
  return out;
}

}  // namespace ordain::maelstrom
