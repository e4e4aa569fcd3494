#include "sim/check/order/sequential_search.h"

#include <algorithm>

#include "sim/base/lookup_table.h"
#include "sim/base/rng.h"
#include "sim/check/lin/compile.h"
#include "sim/check/order/sequential_clients.h"

namespace ordain::check::order {
namespace {

constexpr uint32_t kNoValue = lin::kIllegal;
// An estimate, so that the verdict does not depend on how a version of Boost grows its tables.
constexpr uint64_t kBytesPerConfiguration = 72;

struct ClientStep {
  lin::Op op;
  uint32_t object = 0;
  bool is_pure = false;
  uint32_t needs = kNoValue;   // the value that a register must hold, if the step is required
  uint32_t makes = kNoValue;   // the value that it writes there
  uint32_t due = lin::kNever;  // the response of its client's first update from this step on

  bool is_required() const { return op.ret != lin::kNever; }
};

// The unplaced steps that concern one value of a register.
struct Demand {
  int32_t needs = 0;
  int32_t makes = 0;
};

struct SearchObject {
  lin::Problem problem;
  lin::StateId state = 0;
  std::vector<Demand> demands{};  // by value; empty unless it is a register
};

struct Placement {
  uint32_t client;
  lin::StateId before;
};

struct Branch {
  size_t placed;     // the length of the trail at this configuration
  size_t tried = 0;  // of its candidates
};

class SequentialSearch {
 public:
  SequentialSearch(const History& history, const lin::Options& options) : history_(history) {
    const std::vector<uint32_t> clients = clients_of(history);
    for (const lin::Object& object : lin::split(history, options.model))
      add_object(object, options, clients);
    for (std::vector<ClientStep>& steps : clients_) {
      std::sort(steps.begin(), steps.end(),
                [](const auto& a, const auto& b) { return a.op.source < b.op.source; });
      uint32_t due = lin::kNever;
      for (size_t i = steps.size(); i-- > 0;)
        due = steps[i].due = steps[i].is_pure ? due : steps[i].op.ret;
    }
    positions_.assign(clients_.size(), 0);
  }

  SequentialVerdict run(const lin::Limits& limits) {
    SequentialVerdict out;
    if (!search(true, {limits.max_steps / 2, limits.max_bytes}) && !search(false, limits)) {
      out.spent = spent_;
      out.holds = spent_ == lin::Spent::Nothing ? Holds::No : Holds::Unknown;
      if (out.holds == Holds::No) out.findings.push_back(refutation());
    }
    out.steps = steps_;
    return out;
  }

 private:
  void add_object(const lin::Object& object, const lin::Options& options,
                  const std::vector<uint32_t>& clients) {
    const Value initial = lin::initial_value(history_, options, object.operations);
    SearchObject& added = objects_.emplace_back(SearchObject{
        lin::compile(history_, object, options.model, initial, options.negative_balances)});
    lin::Machine& machine = *added.problem.machine;
    added.state = machine.initial();
    machine_bytes_ += machine.bytes();
    auto* const as_register = dynamic_cast<lin::RegisterMachine*>(&machine);
    // The ids are dense: the initial value, at most one for each operation, and the unread value.
    if (as_register != nullptr) added.demands.resize(object.operations.size() + 2);
    for (const lin::Op& op : added.problem.ops) {
      ClientStep step{op, static_cast<uint32_t>(objects_.size() - 1),
                      machine.effect(op.cls) == lin::Effect::Pure};
      if (as_register != nullptr) {
        using Kind = lin::RegisterMachine::Kind;
        const auto [kind, a, b] = as_register->classes()[op.cls];
        if (step.is_required() && (kind == Kind::Read || kind == Kind::Cas)) step.needs = a;
        if (!step.is_pure) step.makes = kind == Kind::Write ? a : b;
      }
      count_unplaced(step, 1);
      required_ += step.is_required() ? 1 : 0;
      if (clients_.size() <= clients[op.source]) clients_.resize(clients[op.source] + 1);
      clients_[clients[op.source]].push_back(step);
    }
  }

  void count_unplaced(const ClientStep& step, int32_t change) {
    std::vector<Demand>& demands = objects_[step.object].demands;
    if (step.needs != kNoValue) demands[step.needs].needs += change;
    if (step.makes != kNoValue) demands[step.makes].makes += change;
    if (step.is_required()) unplaced_ += change;
  }

  const ClientStep* next_of(uint32_t client) const {
    const std::vector<ClientStep>& steps = clients_[client];
    return positions_[client] < steps.size() ? &steps[positions_[client]] : nullptr;
  }

  // Sets a client's position or an object's state. The hash is that of all changes since the start.
  void set(uint32_t& field, size_t slot, uint32_t value) {
    for (const uint32_t each : {field, value}) {
      const uint64_t pair = uint64_t{slot} << 32 | each;
      hash_.first ^= mix64(pair + 0x9E3779B97F4A7C15ULL);
      hash_.second ^= mix64(mix64(~pair));
    }
    field = value;
  }

