#include "sim/explore/shrink/schedules.h"

#include <algorithm>
#include <vector>

#include "sim/explore/shrink/decisive_fault.h"

namespace ordain::shrinking {
namespace {

constexpr uint64_t kUnlimited = uint64_t{1} << 40;

struct Turn {
  const char* name;
  std::function<void(Search&)> pass;
  uint64_t replays = kUnlimited;  // in the first round; each further one doubles them
};

struct Stage {
  bool repeats = false;        // until a round finds nothing, and cuts no pass short
  bool keeps_seed = false;     // a costly run rarely fails again under another one
  bool allows_longer = false;  // with fewer faults, nodes and clients get more done
  bool only_shortens = false;  // it removes no fault, so a result is minimal without it
  uint64_t share = 1;          // a pass may use one in so many of the replays that are left
  uint64_t events = 0;         // if set, a pass replays about so many
  std::vector<Turn> turns;
};

Turn decisive_fault_turn(const ProgramAids& aids) {
  return {"decisive fault", [&aids](Search& search) {
            const std::optional<CrashPoint> call = isolate_decisive_fault(search);
            if (aids.decisive_call != nullptr) *aids.decisive_call = call;
          }};
}

Turn stalls_turn(const ProgramAids& aids) {
  return {"fewer stalls", [&aids](Search& search) { fewer_stalls(search, aids.other_failure); }};
}

Turn steps_turn(const ProgramAids& aids) {
  return {"fewer steps", [&aids](Search& search) {
            if (aids.count_steps) fewer_steps(search, aids.count_steps);
          }};
}

std::vector<Stage> stages_of_programs(const ProgramAids& aids) {
  const Stage listing{.turns = {{"list faults", aids.list_waiting_faults}}};
  // Operations go after nodes and clients, whose removal renumbers them. A named loss hits the same
  // message as the ratio did, and can then be removed alone.
  const Stage halving{.repeats = true,
                      .keeps_seed = true,
                      .turns = {{"truncate", halve_duration, 3},
                                {"quiet network", quiet_network, 2},
                                {"drop faults", drop_faults, 7},
                                {"isolate one server", isolate_one_server, 2},
                                {"fewer nodes", fewer_nodes, 5},
                                {"fewer clients", fewer_clients, 2},
                                {"drop operations", drop_operations, 12},
                                {"name noise", name_noise, 1},
                                {"drop overrides", drop_overrides, 6}}};
  // A smaller run may have faults that can be listed, and a variation may need fewer.
  return {{.allows_longer = true, .turns = {decisive_fault_turn(aids)}},
          {.share = 4, .turns = {{"short run", thin_operations}}},
          {.allows_longer = true, .turns = {stalls_turn(aids)}},
          listing,
          halving,
          listing,
          halving,
          {.turns = {steps_turn(aids)}},
          halving};
}

std::vector<Stage> stages_of_servers(const ProgramAids& aids) {
  return {
      {.allows_longer = true,
       .turns = {{"truncate", end_soon_after_violation},
                 decisive_fault_turn(aids),
                 {"drop faults", try_fault_bursts},
                 stalls_turn(aids)}},
      {.keeps_seed = true,
       .allows_longer = true,
       .turns = {{"quiet network", quiet_links_at_once},
                 {"short run", try_short_runs},
                 {"drop faults", drop_faults},
                 {"drop entries", drop_entries}}},
      {.keeps_seed = true,
       .allows_longer = true,
       .only_shortens = true,
       .turns = {{"earlier", start_faults_sooner},
                 {"truncate", end_with_faults},
                 {"fewer clients", fewer_clients, 2},
                 {"earlier", try_other_moments},
                 {"earlier", start_clients_later},
                 {"truncate", end_at_violation}}},
      {.allows_longer = true, .only_shortens = true, .turns = {{"new seeds", try_other_seeds}}}};
}

// The table of schedules. What removes most comes first.
std::vector<Stage> stages_of(Schedule schedule, const ProgramAids& aids) {
  switch (schedule) {
    case Schedule::first_cuts:
      return {{.share = 2,
               .events = 60'000,
               .turns = {{"fewer groups", fewer_groups},
                         {"truncate", truncate},
                         {"drop faults", drop_faults},
                         {"fewer nodes", fewer_nodes},
                         {"fewer operations", fewer_operations},
                         {"fewer nodes", fewer_nodes},
                         {"to defaults", to_defaults}}}};
    case Schedule::protocol:
      return {{.repeats = true,
               .share = 8,
               .turns = {{"fewer groups", fewer_groups},
                         {"truncate", truncate},
                         {"drop overrides", drop_overrides},
                         {"drop faults", drop_faults},
                         {"quiet network", quiet_network},
                         {"fewer operations", fewer_operations},
                         {"fewer nodes", fewer_nodes},
                         {"to defaults", to_defaults},
                         {"name noise", name_noise},
                         {"one target", keep_one_target}}}};
    case Schedule::after_steps:
      return {{.keeps_seed = true, .turns = {{"fewer operations", fewer_operations}}}};
    case Schedule::story:
      return {{.repeats = true,
               .keeps_seed = true,
               .allows_longer = true,
               .share = 8,
               .turns = {{"drop overrides", drop_overrides},
                         {"drop faults", drop_faults},
                         {"drop entries", drop_entries},
                         {"quiet network", quiet_network},
                         {"fewer operations", fewer_operations},
                         {"name noise", name_noise}}}};
    case Schedule::programs:
      return stages_of_programs(aids);
    case Schedule::servers:
      return stages_of_servers(aids);
  }
  return {};
}

uint64_t replays_of(const Turn& turn, const Stage& stage, uint64_t round, const Search& search) {
  constexpr uint64_t kMostDoublings = 16, kFewest = 8, kMost = 60;
  if (stage.events == 0) return turn.replays << std::min(round, kMostDoublings);
  return std::clamp(stage.events / (search.trial().size.events + 1), kFewest, kMost);
}

// A pass runs even without a budget, because some shorten the run outside it.
void run_stage(const Stage& stage, Search& search) {
  search.keep_seed(stage.keeps_seed);
  search.allow_longer_runs(stage.allows_longer);
  const auto progress = [&] { return search.improvements() + search.unfinished(); };
  for (uint64_t round = 0;; ++round) {
    const uint64_t before = progress();
    for (const Turn& turn : stage.turns) {
      if (stage.repeats && search.exhausted()) return;
      search.begin_pass(turn.name, stage.share, replays_of(turn, stage, round, search));
      if (turn.pass) turn.pass(search);
    }
    if (!stage.repeats || progress() == before) return;
  }
}

}  // namespace

bool run_schedule(Schedule schedule, Search& search, const ProgramAids& aids) {
  bool is_minimal = false;
  for (const Stage& stage : stages_of(schedule, aids)) {
    run_stage(stage, search);
    if (!stage.only_shortens) is_minimal = !search.cut_short();
  }
  return is_minimal;
}

}  // namespace ordain::shrinking
