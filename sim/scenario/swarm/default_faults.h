// The tables of the faults from which the default swarm is made.
#pragma once

#include "sim/fault/swarm.h"
#include "sim/scenario/tolerance.h"

namespace ordain::default_swarm {

// What a cluster must have for a fault to make sense in it.
enum class Needs : uint8_t { nothing, disks, leader, clients, no_limit };

struct RangeRow {
  bool Tolerance::*kind;
  Needs needs;
  const char* key;
  const char* setting;  // a scenario that has this setting does not get the range
  const char* range;
};

inline constexpr RangeRow kRanges[] = {
    {&Tolerance::loss, Needs::nothing, "loss", "/network/loss", R"(["1%", "20%"])"},
    {&Tolerance::duplication, Needs::nothing, "duplicate", "/network/duplicate",
     R"(["1%", "20%"])"},
    {&Tolerance::corruption, Needs::nothing, "corrupt", "/network/corrupt", R"(["1%", "10%"])"},
    {&Tolerance::reordering, Needs::nothing, "delay", "/network/delay", R"(["5ms", "40ms"])"},
    {&Tolerance::crashes, Needs::disks, "disk_latency", "/disk/latency", R"(["1ms", "10ms"])"},
    {&Tolerance::slow_nodes, Needs::disks, "stall", "/disk/stall", R"(["1%", "5%"])"},
    {&Tolerance::torn_writes, Needs::disks, "torn", "/disk/torn", R"(["10%", "100%"])"},
    {&Tolerance::bit_rot, Needs::disks, "bit_rot", "/disk/bit_rot", R"(["1/5000", "1/500"])"},
    {&Tolerance::clock_skew, Needs::nothing, "skew", "/clocks/skew", R"(["1s", "1m"])"},
    {&Tolerance::clock_drift, Needs::nothing, "drift_ppm", "/clocks/drift_ppm", "[100, 300000]"},
};

// The usual range is low so that the cluster survives. Few runs check only safety, so most of them
// must damage a record, even in a short log.
inline constexpr const char* kRotWithoutProgress = "1/20";

// Times are in milliseconds, at the usual time scale, for a run of kFullDuration or longer.
struct RuleRow {
  bool Tolerance::*kind;
  Needs needs;
  Range<int64_t> every;
  Range<int64_t> lasts;  // 0: the fault has no end
  const char* action;    // a link fault gets the long tail as its delay
};

inline constexpr Range<int64_t> kLongCrash{50, 2000};
inline constexpr const char* kInterruptingCrash = R"("crash": "any", "unsent_to": "any")";

inline constexpr RuleRow kRules[] = {
    {&Tolerance::crashes, Needs::nothing, {300, 3000}, kLongCrash, kInterruptingCrash},
    {&Tolerance::crashes, Needs::nothing, {100, 1000}, {1, 50}, R"("crash": "any")"},
    {&Tolerance::crashes, Needs::disks, {100, 1000}, {10, 1000}, R"("crash": "writing")"},
    {&Tolerance::crashes, Needs::leader, {500, 3000}, {50, 2000}, R"("crash": "leader")"},
    {&Tolerance::crashes, Needs::nothing, {2000, 6000}, {50, 1000}, R"("crash": "majority")"},
    {&Tolerance::crashes, Needs::no_limit, {2000, 8000}, {50, 1000}, R"("crash": "all")"},
    {&Tolerance::partitions, Needs::nothing, {500, 3000}, {100, 2000}, R"("partition": "random")"},
    {&Tolerance::partitions,
     Needs::nothing,
     {500, 3000},
     {50, 1000},
     R"("partition": {"isolate": "any"})"},
    {&Tolerance::partitions,
     Needs::leader,
     {500, 3000},
     {100, 2000},
     R"("partition": {"isolate": "leader"})"},
    {&Tolerance::pauses, Needs::nothing, {500, 3000}, {50, 1000}, R"("pause": "any")"},
    {&Tolerance::pauses, Needs::leader, {1000, 4000}, {50, 1000}, R"("pause": "leader")"},
    {&Tolerance::long_delays,
     Needs::nothing,
     {500, 2000},
     {1000, 3000},
     R"("link": {"from": "all", "to": "all"})"},
    {&Tolerance::long_delays,
     Needs::clients,
     {500, 2000},
     {1000, 3000},
     R"("link": {"from": "clients", "to": "all"})"},
    {&Tolerance::long_delays,
     Needs::clients,
     {500, 2000},
     {1000, 3000},
     R"("link": {"from": "all", "to": "clients"})"},
    {&Tolerance::long_delays,
     Needs::nothing,
     {500, 3000},
     {50, 500},
     R"("hold": {"from": "any", "to": "all"})"},
    {&Tolerance::slow_nodes,
     Needs::nothing,
     {1000, 4000},
     {100, 2000},
     R"("slow": {"target": "any", "service_time": "10ms"})"},
    {&Tolerance::clock_skew,
     Needs::nothing,
     {1000, 5000},
     {0, 0},
     R"("clock": {"target": "any", "jump": ["-2s", "2s"]})"},
    {&Tolerance::clock_drift,
     Needs::nothing,
     {1000, 5000},
     {100, 1000},
     R"("clock": {"target": "any", "freeze": true})"},
    {&Tolerance::clock_drift,
     Needs::nothing,
     {1000, 5000},
     {500, 3000},
     R"("clock": {"target": "any", "drift_ppm": [-200000, 200000]})"},
    {&Tolerance::client_pauses,
     Needs::clients,
     {500, 3000},
     {50, 3000},
     R"("pause": "any_client")"},
    {&Tolerance::client_crashes,
     Needs::clients,
     {1000, 4000},
     {10, 2000},
     R"("crash": "any_client")"},
};

// The death of one client that cannot restart. It comes early, while the client still has work.
inline constexpr RuleRow kClientDeath{
    &Tolerance::client_crashes, Needs::clients, {20, 1500}, {0, 0}, R"("crash": "any_client")"};

// Faults for work that would end before the rules above begin. Each fires kEarlyFaults times, and
// `every` counts message delays.
inline constexpr int64_t kEarlyFaults = 3;
inline constexpr RuleRow kEarlyRules[] = {
    {&Tolerance::crashes, Needs::nothing, {1, 6}, {1, 200}, R"("crash": "any")"},
    {&Tolerance::crashes, Needs::nothing, {2, 20}, kLongCrash, kInterruptingCrash},
    {&Tolerance::partitions, Needs::nothing, {1, 10}, {50, 1500}, R"("partition": "random")"},
    {&Tolerance::pauses, Needs::nothing, {1, 10}, {50, 1500}, R"("pause": "any")"},
    {&Tolerance::long_delays,
     Needs::nothing,
     {1, 6},
     {50, 1000},
     R"("hold": {"from": "any", "to": "all"})"},
};

// Where links lose nothing, only a crash keeps a message from some of its receivers, and a timed
// one seldom meets a broadcast.
inline constexpr const char* kCrashWhileSending =
    R"({"when": {"sent": "*", "from": "any", "sampled": true, "times": 0}, "crash": "reporter",)"
    R"( "unsent_to": "any"})";

}  // namespace ordain::default_swarm
