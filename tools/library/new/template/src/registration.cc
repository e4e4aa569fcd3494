#include "registration.h"

#include "server.h"

namespace app {
namespace {

// An invariant. It sees the facts of all servers, and keeps its state across their crashes.
struct CommittedOnce : ordain::Hears<CommittedOnce, Committed> {
  static constexpr ordain::PropertyText kText{"committed_once",
                                              "each version of the store is committed only once"};

  void on(const Committed& fact, const ordain::FactEvent& at, ordain::Report& report) {
    const auto [first, is_new] = committers.emplace(fact.version, at.node);
    if (is_new) return;
    const std::string version = "version " + std::to_string(fact.version);
    report.violated(name(), version + " was already committed by " + name_of(first->second), at);
  }

  std::map<uint64_t, NodeId> committers;  // by version
  BOOST_DESCRIBE_CLASS(CommittedOnce, (), (committers), (), ())
};

}  // namespace

void register_protocol(ordain::Registry& registry) {
  ordain::Protocol protocol = ordain::make_protocol<Server>(
      "my_protocol", "A replicated key-value store without a leader, after CASPaxos.",
      ordain::Table<Config>("my_protocol")
          .range("retry", &Config::retry_low, &Config::retry_high,
                 "a proposer's pause after a failed ballot; the longest is also its timeout")
          .at_least(ordain::milliseconds(1)));
  protocol.max_servers = ordain::NodeBits::kMost;

  kv::add_clients(protocol);  // with the properties linearizable and operations_complete
  ordain::add_property<CommittedOnce>(protocol);
  ordain::add_fact<Voted>(protocol);
  ordain::add_fact(protocol, [](const Committed& fact) {
    return "commits version " + std::to_string(fact.version) + " in round " +
           std::to_string(fact.round);
  });
  ordain::add_mutant(protocol, Mutant::forgets_disk,
                     {.about = "a restarted server forgets what it has promised and accepted",
                      .violates = "committed_once"});

  // Two invariants that need no class.
  ordain::add_monotonic_check(protocol, {"vote_monotonic", "no server votes in an earlier round"},
                              &Voted::round);
  ordain::add_quorum_check(protocol, {"commit_quorum", "a majority has voted in a commit's round"},
                           &Committed::round, &Voted::round);

  // Stories can ask for it, beside the clients' put, get and cas. The playground gets a button.
  ordain::add_action(protocol.actions,
                     {.name = "refresh",
                      .about = "makes a server commit the store again, and returns the new version",
                      .example = R"({"refresh": "n2", "expect": 1})",
                      .read = [](ordain::ActionReader& in) { return in.subject(in.argument()); },
                      .returns = ordain::ActionReturns::values,
                      .performer = ordain::Performer::subject});

  // "swarm": "default" injects these faults in addition to the usual ones.
  protocol.tolerates.clock_skew = true;
  protocol.tolerates.max_down = ordain::MaxDown::kUnlimited;

  // `fuzz my_protocol` runs the swarms and the other scenarios in scenarios/.
  protocol.uses_project_scenarios = true;

  registry.add(std::move(protocol));
}

}  // namespace app
