// add_monotonic_check() and add_quorum_check() against their rules, which the oracles apply to the
// whole sequence of events at each step.
#include <gtest/gtest.h>

#include <random>

#include "sim/base/error.h"
#include "sim/scenario/monotonic_check.h"
#include "sim/scenario/quorum_check.h"

namespace ordain {
namespace {

struct Acked {
  int64_t round = 0;
  BOOST_DESCRIBE_CLASS(Acked, (), (round), (), ())
};
struct Reloaded {
  bool is_valid = true;
  int64_t round = 0;
  BOOST_DESCRIBE_CLASS(Reloaded, (), (is_valid, round), (), ())
};
struct Won {
  int64_t round = 0;
  NodeBits voters{};
  BOOST_DESCRIBE_CLASS(Won, (), (round, voters), (), ())
};
struct Polled {
  int64_t round = 0;
  NodeBits members{};
  BOOST_DESCRIBE_CLASS(Polled, (), (round, members), (), ())
};

std::optional<int64_t> valid_round(const Reloaded& fact) {
  return fact.is_valid ? std::optional(fact.round) : std::nullopt;
}

enum class Kind : uint8_t { acked, reloaded, invalid, won, polled, restart, wipe, byzantine };
struct Event {
  Kind kind = Kind::acked;
  uint32_t node = 0;
  int64_t round = 0;
  uint64_t nodes = 0;
  uint32_t speaker = 0;

  bool has_value() const { return kind == Kind::acked || kind == Kind::reloaded; }
};
using Events = std::vector<Event>;

void feed(const Event& event, uint64_t number, Property& property, Report& report) {
  const NodeId node(event.node);
  FactEvent at{{}, node, Time{}, number, 0, NodeId(event.speaker)};
  if (event.kind == Kind::byzantine) return property.on_byzantine(node);
  if (event.kind == Kind::restart || event.kind == Kind::wipe) {
    property.on_lifecycle(node, Lifecycle::crashed, at, report);
    if (auto* evidence = dynamic_cast<RestartEvidence*>(&property)) {
      evidence->note_restart(
          node, event.kind == Kind::wipe ? RestartKind::damaged_disk : RestartKind::intact_disk);
    }
    return property.on_lifecycle(node, Lifecycle::restarted, at, report);
  }
  at.fact = event.kind == Kind::acked ? Fact::of(Acked{event.round})
            : event.kind == Kind::won ? Fact::of(Won{event.round, {event.nodes}})
            : event.kind == Kind::polled
                ? Fact::of(Polled{event.round, {event.nodes}})
                : Fact::of(Reloaded{event.kind == Kind::reloaded, event.round});
  if (std::ranges::count(property.facts(), at.fact.type) > 0) property.on_fact(at, report);
}

struct Checked {
  Report report;
  std::unique_ptr<Property> property;

