#include "protocols/sharding/store/properties.h"

#include <algorithm>
#include <set>

#include "protocols/sharding/store/tell.h"
#include "sim/base/text.h"
#include "sim/check/by_node.h"

namespace ordain::sharded_store {

using commit::name_of;
using ordain::name_of;

void OneOwner::on(const ShardLeft& left, const FactEvent&, Report&) {
  moves[left.number].left = true;
}

void OneOwner::on(const ShardArrived& arrived, const FactEvent& at, Report& report) {
  Owners& owners = moves[arrived.number];
  const std::string what = name_of(at.node) + " serves " + keys_of(arrived.first, arrived.end) +
                           " in configuration " + std::to_string(arrived.number);
  if (!owners.left) {
    report.violated(name(), what + " before the previous owner has released the shard", at,
                    "early");
  } else if (owners.next.valid() && owners.next != at.node) {
    report.violated(name(), what + ", and so does " + name_of(owners.next), at, "two");
  }
  owners.next = at.node;
  View& view = views[at.node];
  view.has_shard = view.has_shard || view.taken.number == arrived.number;
  if (has_rollback) compare_views(at, report);
}

void OneOwner::on(const ConfigurationMade& made, const FactEvent&, Report&) {
  configurations[made.number] = made;
}

void OneOwner::on(const ConfigurationTakenUp& taken, const FactEvent& at, Report& report) {
  View& view = views[at.node];
  if (setting.checks_only_arrivals || taken.incarnation < view.taken.incarnation) return;
  has_rollback = has_rollback || taken.number < view.taken.number;
  view = {taken, view.has_shard && taken.number == view.taken.number};
  if (has_rollback) compare_views(at, report);
}

// Returns false for a key that has never moved.
bool OneOwner::serves(NodeId group, uint64_t key) const {
  const View& view = views.at(group);
  NodeId owner;
  for (const auto& [number, move] : configurations) {
    if (key < move.first || key >= move.end) continue;
    if (number > view.taken.number) return move.from == group;
    if (number == view.taken.number) return move.to == group && view.has_shard;
    owner = move.to;
  }
  return owner == group;
}

// The owner changes only at the bounds of moved ranges, so these keys stand for all.
void OneOwner::compare_views(const FactEvent& at, Report& report) const {
  std::set<uint64_t> bounds;
  for (const auto& [number, move] : configurations) bounds.insert({move.first, move.end});
  for (const uint64_t key : bounds) {
    if (!serves(at.node, key)) continue;
    for (const auto& [other, view] : views) {
      if (other == at.node || !serves(other, key)) continue;
      return report.violated(
          name(),
          name_of(at.node) + " serves k" + std::to_string(key) + " in configuration " +
              std::to_string(views.at(at.node).taken.number) + ", while " + name_of(other) +
              " serves it in configuration " + std::to_string(view.taken.number),
          at, "rollback");
    }
  }
}

// What an earlier life of the group has to tell is late.
void ConfigurationsMonotone::on(const ConfigurationTakenUp& taken, const FactEvent& at,
                                Report& report) {
  ConfigurationTakenUp& known = last[at.node];
  if (taken.incarnation < known.incarnation) return;
  if (taken.number < known.number) {
    report.violated(name(),
                    name_of(at.node) + " goes from configuration " + std::to_string(known.number) +
                        " back to " + std::to_string(taken.number),
                    at);
  }
  known = taken;
}

void NoWriteLost::on(const commit::KeyWritten& written, const FactEvent& at, Report& report) {
  const auto [first, fresh] = writes[written.key].emplace(written.place, written.txn);
  if (fresh && !setting.checks_only_arrivals) check_writer(written, at, report);
  if (fresh || first->second == written.txn) return;
  report.violated(name(),
                  name_of(first->second) + " and " + name_of(written.txn) +
                      " are both write number " + std::to_string(written.place) + " to k" +
                      std::to_string(written.key) + ": " + name_of(at.node) + " lost one of them",
                  at, "replaced");
}

// A former owner may report a write late, but the shard must then have arrived with it.
void NoWriteLost::check_writer(const commit::KeyWritten& written, const FactEvent& at,
                               Report& report) {
  const auto last = std::find_if(transfers.rbegin(), transfers.rend(), [&](const Transfer& move) {
    return move.keys.has(written.key) && (move.to == at.node || move.unreported);
  });
  if (last == transfers.rend() || last->to == at.node) return;
  if (const uint64_t unreported = last->unreported.value_or(0); unreported > 0) {
    last->unreported = unreported - 1;
    return;
  }
  report.violated(name(),
                  "a move lost data: " + name_of(at.node) + " applies " + name_of(written.txn) +
                      " to k" + std::to_string(written.key) + " after the shard has moved to " +
                      name_of(last->to),
                  at, "missing");
}

// A restarted controller reports its configuration again.
void NoWriteLost::on(const ConfigurationMade& made, const FactEvent&, Report&) {
  const auto is_same = [&](const Transfer& each) { return each.number == made.number; };
  if (std::none_of(transfers.begin(), transfers.end(), is_same))
    transfers.push_back({made.number, {made.first, made.end}, made.to});
}

void NoWriteLost::on(const ShardArrived& arrived, const FactEvent& at, Report& report) {
  uint64_t known = 0;
  for (auto key = writes.lower_bound(arrived.first); key != writes.lower_bound(arrived.end); ++key)
    known += key->second.size();
  auto move = std::find_if(transfers.begin(), transfers.end(),
                           [&](const Transfer& each) { return each.number == arrived.number; });
  if (move == transfers.end() || move->unreported)
    move =
        transfers.insert(transfers.end(), {arrived.number, {arrived.first, arrived.end}, at.node});
  move->unreported = arrived.writes - std::min(known, arrived.writes);
  if (known <= arrived.writes) return;
  report.violated(
      name(),
      "a move lost data: of " + std::to_string(known) +
          (known == 1 ? " write to " : " writes to ") + keys_of(arrived.first, arrived.end) +
          (arrived.writes == 0 ? ", none" : ", only " + std::to_string(arrived.writes)) +
          " arrived at " + name_of(at.node),
      at, "missing");
}

void DoneOnce::on(const commit::KeyWritten& written, const FactEvent& at, Report& report) {
  const uint64_t operation = commit::operation_of(written.txn);
  const auto [first, fresh] = done.emplace(std::pair{operation, written.key}, written.txn);
  if (fresh || first->second == written.txn) return;
  report.violated(name(),
                  name_of(at.node) + " applies t" + std::to_string(operation) + " to k" +
                      std::to_string(written.key) + " a second time",
                  at);
}

void ShardsSettle::on(const ConfigurationMade& made, const FactEvent&, Report&) {
  latest = std::max(latest, made.number);
}

void ShardsSettle::on(const ConfigurationSettled& done, const FactEvent&, Report&) {
  settled = std::max(settled, done.number);
}

void ShardsSettle::on_heal(const std::vector<NodeId>&) { owed = latest; }

std::string ShardsSettle::pending() const {
  return settled >= owed ? "" : "the shard move of configuration " + std::to_string(owed);
}

GoalSubject ShardsSettle::pending_subject() const {
  if (settled >= owed) return {};
  return {kNoNode, Fact::of(ConfigurationSettled{owed})};
}

void ExternalConsistency::on_operation(const OpRecord& record, Report&) {
  if (record.op.phase != OpPhase::invoke || !latest.txn.valid()) return;
  before[commit::operation_number(record.client, record.op.number, setting.sites,
                                  setting.clients)] = latest;
}

void ExternalConsistency::on(const Timestamped& stamped, const FactEvent&, Report&) {
  timestamps[stamped.txn] = stamped.at;
}

// The coordinator is the first to say so: from now on it can be seen.
void ExternalConsistency::on(const commit::Decided& decided, const FactEvent& at, Report& report) {
  const auto found = timestamps.find(decided.txn);
  if (found == timestamps.end()) return;
  const LocalTime timestamp = found->second;
  timestamps.erase(found);
  if (decided.outcome == commit::Outcome::abort) return;
  const auto earlier = before.find(commit::operation_of(decided.txn));
  if (earlier != before.end() && timestamp <= earlier->second.at) {
    report.violated(name(),
                    name_of(decided.txn) + " began after " + name_of(earlier->second.txn) +
                        " committed, but its timestamp is " +
                        format_duration(microseconds((earlier->second.at - timestamp).ns / 1000)) +
                        " earlier",
                    at);
  }
  if (!latest.txn.valid() || timestamp > latest.at) latest = {decided.txn, timestamp};
}

}  // namespace ordain::sharded_store
