#include "protocols/maelstrom/properties.h"

#include <algorithm>
#include <set>

#include "protocols/maelstrom/client.h"
#include "protocols/maelstrom/commit_evidence.h"
#include "protocols/maelstrom/commit_ledger.h"
#include "protocols/maelstrom/raft_evidence.h"
#include "protocols/maelstrom/raft_ledger.h"
#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/check/lin/run_property.h"
#include "sim/check/verdict/prefix_checks.h"
#include "sim/check/verdict/recording.h"

namespace ordain::maelstrom {
namespace {

using check::verdict::TestRule;

struct WorkloadProperty {
  PropertyText text;
  std::function<std::unique_ptr<Property>(const Settings&)> make;
  std::function<bool(const Settings&)> applies;
};

struct HistoryCheck {
  PropertyText text;
  bool (*applies)(const Settings&) = nullptr;  // null: it applies always, and needs no history
  TestRule rule = TestRule::consistency;
};

template <Workload kWorkload>
bool runs_workload(const Settings& settings) {
  return settings.workload == kWorkload;
}

// A story decides whether a run has shown enough. Without clients, so does a driver or a declared
// deadline.
bool needs_operations(const Settings& settings) {
  if (settings.is_scripted) return false;
  if (settings.roster.clients > 0 || !settings.declarations) return true;
  const auto& rules = settings.declarations->invariants;
  const auto has_deadline = [](const hosting::Invariant& rule) { return rule.during_faults; };
  return !settings.driver() && std::none_of(rules.begin(), rules.end(), has_deadline);
}

// Nodes report the first two by throwing NodeError.
constexpr HistoryCheck kHistoryChecks[] = {
    {{"no_crash", "no program exits or is killed by a signal, unless a disk fault allows it"}},
    {{"well_formed",
      "every message is JSON with a known destination, and every reply matches its schema"}},
    {{"operations_succeed", "operations end and some succeed; otherwise the run is undecided",
      PropertyKind::eventually},
     needs_operations,
     TestRule::progress},
    {{"available", "the share of operations that succeed is at least `availability`"},
     [](const Settings& settings) { return !settings.availability.zero(); },
     TestRule::availability},
    {{"echo_matches", "echo: each reply carries its request's payload"},
     runs_workload<Workload::echo>},
    {{"unique_ids", "unique-ids: no id is generated twice"}, runs_workload<Workload::unique_ids>},
    {{"set_converges",
      "broadcast, g-set: final reads have every acknowledged element, and no read invents one",
      PropertyKind::eventually},
     [](const Settings& settings) { return is_set(settings.workload); }},
    {{"counter_converges",
      "g-counter, pn-counter: a final read is the sum of the acknowledged and some indeterminate "
      "adds",
      PropertyKind::eventually},
     [](const Settings& settings) { return is_counter(settings.workload); }},
    {{"isolation", "txn-list-append, txn-rw-register: the history satisfies `consistency_models`"},
     [](const Settings& settings) { return is_transactional(settings.workload); }},
    {{"log_consistent",
      "kafka: offsets and messages match one to one, offsets increase, and polls skip nothing"},
     runs_workload<Workload::kafka>},
};

// Checks growing prefixes of the history, and all of it when the run ends. As a goal, it keeps the
// run going until every client has finished.
class HistoryProperty final : public PropertyOf<HistoryProperty> {
 public:
  HistoryProperty(const HistoryCheck& row, const Settings& settings)
      : row_(&row),
        settings_(settings),
        applies_(row.applies != nullptr && row.applies(settings)) {}

  std::string_view name() const override { return row_->text.name; }
  PropertyKind kind() const override { return row_->text.kind; }
  std::vector<const FactType*> facts() const override { return fact_types<ClientFinished>(); }
  void on_fact(const FactEvent& event, Report& /*report*/) override {
    finished_.insert(event.node);
  }
  bool wants_operations() const override { return applies_; }
  void on_operation(const OpRecord& record, Report& report) override {
    if (is_driver_operation(settings_.roster, record.op)) return;
    recording_.add(record);
    has_success_ |= record.op.phase == OpPhase::ok;
    if (checks_prefixes() && prefixes_.is_due_after(record.op)) apply(TestRule::prefix, report);
  }
  void on_lifecycle(NodeId /*node*/, Lifecycle change, const FactEvent& /*place*/,
                    Report& /*report*/) override {
    if (change == Lifecycle::crashed) recording_.add_fault();
  }
  void on_heal(const std::vector<NodeId>& /*core*/) override { has_healed_ = true; }
  bool measures_time() const override { return applies_ && row_->rule == TestRule::availability; }

