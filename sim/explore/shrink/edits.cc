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

void other_duration(Draft& draft) {
  auto& [tree, draws, search] = draft;
  constexpr int64_t kDurations[] = {1, 100, 300, 600, 1000, 2000};
  constexpr int64_t kLonger[] = {2, 2, 4, 8};
  const Duration until = milliseconds(draws.of(kDurations));
  if (search.trial().in_liveness) {
    tree.set("duration", duration_value(until));
  } else if (const auto duration = duration_of(tree.find("duration"))) {
    tree.set("duration", duration_value(*duration * draws.of(kLonger)));
  }
}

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

void one_fault(Draft& draft) {
  auto& [tree, draws, search] = draft;
  constexpr uint64_t kManyDrops = 2;  // one fault instead of so many is no fewer
  if (search.trial().size.faults <= faults_of(tree).size() + kManyDrops) return;
  const std::string node = "n" + std::to_string(1 + draws(number_at(tree, "/nodes", 1)));
  const Duration until = duration_of(search.best().find("duration")).value_or(seconds(1));
  const auto at = static_cast<int64_t>(draws(static_cast<uint64_t>(until.ns / ms) + 1));
  Value fault = Value::object().with("at", duration_value(Duration{at * ms}));
  if (draws.one_in(2)) {
    fault.set("partition", Value::object().with("isolate", Value::string(node)));
  } else {
    const char* stop = search.may_have("crash") ? "crash" : "kill";
    fault.set(draws.one_in(2) && search.may_have(stop) ? stop : "pause", Value::string(node));
  }
  const uint64_t lasts = draws(4);  // 0: for good
  if (lasts > 0) fault.set("for", duration_value(milliseconds(100 * static_cast<int64_t>(lasts))));
  std::vector<Value> faults = faults_of(tree);
  faults.push_back(std::move(fault));
  tree = with_faults(std::move(tree), std::move(faults));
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

void wider_delay(Draft& draft) {
  constexpr const char* kSlowest[] = {"20ms", "50ms", "100ms", "200ms"};
  Value range = Value::strings({"1ms", draft.draws.of(kSlowest)});
  draft.tree = with_member(std::move(draft.tree), "network", "delay",
                           Value::object().with("uniform", std::move(range)));
}

void calmer_clients(Draft& draft) {
  Value& tree = draft.tree;
  Draws& draws = draft.draws;
  if (tree.find("clients") == nullptr) return;
  if (draws.one_in(8)) return tree.erase("clients");
  const uint64_t asked = std::max<uint64_t>(draft.search.trial().size.operations, 1);
  if (!draws.one_in(4)) {
    const uint64_t most = std::min(asked, draws.one_in(2) ? uint64_t{4} : asked);
    ask_of_clients(tree, "operations", count_value(1 + draws(most)));
  }
  if (draws.one_in(4)) {
    ask_of_clients(tree, "count", count_value(1 + draws(number_at(tree, "/clients/count", 1))));
  }
  constexpr int64_t kThink[] = {10, 50, 100, 200, 500};
  if (draws.one_in(2))
    ask_of_clients(tree, "think", duration_value(milliseconds(draws.of(kThink))));
  constexpr const char* kUsual[] = {"outstanding", "reads", "timeout", "think"};
  if (draws.one_in(2)) tree = without_member(std::move(tree), "clients", draws.of(kUsual));
  const std::vector<Value>& faults = faults_of(tree);
  if (faults.empty() || draws.one_in(2)) return;
  const auto at = duration_of(faults[draws(faults.size())].find("at"));
  constexpr int64_t kBefore[] = {50, 20, 10, 5, 0, -10, -50, -200};
  const Duration start = milliseconds(at.value_or(Duration{}).ns / ms - draws.of(kBefore));
  // Whoever begins after the run has healed may find no time for an answer: no protocol's fault.
  if (start.ns > 0 && start < length_of(tree)) ask_of_clients(tree, "start", duration_value(start));
}

void fewer_keys(Draft& draft) {
  const Value* clients = draft.tree.find("clients");
  if (clients == nullptr) return;
  const bool accounts = clients->find("accounts") != nullptr;
  if (!accounts && clients->find("keys") == nullptr && clients->find("workload") != nullptr) return;
  ask_of_clients(draft.tree, accounts ? "accounts" : "keys",
                 count_value((accounts ? 2 : 1) + draft.draws(2)));
}

void plainer_config(Draft& draft) {
  auto& [tree, draws, search] = draft;
  Value* config = tree.find("config");
  if (config == nullptr || config->items.empty()) return;
  const size_t which = draws(config->items.size());
  Value& setting = config->items[which];
  if (is_list_of_objects(setting) && !draws.one_in(4)) {
    setting.items.resize(1 + draws(setting.items.size()));
  } else if (!is_off(setting)) {
    const std::string key = config->keys[which].name;
    tree = without_member(std::move(tree), "config", key);
  }
}

}  // namespace ordain::shrinking
