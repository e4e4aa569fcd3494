#include "sim/run/export/history.h"

#include <ordain/history.h>

#include <algorithm>
#include <utility>

#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/check/recorded.h"
#include "sim/check/verdict/check_isolation.h"
#include "sim/check/verdict/check_judgement.h"
#include "sim/check/verdict/history_rules.h"
#include "sim/check/verdict/recording.h"
#include "sim/run/run_spec.h"

namespace ordain {
namespace {

namespace verdict = check::verdict;

bool is_register_operation(const OpEvent& op) {
  return op.function >= Function::read && op.function <= Function::put;
}

// The search for a sequential order cannot split the keys or prune by real time, and each of its
// steps copies the state of all clients. A linearizable history needs no such search.
verdict::Judgement judge_within_run(verdict::CheckRequest request) {
  constexpr uint64_t kSteps = 50'000'000, kSequentialSteps = 1'000'000;
  request.max_steps = kSteps;
  if (request.property == "sequential") {
    verdict::CheckRequest stronger = request;
    stronger.property = "linearizable";
    stronger.explain = false;
    verdict::Judgement judged = verdict::judge(stronger);
    if (judged.answer == verdict::Answer::Holds) return judged;
    request.max_steps = kSequentialSteps;
  }
  return verdict::judge(request);
}

// Writes the history as `run --history` does and reads it as `check` does, so the verdicts agree.
class HistoryCheck final : public PropertyOf<HistoryCheck> {
 public:
  struct Settings {
    std::string name;
    verdict::CheckRequest request;
    HistoryOptions history;
    bool checks_isolation = false;
  };

  HistoryCheck(std::shared_ptr<const Settings> settings, const ClusterPlan& plan)
      : settings_(std::move(settings)), servers_(plan.servers), clients_(plan.clients) {}

  std::string_view name() const override { return settings_->name; }
  std::vector<const FactType*> facts() const override { return {}; }
  void on_fact(const FactEvent& /*event*/, Report& /*report*/) override {}
  bool wants_operations() const override { return true; }
  void on_operation(const OpRecord& record, Report& /*report*/) override {
    records_.emplace_back(record).group = 0;
    // A run may happen to have only reads and writes of single keys.
    if (is_register_operation(record.op) && settings_->checks_isolation)
      records_.back().op = check::as_transaction(record.op);
  }
  bool can_finish_at_any_step() const override { return true; }

  // The rules about a whole campaign object if no run has a success.
  void finish(Report& report) override {
    const auto is_ok = [](const OpRecord& record) { return record.op.phase == OpPhase::ok; };
    if (std::none_of(records_.begin(), records_.end(), is_ok)) return;
    try {
      check_history(report);
    } catch (const InputError& error) {
      report.undecided(name(),
                       "the history cannot be checked: " + error.problems().front().message);
    } catch (const std::out_of_range&) {
      report.undecided(name(), "a client completed an operation that was not open");
    }
  }

 private:
  void check_history(Report& report) const {
    constexpr uint64_t kMostWithoutRead = 30;  // one short history may lack reads by chance
    verdict::Recording recording;
    for (const OpRecord& record : records_) recording.add(record);
    verdict::CheckRequest request = settings_->request;
    TextSink sink(request.text);
    const Groups nodes = number_nodes({{"", servers_, clients_, servers_ + clients_, false, {}}});
    export_history(HistoryFormat::edn, records_, nodes, settings_->history, sink);
    const verdict::Judgement judged = judge_within_run(std::move(request));
    const bool is_too_short = judged.observed == 0 && judged.completed <= kMostWithoutRead;
    const bool is_excused = judged.answer == verdict::Answer::Unknown && is_too_short;
    report.note_input("no operation returned a value that " + settings_->name + " could check",
                      !is_excused);
    if (is_excused) return;
    verdict::Ruling ruling = verdict::cluster_consistency(judged);
    if (!ruling.claim.contradiction.empty() || ruling.claim.lost > 0)
      ruling.reason = ruling.claim.text();
    if (!judged.findings.empty()) ruling.claim = {judged.findings.front().brief()};
    recording.report(ruling, name(), report);
  }

  std::shared_ptr<const Settings> settings_;
  uint32_t servers_, clients_;
  std::vector<OpRecord> records_;
};

}  // namespace

void add_history_check(Protocol& protocol, const std::string& property, const std::string& model) {
  if (const auto names = verdict::property_names(); !is_listed(property, names)) {
    throw InputError(protocol.name,
                     Problem{"add_history_check", "unknown property \"" + property + "\"",
                             "one of: " + join(names, ", "), did_you_mean(property, names)});
  }
  const auto settings = std::make_shared<HistoryCheck::Settings>();
  settings->name = property;
  std::replace(settings->name.begin(), settings->name.end(), '-', '_');
  settings->request.property = property;
  settings->checks_isolation = verdict::is_isolation_property(property);
  settings->request.model = model;
  settings->request.is_of_run = true;
  settings->history.stores.emplace_back().initial =
      protocol.initial ? check::Value(*protocol.initial) : check::Value();
  protocol.registration.note_own_property(settings->name);
  protocol.properties.push_back(
      {settings->name, "the history passes `ordain check --property " + property + "`",
       PropertyKind::always,
       [settings](const ClusterPlan& plan) { return HistoryCheck(settings, plan).clone(); }});
}

}  // namespace ordain
