#include "sim/explore/record/run_recorder.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/base/text_encoding.h"
#include "sim/check/named_call.h"
#include "sim/core/frame.h"
#include "sim/run/export/deviation_text.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/run_values.h"
#include "sim/scenario/teller.h"

namespace ordain {
namespace {

constexpr size_t kFirstEntries = 10'000, kLatestEntries = 30'000;  // of each kind
constexpr size_t kLongestEntry = 700, kLongestOperation = 240;
constexpr size_t kLatestResponses = 256;  // of a server to a client

// Does not copy all of a long line.
std::string head_of_line(const std::string& line) {
  return shortened(line.substr(0, kLongestEntry + 1), kLongestEntry);
}

std::string recorded_message(const TraceEvent& event, const Names& names) {
  if (!event.payload) return "";
  const Digits digits =
      names.groups().subject() == TestSubject::protocol ? Digits::abbreviated : Digits::exact;
  return head_of_line(std::string(event.payload.name()) + " " +
                      print_message(event, names, kLongestEntry, digits));
}

}  // namespace

RunRecorder::RunRecorder(const Registry& registry, const PreparedRun& prepared, const World* world,
                         bool keeps_messages)
    : registry_(registry),
      scenario_(prepared.scenario),
      names_(world != nullptr ? Names(*world) : Names(make_cast(prepared.spec))),
      phrases_(fact_phrases(scenario_, registry)),
      keeps_messages_(keeps_messages && !phrases_.hides_packets),
      infers_steps_(world == nullptr),
      headline_(prepared.spec.group().leader),
      roles_(registry, scenario_, prepared.spec, names_.groups(), world),
      events_(registry, scenario_, names_) {}

void RunRecorder::add(RecordEntry entry) {
  Entries& stream = entries_[static_cast<size_t>(entry.kind)];
  if (entry.kind != EntryKind::operation && entry.kind != EntryKind::message) ++entry_count_;
  (stream.first.size() < kFirstEntries ? stream.first : stream.latest).push_back(std::move(entry));
  if (stream.latest.size() > kLatestEntries) stream.latest.pop_front();
}

const KeyEvent* RunRecorder::take_outline(const TraceEvent& event) {
  faults_.take(event, names_);
  roles_.take(event);
  if ((kind_bits(event.kind) & (kTrafficKinds | kind_bits(EventKind::operation))) != 0)
    return nullptr;
  if (event.kind == EventKind::phase && event.a == 1) liveness_ = {event.number, event.time};
  if (event.kind == EventKind::fact && frequent_.is_postponed(event.fact.type, event.number))
    return nullptr;
  if (phrases_.shows_messages && event.kind == EventKind::log && !is_story_event(event)) {
    const Remark remark = event.payload.as<LogLine>().remark;
    if (remark == Remark::none || remark == Remark::note) return nullptr;  // a program's log
  }
  return events_.take(event, step_);
}

void RunRecorder::take(const TraceEvent& event) {
  const TracePoint now{event.number, event.time};
  const bool is_input = event.kind == EventKind::deliver || event.kind == EventKind::timer;
  if (infers_steps_ && (is_input || is_notable(event))) next_step();
  headline_.take(event);
  const KeyEvent* described = take_outline(event);
  files_.take(event);
  if (event.kind == EventKind::log) {
    const auto& line = event.payload.as<LogLine>();
    const bool is_effect = line.remark == Remark::data_loss || line.remark == Remark::buggify;
    add({is_effect ? EntryKind::effect : EntryKind::log, event.node, now, now,
         with_generated_names(without_colours(head_of_line(line.text)), names_.groups())});
  } else if (event.kind == EventKind::operation) {
    take_operation(event);
  } else if (event.kind == EventKind::fact && described != nullptr) {
    const std::string& text = described->text;
    const std::string subject = names_.node(event.node) + " ";
    add({EntryKind::fact, event.node, now, now,
         head_of_line(text.substr(text.starts_with(subject) ? subject.size() : 0))});
  } else if (event.kind == EventKind::byzantine && !is_notable(event)) {
    take_deviation(event);
  } else if (is_notable(event)) {
    const bool ends = is_recovery(event.kind) || event.kind == EventKind::phase ||
                      (event.note && event.note->ends);
    add({ends ? EntryKind::recovery : EntryKind::fault, event.node, now, now,
         head_of_line(event_sentence(event, names_) + trigger_phrase(event))});
  } else if (is_message_event(event.kind)) {
    take_response(event);
    if (keeps_messages_) take_message(event);
  }
}

void RunRecorder::end_step(const World& world) {
  roles_.end_step(world);
  files_.end_step(world);
  faults_.end_step(world);
  next_step();
}

void RunRecorder::next_step() {
  delivered_ = {};
  ++step_;
}

void RunRecorder::take_response(const TraceEvent& event) {
  if (event.kind != EventKind::send && event.kind != EventKind::deliver) return;
  const MessageId id = message_of(event);
  if (names_.groups().is_server(id.to)) return;
  if (event.payload.is<cluster::Frame>() &&
      !carries_data(event.payload.as<cluster::Frame>().packet))
    return;
  Responses& link = responses_[{id.to, id.from}];
  if (event.kind == EventKind::send) {
    if (link.sent.size() == kLatestResponses) link.sent.erase(link.sent.begin());
    link.sent[event.a] = {event.number, event.time};
  } else if (const auto sent = link.sent.find(event.a); sent != link.sent.end()) {
    link.delivered = sent->second;
    if (!phrases_.hides_packets) delivered_ = id;
  }
}

void RunRecorder::take_operation(const TraceEvent& event) {
  const Groups& groups = names_.groups();
  const TracePoint now{event.number, event.time};
  const auto [open, is_new] = open_.try_emplace({event.node, kNoNode, event.op.number});
  RecordEntry& entry = open->second;
  if (is_new) ++entry_count_;
  entry = {EntryKind::operation,
           event.node,
           is_new ? now : entry.from,
           now,
           shortened(head_of_line(with_story_words(operation_text(event.op), groups)),
                     kLongestOperation),
           kNoNode,
           event.op.phase};
  entry.answered = entry.from;
  if (event.op.phase == OpPhase::invoke) return;
  if (const check::NamedCall* call = check::named_call(event.op); call && !call->servers.empty()) {
    entry.peer = groups.find(call->servers.back()).value_or(kNoNode);
  } else if (delivered_.to == event.node && event.op.phase == OpPhase::ok) {
    entry.peer = delivered_.from;
  }
  const std::optional<TracePoint>& response = responses_[{event.node, entry.peer}].delivered;
  if (response && (response->event > entry.from.event || entry.outcome == OpPhase::ok))
    entry.answered = *response;
  add(std::move(entry));
  open_.erase(open);
}

void RunRecorder::take_deviation(const TraceEvent& event) {
  const TracePoint now{event.number, event.time};
  add({EntryKind::fault, event.node, now, now, head_of_line(event_sentence(event, names_))});
  const auto changed = open_.find({event.peer, event.node, event.a});
  if (!is_deviation(event, DeviationKind::lies) || changed == open_.end()) return;
  TraceEvent told = event;
  told.payload = event.payload.as<Deviation>().told;
  changed->second.text = recorded_message(told, names_);
}

void RunRecorder::take_message(const TraceEvent& event) {
  const bool ends = event.kind == EventKind::deliver || event.kind == EventKind::drop;
  if (!ends && (event.kind != EventKind::send || open_.size() >= kLatestEntries)) return;
  const TracePoint now{event.number, event.time};
  const MessageId id = message_of(event);
  const auto [open, is_new] = open_.try_emplace({id.to, id.from, event.a});
  RecordEntry& entry = open->second;
  if (is_new) {  // also the second copy of a duplicated message
    ++entry_count_;
    entry = {EntryKind::message, id.to, now, now, recorded_message(event, names_), id.from};
    entry.is_withheld = !ends && event.b >= static_cast<uint64_t>(kMaxDuration.ns);
  }
  if (!ends) return;
  entry.to = now;
  entry.outcome = event.kind == EventKind::deliver ? OpPhase::ok : OpPhase::failed;
  add(std::move(entry));
  open_.erase(open);
}

void RunRecorder::finish_faults(RunRecord& out) const {
  out.partitioned = faults_.partitioned();
  for (const FaultSpan& fault : faults_.spans()) {
    if (fault.is_liveness_stop && fault.to.time == fault.from.time) continue;  // it was healed
    out.faults.push_back(fault);
    if (fault.to.event == kOpenEnd.event)
      out.faults.back().to = {out.end.event, std::min(out.end.time, fault.to.time)};
  }
}

RunRecord RunRecorder::finish(const RunResult& result) {
  RunRecord out;
  out.end = {result.events, result.virtual_time};
  out.liveness = liveness_;
  out.roles = roles_.finish(out.end);
  finish_faults(out);
  for (const FrequentFacts::Report& report : frequent_.latest()) {
    TraceEvent event;
    event.number = report.event;
    event.time = report.time;
    event.kind = EventKind::fact;
    event.channel = report.group;
    event.node = report.node;
    event.fact = report.fact;
    events_.take(event, report.step);
  }
  out.events = events_.ranked(out);
  for (Entries& stream : entries_) {
    for (auto* part : {&stream.first, &stream.latest}) {
      for (RecordEntry& entry : *part) out.entries.push_back(std::move(entry));
    }
  }
  for (auto& [id, entry] : open_) {
    out.entries.push_back(std::move(entry));
  }
  std::sort(out.entries.begin(), out.entries.end(),
            [](const RecordEntry& a, const RecordEntry& b) { return a.to.event < b.to.event; });
  out.entry_count = entry_count_;

  const Violation* violation = main_violation(scenario_, result);
  if (violation == nullptr) return out;
  out.violation = *violation;
  out.files = files_.finish(out, result.power_losses);
  out.headline = headline_.text(*violation, names_);
  for (const PropertyEntry& property :
       registry_.find(scenario_.groups[violation->group].protocol)->properties) {
    if (property.name == violation->property) out.property_about = property.about;
  }
  return out;
}

}  // namespace ordain
