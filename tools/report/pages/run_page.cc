#include "tools/report/pages/run_page.h"

#include <algorithm>
#include <set>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "tools/report/html_page.h"
#include "tools/report/pages/file_calls.h"
#include "tools/report/pages/summary_cards.h"

namespace ordain::report {
namespace {

constexpr size_t kLogBytes = 800'000, kLogBytesOfPass = 300'000, kStepBytes = 350'000;
constexpr size_t kMostSpans = 300, kMostCardItems = 8;
constexpr size_t kMarkupOfEntry = 150;

using CardItems = std::multimap<uint64_t, std::string>;  // by event

std::string json_script(const std::string& id, const std::string& json) {
  return element(R"(script type="application/json" id=")" + id + "\"",
                 replace_all(replace_all(json, "<", "\\u003c"), "\xEF\xBF\xBF", "\\ufffd"));
}

std::string states_html(const RunPage& page) {
  if (page.states.empty()) return "";
  return "<section id=state></section>\n" + json_script("ordain-states", page.states) +
         json_script("ordain-layouts", to_json(page.layouts)) +
         element("script type=module", state_script());
}

// The run of a failure is usually too short to fill its plots.
std::string plots_section(const RunPage& page) {
  if (!page.violation || page.plots.empty()) return page.plots;
  return element("details id=measurements",
                 "<summary>Measurements and plots</summary>" + page.plots);
}

// Keeps the latest items.
std::string card_list(const std::string& id, const CardItems& items) {
  constexpr size_t kMostItems = 2 * kMostCardItems;
  std::string out;
  size_t left = items.size();
  if (left > kMostItems) {
    out = element("li class=gap", "The log has " + count(left - kMostItems, "earlier line") + ".");
  }
  for (const auto& [event, item] : items) {
    if (left-- <= kMostItems) out += item;
  }
  return element("ol class=moments tabindex=0 id=" + id, out);
}

std::string card_line(const std::string& text, const std::string& remark = "") {
  return element("div", html(shortened(text, kLongestCardLine)) + " " + element("i", html(remark)));
}

void write_span(JsonWriter& out, const std::string& kind, const std::vector<std::string>& nodes,
                TracePoint from, TracePoint to, const std::string& text) {
  out.begin_object();
  out.field("kind", kind);
  out.field("nodes", nodes);
  out.field("from", std::pair(from.event, from.time));
  out.field("to", std::pair(to.event, to.time));
  out.field("text", text);
  out.end_object();
}

class RunPageWriter {
 public:
  RunPageWriter(const RunPage& page, const api::RunOutcome& run)
      : page_(page), record_(*run.record), run_(run), end_(record_.end) {
    if (page.violation) {
      end_ = {page.violation->event, page.violation->time};
      witnesses_ = page.violation->witnesses;
      if (page.violation->kind != ViolationKind::liveness) witnesses_.push_back(end_.event);
    }
    std::vector<uint64_t> key_events = witnesses_;
    key_events.push_back(end_.event);
    for (const NumberedStep& step : page.steps.steps) {
      if (step.is_witness) key_events.push_back(step.event);
    }
    for (const KeyCause& cause : page.steps.causes) key_events.push_back(cause.event);
    const bool passed = run.result.verdict == Verdict::pass;
    entries_ = record_.entries_near(
        key_events, passed ? kLogBytesOfPass : kLogBytes,
        [](const RecordEntry& entry) { return html(entry.text).size() + kMarkupOfEntry; });
  }

  std::string body() const {
    CardItems faults;
    std::string cards = faults_card(faults);
    cards += witnesses_card(faults) + stack_cards(page_);
    return page_heading(page_) + mutants_html(page_) +
           "<section id=timeline><noscript>The timeline needs JavaScript.</noscript></section>\n" +
           element("div class=cards", cards) + command_html("Replay", page_.command) +
           command_html("Explorer", page_.explorer_command) + file_calls_html(record_, run_.names) +
           states_html(page_) + summary_card(page_) + settings_card(page_) +
           element("div class=panes", steps_pane() + log_pane()) + plots_section(page_) +
           element("details", page_.rows.empty()
                                  ? ""
                                  : "<summary>The command's report</summary>" + page_.rows) +
           links_html(page_.links) +
           json_script("ordain-run", json_line([&](JsonWriter& out) { write_lanes(out); }));
  }

 private:
  std::string name(NodeId node) const { return node.valid() ? run_.names.node(node) : ""; }

  bool is_witness(const RecordEntry& entry) const {
    return entry.kind == EntryKind::operation &&
           std::any_of(witnesses_.begin(), witnesses_.end(), [&](uint64_t event) {
             return event == entry.from.event || event == entry.to.event;
           });
  }

