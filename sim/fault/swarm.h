// Swarm testing (Groce, Zhang, Eide, Chen and Regehr, ISSTA'12): a run first draws *which* fault
// kinds are on and how hard, and only then runs. A given kind is missing from half of the runs, so
// that no kind can always hide what another would show.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/clock/clock_config.h"
#include "sim/core/choice.h"
#include "sim/fault/fault_spec.h"

namespace ordain {

template <class T>
struct Range {
  T low{};
  T high{};
};

// The rule number under which the swarm's own choices are named: no real rule reaches it.
inline constexpr uint32_t kSwarmRule = 0xFFFF'FFFF;

struct SwarmSpec {
  Ratio chance{1, 2};  // that a kind is on

  std::optional<Range<Ratio>> loss, duplicate, corrupt;     // of each link
  std::optional<Range<Duration>> delay;                     // the longest delay of each link
  std::optional<Range<Duration>> disk_latency;              // the longest latency of each disk
  std::optional<Range<Ratio>> stall, torn, lying, bit_rot;  // of each disk
  std::optional<Range<Duration>> skew;                      // largest skew, either way
  std::optional<Range<int64_t>> drift_ppm;                  // largest drift, either way
  std::vector<FaultRule> rules;  // recurring ones (trigger every); a period is drawn for each
  // Whether the network's faults also reach links with a rule; see quirk::swarm_spares_ruled_links.
  bool every_link = true;
  // Internal. Each run has all the ranges, and a recurring rule of each kind.
  bool has_every_kind = false;

  bool empty() const;
};

namespace detail {
// An entry of SwarmDraw::on, in the parts that sampled_words() needs.
struct SampledFault {
  std::string_view noun;  // "message loss"
  std::string extent;     // " 3.1%", " at each elected"
  std::optional<int64_t> drift_ppm{};
};
}  // namespace detail

// What a run drew: told with its failure.
struct SwarmDraw {
  std::vector<std::string> on;  // "loss 3.1%", "crash every 1.2s"
  std::vector<detail::SampledFault> sampled{};
  std::vector<uint32_t> waiting_rules{};  // their ids; see StorySpec::awaits_clients
};

// Draws from stream `fault` and adds what is on to the configuration.
SwarmDraw draw_swarm(const SwarmSpec& spec, const Choices& choices, NetworkConfig& network,
                     DiskConfig& disk, ClockConfig& clocks, std::vector<FaultRule>& faults);

}  // namespace ordain