  // Returns false, and changes nothing, if the client's next step is impossible or useless here.
  bool place(uint32_t client) {
    const ClientStep& step = *next_of(client);
    SearchObject& object = objects_[step.object];
    const lin::StateId before = object.state;
    lin::Machine& machine = *object.problem.machine;
    machine_bytes_ -= machine.bytes();
    const lin::StateId after = machine.step(before, step.op.cls);
    machine_bytes_ += machine.bytes();
    if (after == lin::kIllegal || (after == before && !step.is_required())) return false;
    if (after != before && !object.demands.empty()) {
      const Demand& lost = object.demands[before];
      if (lost.makes == 0 && lost.needs > (step.needs == before ? 1 : 0)) return false;
    }
    count_unplaced(step, -1);
    trail_.push_back({client, before});
    set(positions_[client], client, positions_[client] + 1);
    set(object.state, clients_.size() + step.object, after);
    return true;
  }

  void undo_to(size_t placed) {
    for (; trail_.size() > placed; trail_.pop_back()) {
      const auto [client, before] = trail_.back();
      set(positions_[client], client, positions_[client] - 1);
      const ClientStep& step = *next_of(client);
      set(objects_[step.object].state, clients_.size() + step.object, before);
      count_unplaced(step, 1);
    }
  }

  void place_pure_steps() {
    for (uint32_t client = 0; client < clients_.size(); ++client) {
      do ++steps_;
      while (next_of(client) != nullptr && next_of(client)->is_pure && place(client));
    }
    if (!deepest_.empty() && unplaced_ >= least_unplaced_) return;
    least_unplaced_ = unplaced_;
    deepest_ = positions_;
  }

  // Returns the earliest response of an unplaced update. No update that is invoked after it can be
  // the next in real-time order.
  uint32_t first_response() const {
    uint32_t first = lin::kNever;
    for (uint32_t client = 0; client < clients_.size(); ++client) {
      const std::vector<ClientStep>& steps = clients_[client];
      if (positions_[client] < steps.size()) first = std::min(first, steps[positions_[client]].due);
    }
    return first;
  }

  // Places the next untried update. They are tried in the order of their responses, because real
  // time is a good guess, and so the indeterminate ones come last.
  bool place_update(Branch& branch, bool keeps_real_time) {
    const uint32_t horizon = keeps_real_time ? first_response() : lin::kNever;
    candidates_.clear();
    for (uint32_t client = 0; client < clients_.size(); ++client, ++steps_) {
      const ClientStep* step = next_of(client);
      if (step != nullptr && !step->is_pure && step->op.call <= horizon)
        candidates_.emplace_back(step->op.ret, client);
    }
    std::sort(candidates_.begin(), candidates_.end());
    while (branch.tried < candidates_.size())
      if (place(candidates_[branch.tried++].second)) return true;
    return false;
  }

  bool is_spent(const lin::Limits& limits, size_t configurations) {
    if (steps_ > limits.max_steps) spent_ = lin::Spent::Steps;
    if (machine_bytes_ + kBytesPerConfiguration * configurations > limits.max_bytes)
      spent_ = lin::Spent::Memory;
    return spent_ != lin::Spent::Nothing;
  }

  // Returns whether it has found an order. If not, spent_ tells whether it has tried all.
  bool search(bool keeps_real_time, const lin::Limits& limits) {
    LookupTable<std::pair<uint64_t, uint64_t>, bool> seen;
    spent_ = lin::Spent::Nothing;
    undo_to(0);
    place_pure_steps();
    std::vector<Branch> path{{trail_.size()}};
    while (unplaced_ > 0) {
      if (path.empty() || is_spent(limits, seen.size())) return false;
      undo_to(path.back().placed);
      if (!place_update(path.back(), keeps_real_time)) {
        path.pop_back();
        continue;
      }
      place_pure_steps();
      if (seen.find(hash_) != nullptr) continue;
      seen.add(hash_, true);
      path.push_back({trail_.size()});
    }
    return true;
  }

  Finding refutation() const {
    Finding finding = no_sequential_order(
        "The search got no further than " + std::to_string(required_ - least_unplaced_) + " of " +
        std::to_string(required_) + " operations, and none of these can come next:");
    for (size_t client = 0; client < clients_.size(); ++client) {
      const std::vector<ClientStep>& steps = clients_[client];
      if (deepest_[client] < steps.size() && steps[deepest_[client]].is_required())
        list_operation(history_, steps[deepest_[client]].op.source, finding);
    }
    return finding;
  }

  const History& history_;
  std::vector<SearchObject> objects_;
  std::vector<std::vector<ClientStep>> clients_;
  std::vector<uint32_t> positions_;  // by client
  std::vector<Placement> trail_;
  std::vector<std::pair<uint32_t, uint32_t>> candidates_;  // responses and clients
  std::pair<uint64_t, uint64_t> hash_;
  int32_t required_ = 0;
  int32_t unplaced_ = 0;  // of the required steps
  int32_t least_unplaced_ = 0;
  std::vector<uint32_t> deepest_;  // the positions at which it was least
  uint64_t steps_ = 0;
  uint64_t machine_bytes_ = 0;
  lin::Spent spent_ = lin::Spent::Nothing;
};

}  // namespace

SequentialVerdict search_sequential_order(const History& history, const lin::Options& options) {
  return SequentialSearch(history, options).run(options.limits);
}

}  // namespace ordain::check::order
