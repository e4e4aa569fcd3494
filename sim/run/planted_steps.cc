#include "sim/run/planted_steps.h"

#include <optional>

#include "sim/platform/run_ahead.h"
#include "sim/run/verify.h"

namespace ordain {
namespace {

// What the node knows, and what it waits for.
void encode_memory(const World& world, NodeId node, Encoder& out) {
  if (!world.is_up(node)) return;
  world.table(node).encode(world.slot(node), out);
  for (const TimerSlot& timer : world.timers(node).slots()) {
    if (timer.armed()) out.word(static_cast<uint64_t>(timer.deadline.ns));
  }
}

bool same(const Encoder& a, const Encoder& b) {
  return std::string_view(a.data(), a.size()) == std::string_view(b.data(), b.size());
}

bool know_the_same(const World& a, const World& b) {
  Encoder left, right;
  for (uint32_t i = 0; i < a.size(); ++i) {
    encode_memory(a, NodeId(i), left);
    encode_memory(b, NodeId(i), right);
  }
  return same(left, right);
}

bool is_the_same(const World& a, const World& b, NodeId node) {
  Encoder left, right;
  encode_memory(a, node, left);
  encode_memory(b, node, right);
  if (const Durable* disk = a.disk_contents(node)) {
    disk->encode(left);
    b.disk_contents(node)->encode(right);
  }
  return same(left, right);
}

// Also in what disks are still to write, and in all else that is under way.
bool are_the_same(const World& a, const World& b) {
  Encoder left, right;
  a.encode_state(left);
  b.encode_state(right);
  return same(left, right);
}

// The first event of the worlds' last step that is another in one of them, or leaves its node so.
const TraceEvent* difference(const World& a, const World& b) {
  const std::vector<TraceEvent>& left = a.trace().events();
  const std::vector<TraceEvent>& right = b.trace().events();
  for (size_t i = 0; i < left.size(); ++i) {
    if (i >= right.size() || !event_difference(left[i], right[i], a.groups()).empty())
      return &left[i];
  }
  if (right.size() > left.size()) return &right[left.size()];
  NodeId compared;
  for (const TraceEvent& event : left) {
    if (event.node == compared || !event.node.valid()) continue;
    compared = event.node;
    if (!is_the_same(a, b, compared)) return &event;
  }
  return nullptr;
}

class Search {
 public:
  Search(const RunSpec& spec, const RunSpec& correct, uint64_t seed)
      : writes_wait_(!spec.disk.writes_plainly()),
        run_(spec, seed, recording()),
        correct_(correct, seed, recording()),
        without_(correct_.world()) {}

  std::vector<PlantedStep> until(Time end) {
    for (uint32_t step = 0;; ++step) {
      compare(step);
      if (!more_ || run_.world().now() > end) return std::move(out_);
      advance();
    }
  }

 private:
  static RunOptions recording() {
    RunOptions out;
    out.record_trace = true;
    return out;
  }

  void compare(uint32_t step) {
    const TraceEvent* other = difference(run_.world(), without_);
    const auto& events = run_.world().trace().events();
    if (other == nullptr && writes_wait_ && !events.empty() &&
        !are_the_same(run_.world(), without_))
      other = &events.front();
    const bool emerges = hidden_ && !know_the_same(run_.world(), *hidden_);
    if (emerges || idle_) hidden_.reset();
    if (other != nullptr && !idle_) {
      out_.push_back({step, other->number, other->node, other->time});
      if (!hidden_ && know_the_same(run_.world(), without_)) hidden_ = without_;
    } else if (emerges && !idle_) {
      const NodeId node = events.empty() ? kNoNode : events.front().node;
      out_.push_back(
          {step, run_.world().trace().count() - events.size(), node, run_.world().now()});
    }
    if (other == nullptr && !idle_) return;
    without_ = run_.world();
    without_.configure_like(correct_.world());
  }

  void advance() {
    run_.world().trace().forget_events();
    const bool unhealed = run_.core().empty();
    more_ = run_.step();
    const bool heals = unhealed && !run_.core().empty();
    idle_ = !follow(without_, heals);
    if (hidden_) follow(*hidden_, heals);
  }
  // False: there was nothing to do. Healing is a step like others: nodes recover in it.
  bool follow(World& world, bool heals) const {
    world.trace().forget_events();
    world.observations().clear();
    const bool stepped = world.step(run_.world().now());
    if (heals) world.heal(run_.core());
    return stepped || heals;
  }

  const bool writes_wait_;  // on their disks, where a difference may lie before anybody sees it
  Run run_;
  const Run correct_;
  World without_;                // the run's world, but for what its last step made of the bug
  std::optional<World> hidden_;  // as it would be without differences that no node knows of yet
  bool more_ = true;
  bool idle_ = false;  // the last step was no node's doing
  std::vector<PlantedStep> out_;
};

}  // namespace

std::vector<PlantedStep> planted_steps(const RunSpec& spec, const RunSpec& correct, uint64_t seed,
                                       Time until) {
  const platform::RunAheadScope scope;
  return Search(spec, correct, seed).until(until);
}

}  // namespace ordain