  std::optional<uint64_t> first_violation() const {
    if (report.violations().empty()) return std::nullopt;
    return report.violations().front().event;
  }
  std::string reason() const { return report.violations().at(0).reason; }
  std::string state(const Renaming* renaming = nullptr) const {
    Encoder out;
    out.rename_nodes(renaming);
    EXPECT_TRUE(property->encode(out));
    return {out.data(), out.size()};
  }
};

// Each event goes to a copy of the property, as in the model checker.
Checked check(const Protocol& protocol, const Events& events, uint32_t servers = 3) {
  ClusterPlan plan;
  plan.servers = servers;
  Checked out{{}, protocol.properties.at(0).make(plan)};
  for (size_t i = 0; i < events.size(); ++i) {
    out.property = out.property->clone();
    feed(events[i], i, *out.property, out.report);
  }
  return out;
}

// The fourth node is a client.
Events random_events(std::mt19937_64& random) {
  Events out(1 + random() % 14);
  for (Event& event : out) {
    const auto kind = static_cast<Kind>(random() % 2 == 0 ? random() % 2 : random() % 8);
    event = {kind, static_cast<uint32_t>(random() % 4), static_cast<int64_t>(random() % 3) - 1,
             random() % 16, random() % 8 == 0 ? 1U : 0U};
  }
  return out;
}

// Also requires that equal states have equal futures, and that both verdicts are common.
template <class Oracle>
void expect_agreement(const Protocol& protocol, const Oracle& is_violation) {
  constexpr int kSequences = 3000;
  const auto first_violation = [&](const Events& events) -> std::optional<uint64_t> {
    for (size_t i = 0; i < events.size(); ++i) {
      if (is_violation(events, i)) return i;
    }
    return std::nullopt;
  };
  std::mt19937_64 random(1);
  std::map<std::string, Events> by_state;
  int violations = 0;
  for (int i = 0; i < kSequences; ++i) {
    Events events = random_events(random);
    const Checked checked = check(protocol, events);
    ASSERT_EQ(checked.first_violation(), first_violation(events)) << "sequence " << i;
    ASSERT_EQ(checked.report.undecided(), "");
    violations += checked.first_violation() ? 1 : 0;
    if (checked.first_violation()) continue;
    Events twin = by_state.try_emplace(checked.state(), events).first->second;
    for (const Event& next : random_events(random)) {
      events.push_back(next);
      twin.push_back(next);
      ASSERT_EQ(is_violation(events, events.size() - 1), is_violation(twin, twin.size() - 1));
    }
  }
  EXPECT_GT(violations, kSequences / 50);
  EXPECT_LT(violations, kSequences * 9 / 10);
}

TEST(MonotonicCheck, AgreesWithItsRule) {
  for (const bool is_strict : {false, true}) {
    for (const std::string_view lifetime : {"default", "restart", "forever"}) {
      SCOPED_TRACE(std::string(lifetime) + (is_strict ? ", strictly" : ""));
      Protocol protocol;
      auto added = add_monotonic_check(protocol, {"m", ""}, &Acked::round, valid_round);
      if (is_strict) added.strictly();
      if (lifetime == "restart") added.until_restart();
      if (lifetime == "forever") added.despite_disk_loss();
      expect_agreement(protocol, [&](const Events& events, size_t at) {
        const Event& now = events[at];
        for (size_t i = at; now.has_value() && i-- > 0;) {
          const Event& old = events[i];
          if (old.node != now.node) continue;
          if (old.kind == Kind::wipe && lifetime != "forever") return false;
          if (old.kind == Kind::restart && lifetime == "restart") return false;
          if (!old.has_value() || old.speaker != now.speaker) continue;
          return now.round < old.round || (is_strict && now.round == old.round);
        }
        return false;
      });
    }
  }
}

// Returns how many of the nodes in the mask support the claim at this place.
int supporters(const Events& events, size_t at, uint64_t mask) {
  int count = 0;
  for (uint32_t node = 0; node < 4; ++node) {
    bool supports = false;
    for (size_t i = 0; i < at; ++i) {
      const bool agrees = events[i].has_value() && events[i].round == events[at].round;
      supports |= events[i].node == node && (agrees || events[i].kind == Kind::byzantine);
    }
    count += supports && (mask >> node & 1U) != 0 ? 1 : 0;
  }
  return count;
}

auto add_won(Protocol& protocol) {
  return add_quorum_check(protocol, {"q", ""}, &Won::round, &Acked::round, valid_round);
}

RequiredQuorum all_voters(const Won& fact) { return RequiredQuorum::all_of(fact.voters); }
RequiredQuorum most_members(const Polled& fact) {
  return RequiredQuorum::majority_of(fact.members);
}

TEST(QuorumCheck, AgreesWithItsRuleForAMajority) {
  Protocol protocol;
  add_won(protocol);
  expect_agreement(protocol, [](const Events& events, size_t at) {
    return events[at].kind == Kind::won && supporters(events, at, 0b111) < 2;
  });
}

TEST(QuorumCheck, AgreesWithItsRuleForListedVoters) {
  Protocol protocol;
  add_won(protocol).of(all_voters);
  expect_agreement(protocol, [](const Events& events, size_t at) {
    const uint64_t voters = events[at].nodes;
    return events[at].kind == Kind::won && supporters(events, at, voters) < std::popcount(voters);
  });
}

TEST(QuorumCheck, AgreesWithItsRuleForMembersFromAnEarlierFact) {
  Protocol protocol;
  add_won(protocol).of(most_members, &Polled::round);
  expect_agreement(protocol, [](const Events& events, size_t at) {
    for (size_t i = at; events[at].kind == Kind::won && i-- > 0;) {
      if (events[i].kind != Kind::polled || events[i].round != events[at].round) continue;
      return 2 * supporters(events, at, events[i].nodes) <= std::popcount(events[i].nodes);
    }
    return false;
  });
}

TEST(MonotonicCheck, NamesBothFactsAndSignsWithTheLaterOne) {
  Protocol protocol;
  add_monotonic_check(protocol, {"m", ""}, &Acked::round, &Reloaded::round);
  const Checked one = check(protocol, {{}, {Kind::acked, 1, 5}, {Kind::reloaded, 1, 3}});
  EXPECT_EQ(one.reason(), "n2 reports reloaded with round 3 after acked with round 5");
  EXPECT_EQ(one.report.violations()[0].witnesses, std::vector<uint64_t>{1});
  const auto fingerprint = [&](Kind kind) {
    return check(protocol, {{Kind::acked, 0, 9}, {kind, 0, 1}})
        .report.violations()
        .at(0)
        .fingerprint;
  };
  EXPECT_EQ(fingerprint(Kind::reloaded), one.report.violations()[0].fingerprint);
  EXPECT_NE(fingerprint(Kind::acked), one.report.violations()[0].fingerprint);
}

TEST(QuorumCheck, NamesTheQuorumAndItsSupporters) {
  Protocol majority, listed;
  add_won(majority);
  add_won(listed).of(all_voters);
  EXPECT_EQ(check(majority, {{Kind::acked, 2, 7}, {Kind::won, 0, 7}}).reason(),
            "n1 reports won for round 7, but that needs acked or reloaded from 2 of n1, n2, n3, "
            "and only n3 has reported it");
  EXPECT_EQ(check(listed, {{Kind::byzantine, 1}, {Kind::won, 0, 7, 0b11}}).reason(),
            "n1 reports won for round 7, but that needs acked or reloaded from all of n1, n2, and "
            "none has reported it (apart from the Byzantine n2)");
}

TEST(FactChecks, TheirStatesFollowARenamingOfTheServers) {
  Protocol monotonic, quorum;
  add_monotonic_check(monotonic, {"m", ""}, &Acked::round);
  add_won(quorum).of(most_members, &Polled::round);
  const Renaming swap{1, 0, 2};
  const Events first{{Kind::acked, 0, 1, 0, 0}, {Kind::polled, 2, 1, 0b101}};
  const Events second{{Kind::acked, 1, 1, 0, 1}, {Kind::polled, 2, 1, 0b110}};
  const Renaming same{0, 1, 2};
  for (const Protocol* protocol : {&monotonic, &quorum}) {
    EXPECT_NE(check(*protocol, first).state(&same), check(*protocol, second).state(&same));
    EXPECT_EQ(check(*protocol, first).state(&swap), check(*protocol, second).state(&same));
  }
}

TEST(QuorumCheck, IsUndecidedOnlyAboutWhatItHasForgotten) {
  const auto rule = std::make_shared<detail::QuorumRule<int64_t>>();
  rule->claim = detail::fact_field(&Won::round);
  rule->supports = {detail::fact_field(&Acked::round)};
  rule->subjects_per_generation = 4;
  Protocol protocol;
  detail::add_rule_entry<detail::QuorumProperty<int64_t>>(protocol, {"q", ""}, rule);
  const auto claim_after = [&](int64_t rounds, int64_t claimed) {
    Events events;
    for (int64_t round = 0; round < rounds; ++round) {
      events.push_back({Kind::acked, 0, round});
      if (round >= 2) events.push_back({Kind::acked, 1, round - 2});
    }
    events.push_back({Kind::won, 0, claimed});
    return check(protocol, events);
  };
  const Checked recent = claim_after(100, 97), old = claim_after(100, 0);
  EXPECT_FALSE(recent.first_violation() || old.first_violation());
  EXPECT_EQ(recent.report.undecided(), "");
  EXPECT_EQ(old.report.undecided(), "q: it has forgotten the oldest subjects");
  EXPECT_LT(old.state().size(), 300U);
  EXPECT_TRUE(claim_after(5, 4).first_violation());
}

TEST(QuorumCheck, DoesNotAccuseAMajorityThatItCannotCount) {
  Protocol protocol;
  add_won(protocol);
  Events events;
  for (uint32_t node = 30; node < 70; ++node) events.push_back({Kind::acked, node});
  events.push_back({Kind::won});
  const Checked checked = check(protocol, events, 70);
  EXPECT_FALSE(checked.first_violation());
  EXPECT_EQ(checked.report.undecided(), "q: it counts only the first 64 servers");
}

TEST(QuorumCheck, RefusesAQuorumFromAnotherFactWithoutItsSubject) {
  Protocol protocol;
  EXPECT_THROW(add_won(protocol).of(most_members), InputError);
  EXPECT_THROW(add_won(protocol).of(all_voters, &Polled::round), InputError);
}

}  // namespace
}  // namespace ordain
