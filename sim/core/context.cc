#include "sim/core/context.h"

#include <stdexcept>

#include "sim/core/crash_point.h"
#include "sim/core/program_machine.h"

namespace ordain {

void Ctx::log(std::string line) {
  Effect& effect = record(EffectKind::output, source_.node);
  effect.payload = Payload::make(LogLine{std::move(line)});
  effect.urgent = true;
}

void Ctx::remark(Remark kind, const std::string& text) {
  Effect& effect = record(EffectKind::output, source_.node);
  effect.payload = Payload::make(LogLine{std::string(LogLine::kRemarkPrefix) + text, kind});
  effect.urgent = true;
}

bool Ctx::fires(uint8_t point, std::string_view name) {
  const Site site{Stream::node, point, source_.node.value, kBuggifySite, source_.picks[point]++};
  if (!source_.choices->buggifies(site, name_tag(name))) return false;
  remark(Remark::buggify, "BUGGIFY point " + std::string(name) + " fires");
  return true;
}

void Ctx::refuse_reversed_bounds(std::string_view pick) const {
  if (!group_->refuses_misuse) return;
  throw std::invalid_argument("pick(" + std::string(pick) +
                              ", low, high) was called with high below low");
}

// The ids above a group's own stand for the nodes of the world, so with one group they wrap around.
void Ctx::check_outside_receiver(NodeId to, const Payload& message) const {
  if (!group_->refuses_misuse || source_.groups->size() > 1) return;
  if (!group_->has(group_->outside(to))) return;  // the run fails, and names the id
  throw std::invalid_argument("a handler sent " + std::string(message.name()) +
                              " to an id above those of the nodes");
}

void Ctx::crash_point(const CrashPoint& point) {
  Effect& effect = record(EffectKind::output, source_.node);
  effect.payload = Payload::make(point);
  effect.urgent = true;
}

void Ctx::program_exit(const ProgramExit& exit) {
  Effect& effect = record(EffectKind::output, source_.node);
  effect.payload = Payload::make(exit);
  effect.urgent = true;
}

const ProgramMachine& Ctx::program_machine() const {
  static const ProgramMachine healthy;
  const ProgramMachine* all = source_.program_machines;
  return all != nullptr ? all[source_.node.value] : healthy;
}

void Ctx::order(Payload what) {
  Effect& effect = record(EffectKind::output, source_.node);
  effect.payload = std::move(what);
  effect.urgent = true;
}

}  // namespace ordain
