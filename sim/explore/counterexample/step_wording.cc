#include "sim/explore/counterexample/step_wording.h"

#include <algorithm>
#include <utility>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/base/text_encoding.h"
#include "sim/explore/counterexample/selector.h"
#include "sim/run/export/deviation_text.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/run_values.h"

namespace ordain {
namespace {

constexpr size_t kLongestStepText = 240;  // bytes of a message's fields, or of a report
constexpr size_t kFirstReports = 4, kLastReports = 8;

std::string drop_remark(const TraceEvent& drop) {
  if (drop.kind == EventKind::send) return " (until after the end)";
  const auto cause = static_cast<DropCause>(drop.detail);
  return cause == DropCause::loss ? "" : " (" + drop_cause_text(drop) + ")";
}

class StepWording {
 public:
  StepWording(const TracedStep& step, const Names& names, const FactPhrases& phrases)
      : step_(step),
        names_(names),
        narrator_(names, phrases),
        digits_(phrases.shows_messages ? Digits::exact : Digits::readable),
        is_start_(step.first_call == 0 && !phrases.hides_packets) {}

  NumberedStep word() {
    TraceEvent event = step_.trigger;
    // To a reader, the duplicate is the copy that arrives second.
    if (event.kind == EventKind::deliver) event.b = step_.journey.delivered_in > 0 ? 1 : 0;
    out_.relevance = step_.relevance;
    out_.highlighted = step_.relevance >= Relevance::recent;
    out_.is_witness = step_.is_witness;
    out_.in_cycle = step_.in_cycle;
    out_.has_mutant_effect = step_.mutant.has_value();
    out_.explains_mutant = step_.explains_mutant;
    out_.overdue = step_.overdue;
    out_.number = step_.number;
    out_.numbered = step_.numbered;
    out_.kind = is_start_ ? EventKind::start : event.kind;
    out_.event = event.number;
    out_.time = event.time;
    if (event.node.valid() && !is_start_) out_.node = names_.node(event.node);
    out_.text = is_start_ ? "the nodes start"
                          : single_line(narrator_.entry(event).value_or(TimelineEntry{}).text);
    if (!step_.program_timer.empty())
      out_.text = out_.node + "'s " + step_.program_timer + " timer fires";
    if (step_.is_byzantine) mark_byzantine_node();
    out_.text += trigger_phrase(event);
    if (step_.overlaps_stall) out_.text += ", invoked at " + format_seconds(step_.invoked.ns);
    if (step_.overdue.ns > 0) out_.text += ", " + approximate_duration(step_.overdue) + " overdue";
    if (event.kind == EventKind::deliver) {
      out_.message = single_line(event.payload.name());
      out_.fields = fields_of(event);
      out_.sent_in = step_.journey.sent_in;
      out_.late = step_.journey.text(names_);
      if (step_.is_late && out_.late.empty()) {
        out_.late = "sent in step " + std::to_string(out_.sent_in) +
                    " in response to a late message, and delayed";
      }
    }
    for (const TraceEvent& effect : step_.effects) add_effect(effect);
    cut_reports();
    const std::vector<StepReport> received = word_deviations(step_.deviations, names_);
    out_.reports.insert(out_.reports.begin(), received.begin(), received.end());
    for (const StepReport& own : word_deviations(step_.effects, names_))
      out_.reports.push_back(own);
    add_drops();
    const std::vector<StepReport>& mutant = step_.mutant_details;
    out_.reports.insert(out_.reports.end(), mutant.begin(), mutant.end());
    return std::move(out_);
  }

 private:
  void mark_byzantine_node() {
    const TraceEvent& event = step_.trigger;
    if (event.kind != EventKind::deliver && event.kind != EventKind::timer) return;
    const bool is_of_twin =
        event.kind == EventKind::timer && (event.a ^ kTwinTimerKey) <= UINT32_MAX;
    out_.text = "Byzantine " + out_.text + (is_of_twin ? " in its twin" : "");
  }

  std::string fields_of(const TraceEvent& event) const {
    return single_line(print_message(event, names_, kLongestStepText, digits_));
  }
  std::string plain_fact_text(const TraceEvent& event) const {
    if (event.fact.type == nullptr) return single_line(event_text(event, names_));
    const std::string words = detail_predicate(event, names_);
    return words.empty() ? single_line(print_fact(event, names_, digits_)) : words;
  }
  void report(const char* kind, const std::string& text) {
    out_.reports.push_back({kind, shortened(single_line(text), kLongestStepText)});
  }

  void add_effect(const TraceEvent& event) {
    if (event.kind == EventKind::byzantine) return;
    const bool extends = std::exchange(open_facts_, false);
    const std::string node = event.node.valid() ? names_.node(event.node) : "";
    const std::string subject = node == out_.node ? "" : node + ": ";
    if (event.kind == EventKind::operation || is_story_event(event)) {
      report("op", event_sentence(event, names_));
    } else if (event.kind == EventKind::log) {
      const auto& [text, remark] = event.payload.as<LogLine>();
      if (remark == Remark::none) return report("log", subject + without_colours(text));
      report("note", subject + text.substr(LogLine::kRemarkPrefix.size()));
    } else if (event.kind == EventKind::deliver) {
      const std::string fields = fields_of(event);
      report("self",
             subject + std::string(event.payload.name()) + (fields.empty() ? "" : ": ") + fields);
    } else if (event.kind != EventKind::fact && event.kind != EventKind::output) {
      report("fault", event_sentence(event, names_));
    } else if (const auto entry = narrator_.entry(event, Importance::notable)) {
      if (repeats_.take(event) != FactRepeat::result) report("fact", entry->text);
    } else {
      add_plain_fact(subject + plain_fact_text(event), extends);
    }
  }

