#include "protocols/raft/properties/configurations.h"

#include <algorithm>

namespace ordain::raft {
namespace {

std::string names(const ServerSet& servers) {
  std::string out;
  servers.for_each([&](NodeId id) { out += (out.empty() ? "" : ", ") + name_of(id); });
  return out;
}

}  // namespace

void ConfigMatchesLog::on(const SnapshotTaken& taken, const FactEvent& at, Report& report) {
  const uint64_t latest = logs.of(at.node).index;
  if (latest > taken.index || latest == taken.configuration_index) return;
  report.violated(name(),
                  name_of(at.node) + "'s snapshot up to index " + std::to_string(taken.index) +
                      " holds the configuration of entry " +
                      std::to_string(taken.configuration_index) + ", not that of entry " +
                      std::to_string(latest),
                  at, "snapshot");
}

void ConfigMatchesLog::decides(const FactEvent& at, Report& report) {
  const uint64_t latest = logs.of(at.node).index;
  const uint64_t used = in_use[at.node];
  if (latest == used) return;
  report.violated(name(),
                  name_of(at.node) + " uses the configuration of entry " + std::to_string(used) +
                      ", but the latest in its log is entry " + std::to_string(latest),
                  at, "in use");
}

void QuorumIntersection::on(const Appended& entry, const FactEvent& at, Report&) {
  End& end = ends[at.node];
  end.index = entry.index;
  end.term = entry.term;
  end.known = true;
}

void QuorumIntersection::on(const Committed& commit, const FactEvent& at, Report& report) {
  if (commit.leading && commit.index > highest.index && !only_at_commits)
    highest = {commit.index, commit.term, logs.of(at.node).configuration};
  if (!changes) return;  // one configuration: its majorities overlap
  const ConfigurationAt& latest = logs.of(at.node);
  if (latest.index <= commit.index && latest.index > committed.index) committed = latest;
  if (commit.leading) judge(commit, at, report);
}

void QuorumIntersection::on(const ConfigAppended&, const FactEvent& at, Report& report) {
  follow(at);
  if (const std::string rival = rival_of(highest); !rival.empty())
    report.violated(name(),
                    "index " + std::to_string(highest.index) + " is committed, but " + rival, at);
}

void QuorumIntersection::follow(const FactEvent& at) {
  const Fact& fact = at.fact;
  logs.on_fact(at);
  End& end = ends[at.node];
  if (fact.is<ConfigAppended>()) {
    changes = true;
  } else if (fact.is<ChangeBegan>()) {
    const auto plan = fact.as<ChangeBegan>();
    planned[at.node] = {plan.after, told_by(plan)};
  } else if (fact.is<Configured>()) {
    if (fact.as<Configured>().index == 0 && committed.index == 0) committed = logs.of(at.node);
  } else if (fact.is<Truncated>()) {
    const uint64_t from = fact.as<Truncated>().from;
    if (end.index >= from) end = {from - 1, 0, false, end.halted};
  } else if (fact.is<Recovered>()) {
    const auto now = fact.as<Recovered>();
    end = {now.last_index, now.last_term, true, false};
  } else if (fact.is<SnapshotInstalled>()) {
    const auto now = fact.as<SnapshotInstalled>();
    const bool at_end = now.last_index == now.index;
    if (at_end || now.last_index != end.index) {
      end = {now.last_index, now.term, at_end, end.halted};
    }
  } else if (fact.is<Halted>()) {
    end.halted = true;
  }
}

void QuorumIntersection::judge(const Committed& commit, const FactEvent& at, Report& report) {
  const std::string rival = rival_of({commit.index, commit.term, logs.of(at.node).configuration});
  if (rival.empty()) return;
  report.violated(
      name(),
      name_of(at.node) + " committed index " + std::to_string(commit.index) + ", but " + rival, at);
}

std::string QuorumIntersection::rival_of(const Commit& commit) const {
  const auto lacks = [&](const End& end) {
    return end.known && (end.index < commit.index || end.term < commit.term);
  };
  ServerSet holders;
  for (uint32_t i = 0; i < ends.values().size(); ++i) {
    if (!lacks(ends.values()[i])) holders.insert(NodeId(i));
  }
  // Not committed by its leader's own rule: that is commit_truth's matter.
  if (!commit.rule.has_quorum(holders)) return "";
  for (uint32_t i = 0; i < ends.values().size(); ++i) {
    const NodeId server(i);
    const End& end = ends.values()[i];
    if (end.halted || !lacks(end)) continue;
    const Configuration& its = logs.of(server).configuration;
    const ServerSet votes = electors(end);
    if (!its.has_quorum(votes)) continue;
    return name_of(server) + " lacks that entry and could still be elected by " +
           names(votes & (its.voters | its.outgoing)) + " in its configuration of " +
           names(its.voters | its.outgoing);
  }
  return "";
}

// Those whose logs are not more up-to-date than the candidate's (5.4.1).
ServerSet QuorumIntersection::electors(const End& candidate) const {
  ServerSet out;
  for (uint32_t i = 0; i < ends.values().size(); ++i) {
    const End& end = ends.values()[i];
    if (!end.known || end.halted) continue;
    const bool ahead =
        end.term > candidate.term || (end.term == candidate.term && end.index > candidate.index);
    if (!ahead) out.insert(NodeId(i));
  }
  return out;
}

// The core must hold a quorum of the latest committed configuration, and of any later one that a
// server of it may come to use: one in its log, or one that some leader has set out for, which may
// be on its way to a disk or wait for new servers to catch up.
bool QuorumIntersection::core_suffices(const std::vector<NodeId>& core) const {
  ServerSet sound;
  for (NodeId node : core) {
    if (node.value < 64) sound.insert(node);
  }
  if (!committed.configuration.empty() && !committed.configuration.has_quorum(sound)) {
    return false;
  }
  for (NodeId node : core) {
    if (node.value >= ends.values().size()) continue;
    const ConfigurationAt& its = logs.of(node);
    if (its.index > committed.index && !its.configuration.has_quorum(sound)) return false;
  }
  const auto in_the_way = [&](const ConfigurationAt& plan) {
    const bool open = !plan.configuration.empty() && plan.index >= committed.index;
    return open && !plan.configuration.has_quorum(sound);
  };
  return std::none_of(planned.values().begin(), planned.values().end(), in_the_way);
}

}  // namespace ordain::raft
