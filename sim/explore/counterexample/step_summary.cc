#include "sim/explore/counterexample/step_summary.h"

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/check/named_call.h"
#include "sim/explore/counterexample/step_fields.h"
#include "sim/explore/counterexample/step_wording.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"

namespace ordain {
namespace {

std::vector<std::string> servers_of_step(const TracedStep& step) {
  const auto effect = std::find_if(step.effects.begin(), step.effects.end(), is_completion);
  const check::NamedCall* call =
      check::named_call(effect == step.effects.end() ? step.trigger.op : effect->op);
  return call == nullptr ? std::vector<std::string>() : call->servers;
}

// Wraps a written record, so that KeyFields treats it like a message.
TraceEvent record_of_write(const Effect& write) {
  TraceEvent out;
  out.channel = write.channel;
  out.payload = write.payload;
  return out;
}

std::string omitted_facts_text(size_t facts, const TracedStep& step) {
  if (facts == 0) return "";
  return " (and " + std::to_string(facts) + (step.omitted_effects > 0 ? " or more" : "") +
         " similar)";
}

class StepSummariser {
 public:
  StepSummariser(const Violation& violation, const Names& names, const FactPhrases& phrases)
      : violation_(violation),
        names_(names),
        narrator_(names, phrases),
        programs_(phrases.shows_messages),
        fields_(names, programs_) {}

  void learn_values(const TracedStep& step) {
    fields_.learn_values(step.trigger);
    for (const TraceEvent& event : step.effects) fields_.learn_values(event);
    for (const TraceEvent& event : step.drops) fields_.learn_values(event);
  }

  void learn(const TracedStep& step) {
    if (step.trigger.kind == EventKind::deliver) fields_.learn(step.trigger);
    if (step.receives_lie()) lies_.push_back(&step);
    is_long_ = is_long_ || step.number > kStepsOfShortRun;
    for (const Effect& write : step.writes) {
      if (write.payload) fields_.learn(record_of_write(write));
    }
    for (const TraceEvent& event : step.effects) {
      if (event.kind == EventKind::fact) fields_.learn(event);
      if (event.kind == EventKind::fact && is_evidence(event)) fields_.learn_evidence(event);
      has_sentences_ = has_sentences_ || (event.kind == EventKind::fact && has_sentence(event));
    }
  }

  void summarise(const TracedStep& step, bool is_last, NumberedStep& out) const {
    const EventKind kind = step.trigger.kind;
    std::vector<StepReport>& reports = out.key_reports;
    reports = meaning_of(step);
    const bool has_meaning = !reports.empty();
    out.summary = headline_of(step, is_last, out);
    out.servers = servers_of_step(step);
    out.gist = gist_of(step);
    if (!out.gist.empty() && !step.program_timer.empty())
      out.gist += " (" + step.program_timer + " timer)";
    // A client's step is its operation.
    if (has_meaning && reports[0].kind == "op" && step.numbered && !is_notable(step.trigger)) {
      out.summary = reports[0].text;
      if (kind == EventKind::deliver && out.servers.empty()) {
        out.summary += " on " + out.message + " from " + names_.node(step.trigger.peer);
      }
      reports.erase(reports.begin());
    } else if (kind == EventKind::deliver && out.summary.size() > kSummaryWidth) {
      out.one_line = one_line_of(step, out);
    }
    const bool is_summarised =
        kind == EventKind::deliver && !out.highlighted && !fields_.summary_of(step.trigger).empty();
    // A restart matters for the state that it loses.
    const bool restarts = kind == EventKind::start;
    const auto is_bookkeeping = [](const ShownChange& change) { return change.is_bookkeeping(); };
    const bool is_volatile = step.precedes_crash && step.writes.empty() &&
                             kind == EventKind::deliver &&
                             !std::all_of(step.changes.begin(), step.changes.end(), is_bookkeeping);
    const bool is_compared = step.mutant_reports.size() > 1;  // which shows the key changes
    if (step.numbered && names_.groups().is_server(step.trigger.node) && !is_compared &&
        ((!has_meaning && !is_summarised) || restarts || is_volatile || step.explains_mutant)) {
      std::vector<ShownChange> shown = step.changes;
      const bool is_key_step =
          step.explains_mutant || (out.highlighted && kind != EventKind::timer && !step.in_cycle);
      if (has_sentences_ && !restarts && !is_key_step && !is_last)
        std::erase_if(shown, is_bookkeeping);
      const std::string changes = key_changes(shown, kSummaryWidth * (restarts ? 2 : 1));
      const bool has_others =
          std::any_of(step.effects.begin(), step.effects.end(),
                      [&](const TraceEvent& event) { return event.node != step.trigger.node; });
      const std::string subject = has_others ? out.node + ": " : "";
      if (!changes.empty()) reports.push_back({"state", subject + changes});
    }
    if (is_volatile || !step.writes.empty()) {
      out.reports.push_back(reports.emplace_back(StepReport{"wrote", writes_text(step)}));
    }
    const bool is_suspect =
        !out.late.empty() && step.relevance >= Relevance::suspect && !step.in_cycle &&
        (step.journey.is_out_of_order() || names_.groups().is_server(step.trigger.peer));
    if (is_suspect) reports.insert(reports.begin(), {"late", out.late});
    add_deviations(step, reports);
    if (step.sent_evidence && !has_meaning && (programs_ || is_long_)) {
      const TraceEvent& delivery = *step.sent_evidence;
      reports.push_back(
          {"sends", single_line(delivery.payload.name()) + " to " + names_.node(delivery.node)});
    }
    add_logs_and_losses(step, out);
    reports.insert(reports.end(), step.mutant_reports.begin(), step.mutant_reports.end());
  }

