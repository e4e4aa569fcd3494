#include "sim/fault/sampled_rules.h"

#include "sim/base/hash.h"
#include "sim/fault/swarm.h"

namespace ordain {

void keep_sampled_rules(std::vector<FaultRule>& rules, const Choices& choices) {
  constexpr uint32_t kKinds = 1'000'000;  // a swarm numbers its own kinds below this
  for (uint32_t place = 0; place < rules.size(); ++place) {
    if (rules[place].id == kByPlace) rules[place].id = place;
  }
  std::erase_if(rules, [&](const FaultRule& rule) {
    if (is_in_every_run(rule)) return false;
    const auto kind = kKinds + static_cast<uint32_t>(name_tag(rule.action.text().name) % kKinds);
    const Site site{Stream::fault, static_cast<uint8_t>(FaultAspect::swarm), kSwarmRule, kind, 0};
    return !choices.strikes(site, choices.bits(site.stream, site.a, site.b, 0), rule.share_of_runs);
  });
}

}  // namespace ordain
