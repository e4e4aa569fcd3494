// Sequential and causal consistency and the session guarantees against their definitions, by trying
// every order of small random histories. The oracles work on the generator's own records, and share
// no code with the checkers.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <utility>

#include "sim/base/rng.h"
#include "sim/check/order/causal.h"
#include "sim/check/order/sequential_registers.h"
#include "sim/check/order/sequential_search.h"
#include "sim/check/order/session.h"
#include "tests/support/samples.h"

namespace ordain::check::order {
namespace {

constexpr int kKeys = 2, kClients = 3;
constexpr int kAbsent = -1;  // 0 is the initial value

// A read, a write, or a cas, which is both. A refused cas did not find the value `read`.
struct Act {
  int client = 0;
  int key = 0;
  int read = kAbsent;
  int written = kAbsent;
  bool is_refused = false;
  Outcome outcome = Outcome::Ok;
  uint32_t invoke = 0;
  uint32_t complete = Operation::kNever;
};
using Acts = std::vector<Act>;
using Registers = std::array<int, kKeys>;

struct Kinds {
  bool repeats_values = false;
  bool is_counter = false;  // a write adds its value
  bool is_unruly = false;   // clients do not wait, and continue after an indeterminate operation
};

class ActGenerator {
 public:
  ActGenerator(uint64_t seed, Kinds kinds) : key_(derive_key(seed, 3)), kinds_(kinds) {}

  Acts run(int count) {
    Acts acts;
    std::array<int, kClients> names{0, 1, 2};
    std::array<size_t, kClients> open{};  // an index plus 1
    uint32_t position = 0;
    const auto complete = [&](size_t& index) {
      if (index != 0 && acts[index - 1].outcome != Outcome::Indeterminate)
        acts[index - 1].complete = position++;
      index = 0;
    };
    std::vector<size_t> late;
    for (int number = 1; number <= count; ++number) {
      const auto client = static_cast<size_t>(pick(kClients));
      if (kinds_.is_unruly && pick(2) == 0) late.push_back(std::exchange(open[client], 0));
      complete(open[client]);
      Act& act = acts.emplace_back(next(number));
      act.client = names[client];
      act.invoke = position++;
      open[client] = acts.size();
      if (act.outcome == Outcome::Indeterminate && !kinds_.is_unruly) names[client] += kClients;
      complete(open[static_cast<size_t>(pick(kClients))]);
    }
    for (size_t& index : open) complete(index);
    for (size_t& index : late) complete(index);
    return acts;
  }

 private:
  int pick(size_t bound) { return static_cast<int>(below(draw(key_, ordinal_++), bound)); }

  Act next(int number) {
    Act act;
    act.key = pick(kKeys);
    std::vector<int>& versions = versions_[static_cast<size_t>(act.key)];
    const int kind = pick(kinds_.is_counter ? 8 : 9);
    if (kind >= 4) {
      act.read =
          pick(3) == 0 ? versions[static_cast<size_t>(pick(versions.size()))] : versions.back();
      if (pick(80) == 0) act.read = number + pick(3);  // a later value, or none
    }
    if (kind < 4 || kind == 8) act.written = kinds_.repeats_values ? 1 + pick(2) : number;
    act.is_refused = kind == 8 && kinds_.repeats_values && pick(3) == 0;
    if (pick(8) == 0) act.outcome = pick(4) == 0 ? Outcome::Failed : Outcome::Indeterminate;
    if (act.written != kAbsent && !act.is_refused && (act.outcome == Outcome::Ok || pick(2) == 0))
      versions.push_back(act.written + (kinds_.is_counter ? versions.back() : 0));
    return act;
  }