 private:
  bool is_evidence(const TraceEvent& event) const {
    return is_witness(violation_, event) || event.number == violation_.event;
  }

  std::string gist_of(const TracedStep& step) const {
    const TraceEvent* event = key_event_in(step, violation_, narrator_);
    if (is_notable(step.trigger) || event == nullptr || event->kind != EventKind::fact) return "";
    const std::vector<std::string> all = facts_like(*event, step);
    std::string whole = join(all, "; ");
    const size_t lines = event->fact.peer().valid() ? 2 : 1;  // later steps may concern any peer
    if (whole.size() <= lines * kSummaryWidth) return whole;
    return report_of(*event).text + omitted_facts_text(all.size() - 1, step);
  }

  // Returns the different texts of the step's facts of this one's type. A reader who sees only
  // some of them takes those for all.
  std::vector<std::string> facts_like(const TraceEvent& fact, const TracedStep& step) const {
    std::vector<std::string> out;
    for (const TraceEvent& event : step.effects) {
      if (event.kind != EventKind::fact || event.fact.type != fact.fact.type ||
          has_sentence(event) != has_sentence(fact))
        continue;
      std::string text = report_of(event).text;
      if (!is_listed(text, out)) out.push_back(std::move(text));
    }
    return out;
  }

  // Says after the last chosen fact of each type how many of that type are not chosen.
  void count_omitted_facts(const TracedStep& step, std::map<uint64_t, StepReport>& chosen) const {
    std::set<uint64_t> counted;
    for (auto event = step.effects.rbegin(); event != step.effects.rend(); ++event) {
      if (event->kind != EventKind::fact || !chosen.contains(event->number) ||
          !counted.insert(event->fact.type->tag).second)
        continue;
      std::vector<std::string> others = facts_like(*event, step);
      for (const auto& [number, report] : chosen) std::erase(others, report.text);
      chosen[event->number].text += omitted_facts_text(others.size(), step);
    }
  }

  std::string write_text(const Effect& write) const {
    const std::string index = std::to_string(write.number);
    if (write.kind == EffectKind::truncate_from) return "log truncated from #" + index;
    if (write.kind == EffectKind::truncate_before) return "log truncated before #" + index;
    if (write.kind == EffectKind::flush) return "sync";
    if (!write.payload) return "an empty record";
    const TraceEvent record = record_of_write(write);
    std::string fields = fields_.summary_of(record);
    if (fields.empty()) fields = fields_.of(record, kSummaryWidth * 2 / 3);
    return std::string(write.payload.name()) +
           (write.kind == EffectKind::append ? " #" + index : "") +
           (write.urgent ? " (unsynced)" : "") + (fields.empty() ? "" : " " + fields);
  }

