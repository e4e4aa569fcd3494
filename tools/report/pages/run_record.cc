#include "tools/report/pages/run_record.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/base/text_encoding.h"
#include "sim/check/named_call.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/teller.h"
#include "tools/report/html_page.h"

namespace ordain::report {
namespace {

constexpr size_t kFirstEntries = 10'000, kLatestEntries = 30'000;  // of each kind
constexpr size_t kLongestEntry = 700, kLongestOperation = 240;
constexpr size_t kMostLeaderships = 300;
constexpr size_t kMarkupOfEntry = 150;  // bytes

using EntryList = std::vector<const RecordEntry*>;

// Does not copy all of a long line.
std::string head_of_line(const std::string& line) {
  return shortened(line.substr(0, kLongestEntry + 1), kLongestEntry);
}

bool ends_earlier(const RecordEntry* a, const RecordEntry* b) { return a->to.event < b->to.event; }

// Returns for each entry the number of entries between it and the nearest of the events.
std::vector<uint64_t> distances_to(const std::vector<uint64_t>& events, const EntryList& entries) {
  std::vector<uint64_t> out(entries.size(), UINT32_MAX);
  for (const uint64_t event : events) {
    const auto is_before = [&](const RecordEntry* entry) { return entry->to.event < event; };
    out[std::partition_point(entries.begin(), entries.end() - 1, is_before) - entries.begin()] = 0;
  }
  for (size_t i = 1; i < out.size(); ++i) out[i] = std::min(out[i], out[i - 1] + 1);
  for (size_t i = out.size() - 1; i > 0; --i) out[i - 1] = std::min(out[i - 1], out[i] + 1);
  return out;
}

}  // namespace

RunRecord::RunRecord(const Registry& registry, const PreparedRun& prepared, Messages messages)
    : phrases_(fact_phrases(prepared.scenario, registry)),
      keeps_messages_(messages == Messages::kept && !phrases_.hides_packets),
      headline_(prepared.spec.group().leader) {
  for (const GroupSpec& group : prepared.spec.groups) leader_facts_.push_back(group.leader);
  for (const ScenarioGroup& group : prepared.scenario.groups) {
    for (const PropertyEntry& property : registry.find(group.protocol)->properties) {
      properties_[property.name] = property.about;
    }
  }
}

std::string RunRecord::about(const std::string& property) const {
  const auto found = properties_.find(property);
  return found == properties_.end() ? "" : found->second;
}

void RunRecord::add(RecordEntry entry) {
  Stream& stream = streams_[static_cast<size_t>(entry.kind)];
  if (entry.kind != EntryKind::operation && entry.kind != EntryKind::message) ++size_;
  (stream.first.size() < kFirstEntries ? stream.first : stream.latest).push_back(std::move(entry));
  if (stream.latest.size() > kLatestEntries) stream.latest.pop_front();
}

void RunRecord::watch(api::RunOptions& options) {
  options.on_start = [this, also = options.on_start](const Names& names) {
    watched_ = names;
    if (also) also(names);
  };
  options.on_event = [this, also = options.on_event](const TraceEvent& event) {
    take(event, watched_);
    if (also) also(event);
  };
}

void RunRecord::take(const TraceEvent& event, const Names& names) {
  const TracePoint now{event.number, event.time};
  headline_.take(event);
  faults_.take(event, names);
  if (event.kind == EventKind::fact || event.kind == EventKind::crash)
    track_role(event, names.groups());
  if (event.kind == EventKind::timer) delivered_ = {};
  if (event.kind == EventKind::deliver && !phrases_.hides_packets) delivered_ = message_of(event);
  if (event.kind == EventKind::operation) {
    take_operation(event, names.groups());
  } else if (event.kind == EventKind::fact) {
    take_fact(event, names);
  } else if (is_notable(event)) {
    if (event.kind == EventKind::crash) track_leader(event, names.groups());
    const bool ends = is_recovery(event.kind) || event.kind == EventKind::phase ||
                      (event.note && event.note->ends);
    add({ends ? EntryKind::recovery : EntryKind::fault, event.node, now, now,
         head_of_line(event_sentence(event, names))});
  } else if (event.kind == EventKind::log) {
    const auto& line = event.payload.as<LogLine>();
    const bool is_effect = line.remark == Remark::data_loss || line.remark == Remark::buggify;
    add({is_effect ? EntryKind::effect : EntryKind::log, event.node, now, now,
         without_colours(head_of_line(line.text))});
  } else if (keeps_messages_ && is_message_event(event.kind)) {
    take_message(event, names);
  }
}

void RunRecord::take_operation(const TraceEvent& event, const Groups& groups) {
  const TracePoint now{event.number, event.time};
  const auto [open, is_new] = open_.try_emplace({event.node, kNoNode, event.op.number});
  RecordEntry& entry = open->second;
  if (is_new) ++size_;
  entry = {EntryKind::operation,
           event.node,
           is_new ? now : entry.from,
           now,
           shortened(head_of_line(with_story_words(operation_text(event.op), groups)),
                     kLongestOperation),
           kNoNode,
           event.op.phase};
  if (event.op.phase == OpPhase::invoke) return;
  if (const check::NamedCall* call = check::named_call(event.op); call && !call->servers.empty()) {
    entry.peer = groups.find(call->servers.back()).value_or(kNoNode);
  } else if (delivered_.to == event.node && event.op.phase == OpPhase::ok) {
    entry.peer = delivered_.from;
  }
  add(std::move(entry));
  open_.erase(open);
}

void RunRecord::take_message(const TraceEvent& event, const Names& names) {
  const bool ends = event.kind == EventKind::deliver || event.kind == EventKind::drop;
  if (!ends && (event.kind != EventKind::send || open_.size() >= kLatestEntries)) return;
  const TracePoint now{event.number, event.time};
  const MessageId id = message_of(event);
  const auto [open, is_new] = open_.try_emplace({id.to, id.from, event.a});
  RecordEntry& entry = open->second;
  if (is_new) {  // also the second copy of a duplicated message
    ++size_;
    const std::string text = event.payload ? std::string(event.payload.name()) + " " +
                                                 payload_text(event, names, kLongestEntry)
                                           : "";
    entry = {EntryKind::message, id.to, now, now, head_of_line(text), id.from};
    entry.is_withheld = !ends && event.b >= static_cast<uint64_t>(kMaxDuration.ns);
  }
  if (!ends) return;
  entry.to = now;
  entry.outcome = event.kind == EventKind::deliver ? OpPhase::ok : OpPhase::failed;
  add(std::move(entry));
  open_.erase(open);
}

void RunRecord::take_fact(const TraceEvent& event, const Names& names) {
  track_leader(event, names.groups());
  if (!phrases_.predicate) return;
  const std::string text = phrases_.predicate(fact_of(event, names.groups()));
  const TracePoint now{event.number, event.time};
  if (!text.empty()) add({EntryKind::fact, event.node, now, now, head_of_line(text)});
}

// The fact `became_ROLE` begins that role, and `stepped_down` that of a follower.
void RunRecord::track_role(const TraceEvent& event, const Groups& groups) {
  constexpr std::string_view kRolePrefix = "became_";
  const LeaderFact& rules = leader_facts_[groups.of(event.node)];
  if (rules.shard != kNoFactWord) return;  // a server then has several roles at once
  std::string_view role;
  if (event.kind == EventKind::fact && event.fact.type->tag != rules.tag) {
    const std::string_view name = event.fact.type->name;
    if (name == "stepped_down") role = "follower";
    if (name.starts_with(kRolePrefix)) role = name.substr(kRolePrefix.size());
    if (role.empty()) return;
  }
  const TracePoint now{event.number, event.time};
  for (RolePeriod& open : roles_) {
    if (open.node != event.node || open.to.event != report::kNever.event) continue;
    if (open.name == role) return;
    open.to = now;
  }
  if (role.empty()) return;
  for (Leadership& own : leaders_) {
    if (role == "follower" && own.node == event.node && own.to.event == report::kNever.event)
      own.to = now;
  }
  if (roles_.size() == kMostLeaderships) roles_.erase(roles_.begin());
  roles_.push_back({event.node, now, report::kNever, std::string(role)});
}

// A server leads until it crashes or steps down. If no fact says the latter, the next election
// does.
void RunRecord::track_leader(const TraceEvent& event, const Groups& groups) {
  const uint16_t group = groups.of(event.node);
  const LeaderFact& rules = leader_facts_[group];
  const bool is_fact = event.kind == EventKind::fact;
  const bool is_elected = is_fact && event.fact.type->tag == rules.tag;
  if (is_fact && !is_elected && event.fact.type != rules.ends) return;
  const uint32_t word = !is_fact ? kNoFactWord : is_elected ? rules.shard : rules.ended_shard;
  const uint64_t shard = word == kNoFactWord ? 0 : event.fact.words[word];
  const TracePoint now{event.number, event.time};
  for (Leadership& other : leaders_) {
    if (other.to.event != report::kNever.event || (word != kNoFactWord && other.shard != shard))
      continue;
    const bool is_deposed = is_elected && rules.ends == nullptr && groups.of(other.node) == group;
    if (other.node == event.node || is_deposed) other.to = now;
  }
  if (!is_elected) return;
  if (leaders_.size() == kMostLeaderships) leaders_.erase(leaders_.begin());
  leaders_.push_back({event.node, now, report::kNever, shard});
}

std::vector<RecordEntry> RunRecord::select(const std::vector<uint64_t>& key_events,
                                           size_t bytes) const {
  constexpr uint64_t kFaultWeight = 4, kRoutineWeight = 8;
  std::map<std::pair<EntryKind, NodeId>, EntryList> lists;
  std::vector<uint64_t> fault_events{0};  // the start has a server's version and settings
  for (const Stream& stream : streams_) {
    for (const auto* part : {&stream.first, &stream.latest}) {
      for (const RecordEntry& entry : *part) {
        lists[{entry.kind, entry.node}].push_back(&entry);
        if (entry.kind <= EntryKind::recovery) fault_events.push_back(entry.to.event);
      }
    }
  }
  for (const auto& [id, entry] : open_) lists[{entry.kind, entry.node}].push_back(&entry);
  std::multimap<uint64_t, const RecordEntry*> ranked;
  for (auto& [id, entries] : lists) {
    std::sort(entries.begin(), entries.end(), ends_earlier);
    const std::vector<uint64_t> to_key = distances_to(key_events, entries);
    const std::vector<uint64_t> to_fault = distances_to(fault_events, entries);
    for (size_t i = 0; i < entries.size(); ++i) {
      const uint64_t nearest = std::min(to_key[i], (to_fault[i] + 2) * kFaultWeight);
      if (nearest > bytes / kMarkupOfEntry) continue;
      ranked.emplace(id.first <= EntryKind::effect ? to_key[i] : nearest * kRoutineWeight,
                     entries[i]);
    }
  }
  EntryList kept;
  for (const auto& [rank, entry] : ranked) {
    const size_t size = html(entry->text).size() + kMarkupOfEntry;
    if (size > bytes) break;
    bytes -= size;
    kept.push_back(entry);
  }
  std::sort(kept.begin(), kept.end(), ends_earlier);
  std::vector<RecordEntry> out;
  out.reserve(kept.size());
  for (const RecordEntry* entry : kept) out.push_back(*entry);
  return out;
}

}  // namespace ordain::report
