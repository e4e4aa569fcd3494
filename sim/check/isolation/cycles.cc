#include "sim/check/isolation/cycles.h"

#include <algorithm>
#include <optional>

#include "sim/check/isolation/cycle_search.h"
#include "sim/check/isolation/cyclic_part.h"
#include "sim/check/isolation/pivot_search.h"

namespace ordain::check::isolation {
namespace {

constexpr uint32_t kMostOfAClass = 8;
// A search from every anchor of a component may take so many steps for each of its nodes. Beyond
// that, PivotSearch is cheaper.
constexpr uint64_t kStepsPerNode = 64, kStepsAtLeast = 10'000;

struct Projection {
  EdgeMask mask = 0;
  Shape shape = Shape::Whole;
};

// The edges whose cycles refute a level.
Projection projection_of(Level level) {
  if (level == Level::ReadUncommitted) return {kWW, Shape::Whole};
  if (level == Level::ReadCommitted) return {kCommittedData, Shape::Whole};
  return {static_cast<EdgeMask>(kData | order_mask(order_of(level))),
          is_snapshot(level) ? Shape::Split : Shape::Whole};
}

class Search {
 public:
  Search(const CyclicPart& part, uint64_t budget, CycleReport& report)
      : part_(part), budget_(budget), report_(report), search_(part) {}

  void run(Order order);

 private:
  void find_class(Anomaly kind, EdgeMask within, const CycleShape& shape);
  ShortestCycle shortest_in(const std::vector<uint32_t>& members, EdgeMask within,
                            const CycleShape& shape, uint64_t& steps);
  std::vector<uint32_t> anchors(const std::vector<uint32_t>& members,
                                const CycleShape& shape) const;
  void keep(Anomaly kind, const std::vector<CyclicPart::Step>& steps, bool shortest);
  bool has(Anomaly kind) const;
  void ensure_witness(Order order);