  // Of neighbouring records of one type, only the last is spelled out.
  std::string writes_text(const TracedStep& step) const {
    std::vector<std::string> parts;
    uint64_t earlier = 0;
    for (auto write = step.writes.begin(); write != step.writes.end(); ++write) {
      const auto next = write + 1;
      if (next != step.writes.end() && write->payload && next->payload &&
          write->name == next->name && write->payload.name() == next->payload.name()) {
        earlier += write->kind == EffectKind::append ? 1 : 0;
        continue;
      }
      parts.push_back(single_line(write_text(*write)) +
                      (earlier > 0 ? " and " + std::to_string(earlier) + " before it" : ""));
      earlier = 0;
    }
    return parts.empty() ? "nothing" : shortened(join(parts, "; "), 4 * kSummaryWidth);
  }

  std::string headline_of(const TracedStep& step, bool is_last, const NumberedStep& worded) const {
    if (worded.kind != EventKind::deliver) return worded.text;
    const std::string summary = fields_.summary_of(step.trigger);
    if (!summary.empty()) return shortened(worded.text + ": " + summary, kSummaryWidth * 7 / 4);
    const size_t width = is_last || programs_ ? kSummaryWidth * 7 / 4 : kSummaryWidth;
    const size_t room = width - std::min(width, worded.text.size() + 2);
    const std::string fields = step.relevance >= Relevance::suspect
                                   ? fields_.with_evidence(step.trigger, room)
                                   : fields_.of(step.trigger, room);
    return fields.empty() ? worded.text : worded.text + ": " + fields;
  }

  std::string one_line_of(const TracedStep& step, const NumberedStep& worded) const {
    const std::string_view more = " ...";
    const size_t used = worded.text.size() + 2 + more.size();
    if (used >= kSummaryWidth || !fields_.summary_of(step.trigger).empty()) return "";
    const std::string fields = fields_.within(step.trigger, kSummaryWidth - used);
    return fields.empty() ? "" : (worded.text + ": " + fields).append(more);
  }

  // Returns the step's witnesses, and then as many sentences as fill two lines. Facts without a
  // sentence appear only if there is nothing else, the last ones first. A step that leads to the
  // violation also has its last fact, such as a vote, which its reply carries.
  std::vector<StepReport> meaning_of(const TracedStep& step) const {
    std::map<uint64_t, StepReport> chosen;  // by event
    size_t used = 0;
    const auto choose = [&](const TraceEvent& event, size_t room) {
      if (chosen.contains(event.number)) return;
      StepReport report = report_of(event);
      if (event.kind == EventKind::fact) report.fact = event.fact.type->name;
      const auto is_same = [&](const auto& other) { return other.second.text == report.text; };
      if (room != ~size_t{0} && std::any_of(chosen.begin(), chosen.end(), is_same)) return;
      if (used > 0 && used + report.text.size() > room) return;
      used += report.text.size() + 2;
      chosen.emplace(event.number, std::move(report));
    };
    for (const TraceEvent& event : step.effects) {
      const bool is_checked = event.kind == EventKind::fact || event.kind == EventKind::operation;
      if (is_checked && is_evidence(event)) choose(event, ~size_t{0});
    }
    for (const TraceEvent& event : step.effects) {
      if (event.number == step.related_event) choose(event, 2 * kSummaryWidth);
    }
    for (const TraceEvent& event : step.effects) {
      if (has_sentence(event)) choose(event, 2 * kSummaryWidth);
    }
    const bool needs_facts = chosen.empty() && step.first_call > 0;
    for (auto event = step.effects.rbegin(); needs_facts && event != step.effects.rend(); ++event) {
      if (event->kind == EventKind::fact) choose(*event, kSummaryWidth);
    }
    const auto is_fact = [](const TraceEvent& event) { return event.kind == EventKind::fact; };
    const auto last = std::find_if(step.effects.rbegin(), step.effects.rend(), is_fact);
    if ((step.relevance == Relevance::cause || step.explains_mutant) &&
        step.trigger.kind == EventKind::deliver && last != step.effects.rend() &&
        !detail_predicate(*last, names_).empty()) {
      choose(*last, 2 * kSummaryWidth);
    }
    count_omitted_facts(step, chosen);
    std::vector<StepReport> out;
    out.reserve(chosen.size());
    for (auto& [event, report] : chosen) out.push_back(std::move(report));
    return out;
  }