  std::string pending() const override {
    // A story needs no successes, but its clients must still make their final reads.
    const bool waits = applies_ || (settings_.is_scripted && row_->rule == TestRule::progress);
    return waits && finished_.size() < settings_.roster.clients ? "the clients have not finished"
                                                                : "";
  }
  // Every request has a timeout, so clients always finish if the bound is long enough.
  std::string progress(Time /*now*/) const override { return pending(); }

  void finish(Report& report) override {
    if (!applies_ || (measures_time() && !report.violations().empty())) return;
    if (settings_.is_scripted && !has_success_ && !has_final_reads(settings_.workload) &&
        !measures_time())
      return;
    apply(row_->rule, report);
  }

 private:
  bool checks_prefixes() const {
    return row_->rule == TestRule::consistency && !is_counter(settings_.workload);
  }
  void apply(TestRule rule, Report& report) const {
    try {
      const auto ruling = judge_test(rule, recording_.history(test_plan(settings_)));
      // A story need not use every function, and has final reads only after healing.
      const bool needs_results =
          !settings_.is_scripted || (has_healed_ && has_final_reads(settings_.workload));
      if (ruling.lacks_results && !needs_results) return;
      recording_.report(ruling, name(), report);
    } catch (const InputError& error) {
      report.undecided(name(), error.problems().front().message);
    }
  }

  const HistoryCheck* row_;
  Settings settings_;
  bool applies_;
  bool has_healed_ = false, has_success_ = false;
  check::verdict::Recording recording_;
  check::verdict::PrefixSchedule prefixes_;
  std::set<NodeId> finished_;
};

class LinearizableRegisters final
    : public PropertyOf<LinearizableRegisters, check::lin::RunProperty> {
 public:
  static constexpr PropertyText kText{"linearizable", "lin-kv: each key is an atomic register"};

  explicit LinearizableRegisters(const Settings& settings)
      : PropertyOf(check::lin::OnlineOptions{.model = check::Model::Register}),
        applies_(settings.workload == Workload::lin_kv),
        checks_mismatches_(settings.test_and_set),
        roster_(settings.roster),
        nodes_(std::make_shared<const Groups>(settings.roster.servers)) {
    own_report_.speak_for(*nodes_, 0);
  }

  bool wants_operations() const override { return applies_; }
  void on_operation(const OpRecord& record, Report& report) override {
    if (is_driver_operation(roster_, record.op)) return;
    RunProperty::on_operation(record, own_report_);
    forward_violation(report);
  }
  void finish(Report& report) override {
    RunProperty::finish(own_report_);
    forward_violation(report);
    const Undecided cause = own_report_.undecided_cause();
    if (cause.kind != UndecidedKind::none) report.undecided(name(), cause.reason, cause.kind);
  }

 private:
  Said said_by(const OpRecord& record) const override {
    const auto& call = record.op.body.as<check::NamedCall>();
    if (checks_mismatches_ && call.f == "cas" && check::verdict::is_cas_mismatch(call.error)) {
      return {OpPhase::ok, call.f, call.key, Datum::boolean(false)};
    }
    const bool swapped = call.f == "cas" && record.op.phase == OpPhase::ok;
    return {record.op.phase, call.f, call.key, swapped ? Datum::boolean(true) : call.value};
  }

  void forward_violation(Report& report) const {
    for (const Violation& found : own_report_.violations()) {
      report.add(found, hex64(found.fingerprint));
    }
  }

  bool applies_;
  bool checks_mismatches_;
  Roster roster_;
  // The checker calls clients by their node numbers. A run's report leaves names as they are in a
  // group that counts from n0, so a report of a plain group translates them first.
  std::shared_ptr<const Groups> nodes_;
  Report own_report_;
};

// One of a ledger's properties. Its goal and the evidence of messages apply only if the scenario
// expects the ledger's facts.
template <class Ledger, class Evidence>
class LedgerProperty final : public PropertyOf<LedgerProperty<Ledger, Evidence>> {
 public:
  LedgerProperty(PropertyText text, const Roster& roster, Ledger ledger, bool expected)
      : text_(text),
        roster_(roster),
        ledger_(std::move(ledger)),
        is_goal_(expected && text.kind == PropertyKind::eventually) {
    if (expected && Evidence::checks(text.name)) evidence_.emplace(roster);
  }

