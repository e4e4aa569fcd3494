#include "sim/explore/shrink/edits.h"

#include <algorithm>

#include "sim/explore/shrink/noise.h"
#include "sim/explore/shrink/rename.h"
#include "sim/explore/shrink/tree.h"

namespace ordain::shrinking {
namespace {

void ask_of_clients(Value& tree, const char* key, Value value) {
  tree = with_member(std::move(tree), "clients", key, std::move(value));
}

Duration length_of(const Value& tree) {
  return duration_of(tree.find("duration")).value_or(seconds(10));
}

}  // namespace

// What went first may have been needed for less.
void other_servers(Draft& draft) {
  auto& [tree, draws, search] = draft;
  const uint64_t servers = number_at(tree, "/nodes", 1), most = search.original().nodes;
  if (most < 3 || tree.find("groups") != nullptr) return;
  const uint64_t n = 2 + draws(most - 1);
  if (n < servers) {
    const std::vector<uint64_t> order = servers_to_keep(tree, search.trial().nodes);
    tree = with_nodes(std::move(tree), 'n', servers,
                      {order.begin(), order.begin() + static_cast<ptrdiff_t>(n)});
  }
  tree.set("nodes", count_value(n));
}

void fewer_overrides(Draft& draft) {
  auto& [tree, draws, search] = draft;
  Value* overrides = tree.find("overrides");
  if (overrides == nullptr) return;
  const uint64_t how = draws(6);
  if (how == 0) return;
  const size_t count = overrides->items.size();
  const uint64_t one_in = how == 1 ? 2 : std::max<uint64_t>(count / 2, 2);
  Value left = Value::object();
  for (size_t i = 0; how <= 2 && i < count; ++i) {
    if (draws.one_in(one_in)) left.set(overrides->keys[i].name, overrides->items[i]);
  }
  left.items.empty() ? tree.erase("overrides") : static_cast<void>(*overrides = std::move(left));
}

void fewer_faults(Draft& draft) {
  auto& [tree, draws, search] = draft;
  const uint64_t how = draws(4);
  if (how > 1) return;
  std::vector<Value> left;
  for (const Value& fault : faults_of(tree)) {
    if (how == 1 && draws.one_in(2)) left.push_back(fault);
  }
  tree = with_faults(std::move(tree), std::move(left));
}

// A cluster that has got over a fault is much like a new one: the last few faults may be all that
// it takes. They keep their distances, and that to the end.
void only_the_end(Draft& draft) {
  auto& [tree, draws, search] = draft;
  const std::vector<Value> faults = faults_of(tree);
  if (faults.empty()) return;
  constexpr uint64_t kLast = 5;
  constexpr int64_t kLead[] = {10, 100, 400, 800};
  const Value& first = faults[faults.size() - 1 - draws(std::min<uint64_t>(faults.size(), kLast))];
  const Duration from = duration_of(first.find("at")).value_or(Duration{});
  const Duration sooner = std::max(from - milliseconds(draws.of(kLead)), Duration{});
  std::vector<Value> left;
  for (Value fault : faults) {
    const std::optional<Duration> at = duration_of(fault.find("at"));
    if (at && *at < from) continue;
    if (at) fault.set("at", duration_value(*at - sooner));
    left.push_back(std::move(fault));
  }
  tree.set("duration", duration_value(std::max(length_of(tree) - sooner, milliseconds(1))));
  tree = without_member(with_faults(std::move(tree), std::move(left)), "clients", "start");
}

void less_noise(Draft& draft) {
  auto& [tree, draws, search] = draft;
  const bool all = draws.one_in(2);
  for (const std::string& kind : noise_kinds()) {
    if (all || draws.one_in(2)) tree = without_noise(tree, {kind}).value_or(tree);
  }
  for (const char* noisy : {"disk", "clocks"}) {
    if (draws.one_in(4)) tree.erase(noisy);
  }
}

void fewer_keys(Draft& draft) {
  const Value* clients = draft.tree.find("clients");
  if (clients == nullptr) return;
  const bool accounts = clients->find("accounts") != nullptr;
  if (!accounts && clients->find("keys") == nullptr && clients->find("workload") != nullptr) return;
  ask_of_clients(draft.tree, accounts ? "accounts" : "keys",
                 count_value((accounts ? 2 : 1) + draft.draws(2)));
}

}  // namespace ordain::shrinking
