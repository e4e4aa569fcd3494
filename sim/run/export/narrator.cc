#include "sim/run/export/narrator.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/core/vector_clock.h"
#include "sim/fault/fault_spec.h"
#include "sim/fault/maintenance.h"
#include "sim/run/export/deviation_text.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/value_text.h"
#include "sim/run/undecided_label.h"
#include "sim/world/liveness_stop.h"

namespace ordain {
namespace {

// Returns the highest importance that the event can have, without formatting it.
Importance importance_at_most(const TraceEvent& event, bool shows_messages) {
  if (event.kind == EventKind::fact || is_notable(event) || is_story_event(event))
    return Importance::major;
  if (event.kind == EventKind::byzantine)
    return is_deviation(event, DeviationKind::diverts) ? Importance::detail : Importance::notable;
  if (event.kind == EventKind::log) return Importance::notable;
  if (event.kind == EventKind::deliver && shows_messages) return Importance::notable;
  const bool completes = event.kind == EventKind::operation && event.op.phase != OpPhase::invoke;
  return completes ? Importance::routine : Importance::detail;
}

std::string_view topic_of(const TraceEvent& event) {
  if (event.kind == EventKind::fact) return event.fact.type->name;
  if (event.kind == EventKind::operation) return shown_function(event.op);
  if (event.kind == EventKind::deliver && event.payload) return event.payload.name();
  if (const Deviation* deviation = deviation_of(event)) return enum_name(deviation->kind);
  if (is_story_event(event)) return "";
  if (is_liveness_stop(event)) return kLivenessStopTopic;
  const bool named = event.note && !event.note->name.empty();
  if (!named && event.kind == EventKind::maintenance) {
    return enum_name(static_cast<MaintenanceStep>(event.detail));
  }
  return named || event.kind == EventKind::phase ? "" : enum_name(event.kind);
}

// The story's own event has the result of such an operation.
bool is_story_operation(const TraceEvent& event, const Groups& groups) {
  if (event.kind != EventKind::operation || event.op.fresh) return false;
  const Group& group = groups[groups.of(event.node)];
  return group.inside(event.node).value - group.naming.first_story_client <
         group.naming.story_clients;
}

// A list, such as a set of servers, reads "n1, n2".
std::string field_words(ValueRef field) {
  if (!field.is(ValueKind::list)) return print_fields(field);
  std::vector<std::string> items;
  for (const ValueRef item : field.items()) items.push_back(field_words(item));
  return items.empty() ? "none" : join(items, ", ");
}

// Returns the name of a key, or the story's word for a value; otherwise "".
std::string word_for_field(const Fact& fact, std::string_view field, const GroupNames& names) {
  for (uint32_t i = 0; i < fact.type->fields; ++i) {
    if (fact.type->field_names[i] != field) continue;
    if (i == fact.type->key_word) return names.sentence("k" + std::to_string(fact.words[i]));
    if (const std::string* word = names.value_word(static_cast<int64_t>(fact.words[i])))
      return *word;
  }
  return "";
}

// The triggers of swarms and of endless rules would fill a timeline. A story prints its own, and a
// named fault has its author's words.
bool shows_trigger(const TraceEvent& event) {
  const FaultNote* note = event.note.get();
  return note != nullptr && note->trigger && note->trigger->times != 0 && note->name.empty() &&
         (note->strike >> 32) <= kFirstSwarmRule;
}

}  // namespace

std::string TimelineEntry::text_with_fields(size_t limit) const {
  const std::string all = deferred_fields ? deferred_fields() : fields;
  return all.empty() ? text : text + ": " + shortened(all, limit);
}

std::optional<TimelineEntry> Narrator::take(const TraceEvent& event, Importance least) {
  if (event.kind == EventKind::phase && event.a == 1) liveness_from_ = event.number;
  std::optional<TimelineEntry> out = entry(event, least);
  if (out && repeats_.take(event) == FactRepeat::result) return std::nullopt;
  if (out && shows_trigger(event)) out->text += trigger_phrase(event);
  return out;
}

std::optional<TimelineEntry> Narrator::entry(const TraceEvent& event, Importance least) const {
  const bool shows_messages = phrases_.shows_messages && !phrases_.hides_packets;
  const Importance importance = is_story_operation(event, names_.groups())
                                    ? Importance::detail
                                    : importance_at_most(event, shows_messages);
  if (importance < least) return std::nullopt;
  TimelineEntry out;
  out.time = event.time;
  out.event = event.number;
  out.node = event.node;
  out.kind = event.kind;
  out.importance = importance;
  out.phase = event.number >= liveness_from_ ? TimelinePhase::liveness : TimelinePhase::safety;
  out.topic = topic_of(event);
  out.message = event.payload;
  out.outcome = event.op.phase;
  out.sent = event.op.asked;
  if (event.kind == EventKind::fact) describe_fact(event, out);
  if (out.importance < least) return std::nullopt;
  if (out.text.empty()) out.text = event_sentence(event, names_);
  if (!is_message_event(event.kind)) return out;
  // Clients and services parse their messages, which makes those too large to keep.
  if (phrases_.defers_fields &&
      std::max(event.node.value, event.peer.value) < names_.groups()[0].servers) {
    out.deferred_fields = [event, &names = names_] { return payload_text(event, names); };
  } else {
    out.fields = payload_text(event, names_);
  }
  return out;
}

void Narrator::describe_fact(const TraceEvent& event, TimelineEntry& entry) const {
  const FactEvent fact = fact_of(event, names_.groups());
  const std::string predicate = phrases_.predicate ? phrases_.predicate(fact) : "";
  entry.importance = Importance::detail;
  if (predicate.empty()) return;
  const bool milestone = phrases_.is_milestone && phrases_.is_milestone(fact);
  entry.importance = milestone ? Importance::major : Importance::notable;
  entry.text = names_.node(event.node) + " " + predicate;
  if (phrases_.explanation) entry.explanation = phrases_.explanation(fact);
}

std::string detail_predicate(const TraceEvent& event, const Names& names) {
  const GroupNames inside = names.inside(event.channel, JsonUse::short_text);
  const ValueTree fact = ValueTree::of(event.fact, &inside);
  if (fact.root().is(ValueKind::label)) return single_line(print_fields(fact.root()));
  return with_story_words(declared_predicate(event.fact, inside), names.groups());
}

std::string declared_predicate(const Fact& fact, const GroupNames& names,
                               const std::string& peers) {
  const ValueTree fields = ValueTree::of(fact, &names);
  const auto text_of = [&](std::string_view field) {
    if (!peers.empty() && field == fact.type->meaning.peer) return peers;
    if (const ValueRef value = fields.root().member(field)) return field_words(value);
    return "{" + std::string(field) + "}";
  };
  std::string out;
  for (std::string_view rest = fact.type->meaning.sentence;;) {
    const size_t open = rest.find('{'), close = rest.find('}', open);
    if (close == rest.npos) return single_line(out.append(rest));
    const std::string_view field = rest.substr(open + 1, close - open - 1);
    const std::string word = word_for_field(fact, field, names);
    out += rest.substr(0, open);
    out += word.empty() ? text_of(field) : word;
    rest.remove_prefix(close + 1);
  }
}

bool is_effect_of_timer(const TraceEvent& timer, const TraceEvent& next) {
  if (next.node != timer.node || next.time != timer.time) return false;
  return next.kind != EventKind::timer && next.kind != EventKind::deliver &&
         next.kind != EventKind::drop;
}

std::string violation_sentence(const Violation& violation) {
  if (is_undecided_label(violation)) return "the run is undecided: " + violation.reason;
  return violation.property + " is violated: " + violation.reason;
}

bool is_recovery(EventKind kind) {
  return kind == EventKind::start || kind == EventKind::resume || kind == EventKind::heal ||
         kind == EventKind::release;
}

}  // namespace ordain
