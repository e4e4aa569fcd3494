#include "sim/world/handler_step.h"

#include "sim/fault/fault_spec.h"

namespace ordain {

std::string_view HandlerStep::name() const {
  if (cause == Cause::message) return message->name();
  if (cause == Cause::timer) return table->timer_name(timer);
  return cause == Cause::start ? kStartStep : kRestartStep;
}

uint32_t HandlerStep::writes() const {
  uint32_t all = 0, forced = 0;
  for (const Effect& effect : effects->effects) {
    if (!is_write(effect.kind)) continue;
    if (effect.kind != EffectKind::flush) ++all;
    if (!effect.urgent) forced = all;
  }
  return forced;
}

}  // namespace ordain