  uint64_t key_;
  Kinds kinds_;
  uint64_t ordinal_ = 0;
  std::array<std::vector<int>, kKeys> versions_{{{0}, {0}}};
};

History history_of_acts(const Acts& acts, bool is_counter) {
  History history;
  history.initial = 0;
  for (const Act& act : acts) {
    Operation& op = history.operations.emplace_back();
    op.process = act.client;
    op.key = act.key;
    op.outcome = act.outcome;
    op.invoke = act.invoke;
    op.complete = act.complete;
    if (act.written == kAbsent) {
      op.f = "read";
      if (act.outcome == Outcome::Ok) op.result = act.read;
    } else if (act.read == kAbsent) {
      op.f = is_counter ? "add" : "write";
      op.argument = act.written;
    } else {
      op.f = "cas";
      op.argument = Value::vector({act.read, act.written});
      if (act.outcome == Outcome::Ok) op.result = Value::boolean(!act.is_refused);
    }
    history.events += act.complete == Operation::kNever ? 1 : 2;
  }
  return history;
}

// Whether the client ran `later` after `earlier`, with no indeterminate operation from there on.
bool follows_in_program(const Acts& acts, size_t earlier, size_t later) {
  for (size_t i = earlier; i < later; ++i)
    if (acts[i].client == acts[later].client && acts[i].outcome == Outcome::Indeterminate)
      return false;
  return earlier < later && acts[earlier].client == acts[later].client;
}

bool has_sequential_order(const Acts& acts, bool is_counter, uint32_t placed, Registers state) {
  const auto is_due = [&](size_t i) {
    return (placed >> i & 1) == 0 && acts[i].outcome == Outcome::Ok;
  };
  bool is_done = true;
  for (size_t i = 0; i < acts.size(); ++i) {
    is_done = is_done && !is_due(i);
    const Act& act = acts[i];
    bool may_go = (placed >> i & 1) == 0 && act.outcome != Outcome::Failed;
    for (size_t j = 0; j < i && may_go; ++j) may_go = !is_due(j) || !follows_in_program(acts, j, i);
    Registers after = state;
    int& value = after[static_cast<size_t>(act.key)];
    const bool is_refused = act.is_refused && act.outcome == Outcome::Ok;
    if (!may_go || (act.read != kAbsent && (value == act.read) == is_refused)) continue;
    if (act.written != kAbsent && !is_refused) value = act.written + (is_counter ? value : 0);
    if (has_sequential_order(acts, is_counter, placed | 1U << i, after)) return true;
  }
  return is_done;
}

void compare_sequential(Kinds kinds) {
  const uint32_t runs = test::sample(1000, 10'000);
  uint32_t refuted = 0, only_sequential = 0;
  lin::Options options;
  options.model = kinds.is_counter ? Model::Counter : Model::Register;
  for (uint32_t seed = 0; seed < runs; ++seed) {
    const Acts acts = ActGenerator(seed, kinds).run(6 + static_cast<int>(seed % 4));
    const History history = history_of_acts(acts, kinds.is_counter);
    const Holds expected =
        has_sequential_order(acts, kinds.is_counter, 0, {}) ? Holds::Yes : Holds::No;
    const Verdict verdict = check_sequential(history, options);
    ASSERT_EQ(verdict.holds, expected) << "seed " << seed;
    ASSERT_EQ(verdict.findings.empty(), expected == Holds::Yes) << "seed " << seed;
    ASSERT_EQ(search_sequential_order(history, options).holds, expected) << "seed " << seed;
    const Holds by_solver = order_registers(history, options).holds;
    ASSERT_TRUE(by_solver == expected || (by_solver == Holds::Unknown && kinds.repeats_values))
        << "seed " << seed;
    const bool is_linearizable = lin::check(history, options).verdict == lin::Verdict::Linearizable;
    refuted += expected == Holds::No ? 1 : 0;
    only_sequential += expected == Holds::Yes && !is_linearizable ? 1 : 0;
  }
  EXPECT_GT(refuted, runs / 10);
  EXPECT_LT(refuted, runs * 9 / 10);
  EXPECT_GT(only_sequential, runs / 50);
}

TEST(SequentialOracle, AgreesOnUniqueValues) { compare_sequential({}); }
TEST(SequentialOracle, AgreesOnRepeatedValues) { compare_sequential({.repeats_values = true}); }
TEST(SequentialOracle, AgreesWhereRealTimeDoesNotOrderAClient) {
  compare_sequential({.is_unruly = true});
}
TEST(SequentialOracle, AgreesOnCounters) {
  compare_sequential({.repeats_values = true, .is_counter = true});
}

// A read or a write of one version. A cas is two of them.
struct Touch {
  int client;
  int key;
  int value;
  bool writes;
};

std::vector<Touch> touches_of(const Acts& acts) {
  std::vector<Touch> out;
  for (const Act& act : acts) {
    if (act.read != kAbsent && act.outcome == Outcome::Ok)
      out.push_back({act.client, act.key, act.read, false});
    if (act.written != kAbsent && act.outcome != Outcome::Failed)
      out.push_back({act.client, act.key, act.written, true});
  }
  return out;
}

// Whether the client of touch `b` has read, before it, a write that followed `a` in a's session.
bool has_seen_successor(const std::vector<Touch>& all, size_t a, size_t b) {
  for (size_t write = a + 1; write < all.size(); ++write) {
    if (!all[write].writes || all[write].client != all[a].client) continue;
    for (size_t read = 0; read < b; ++read) {
      if (!all[read].writes && all[read].client == all[b].client &&
          all[read].key == all[write].key && all[read].value == all[write].value)
        return true;
    }
  }
  return false;
}

// Whether the guarantee forbids that the version of `b` is older than that of `a`.
bool binds(Guarantee guarantee, const std::vector<Touch>& all, size_t a, size_t b) {
  if (guarantee == Guarantee::AllTogether) {
    return std::any_of(std::begin(kGuarantees), std::end(kGuarantees),
                       [&](Guarantee each) { return each != guarantee && binds(each, all, a, b); });
  }
  const bool in_session = a < b && all[a].client == all[b].client;
  if (guarantee == Guarantee::MonotonicReads) return in_session && !all[a].writes && !all[b].writes;
  if (guarantee == Guarantee::ReadYourWrites) return in_session && all[a].writes;
  if (all[a].writes != (guarantee == Guarantee::MonotonicWrites)) return false;
  return all[b].writes ? in_session : has_seen_successor(all, a, b);
}

bool has_version_order(Guarantee guarantee, const std::vector<Touch>& all, int key) {
  std::vector<int> versions{0};
  std::vector<std::pair<Touch, Touch>> bound;
  for (size_t a = 0; a < all.size(); ++a) {
    if (all[a].key != key) continue;
    if (all[a].writes) versions.push_back(all[a].value);
    for (size_t b = 0; b < all.size(); ++b)
      if (all[b].key == key && binds(guarantee, all, a, b)) bound.emplace_back(all[a], all[b]);
  }
  const auto age = [&](const Touch& touch) {
    return std::find(versions.begin(), versions.end(), touch.value);
  };
  for (const Touch& touch : all)
    if (touch.key == key && age(touch) == versions.end()) return false;
  const auto is_kept = [&](const std::pair<Touch, Touch>& pair) {
    const auto& [a, b] = pair;
    return b.writes ? age(a) < age(b) : age(a) <= age(b);
  };
  while (!std::all_of(bound.begin(), bound.end(), is_kept))
    if (!std::next_permutation(versions.begin() + 1, versions.end())) return false;
  return true;
}

TEST(SessionOracle, AgreesOnEachGuarantee) {
  const uint32_t runs = test::sample(1000, 10'000);
  uint32_t only_together = 0;
  std::array<uint32_t, std::size(kGuarantees)>
      refuted{};  // other than by a value that was never written
  for (uint32_t seed = 0; seed < runs; ++seed) {
    const Acts acts = ActGenerator(seed, {}).run(11 + static_cast<int>(seed % 4));
    const History history = history_of_acts(acts, false);
    const std::vector<Touch> all = touches_of(acts);
    bool held_so_far = true;
    for (const Guarantee guarantee : kGuarantees) {
      const bool holds =
          has_version_order(guarantee, all, 0) && has_version_order(guarantee, all, 1);
      const Verdict verdict = check_session(history, guarantee);
      ASSERT_EQ(verdict.holds, holds ? Holds::Yes : Holds::No)
          << name_of(guarantee) << ", seed " << seed;
      if (!holds && verdict.findings.at(0).operations.size() > 1)
        ++refuted[static_cast<size_t>(guarantee)];
      if (guarantee == Guarantee::AllTogether && held_so_far && !holds) ++only_together;
      held_so_far &= holds;
    }
  }
  EXPECT_GT(only_together, 0U);
  for (const uint32_t count : refuted) {
    EXPECT_GT(count, runs / 50);
    EXPECT_LT(count, runs / 2);
  }
}

// Returns the causal order, in which a cas is one operation, as a matrix.
std::vector<std::vector<bool>> causal_order(const Acts& acts) {
  std::vector<std::vector<bool>> precedes(acts.size(), std::vector<bool>(acts.size()));
  for (size_t a = 0; a < acts.size(); ++a)
    for (size_t b = 0; b < acts.size(); ++b)
      precedes[a][b] = (a < b && acts[a].client == acts[b].client) ||
                       (a != b && acts[a].key == acts[b].key && acts[b].read != kAbsent &&
                        acts[a].written == acts[b].read);
  for (size_t via = 0; via < acts.size(); ++via)
    for (size_t a = 0; a < acts.size(); ++a)
      for (size_t b = 0; b < acts.size() && precedes[a][via]; ++b)
        if (precedes[via][b]) precedes[a][b] = true;
  return precedes;
}

// Causal order has no cycle, and each read returns a write that nothing in its past has
// overwritten.
bool is_causal(Acts acts) {
  std::erase_if(acts, [](const Act& act) { return act.outcome == Outcome::Failed; });
  for (Act& act : acts) act.read = act.outcome == Outcome::Ok ? act.read : kAbsent;
  const std::vector<std::vector<bool>> precedes = causal_order(acts);
  for (size_t r = 0; r < acts.size(); ++r) {
    if (precedes[r][r]) return false;
    if (acts[r].read == kAbsent) continue;
    size_t from = 0;
    while (from < acts.size() &&
           (acts[from].key != acts[r].key || acts[from].written != acts[r].read))
      ++from;
    if (from == acts.size() && acts[r].read != 0) return false;
    for (size_t w = 0; w < acts.size(); ++w) {
      if (acts[w].key == acts[r].key && acts[w].written != kAbsent && precedes[w][r] &&
          (acts[r].read == 0 || precedes[from][w]))
        return false;
    }
  }
  return true;
}

// Clients that only read a further key come between the others, whose clocks then span several
// blocks.
TEST(CausalOracle, AgreesAlsoAmongManyClients) {
  const uint32_t runs = test::sample(1000, 10'000);
  uint32_t refuted = 0;
  for (uint32_t seed = 0; seed < runs; ++seed) {
    const Acts acts = ActGenerator(seed, {}).run(11 + static_cast<int>(seed % 4));
    Acts crowded;
    for (const Act& act : acts) {
      crowded.push_back(act);
      while (crowded.size() % (seed % 12 + 1) != 0)
        crowded.push_back({100 + static_cast<int>(crowded.size()), kKeys, 0});
    }
    const bool holds = is_causal(acts);
    ASSERT_EQ(check_causal(history_of_acts(crowded, false)).holds, holds ? Holds::Yes : Holds::No)
        << "seed " << seed;
    refuted += holds ? 0 : 1;
  }
  EXPECT_GT(refuted, runs / 10);
  EXPECT_LT(refuted, runs * 9 / 10);
}

}  // namespace
}  // namespace ordain::check::order