  // Facts without a sentence share a report.
  void add_plain_fact(const std::string& text, bool extends) {
    open_facts_ = true;
    if (extends && out_.reports.back().text.size() + text.size() < kLongestStepText) {
      out_.reports.back().text += "; " + text;
    } else {
      report("fact", text);
    }
  }

  void cut_reports() {
    std::vector<StepReport>& reports = out_.reports;
    if (reports.size() > kFirstReports + kLastReports + 1) {
      reports.erase(reports.begin() + kFirstReports, reports.end() - kLastReports);
    } else if (step_.omitted_effects == 0) {
      return;
    }
    const auto place = static_cast<ptrdiff_t>(std::min(kFirstReports, reports.size() - 1));
    reports.insert(reports.begin() + place, {"more", "further reports are omitted"});
  }

  void add_drops() {
    for (const StepReport& one : word_drops(step_.drops, out_.node, names_))
      report(one.kind.c_str(), one.text);
    if (step_.omitted_drops > 0)
      report("more", "it sent " + count(step_.omitted_drops, "further undelivered message"));
  }

  const TracedStep& step_;
  const Names& names_;
  Narrator narrator_;
  RepeatedFacts repeats_;
  Digits digits_;  // the numbers in a program's messages may mean anything
  bool is_start_;
  bool open_facts_ = false;  // the last report consists of facts without a sentence
  NumberedStep out_;
};

}  // namespace

std::string fact_sentence(const TraceEvent& event, const Names& names, const Narrator& narrator) {
  if (const auto entry = narrator.entry(event, Importance::notable)) return entry->text;
  const std::string predicate = detail_predicate(event, names);
  if (predicate.empty())
    return names.node(event.node) + " reports " + print_fact(event, names, Digits::readable);
  return names.node(event.node) + " " + predicate;
}

const TraceEvent* key_event_in(const TracedStep& step, const Violation& violation,
                               const Narrator& narrator) {
  const auto weight_of = [&](const TraceEvent& event) {
    if (event.kind != EventKind::fact && event.kind != EventKind::operation) return 0;
    if (is_witness(violation, event)) return 6;
    const bool is_result = event.kind == EventKind::fact && event.fact.is_progress();
    const bool is_related =
        event.number == step.related_event || (is_result && step.explains_mutant);
    if (const auto entry = narrator.entry(event, Importance::routine))
      return is_related ? 5 : entry->importance == Importance::major ? 4 : 3;
    if (is_related) return 2;
    const bool is_shown = step.explains_mutant && event.kind == EventKind::fact;
    return is_shown && !event.fact.is_bookkeeping() ? 1 : 0;
  };
  const TraceEvent* best = nullptr;
  int best_weight = 0;
  for (const TraceEvent& event : step.effects) {
    int weight = 2 * weight_of(event);
    if (weight > 0 && event.kind == EventKind::fact && event.fact.is_progress()) ++weight;
    if (weight > best_weight) best = &event;
    best_weight = std::max(best_weight, weight);
  }
  return best;
}

std::vector<StepReport> word_drops(std::vector<TraceEvent> drops, const std::string& node,
                                   const Names& names) {
  std::vector<std::string> lost, delayed;
  while (!drops.empty()) {
    const TraceEvent first = drops.front();
    std::vector<NodeId> receivers;
    std::erase_if(drops, [&](const TraceEvent& drop) {
      const bool alike = drop.payload.name() == first.payload.name() && drop.kind == first.kind &&
                         drop.detail == first.detail && drop.peer == first.peer;
      if (alike && std::find(receivers.begin(), receivers.end(), drop.node) == receivers.end())
        receivers.push_back(drop.node);
      return alike;
    });
    const std::string sender = names.node(first.peer);
    std::vector<std::string>& parts = first.kind == EventKind::send ? delayed : lost;
    parts.push_back(std::string(first.payload.name()) + (sender == node ? "" : " from " + sender) +
                    " to " + node_list(receivers, names, ", ") + drop_remark(first));
  }
  std::vector<StepReport> out;
  if (!lost.empty()) out.push_back({"lost", join(lost, "; ")});
  if (!delayed.empty()) out.push_back({"delayed", join(delayed, "; ")});
  return out;
}

std::vector<StepReport> word_deviations(std::vector<TraceEvent> events, const Names& names) {
  std::erase_if(events, [](const TraceEvent& event) { return event.kind != EventKind::byzantine; });
  std::vector<StepReport> out;
  while (!events.empty()) {
    const TraceEvent first = events.front();
    std::vector<NodeId> peers;
    std::erase_if(events, [&](const TraceEvent& event) {
      const bool alike = event.node == first.node && event.payload == first.payload;
      if (alike && event.peer.valid()) peers.push_back(event.peer);
      return alike;
    });
    out.push_back({first.payload.as<Deviation>().told ? "lie" : "fault",
                   deviation_sentence(first, names, peers)});
  }
  return out;
}

NumberedStep word_step(const TracedStep& step, const Names& names, const FactPhrases& phrases) {
  return StepWording(step, names, phrases).word();
}

}  // namespace ordain
