#include "tests/property/recorded_steps.h"

namespace ordain::test {

bool AwaitedWrite::is_durable(const World& world) const {
  if (number == 0) return true;
  const Disk& disk = world.barrier(node)->disk;
  if (number <= disk.last_queued() - disk.unsynced()) return true;
  if (world.is_up(node)) return false;
  // The crash may have kept it.
  const DurableArea& area = disk.contents().area(write.name);
  if (write.kind == EffectKind::put) return area.single.value == write.payload;
  const uint64_t place = write.number - area.first_index;
  return write.kind == EffectKind::append && place < area.log.size() && !area.log[place].torn &&
         area.log[place].value == write.payload;
}

void StepRecorder::on_step(World& world, const HandlerStep& step) {
  RecordedStep out{step.node};
  out.is_start =
      step.cause == HandlerStep::Cause::start || step.cause == HandlerStep::Cause::restart;
  if (step.message != nullptr) out.received = *step.message;
  const Barrier* barrier = world.barrier(step.node);
  out.after = {step.node, barrier != nullptr ? barrier->disk.last_queued() : 0,
               last_writes_[step.node]};
  uint64_t writes = out.after.number + (barrier != nullptr ? barrier->unforced.size() : 0);
  for (const Effect& effect : step.effects->effects) {
    if (effect.kind == EffectKind::send) {
      out.outputs.push_back(
          {effect.payload, effect.to, effect.urgent ? AwaitedWrite{step.node} : out.after});
    } else if (is_write(effect.kind) && effect.kind != EffectKind::flush) {
      out.writes = true;
      ++writes;
      if (!effect.urgent) out.after = {step.node, writes, effect};
      out.outputs.push_back({effect.payload, kNoNode, out.after});
    }
  }
  last_writes_[step.node] = out.after.write;
  steps_.push_back(std::move(out));
}

}  // namespace ordain::test