  // Describes the other end and the outcome of an operation or a message.
  std::string remark_on(const RecordEntry& entry) const {
    const std::string peer = name(entry.peer);
    const bool is_open = entry.outcome == OpPhase::invoke;
    if (entry.kind == EntryKind::message) {
      if (is_open && entry.is_withheld) return "from " + peer + ", withheld until the end";
      return "from " + peer +
             (is_open                        ? ", not delivered before the end"
              : entry.outcome == OpPhase::ok ? ""
                                             : ", lost");
    }
    if (entry.kind != EntryKind::operation) return "";
    const std::string server = peer.empty() ? "" : " on " + peer;
    if (is_open) return "never completed" + server;
    return std::string(enum_name(entry.outcome)) + server + ", invoked at " +
           format_seconds(entry.from.time.ns);
  }

  // Shrinking by steps turns partitions and pauses into late and lost messages.
  void add_message_faults(std::vector<StepReport> NumberedStep::*reports, CardItems& items) const {
    for (const size_t i : by_relevance(page_.steps.ratings())) {
      const NumberedStep& step = page_.steps.steps[i];
      const bool is_healed = record_.liveness && step.event > record_.liveness->event;
      for (const StepReport& report : step.*reports) {
        if (items.size() >= kMostCardItems) return;
        if ((report.kind != "late" || is_healed) && !report.is_undelivered()) continue;
        const std::string line =
            report.kind == "late"
                ? card_line(step.text + " late", report.text)
                : card_line(report.kind + ": " + (step.node.empty() ? "" : step.node + "'s ") +
                                report.text,
                            "sent at this time");
        items.emplace(step.event, moment_item({step.event, step.time}, "", line));
      }
    }
  }

  const FaultSpan* span_of(const RecordEntry& fault) const {
    const std::vector<FaultSpan>& spans = record_.faults;
    const auto is_before = [&](const FaultSpan& span) { return span.from.event < fault.to.event; };
    const auto found = std::partition_point(spans.begin(), spans.end(), is_before);
    return found != spans.end() && found->from.event == fault.to.event ? &*found : nullptr;
  }

  // Returns the faults and their effects by their distance in time from the violation, or from the
  // acknowledgement of lost data. Stalls are frequent, so they count as more distant.
  std::multimap<uint64_t, const RecordEntry*> nearest_faults() const {
    constexpr int64_t kStallWeight = 20;
    const bool is_loss = page_.violation && page_.violation->claim.lost > 0;
    const int64_t focus =
        (is_loss ? page_.violation->claim.since.value_or(end_.time) : end_.time).ns;
    std::multimap<uint64_t, const RecordEntry*> out;
    for (const RecordEntry& entry : entries_) {
      if (entry.to.event >= end_.event) break;
      if (entry.kind != EntryKind::effect && entry.kind != EntryKind::fault) continue;
      const FaultSpan* span = span_of(entry);
      const Time last = span != nullptr ? span->to.time : entry.to.time;
      const int64_t distance = std::max({entry.to.time.ns - focus, focus - last.ns, int64_t{0}});
      const bool is_stall = span != nullptr && span->kind == FaultSpan::other;
      out.emplace(is_stall ? distance : distance / kStallWeight, &entry);
    }
    return out;
  }

  std::string fault_line(const RecordEntry& fault) const {
    if (fault.kind == EntryKind::effect) {
      return card_line(name(fault.node) + ": " +
                       replace_all(fault.text, LogLine::kRemarkPrefix, ""));
    }
    const FaultSpan* span = span_of(fault);
    if (span == nullptr || span->to.event == span->from.event) return card_line(fault.text);
    if (span->kind == FaultSpan::crash && span->to.event < record_.end.event &&
        span->to.time - span->from.time < milliseconds(1))
      return card_line(fault.text, "restarts at once");
    return card_line(
        fault.text,
        (span->kind == FaultSpan::crash ? "down until " : "until ") +
            (span->to.event >= record_.end.event ? "the end" : format_seconds(span->to.time.ns)));
  }

  std::string losses_note() const {
    uint64_t lost = run_.result.messages.dropped;
    std::map<std::string, uint64_t> links;
    for (const RecordEntry& entry : record_.entries) {
      if (entry.kind != EntryKind::message) continue;
      const bool is_withheld = entry.is_withheld && entry.outcome == OpPhase::invoke;
      lost += is_withheld ? 1 : 0;
      if (is_withheld || entry.outcome == OpPhase::failed)
        ++links[" from " + name(entry.peer) + " to " + name(entry.node)];
    }
    if (lost == 0) return "";
    const auto most =
        std::max_element(links.begin(), links.end(),
                         [](const auto& a, const auto& b) { return a.second < b.second; });
    const bool stands_out = most != links.end() && most->second > 1;
    return count(lost, "message") + " did not arrive" +
           (stands_out ? ", " + std::to_string(most->second) + " of them" + most->first : "") + ".";
  }

