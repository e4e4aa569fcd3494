#include "sim/core/context.h"

#include "sim/core/crash_point.h"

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

void Ctx::crash_point(const CrashPoint& point) {
  Effect& effect = record(EffectKind::output, source_.node);
  effect.payload = Payload::make(point);
  effect.urgent = true;
}

}  // namespace ordain
