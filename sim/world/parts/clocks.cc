#include "sim/world/parts/clocks.h"

#include "sim/world/driver_node.h"

namespace ordain::detail {

void Clocks::start(Environment& env) {
  const bool has_ranges = config_.skew_low != config_.skew_high || config_.skew_low.ns != 0 ||
                          config_.drift_low_ppm != 0 || config_.drift_high_ppm != 0;
  if (!has_ranges && config_.nodes.empty()) return;
  for (NodeId node(0); node.value < nodes_; ++node.value) {
    const NodeId machine = env.groups->first_on_host(node);
    const auto sample = [&](ClockAspect aspect, int64_t low, int64_t high) {
      const Site site{Stream::clock, static_cast<uint8_t>(aspect), machine.value, 0, 0};
      return from_benign(env.choices.pick(site, static_cast<uint64_t>(high - low) + 1), low, high);
    };
    Duration skew{sample(ClockAspect::skew, config_.skew_low.ns, config_.skew_high.ns)};
    int64_t drift = sample(ClockAspect::drift, config_.drift_low_ppm, config_.drift_high_ppm);
    for (const ClockSetting& setting : config_.nodes) {
      if (env.groups->first_on_host(setting.node) != machine) continue;
      skew = setting.skew;
      drift = setting.drift_ppm;
    }
    if (node == driver_node(*env.groups)) skew.ns = drift = 0;
    clocks_.emplace_back(skew, drift);
    env.trace.plain(env.now(), EventKind::clock, 0, node, static_cast<uint64_t>(skew.ns),
                    static_cast<uint64_t>(drift));
  }
}

}  // namespace ordain::detail