  std::string faults_card(CardItems& items) const {
    std::string note;
    std::set<std::string> listed;  // a fault that repeats must not displace the others
    const bool is_crowded = record_.faults.size() > kMostCardItems;
    for (const auto& [distance, fault] : nearest_faults()) {
      const FaultSpan* span = span_of(*fault);
      if (is_crowded && span != nullptr && span->kind != FaultSpan::crash &&
          !listed.insert(fault->text).second) {
        note = "The log has further faults. ";
        continue;
      }
      if (items.size() == kMostCardItems) {
        note = "The log has further faults. ";
        break;
      }
      items.emplace(fault->to.event, moment_item(fault->to, "", fault_line(*fault)));
    }
    add_message_faults(&NumberedStep::key_reports, items);
    if (items.empty()) add_message_faults(&NumberedStep::reports, items);
    if (const std::vector<std::string>& late = page_.steps.overdue_nodes; !late.empty()) {
      note += "Timers of " + shortened(join(late, ", "), kLongestCardLine) + " are delayed. ";
    }
    if (page_.steps.delays_messages) note += "Some messages are delayed. ";
    note += losses_note();
    if (items.empty() && note.empty()) {
      note = page_.violation ? "No fault precedes the failure." : "This run has none.";
    }
    return element("section class=card", "<h2>Faults</h2>" + card_list("faults", items) +
                                             element("p class=note", html(note)) +
                                             standstill_lines(page_.steps));
  }

  // Omits the causes that `faults` lists.
  std::string witnesses_card(const CardItems& faults) const {
    CardItems items;
    std::set<std::pair<std::string, Time>> listed;
    const auto add = [&](TracePoint at, const std::string& node, const std::string& line) {
      listed.emplace(node, at.time);
      items.emplace(at.event, moment_item(at, " data-node=\"" + html(node) + "\"", line));
    };
    for (const RecordEntry& entry : entries_) {
      if (!is_witness(entry)) continue;
      add(entry.to, name(entry.node),
          card_line(name(entry.node) + ": " + entry.text, remark_on(entry)));
    }
    const bool has_operations = !items.empty();
    for (const NumberedStep& step : page_.steps.steps) {
      const bool is_last =
          &step == &page_.steps.steps.back() && !page_.steps.liveness && page_.violation;
      if (!step.is_witness && !step.explains_mutant && (!is_last || step.node.empty())) continue;
      const std::optional<NodeId> node = run_.names.groups().find(step.node);
      const bool is_server = node && run_.names.groups().is_server(*node);
      if (has_operations && !is_server && !step.explains_mutant) continue;
      std::vector<std::string> facts;
      for (const StepReport& report : step.key_reports) {
        if (report.kind == "fact" || report.kind == "op") facts.push_back(report.text);
      }
      if (facts.empty() || step.explains_mutant) facts.insert(facts.begin(), step.summary);
      const std::string line =
          card_line(join(facts, "; "), step.numbered ? "step " + std::to_string(step.number) : "");
      add({step.event, step.time}, step.node,
          step.explains_mutant ? element("div", line + mutant_lines(step)) : line);
    }
    for (const KeyCause& cause : page_.steps.causes) {
      const bool is_shown = cause.kind == EventKind::fact || cause.kind == EventKind::operation
                                ? listed.contains({name(cause.node), cause.time})
                                : faults.contains(cause.event) || items.contains(cause.event);
      if (is_shown || cause.kind == EventKind::phase) continue;
      items.emplace(cause.event,
                    moment_item({cause.event, cause.time},
                                " class=cause data-node=\"" + html(name(cause.node)) + "\"",
                                card_line(cause.text)));
    }
    const bool lacks_causes = page_.violation && page_.steps.empty();  // they need a second run
    if (lacks_causes) {
      for (const KeyEvent& event : record_.key_events(kMostCardItems)) {
        if (event.kind == EventKind::fact && event.at.event <= end_.event)
          add(event.at, name(event.node), card_line(event.text));
      }
    }
    if (items.empty()) return "";
    return element("section class=card",
                   element("h2", lacks_causes ? "Key events before the violation"
                                              : "Events that lead to the violation") +
                       card_list("witnesses", items));
  }

  std::string steps_pane() const {
    if (page_.steps.empty()) return "";
    return "<section><div class=bar><h2>Counterexample</h2> <i>" + html(page_.steps.length()) +
           "</i></div>\n<ol class=\"moments pane\" id=steps tabindex=0 aria-label=Steps>\n" +
           steps_html(page_.steps, kStepBytes) + "</ol></section>\n";
  }

