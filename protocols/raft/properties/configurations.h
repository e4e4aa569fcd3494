// What may be said of membership changes from the facts alone (thesis, chapter 4).
#pragma once

#include "protocols/raft/properties/log_configurations.h"
#include "protocols/raft/properties/setting.h"
#include "sim/base/quirks/protocols.h"
#include "sim/check/hears.h"

namespace ordain::raft {

// A server's snapshots must hold the latest configuration that they cover, too.
struct ConfigMatchesLog
    : Hears<ConfigMatchesLog, ConfigAppended, Configured, Truncated, Recovered, BecameCandidate,
            Elected, Committed, SnapshotTaken, SnapshotInstalled> {
  static constexpr PropertyText kText{
      "config_matches_log",
      "a server uses the latest configuration in its log, committed or not (thesis, 4.1)"};
  explicit ConfigMatchesLog(const Setting& setting) : logs(setting.servers) {}
  void on(const BecameCandidate&, const FactEvent& at, Report& report) { decides(at, report); }
  void on(const Elected&, const FactEvent& at, Report& report) { decides(at, report); }
  void on(const Committed&, const FactEvent& at, Report& report) { decides(at, report); }
  void on(const SnapshotTaken& taken, const FactEvent& at, Report& report);
  void on(const Configured& now, const FactEvent& at, Report&) {
    logs.on_fact(at);
    in_use[at.node] = now.index;
  }
  void on(const auto&, const FactEvent& at, Report&) { logs.on_fact(at); }
  void decides(const FactEvent& at, Report& report);

  LogConfigurations logs;
  ByNode<uint64_t> in_use;  // the index of its entry
  BOOST_DESCRIBE_CLASS(ConfigMatchesLog, (), (logs, in_use), (), ())
};

// Two configurations whose majorities are disjoint may well be in use at once: a server that was
// cut off does not know the new one, and cannot win, as too many of the old one's voters have moved
// on. So this asks who could be elected: it looks at the ends of the logs (5.4.1). A log whose end
// is not known, after a crash say, gets the benefit of the doubt. It is checked at each commit and
// at each new configuration.
struct QuorumIntersection
    : Hears<QuorumIntersection, ConfigAppended, Configured, Truncated, Recovered, Appended,
            Committed, Halted, SnapshotInstalled, ChangeBegan> {
  static constexpr PropertyText kText{"quorum_intersection",
                                      "no server that lacks a committed entry can be elected, in "
                                      "any configuration in use (thesis, 4.1 to 4.3)"};
  struct End {  // of a server's log
    uint64_t index = 0;
    uint64_t term = 0;
    bool known = true;
    bool halted = false;
    BOOST_DESCRIBE_CLASS(End, (), (index, term, known, halted), (), ())
  };
  struct Commit {
    uint64_t index = 0;
    uint64_t term = 0;
    Configuration rule;  // of its leader
    BOOST_DESCRIBE_CLASS(Commit, (), (index, term, rule), (), ())
  };
  explicit QuorumIntersection(const Setting& setting)
      : logs(setting.servers), only_at_commits(setting.rules.has(quirk::partial_consensus_checks)) {
    if (setting.servers > 0) ends[NodeId(setting.servers - 1)] = {};  // who reports nothing, too
  }
  void on(const Appended& entry, const FactEvent& at, Report&);
  void on(const Committed& commit, const FactEvent& at, Report& report);
  void on(const ConfigAppended&, const FactEvent& at, Report& report);
  void on(const auto&, const FactEvent& at, Report&) { follow(at); }
  void follow(const FactEvent& at);
  void judge(const Committed& commit, const FactEvent& at, Report& report);
  std::string rival_of(const Commit& commit) const;  // describes who could be elected without it
  ServerSet electors(const End& candidate) const;
  bool core_suffices(const std::vector<NodeId>& core) const override;

  LogConfigurations logs;
  ByNode<End> ends;
  bool changes = false;  // some server has another configuration than the initial one
  Commit highest;
  bool only_at_commits;
  BOOST_DESCRIBE_CLASS(QuorumIntersection, (), (logs, ends, changes, highest), (), ())

  // For core_suffices() alone, and so not described.
  ByNode<ConfigurationAt> planned;  // the latest that it set out to append, after `index`
  ConfigurationAt committed;        // the latest
};

}  // namespace ordain::raft