  const CyclicPart& part_;
  uint64_t budget_;
  CycleReport& report_;
  CycleSearch search_;
  std::optional<PivotSearch> pivots_;  // built when first needed
  std::vector<uint32_t> components_;
};

bool Search::has(Anomaly kind) const {
  return std::any_of(report_.cycles.begin(), report_.cycles.end(),
                     [&](const Cycle& c) { return c.kind == kind; });
}

// A class is looked for with session or real-time edges only if data alone shows none.
void Search::run(Order order) {
  const EdgeMask extra = order_mask(order);
  const auto mask = [&](EdgeMask kinds) { return static_cast<EdgeMask>(kinds | extra); };
  const EdgeMask ww = mask(kWW);
  const EdgeMask committed = mask(kCommittedData);
  const EdgeMask both = mask(kCommittedData | kWWIfSnapshot);
  const EdgeMask all = mask(kData);
  if (!has(Anomaly::G0)) find_class(Anomaly::G0, ww, {kWW, ww, ww, true});
  if (!has(Anomaly::G1c)) {
    find_class(Anomaly::G1c, committed, {kWR | kWWIfCommitted, committed, committed, true});
  }
  if (!has(Anomaly::NoSnapshotOrder)) {
    find_class(Anomaly::NoSnapshotOrder, both, {kWWIfSnapshot, both, both, true});
  }
  if (!has(Anomaly::GSingle) && !part_.any_cycle(all, Shape::Split).empty()) {
    find_class(Anomaly::GSingle, all, {kRW, both, both, true});
    // With a G-single at hand, the walk without adjacent rw edges could be that cycle taken twice.
    if (!has(Anomaly::GSingle) && !has(Anomaly::GNonadjacent)) {
      find_class(Anomaly::GNonadjacent, all, {kRW, all, both, false});
    }
  }
  if (!has(Anomaly::G2Item)) find_class(Anomaly::G2Item, all, {kRW, all, kRW, true});
  ensure_witness(order);
}

std::vector<uint32_t> Search::anchors(const std::vector<uint32_t>& members,
                                      const CycleShape& shape) const {
  std::vector<uint32_t> found;
  for (const uint32_t u : members) {
    if (!part_.is_transaction(u)) continue;
    const bool leaves = std::any_of(part_.begin(u), part_.end(u), [&](const CyclicPart::Out& e) {
      return components_[e.to] == components_[u] && part_.counts(u, e.kind, shape.first);
    });
    if (leaves) found.push_back(u);
  }
  return found;
}

void Search::find_class(Anomaly kind, EdgeMask within, const CycleShape& shape) {
  uint32_t count = 0;
  components_ = part_.components(within, count);
  std::vector<std::vector<uint32_t>> members(count);
  for (uint32_t u = 0; u < part_.size(); ++u) {
    if (components_[u] != kNone) members[components_[u]].push_back(u);
  }
  uint64_t steps = 0;
  uint32_t kept = 0;
  for (uint32_t c = 0; c < count && kept < kMostOfAClass && steps < budget_; ++c) {
    const ShortestCycle best = shortest_in(members[c], within, shape, steps);
    if (best.steps.empty()) continue;
    keep(kind, best.steps, best.certain);
    ++kept;
  }
  report_.steps += steps;
}

ShortestCycle Search::shortest_in(const std::vector<uint32_t>& members, EdgeMask within,
                                  const CycleShape& shape, uint64_t& steps) {
  ShortestCycle best;
  const uint64_t enough = std::min(budget_, steps + kStepsAtLeast + kStepsPerNode * members.size());
  for (const uint32_t anchor : anchors(members, shape)) {
    if (steps >= enough) {
      if (!pivots_) pivots_.emplace(part_, search_);
      pivots_->improve(members, within, shape, best, steps, budget_);
      break;
    }
    best.improve(part_, search_.find(anchor, shape, components_, best.length, steps));
    if (best.length == 2) break;
  }
  return best;
}

void Search::keep(Anomaly kind, const std::vector<CyclicPart::Step>& steps, bool shortest) {
  Cycle cycle{kind, Order::Data, {}, shortest};
  size_t start = 0;
  while (!part_.is_transaction(steps[start].local)) ++start;
  for (size_t i = 0; i < steps.size(); ++i) {
    const CyclicPart::Step& step = steps[(start + i) % steps.size()];
    if (!part_.is_transaction(step.local)) continue;
    cycle.steps.push_back({part_.node(step.local), step.key, step.kind});
    if (step.kind == Edge::RealTime) cycle.order = Order::RealTime;
    if (step.kind == Edge::Process) cycle.order = std::max(cycle.order, Order::Process);
  }
  report_.cycles.push_back(std::move(cycle));
}

// The class that a cycle's own edges put it in.
Anomaly class_of(const std::vector<Edge>& kinds) {
  size_t rw = 0;
  bool adjacent = false;
  EdgeMask used = 0;
  for (size_t i = 0; i < kinds.size(); ++i) {
    const bool here = kinds[i] == Edge::RW;
    rw += here ? 1 : 0;
    adjacent = adjacent || (here && kinds[(i + 1) % kinds.size()] == Edge::RW && kinds.size() > 1);
    used |= mask_of(kinds[i]);
  }
  if (rw == 1) return Anomaly::GSingle;
  if (rw > 1) return adjacent ? Anomaly::G2Item : Anomaly::GNonadjacent;
  if ((used & kWWIfSnapshot) != 0) return Anomaly::NoSnapshotOrder;
  return (used & (kWR | kWWIfCommitted)) != 0 ? Anomaly::G1c : Anomaly::G0;
}

// Every refuted level has a cycle to show for it, if need be the first one met.
void Search::ensure_witness(Order order) {
  for (size_t i = 0; i < kLevels; ++i) {
    const Level level = static_cast<Level>(i);
    if (!report_.refuted[i]) continue;
    const Projection p = projection_of(level);
    if ((p.mask & kRealTime & ~order_mask(order)) != 0) continue;
    if ((p.mask & kProcess & ~order_mask(order)) != 0) continue;
    const bool shown = std::any_of(report_.cycles.begin(), report_.cycles.end(),
                                   [&](const Cycle& c) { return refutes(c.kind, c.order, level); });
    if (shown) continue;
    const std::vector<CyclicPart::Step> steps = part_.any_cycle(p.mask, p.shape);
    std::vector<Edge> kinds;
    for (const CyclicPart::Step& step : steps) {
      if (part_.is_transaction(step.local)) kinds.push_back(step.kind);
    }
    keep(class_of(kinds), steps, false);
  }
}

}  // namespace

CycleReport find_cycles(const DependencyGraph& graph, const Analysis&, bool has_real_time,
                        uint64_t step_budget) {
  CycleReport report;
  const EdgeMask all = static_cast<EdgeMask>(kData | kProcess | (has_real_time ? kRealTime : 0));
  const CyclicPart part(graph, all);
  if (part.empty()) return report;
  for (size_t i = 0; i < kLevels; ++i) {
    const Projection p = projection_of(static_cast<Level>(i));
    report.refuted[i] = !part.any_cycle(p.mask, p.shape).empty();
  }
  Search search(part, step_budget, report);
  search.run(Order::Data);
  search.run(Order::Process);
  if (has_real_time) search.run(Order::RealTime);
  return report;
}

}  // namespace ordain::check::isolation
