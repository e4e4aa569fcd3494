#include "tests/support/mute_servers.h"

#include "sim/run/run.h"

namespace ordain::test {
namespace {

thread_local uint32_t first_unanswered = 0;  // an effect mutator has no state of its own

void drop_responses(EffectList& asked, NodeId /*node*/) {
  std::erase_if(asked.effects, [](const Effect& effect) {
    return effect.kind == EffectKind::send && effect.to.value >= first_unanswered;
  });
}

Verdict verdict_if_mute_from(Time from, RunSpec spec) {
  for (GroupSpec& group : spec.groups) {
    group.build = [build = group.build] {
      auto tables = build();
      for (const auto& table : tables) table->plant({drop_responses});
      return tables;
    };
  }
  first_unanswered = UINT32_MAX;
  Run running(spec, 1);
  const auto servers = static_cast<uint32_t>(running.world().groups().servers().size());
  do {
    if (running.world().now() >= from) first_unanswered = servers;
  } while (running.step());
  return running.finish().verdict;
}

}  // namespace

std::vector<std::string> wrong_liveness_verdicts(const SpecWith& spec_with) {
  const std::string restart = R"(/faults=[{"at": "1500ms", "crash": "all", "for": "10ms"}])";
  const Time crash = Time{} + milliseconds(1500);
  std::vector<std::string> out;
  for (const std::string setting :
       {"/liveness/bound=1ms", "/liveness/bound=90s", "/duration=80s", "/clients/count=1",
        "/clients/count=15", "/clients/operations=0"}) {
    const RunSpec spec = spec_with({restart, setting});
    if (verdict_if_mute_from(Time{}, spec) == Verdict::pass) out.push_back("mute: " + setting);
    if (verdict_if_mute_from(crash, spec) == Verdict::pass) out.push_back("stops: " + setting);
    const bool has_time = spec.liveness.bound > seconds(1);
    if (has_time && run(spec, 1).verdict != Verdict::pass) out.push_back("correct: " + setting);
  }
  return out;
}

}  // namespace ordain::test