  bool has_sentence(const TraceEvent& event) const {
    if (event.kind == EventKind::fact) {
      return narrator_.entry(event, Importance::notable).has_value();
    }
    return event.kind != EventKind::deliver && event.kind != EventKind::log &&
           event.kind != EventKind::output && event.kind != EventKind::byzantine;
  }

  StepReport report_of(const TraceEvent& event) const {
    if (has_sentence(event)) {
      const std::string text = narrator_.entry(event).value_or(TimelineEntry{}).text;
      const char* other = event.kind == EventKind::operation ? "op" : "fault";
      return {event.kind == EventKind::fact ? "fact" : other,
              shortened(single_line(text), 3 * kSummaryWidth)};
    }
    std::string text = names_.node(event.node) + " ";
    const std::string summary = detail_predicate(event, names_);
    if (!summary.empty()) {
      text += summary + fields_.hashed_value_of(event);
      return {"fact", shortened(text, 3 * kSummaryWidth)};
    }
    text += event.fact.type->name;
    const size_t width = is_evidence(event) ? 2 * kSummaryWidth : kSummaryWidth;
    const size_t room = width - std::min(width, text.size() + 1);
    const std::string fields =
        is_evidence(event) ? fields_.with_evidence(event, room) : fields_.of(event, room);
    return {"fact", fields.empty() ? text : text + " " + fields};
  }

  // Names all receivers of the step's lie, so that each of their steps has the same text.
  std::vector<StepReport> received_lies(const TracedStep& step) const {
    if (!step.receives_lie()) return word_deviations(step.deviations, names_);
    std::vector<TraceEvent> all;
    std::set<NodeId> receivers;
    for (const TracedStep* other : lies_) {
      const TraceEvent &own = step.deviations.back(), &lie = other->deviations.back();
      if (lie.node == own.node && lie.payload == own.payload && receivers.insert(lie.peer).second)
        all.push_back(lie);
    }
    std::vector<StepReport> out = word_deviations(all, names_);
    if (is_long_ && step.similar_lies > all.size())
      out.back().text += " (and " + count(step.similar_lies - all.size(), "similar lie") + ")";
    return out;
  }

  // The short form has a lie only where it arrives.
  void add_deviations(const TracedStep& step, std::vector<StepReport>& reports) const {
    std::vector<StepReport> all = received_lies(step);
    for (StepReport& own : word_deviations(step.effects, names_)) {
      if (own.kind != "lie") all.push_back(std::move(own));
    }
    reports.insert(reports.begin(), all.begin(), all.end());
  }

  void add_logs_and_losses(const TracedStep& step, NumberedStep& out) const {
    constexpr int kLastLogLines = 3;
    for (auto line = out.reports.begin(); line != out.reports.end(); ++line) {
      const auto is_alike = [&](const StepReport& other) { return other.kind == line->kind; };
      if (is_listed(line->kind, {"log", "note"}) &&
          std::count_if(line, out.reports.end(), is_alike) <= kLastLogLines)
        out.key_reports.push_back(*line);
    }
    for (StepReport& report : word_drops(programs_ ? step.drops : step.missed, out.node, names_)) {
      report.text = shortened(single_line(report.text), 2 * kSummaryWidth);
      out.key_reports.push_back(std::move(report));
    }
  }

  const Violation& violation_;
  const Names& names_;
  Narrator narrator_;
  bool programs_;
  bool has_sentences_ = false;  // the protocol describes its important facts
  bool is_long_ = false;        // the report may omit steps
  std::vector<const TracedStep*> lies_;
  KeyFields fields_;
};

}  // namespace

void summarise_steps(const std::vector<TracedStep>& traced, const Violation& violation,
                     const Names& names, const FactPhrases& phrases,
                     std::vector<NumberedStep>& worded) {
  StepSummariser summariser(violation, names, phrases);
  for (const TracedStep& step : traced) summariser.learn_values(step);
  for (const TracedStep& step : traced) summariser.learn(step);
  for (size_t i = 0; i < traced.size(); ++i) {
    summariser.summarise(traced[i], i + 1 == traced.size(), worded[i]);
  }
}

}  // namespace ordain
