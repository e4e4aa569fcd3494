#include "sim/explore/counterexample/headline.h"

#include <gtest/gtest.h>

#include "sim/explore/counterexample/selector.h"

namespace ordain {
namespace {

constexpr NodeId kN1(0), kN2(1), kN3(2);
constexpr FactType kElection{"elected", name_tag("elected"), 0, {}, nullptr, false};
constexpr FactType kResignation{"stepped_down",         2, 0, {}, nullptr, false, {}, nullptr,
                                {.role = kFollowerRole}};

TraceEvent event_at(int64_t second, EventKind kind, NodeId node = kNoNode, FaultNote note = {}) {
  TraceEvent out;
  out.number = static_cast<uint64_t>(second);
  out.time = Time{seconds(second).ns};
  out.kind = kind;
  out.node = node;
  out.note = std::make_shared<const FaultNote>(std::move(note));
  return out;
}

TraceEvent fact_at(int64_t second, NodeId node, const FactType& type = kElection) {
  TraceEvent out = event_at(second, EventKind::fact, node);
  out.fact.type = &type;
  return out;
}

TraceEvent cut_at(int64_t second, std::vector<std::vector<NodeId>> sides) {
  FaultNote note;
  note.sides = std::move(sides);
  return event_at(second, EventKind::partition, kNoNode, note);
}

// The write is acknowledged at 5 s, and n3 answers the read at 9 s.
TEST(Headline, NamesTheServerAndItsCircumstances) {
  Violation stale{"consistent", "", 9, Time{seconds(9).ns}, kNoNode};
  stale.claim = {"c1 read 1", " after 2", Time{seconds(5).ns}, 0, "n3"};
  const TraceEvent cut = cut_at(2, {{kN3}, {kN1, kN2}});
  const auto disk = [](int64_t second, DiskFault state) {
    TraceEvent out = event_at(second, EventKind::disk_fault, kN3);
    out.detail = static_cast<uint8_t>(state);
    return out;
  };
  const auto crash = [](int64_t second) { return event_at(second, EventKind::crash, kN1); };
  const std::pair<std::vector<TraceEvent>, std::string> rows[] = {
      {{crash(10)}, "n3 after 2"},
      {{fact_at(1, kN3)}, "the leader n3 after 2"},
      {{fact_at(1, kN1)}, "n3 after 2 (the leader was n1)"},
      {{fact_at(1, kN1), crash(3)}, "n3 after 2 (last fault, at 3.000s: n1 crashes)"},
      {{crash(3), crash(6), crash(8)}, "n3 after 2 (next fault, at 6.000s: n1 crashes)"},
      {{disk(4, DiskFault::changed), disk(6, DiskFault::restored)},
       "n3 after 2 (fault at that time, since 4.000s: n3's disk changes its settings)"},
      {{cut}, "n3, which a partition had separated from n1 and n2, after 2"},
      {{fact_at(1, kN3), cut, fact_at(3, kN2)},
       "n3, which a partition had separated from the leader n2, after 2"},
      {{fact_at(1, kN2), cut_at(2, {{kN1}, {kN3}})},
       "n3, which a partition had separated from n1, after 2"},
      {{cut, event_at(7, EventKind::heal)},
       "n3 after 2 (fault at that time, since 2.000s: a partition separates n3 from n1, n2)"}};
  for (const auto& [events, wanted] : rows) {
    Headline headline({.type = &kElection, .term = kNoFactWord});
    for (const TraceEvent& event : events) headline.take(event);
    EXPECT_EQ(headline.text(stale, Names(Groups(3), {})), "c1 read 1 from " + wanted);
  }
}

TEST(Selector, OmitsAServerThatStepsDownWithoutHavingLed) {
  const Violation violation{"no_crash", "", 9, {}, kN1};
  std::vector<uint64_t> shown;
  for (const TraceEvent& event :
       select_events(violation, {fact_at(1, kN1, kResignation), fact_at(2, kN2),
                                 fact_at(3, kN2, kResignation), fact_at(4, kN2, kResignation)})) {
    shown.push_back(event.number);
  }
  EXPECT_EQ(shown, (std::vector<uint64_t>{2, 3}));
}

}  // namespace
}  // namespace ordain
