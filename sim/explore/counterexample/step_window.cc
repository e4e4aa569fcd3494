#include "sim/explore/counterexample/step_window.h"

#include <algorithm>

namespace ordain {
namespace {

constexpr size_t kEffectsAtEachEnd = 24;
constexpr size_t kMostDrops = 64;

}  // namespace

void TracedStep::add_effect(const TraceEvent& event) {
  if (effects.size() == 2 * kEffectsAtEachEnd) {
    effects.erase(effects.begin() + kEffectsAtEachEnd);
    ++omitted_effects;
  }
  effects.push_back(event);
}

void TracedStep::add_drop(const TraceEvent& event) {
  if (drops.size() < kMostDrops) return drops.push_back(event);
  ++omitted_drops;
}

int TracedStep::interest() const {
  if (loses_after_healing) return 3;
  switch (trigger.kind) {
    case EventKind::deliver:
      if (journey.is_late()) return journey.slow || journey.restarted.valid() ? 2 : 1;
      [[fallthrough]];
    case EventKind::timer:
    case EventKind::durable:
      return drops.empty() ? 0 : 1;
    default:
      return numbered || trigger.kind == EventKind::phase ? 2 : 1;
  }
}

TracedStep& StepWindow::add(TracedStep step) {
  if (recent_.size() == sizes_.whole) evict_oldest();
  return recent_.emplace_back(std::move(step));
}

TracedStep* StepWindow::current_of(NodeId node, Time now) {
  for (auto step = recent_.rbegin(); step != recent_.rend() && step->trigger.time == now; ++step) {
    if (step->first_call == 0 || (step->numbered && step->trigger.node == node)) return &*step;
  }
  return nullptr;
}

TracedStep* StepWindow::find(NodeId node, uint64_t event) {
  const auto has = [&](const TracedStep& step) {
    const bool others = step.numbered && step.trigger.node != node;
    return !others && step.trigger.number <= event && event <= step.last_event;
  };
  const auto recent = std::find_if(recent_.rbegin(), recent_.rend(), has);
  if (recent != recent_.rend()) return &*recent;
  const auto earlier = std::find_if(earlier_.begin(), earlier_.end(), has);
  return earlier == earlier_.end() ? nullptr : &*earlier;
}

void StepWindow::evict_oldest() {
  if (earlier_.size() < sizes_.first || recent_.front().interest() >= sizes_.least_interest) {
    earlier_.push_back(std::move(recent_.front()));
  }
  recent_.pop_front();
  if (earlier_.size() <= sizes_.first + sizes_.between) return;
  earlier_.erase(std::min_element(
      earlier_.begin() + static_cast<ptrdiff_t>(sizes_.first), earlier_.end(),
      [](const TracedStep& a, const TracedStep& b) { return a.interest() < b.interest(); }));
}

std::vector<TracedStep> StepWindow::take() {
  while (!earlier_.empty() && recent_.size() > sizes_.last) evict_oldest();
  earlier_.insert(earlier_.end(), recent_.begin(), recent_.end());
  return std::move(earlier_);
}

}  // namespace ordain
