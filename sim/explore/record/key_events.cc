#include "sim/explore/record/key_events.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "sim/base/rng.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/run/export/deviation_text.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/teller.h"
#include "sim/story/story.h"
#include "sim/world/liveness_stop.h"

namespace ordain {
namespace {

constexpr size_t kFirstOfTopic = 1'000, kLatestOfTopic = 100;
// A leader that steps down so soon after a fault has probably lost its role to that fault.
constexpr Duration kDeposalDelay = milliseconds(100);
constexpr int64_t kBriefFaultsPerRun = 100;  // a brief fault fits into the run so many times

// An event's own points. One without any is not ranked.
constexpr int kKeyFactPoints = 100, kPointsPerKeyFact = 5, kMilestonePoints = 75, kFactPoints = 25,
              kOutagePoints = 80, kFaultPoints = 45, kNoisePoints = 15, kLongFaultPoints = 80,
              kFaultOnLeaderPoints = 20, kScriptedFaultPoints = 30, kFirstOfTopicPoints = 14,
              kLastOfTopicPoints = 6, kRepetitionPoints = -24, kOldNewsPoints = -60,
              kLongLeadershipPoints = 200, kTotalCrashPoints = 100, kLongestPartitionPoints = 30,
              kLiePoints = 130;

// `node` is that of the fault's event: for a fault on links, the first sender.
int points_for_leader(const FaultSpan& fault, NodeId node, const std::vector<RoleSpan>& roles) {
  for (const RoleSpan& role : roles) {
    if (role.from.event > fault.from.event) break;
    if (!role.leads || role.to.event < fault.from.event) continue;
    if (role.node != node &&
        std::count(fault.isolated.begin(), fault.isolated.end(), role.node) == 0)
      continue;
    const bool deposes = role.name == kLeaderRole && role.to.time <= fault.to.time + kDeposalDelay;
    return deposes ? 2 * kFaultOnLeaderPoints : kFaultOnLeaderPoints;
  }
  return 0;
}

// Returns whether the liveness phase has left the crashed node down.
bool stays_down(const FaultSpan& fault, const RunRecord& record) {
  if (fault.kind != FaultSpan::crash || !record.liveness ||
      fault.to.event != record.liveness->event)
    return false;
  return std::any_of(record.faults.begin(), record.faults.end(), [&](const FaultSpan& stop) {
    return stop.is_liveness_stop && stop.node == fault.node;
  });
}

// Sets the hashes by which facts are compared.
void hash_fields(RatedEvent& item) {
  const FactType& type = *item.fact.type;
  item.form = item.statement = item.apart_from_peer = type.tag;
  for (uint32_t i = 0; i < type.fields; ++i) {
    if (!type.is_stated(i)) continue;
    const auto add_to = [&](uint64_t& hash) { hash = mix64(hash + item.fact.words[i]); };
    add_to(item.statement);
    if (i != type.peer_word) add_to(item.apart_from_peer);
    if (type.formats[i] != nullptr && type.formats[i]->kind == FieldKind::choice) add_to(item.form);
  }
}

// Joins the facts of one step that differ only in their peers: "times out waiting for n1, n4 in
// t8".
void merge_facts(const Names& names, std::vector<RatedEvent>& all) {
  constexpr size_t kMostMerged = 6;
  const Groups& groups = names.groups();
  const auto name_of_peer = [&](const RatedEvent& item) {
    const bool is_group = item.fact.peer().value < groups[item.group].parties;
    return is_group ? groups[groups.of(item.peer)].name : names.node(item.peer);
  };
  for (size_t i = 0; i < all.size(); ++i) {
    RatedEvent& first = all[i];
    if (!first.peer.valid() || first.points == 0) continue;
    const FactMeaning& meaning = first.fact.type->meaning;
    if (meaning.sentence.find('{' + std::string(meaning.peer) + '}') == std::string_view::npos)
      continue;
    std::vector<std::string> peers{name_of_peer(first)};
    for (size_t k = i + 1; k < std::min(all.size(), i + kMostMerged); ++k) {
      RatedEvent& next = all[k];
      if (next.event.step != first.event.step || next.event.node != first.event.node ||
          next.apart_from_peer != first.apart_from_peer || !next.peer.valid() ||
          next.peer == first.peer)
        break;
      peers.push_back(name_of_peer(next));
      next.points = 0;
    }
    if (peers.size() == 1) continue;
    const std::string predicate = declared_predicate(
        first.fact, names.inside(first.group, JsonUse::long_text), join(peers, ", "));
    first.event.text = names.node(first.event.node) + " " + with_story_words(predicate, groups);
  }
}

// Finds the facts with which a node returns to progress that it had reported before a crash, such
// as a doubt about a transaction that it had decided, or a job that it completes again.
// Without a crash, such a doubt only means that two roles of the node have yet to exchange a
// message, and so does a result that it repeats at once. Neither is a key event.
void find_relapses(const std::vector<const Protocol*>& protocols, std::vector<RatedEvent>& all) {
  struct Progress {
    size_t crashes = 0;  // before it
    const RatedEvent* report = nullptr;
    bool hides_doubt = false;
  };
  struct Memory {
    std::vector<uint64_t> crashes;
    std::map<std::pair<std::string_view, uint64_t>, Progress> settled;  // the latest, by subject
  };
  std::map<NodeId, Memory> nodes;
  for (RatedEvent& item : all) {
    Memory& node = nodes[item.event.node];
    if (item.event.kind == EventKind::crash) node.crashes.push_back(item.event.at.event);
    if (item.fact.type == nullptr) continue;
    const FactSubject subject = item.fact.subject().value_or(FactSubject{item.fact.type->name});
    const std::pair key(subject.name, subject.value);
    const auto found = node.settled.find(key);
    if (found != node.settled.end() && found->second.crashes < node.crashes.size()) {
      item.after_crash = node.crashes[found->second.crashes];
      found->second.hides_doubt = false;
    } else if (found != node.settled.end() && item.points < kPinnedPoints) {
      Progress& last = found->second;
      const BlockedFacts& blocked = protocols[item.group]->blocked;
      const bool begins = item.fact.type->tag == blocked.begin.tag;
      const bool ends = item.fact.type->tag == blocked.end.tag && last.hides_doubt;
      const bool repeats = item.statement == last.report->statement &&
                           item.event.at.time == last.report->event.at.time;
      last.hides_doubt |= begins;
      if (begins || ends || repeats) item.points = 0;
    }
    if (!item.fact.is_progress()) continue;
    node.settled[key].crashes = node.crashes.size();
    node.settled[key].report = &item;
  }
}

// A summary may omit the first time that a node did something, so a later time says "again".
void rate_repetitions(const std::vector<const FactType*>& key_facts, std::vector<RatedEvent>& all) {
  std::set<uint64_t> forms, statements;
  std::set<std::pair<NodeId, uint64_t>> reported;
  for (RatedEvent& item : all) {
    if (item.fact.type == nullptr || item.points == 0) continue;
    if (forms.insert(item.form).second) item.points += kFirstOfTopicPoints;
    const bool repeats = !reported.emplace(item.event.node, item.statement).second;
    if (statements.insert(item.statement).second) continue;
    const bool is_outcome = !key_facts.empty() && item.fact.type == key_facts.front();
    if (item.points < kPinnedPoints)
      item.points = std::max(1, item.points + (is_outcome ? kOldNewsPoints : kRepetitionPoints));
    if (repeats && !key_facts.empty())
      item.event.text += item.after_crash ? " (again, after a crash)" : " (again)";
  }
}

void rate_elections(const RunRecord& record, std::vector<RatedEvent>& all) {
  NodeId leader = kNoNode;
  for (RatedEvent& item : all) {
    if (!item.is_election) continue;
    item.peer = std::exchange(leader, item.event.node);
    const auto role =
        std::find_if(record.roles.begin(), record.roles.end(), [&](const RoleSpan& span) {
          return span.leads && span.node == leader && span.from.time == item.event.at.time;
        });
    if (role != record.roles.end())
      item.points +=
          share_of_points(kLongLeadershipPoints, (role->to.time - role->from.time).ns, record);
  }
}

}  // namespace

KeyEvent key_event_of(TimelineEntry entry, uint32_t step) {
  return {{entry.event, entry.time},
          step,
          entry.node,
          entry.kind,
          std::string(entry.topic),
          std::move(entry.text),
          std::move(entry.explanation),
          entry.importance == Importance::major};
}

KeyEvents::KeyEvents(const Registry& registry, const Scenario& scenario, const Names& names)
    : names_(names), narrator_(names, fact_phrases(scenario, registry)) {
  for (const ScenarioGroup& group : scenario.groups) {
    protocols_.push_back(registry.find(group.protocol));
  }
}

int KeyEvents::points_of(const TraceEvent& event, const KeyEvent& described) const {
  if (event.kind == EventKind::fact) {
    int points = kKeyFactPoints;
    for (const FactType* type : protocols_[event.channel]->key_facts) {
      if (type == event.fact.type) return points;
      points -= kPointsPerKeyFact;
    }
    return described.is_major ? kMilestonePoints : kFactPoints;
  }
  if (is_story_event(event) || is_deviation(event, DeviationKind::begins)) return kPinnedPoints;
  if (const Deviation* deviation = deviation_of(event))
    return deviation->told && deviation->truth ? kLiePoints : kOutagePoints;
  if (event.kind == EventKind::phase) return event.a == 1 ? kPinnedPoints : 0;
  if (is_liveness_stop(event) || (event.note && event.note->ends)) return 0;
  const bool has_rule = event.note && event.note->strike != 0;
  const uint32_t rule = has_rule ? static_cast<uint32_t>(event.note->strike >> 32) - 1 : 0;
  if (has_rule && is_story_rule(rule)) return kPinnedPoints;
  if (is_recovery(event.kind)) return 0;
  if (event.note && event.note->from.size() == 1 && event.note->from == event.note->to) return 0;
  const int scripted = has_rule && rule < kFirstSwarmRule ? kScriptedFaultPoints : 0;
  if (event.kind == EventKind::crash || event.kind == EventKind::partition ||
      event.kind == EventKind::pause)
    return kOutagePoints + scripted;
  return (has_rule && event.kind != EventKind::clock ? kFaultPoints : kNoisePoints) + scripted;
}

const KeyEvent* KeyEvents::take(const TraceEvent& event, uint32_t step) {
  if (event.kind == EventKind::deliver) return nullptr;
  if (event.kind == EventKind::start) first_reports_[event.node].reset();
  if (event.kind == EventKind::fact && !first_reports_[event.node])
    first_reports_[event.node] = step;
  std::optional<TimelineEntry> entry = narrator_.take(event, Importance::notable);
  if (!entry) return nullptr;
  Item item{key_event_of(std::move(*entry), step)};
  item.points = points_of(event, item.event);
  item.is_kill = event.kind == EventKind::crash && event.detail != 0;
  if (is_story_event(event)) item.event.story_entry = static_cast<uint16_t>(event.a + 1);
  if (event.kind == EventKind::fact) {
    const Group& group = names_.groups()[event.channel];
    const NodeId peer = event.fact.peer();
    item.fact = event.fact;
    item.event.fact = event.fact.type;
    item.group = event.channel;
    item.follows_start = first_reports_[event.node] == step;
    item.is_election = event.fact.type->tag == protocols_[event.channel]->leader.tag;
    if (peer.value < group.servers && group.outside(peer) != event.node)
      item.peer = group.outside(peer);
    hash_fields(item);
  }
  Topic& topic = topics_[{event.kind, item.event.topic}];
  if (topic.latest.size() == kLatestOfTopic) topic.latest.pop_front();
  std::deque<Item>& list = ++topic.count <= kFirstOfTopic ? topic.first : topic.latest;
  return &list.emplace_back(std::move(item)).event;
}

std::vector<KeyEvents::Item> KeyEvents::items() const {
  std::vector<Item> out;
  for (const auto& [name, topic] : topics_) {
    for (const auto* part : {&topic.first, &topic.latest}) {
      for (const Item& item : *part) out.emplace_back(item).event.similar = topic.count;
    }
    if (name.first == EventKind::fact) out.back().points += kLastOfTopicPoints;
  }
  std::sort(out.begin(), out.end(),
            [](const Item& a, const Item& b) { return a.event.at.event < b.event.at.event; });
  return out;
}

std::vector<KeyEvent> KeyEvents::unranked() const {
  std::vector<KeyEvent> out;
  for (Item& item : items()) out.push_back(std::move(item.event));
  return out;
}

// Of the nodes that report the last outcome, the first one has decided it. A job whose master
// has forgotten the outcome works towards it again, and ends with the last one.
void KeyEvents::pin_outcome(std::vector<Item>& all) const {
  const Protocol& protocol = *protocols_.back();
  const bool is_job = protocol.workloads.empty();  // it is over with its outcome
  if (protocol.key_facts.empty()) return;
  Item* outcome = nullptr;
  for (size_t i = all.size(); i-- > 0;) {
    if (all[i].fact.type != protocol.key_facts.front()) continue;
    if (outcome == nullptr || all[i].fact.subject() == outcome->fact.subject()) outcome = &all[i];
  }
  if (outcome == nullptr) return;
  outcome->points = kPinnedPoints;
  Time resumed = Time::max();  // the master's first fact after the outcome
  for (Item& item : all) {
    const KeyEvent& event = item.event;
    if (!is_job || event.kind != EventKind::fact || event.node != outcome->event.node ||
        event.at.time <= outcome->event.at.time)
      continue;
    resumed = std::min(resumed, event.at.time);
    if (item.fact.type != outcome->fact.type) continue;
    if (std::exchange(resumed, Time::max()) < event.at.time) outcome = &item;
  }
  outcome->points = kPinnedPoints;
  for (Item& item : all) {
    const bool is_of_story = item.points >= kPinnedPoints && item.event.kind != EventKind::phase;
    if (is_job && item.event.at.time > outcome->event.at.time && !is_of_story) item.points = 0;
  }
}

// The first of several crashes with the same beginning and end stands for all.
void KeyEvents::merge_crashes(std::vector<Item>& all) const {
  constexpr size_t kMostNamed = 6;
  const size_t cluster = names_.groups().servers().size();
  int bonus = kTotalCrashPoints;  // for the first crash of all servers
  for (size_t i = 0; i < all.size(); ++i) {
    KeyEvent& first = all[i].event;
    if (first.kind != EventKind::crash || all[i].points == 0) continue;
    std::vector<std::string> nodes{names_.node(first.node)};
    bool are_servers = names_.groups().is_server(first.node);
    for (size_t k = i + 1; k < all.size() && all[k].event.step == first.step; ++k) {
      if (all[k].event.kind != first.kind || all[k].event.until != first.until) continue;
      nodes.push_back(names_.node(all[k].event.node));
      are_servers &= names_.groups().is_server(all[k].event.node);
      all[i].points = std::max(all[i].points, std::exchange(all[k].points, 0));
      all[k].merged_into = first.at.event;
    }
    if (nodes.size() == 1) continue;
    const char* verb = all[i].is_kill ? " are killed together" : " crash together";
    first.text =
        (nodes.size() > kMostNamed ? count(nodes.size(), "node") : join(nodes, ", ")) + verb;
    if (!are_servers || nodes.size() != cluster) continue;
    first.text = "all " + count(cluster, "server") + verb;
    all[i].points += std::exchange(bonus, 0);
  }
}

void KeyEvents::rate_faults(const RunRecord& record, std::vector<Item>& all) {
  auto fault = record.faults.begin();
  Item* longest_partition = nullptr;
  const Duration brief{record.end.time.ns / kBriefFaultsPerRun};
  Duration longest = brief;
  for (Item& item : all) {
    while (fault != record.faults.end() && fault->from.event < item.event.at.event) ++fault;
    if (fault == record.faults.end()) break;
    if (fault->from.event != item.event.at.event || fault->is_liveness_stop || item.points == 0)
      continue;
    const Duration length = fault->to.time - fault->from.time;
    item.points += share_of_points(kLongFaultPoints, length.ns, record);
    item.points += points_for_leader(*fault, item.event.node, record.roles);
    const bool is_partition = fault->kind == FaultSpan::partition;
    if (is_partition && length > longest)
      std::tie(longest_partition, longest) = std::pair(&item, length);
    if ((is_partition || fault->kind == FaultSpan::pause) && length < brief &&
        item.points < kPinnedPoints)
      item.points /= 2;
    const bool ends = fault->to.event > fault->from.event && fault->to.event < record.end.event;
    if (ends && fault->kind != FaultSpan::byzantine && !stays_down(*fault, record))
      item.event.until = fault->to.time;
  }
  if (longest_partition != nullptr) longest_partition->points += kLongestPartitionPoints;
}

std::vector<KeyEvent> KeyEvents::ranked(const RunRecord& record) const {
  std::vector<Item> all = items();
  rate_faults(record, all);
  merge_crashes(all);
  pin_outcome(all);
  const std::vector<const FactType*>& key_facts = protocols_.back()->key_facts;
  for (Item& item : all) {
    item.is_aside = item.fact.type != nullptr && item.event.is_major && !key_facts.empty() &&
                    std::count(key_facts.begin(), key_facts.end(), item.fact.type) == 0;
  }
  find_relapses(protocols_, all);
  merge_facts(names_, all);
  rate_repetitions(key_facts, all);
  rate_elections(record, all);
  rank_events(record, all);
  std::vector<KeyEvent> out;
  out.reserve(all.size());
  for (Item& item : all) out.push_back(std::move(item.event));
  return out;
}

}  // namespace ordain