  std::string log_pane() const {
    std::string out =
        "<section><div class=bar><h2>Merged log</h2></div>\n"
        "<ol class=\"moments pane\" id=log tabindex=0 aria-label=Log>\n";
    for (const RecordEntry& entry : entries_) {
      std::string attributes = " class=\"" + std::string(enum_name(entry.kind));
      if (entry.kind == EntryKind::operation || entry.kind == EntryKind::message) {
        attributes += " " + std::string(enum_name(entry.outcome)) +
                      (is_witness(entry) ? " witness" : "") +
                      "\" data-from=" + std::to_string(entry.from.event) + "," +
                      std::to_string(entry.from.time.ns) + " data-peer=\"" + html(name(entry.peer));
      }
      if (entry.kind == EntryKind::operation && entry.answered.event > 0) {
        attributes += "\" data-answered=\"" + std::to_string(entry.answered.event) + "," +
                      std::to_string(entry.answered.time.ns);
      }
      out += moment_item(entry.to, attributes + "\"",
                         "<b>" + html(name(entry.node)) + "</b> <p>" + html(entry.text) + " " +
                             element("i", html(remark_on(entry))) + "</p>");
    }
    out += "</ol>";
    if (entries_.size() < record_.entry_count) {
      out += "<p class=note>This page has " + std::to_string(entries_.size()) + " of " +
             count(record_.entry_count, "line") +
             ": each node's nearest to the faults and to the " +
             (page_.violation ? "failure" : "end") + ".</p>";
    }
    return out + "</section>\n";
  }

  std::vector<std::string> names_of(const std::vector<NodeId>& nodes) const {
    std::vector<std::string> out;
    out.reserve(nodes.size());
    for (const NodeId node : nodes) out.push_back(name(node));
    return out;
  }

  void write_lanes(JsonWriter& out) const {
    out.field("servers", names_of(run_.names.groups().servers()));
    out.field("end", std::pair(record_.end.event, record_.end.time));
    if (page_.violation) out.field("failure", std::pair(end_.event, end_.time));
    out.field("subjects", page_.subjects);
    out.key("events");
    out.begin_array();
    for (const KeyEvent& event : record_.key_events()) {
      if (event.kind != EventKind::fact && event.kind != EventKind::phase) continue;
      write_span(out, std::string(enum_name(event.kind)), {name(event.node)}, event.at, event.at,
                 shortened(event.text, kLongestCardLine));
    }
    out.end_array();
    out.key("spans");
    out.begin_array();
    const std::vector<RoleSpan>& tasks = page_.tasks;
    for (size_t i = tasks.size() - std::min(tasks.size(), kMostSpans); i < tasks.size(); ++i) {
      write_span(out, "task", {name(tasks[i].node)}, tasks[i].from, tasks[i].to, tasks[i].name);
    }
    // Of a long run, the roles that end last.
    std::multimap<uint64_t, const RoleSpan*> roles;
    for (const RoleSpan& role : record_.roles) {
      roles.emplace(role.to.event, &role);
      if (roles.size() > 2 * kMostSpans) roles.erase(roles.begin());
    }
    for (const auto& [last, role] : roles) {
      write_span(out, role->leads ? "leader" : "role", {name(role->node)}, role->from, role->to,
                 role->name);
    }
    const std::vector<FaultSpan>& spans = record_.faults;
    size_t end = spans.size();
    while (end > kMostSpans && spans[end - 1].from.event > end_.event) --end;
    for (size_t i = end - std::min(end, kMostSpans); i < end; ++i) {
      const FaultSpan& span = spans[i];
      write_span(out,
                 !span.node.valid()              ? "network"
                 : span.kind == FaultSpan::crash ? "down"
                                                 : "fault",
                 names_of(span.node.valid() ? std::vector{span.node} : span.isolated), span.from,
                 span.to, span.text);
    }
    out.end_array();
  }

  const RunPage& page_;
  const RunRecord& record_;
  const api::RunOutcome& run_;
  TracePoint end_;  // the violation, or else the end of the run
  std::vector<uint64_t> witnesses_;
  std::vector<RecordEntry> entries_;
};

}  // namespace

std::string headline_of(const Violation& violation, const NumberedSteps& steps) {
  if (!steps.headline.empty()) return steps.headline;
  return shortened(violation.reason.substr(0, violation.reason.find('\n')), kLongestHeadline);
}

std::string run_page_html(const RunPage& page, const api::RunOutcome& run) {
  return result_page(page.title, RunPageWriter(page, run).body());
}

std::string run_page_html(const RunPage& page) {
  return result_page(page.title,
                     page_heading(page) + mutants_html(page) + settings_card(page) +
                         command_html("Replay", page.command) +
                         element("ol class=moments", steps_html(page.steps, kStepBytes)) +
                         links_html(page.links));
}

}  // namespace ordain::report
