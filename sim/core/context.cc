#include "sim/core/context.h"

namespace ordain {

void Ctx::log(std::string line) {
  Effect& effect = record(EffectKind::output, source_.node);
  effect.payload = Payload::make(LogLine{std::move(line)});
  effect.urgent = true;
}

}  // namespace ordain