  std::string_view name() const override { return text_.name; }
  PropertyKind kind() const override { return text_.kind; }
  std::vector<const FactType*> facts() const override {
    std::vector<const FactType*> out = Ledger::facts();
    if (evidence_) out.push_back(&kFactType<CausalStep>);
    return out;
  }
  void on_fact(const FactEvent& event, Report& report) override {
    if (evidence_ && event.fact.is<CausalStep>()) {
      return evidence_->causality.take(event.fact.as<CausalStep>(), event.node);
    }
    Breach breach = ledger_.hear(event.fact, event.node);
    has_failed_ = has_failed_ || !breach.property.empty();
    if (!has_failed_ && evidence_ && evidence_->causality.is_tracked()) {
      breach = evidence_->check(event.fact, event.node);
    }
    if (breach.property != name()) return;
    report.violated(name(), roster_.name(event.node) + ' ' + breach.reason, event,
                    breach.signature);
  }
  void on_lifecycle(NodeId node, Lifecycle change, const FactEvent& /*place*/,
                    Report& /*report*/) override {
    if (change != Lifecycle::crashed) return;
    ledger_.crash(node);
    if (evidence_) evidence_->crash(node);
  }
  void on_heal(const std::vector<NodeId>& /*core*/) override { ledger_.heal(); }
  std::string pending() const override { return is_goal_ ? ledger_.pending(name()) : ""; }
  GoalSubject pending_subject() const override {
    if constexpr (requires { ledger_.pending_subject(); }) return ledger_.pending_subject();
    return {};
  }

 private:
  PropertyText text_;
  Roster roster_;
  Ledger ledger_;
  bool is_goal_;
  std::optional<Evidence> evidence_;
  bool has_failed_ = false;  // the ledger has found a violation, which explains later facts
};

template <class Ledger, class Evidence>
void add_ledger(Reports reports, Ledger (*make)(const Settings&),
                std::vector<WorkloadProperty>& out) {
  for (const PropertyText& text : Ledger::properties()) {
    out.push_back({text,
                   [text, reports, make](const Settings& settings) {
                     return std::make_unique<LedgerProperty<Ledger, Evidence>>(
                         text, settings.roster, make(settings), settings.reports == reports);
                   },
                   [reports](const Settings& settings) { return settings.reports == reports; }});
  }
}

}  // namespace

check::verdict::TestPlan test_plan(const Settings& settings) {
  check::verdict::TestPlan out;
  out.workload = kWorkloadNames.at(static_cast<size_t>(settings.workload));
  if (is_transactional(settings.workload)) out.consistency_models = settings.consistency_models;
  out.availability = settings.availability;
  out.timeout = settings.request_timeout();
  out.clients = settings.roster.clients;
  out.servers = settings.roster.servers;
  out.version = settings.workload_version;
  out.node_names = settings.node_names;
  out.counter = settings.counter && settings.workload == Workload::unique_ids;
  out.test_and_set = settings.test_and_set && settings.workload == Workload::lin_kv;
  return out;
}

std::vector<PropertyEntry> workload_properties(Settings (*settings_of)(const ClusterPlan&)) {
  std::vector<WorkloadProperty> out;
  for (const HistoryCheck& row : kHistoryChecks) {
    out.push_back({row.text,
                   [&row](const Settings& settings) {
                     return std::make_unique<HistoryProperty>(row, settings);
                   },
                   row.applies});
  }
  out.push_back(
      {LinearizableRegisters::kText,
       [](const Settings& settings) { return std::make_unique<LinearizableRegisters>(settings); },
       runs_workload<Workload::lin_kv>});
  add_ledger<RaftLedger, RaftEvidence>(
      Reports::raft, [](const Settings& test) { return RaftLedger(test.roster); }, out);
  add_ledger<CommitLedger, CommitEvidence>(
      Reports::commit, [](const Settings& test) { return CommitLedger(test.roster); }, out);
  std::vector<PropertyEntry> entries;
  for (const WorkloadProperty& each : out) {
    entries.push_back({std::string(each.text.name), std::string(each.text.about), each.text.kind,
                       [=](const ClusterPlan& plan) { return each.make(settings_of(plan)); }});
    if (each.applies)
      entries.back().applies = [=](const ClusterPlan& plan) {
        return each.applies(settings_of(plan));
      };
  }
  return entries;
}

}  // namespace ordain::maelstrom
