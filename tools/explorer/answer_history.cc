#include <algorithm>
#include <map>

#include "sim/check/import/format.h"
#include "sim/check/isolation/import.h"
#include "sim/check/lin/check.h"
#include "sim/check/lin/explain.h"
#include "sim/check/named_call.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/history.h"
#include "tools/explorer/answers.h"

namespace ordain::explorer {
namespace {

// What a person waits for.
constexpr uint64_t kMostSearched = 5'000'000;

struct Shown {
  const OpRecord* invoked = nullptr;
  const OpRecord* completed = nullptr;  // null: still open at the end
  std::optional<uint32_t> place;
};

// A group's clients, whose operations are judged together.
struct Judged {
  std::string verdict = "not_judged";
  std::string reason;
  std::optional<uint32_t> failing;
};

class HistoryWriter {
 public:
  HistoryWriter(const OpenedRun& run, const std::vector<OpRecord>& records)
      : run_(run), records_(records) {
    std::map<std::tuple<uint16_t, NodeId, uint64_t>, size_t> open;
    for (const OpRecord& record : records_) {
      const std::tuple key(record.group, record.client, record.op.number);
      if (record.op.phase == OpPhase::invoke) {
        open[key] = shown_.size();
        shown_.push_back({&record, nullptr, {}});
      } else if (const auto found = open.find(key); found != open.end()) {
        shown_[found->second].completed = &record;
        open.erase(found);
      }
    }
  }

  void write(uint64_t first_event, std::string& text) {
    Judged worst;
    for (uint16_t group = 0; group < run_.names().groups().size(); ++group) {
      Judged judged = judge(group);
      if (worst.verdict == "not_judged" || judged.verdict == "not_linearizable") {
        worst = std::move(judged);
      }
    }
    const Groups& groups = run_.names().groups();
    const GroupNames names(groups, groups.size() - 1);
    JsonWriter out(text, groups.words() != nullptr ? &names : nullptr);
    out.begin_object();
    out.key("operations");
    out.begin_array();
    for (size_t i = 0; i < shown_.size(); ++i) {
      const OpRecord* completed = shown_[i].completed;
      if (completed == nullptr || completed->event >= first_event) write(i, out);
    }
    out.end_array();
    out.field("verdict", worst.verdict);
    if (!worst.reason.empty()) out.field("reason", with_story_words(worst.reason, groups));
    if (worst.failing) out.field("failing", *worst.failing);
    out.end_object();
  }

 private:
  bool violated(uint16_t group) const {
    const std::vector<Violation>& all = run_.result().violations;
    return std::any_of(all.begin(), all.end(), [&](const Violation& v) {
      return v.group == group && v.property == "linearizable";
    });
  }
  Judged judge(uint16_t group);
  void write(size_t number, JsonWriter& out) const;

  const OpenedRun& run_;
  const std::vector<OpRecord>& records_;
  std::vector<Shown> shown_;  // in the order of their invocations
};

// By way of the text that `ordain run --history` writes and `ordain check` reads.
Judged HistoryWriter::judge(uint16_t group) {
  std::vector<OpRecord> own;
  std::vector<size_t> numbers;  // of the group's operations
  for (const OpRecord& record : records_) {
    if (record.group == group) own.push_back(record);
  }
  for (size_t i = 0; i < shown_.size(); ++i) {
    if (shown_[i].invoked->group == group) numbers.push_back(i);
  }
  Judged out;
  if (own.empty()) return out;
  if (const check::NamedCall* call = check::named_call(own[0].op); call && call->key.is_nil()) {
    out.reason = "this workload is checked by the run's own properties";
    return out;
  }
  std::string text;
  TextSink sink(text);
  export_history(HistoryFormat::edn, own, run_.names().groups(), {}, sink);
  const check::History history = check::import_history(text, "the run", check::Format::Edn);
  if (check::isolation::holds_transactions(history)) {
    out.reason = "transactions are checked by the run's own properties";
    return out;
  }
  check::lin::Options options;
  options.model = check::guess_model(history);
  if (run_.protocol(group).initial) options.initial = check::Value(*run_.protocol(group).initial);
  options.limits.max_steps = kMostSearched;
  // api::check() would link every other checker into the page.
  using check::lin::Verdict;
  const check::lin::Report checked = check::lin::check(history, options);
  const bool refuted = checked.verdict == Verdict::NotLinearizable;
  if (refuted != violated(group)) {
    out.reason = "the run's property uses more information than the recorded history contains";
    return out;
  }
  const auto place = [&](uint32_t operation, size_t at) {
    shown_[numbers[operation]].place = static_cast<uint32_t>(at);
  };
  for (const std::vector<uint32_t>& order : check::lin::linearizations(history, options)) {
    for (size_t i = 0; i < order.size(); ++i) place(order[i], i);
  }
  out.verdict = refuted                               ? "not_linearizable"
                : checked.verdict == Verdict::Unknown ? "unknown"
                                                      : "linearizable";
  if (!refuted) return out;
  const check::lin::Explanation why = check::lin::explain(history, options, checked);
  for (size_t i = 0; i < why.placed.size(); ++i) place(why.placed[i].operation, i);
  out.reason = why.proof ? why.proof->claim : why.words.front();
  out.failing = static_cast<uint32_t>(numbers[why.failing]);
  return out;
}

void HistoryWriter::write(size_t number, JsonWriter& out) const {
  const Shown& shown = shown_[number];
  const bool ok = shown.completed != nullptr && shown.completed->op.phase == OpPhase::ok;
  const OpEvent& op = ok ? shown.completed->op : shown.invoked->op;
  const bool known = shown.completed != nullptr;
  out.begin_object();
  out.field("number", number);
  out.field("client",
            GroupNames(run_.names().groups(), shown.invoked->group).name(shown.invoked->client));
  out.field("text", with_story_words(operation_text(op), run_.names().groups()));
  out.field("function", op.function);
  out.field("key", std::to_string(op.key));
  out.key("value");
  const bool reads = op.function == Function::read || op.function == Function::get;
  if (op.body) {
    write_json(out, op.body);
  } else {
    reads && !op.has_value ? out.null() : out.integer(op.value);
  }
  out.field("outcome", known ? enum_name(shown.completed->op.phase) : "indeterminate");
  out.field("begin_ns", shown.invoked->time);
  out.field("begin_event", shown.invoked->event);
  if (known) out.field("end_ns", shown.completed->time);
  if (known) out.field("end_event", shown.completed->event);
  if (shown.place) out.field("place", *shown.place);
  out.end_object();
}

}  // namespace

void write_history(const OpenedRun& run, std::string& out, uint64_t first_event) {
  RunOptions options;
  options.record_history = true;
  const RunResult again = ordain::run(run.spec(), run.seed(), options);
  HistoryWriter(run, again.history).write(first_event, out);
}

}  // namespace ordain::explorer
