#include "protocols/cluster/consistent.h"

#include <algorithm>
#include <set>
#include <utility>

#include "protocols/cluster/check_command.h"
#include "protocols/cluster/config.h"
#include "protocols/cluster/judge_history.h"
#include "protocols/cluster/messages.h"
#include "protocols/cluster/story_actions.h"
#include "sim/check/declared_model.h"
#include "sim/check/named_call.h"
#include "sim/check/verdict/prefix_checks.h"
#include "sim/program/declared_rule.h"

namespace ordain::cluster {
namespace {

class Consistent final : public PropertyOf<Consistent> {
 public:
  Consistent(std::shared_ptr<const Layout> layout, const ClusterPlan& plan)
      : layout_(std::move(layout)),
        declarations_(plan.config_as<ScenarioConfig>().declarations),
        servers_(plan.servers),
        clients_(plan.clients),
        rules_(plan.rules()),
        needs_results_(!is_scripted(plan)) {}
  std::string_view name() const override { return kConsistent; }
  std::vector<const FactType*> facts() const override {
    std::vector<const FactType*> out = fact_types<ClientExited, AssertionHeld, OwnWorkload>();
    if (declarations_)
      out.insert(out.end(), declarations_->facts.begin(), declarations_->facts.end());
    return out;
  }
  void on_fact(const FactEvent& event, Report& /*report*/) override {
    const auto checks_it = [&](const hosting::Invariant& rule) { return passes(rule, event); };
    if (event.fact.is<ClientExited>()) {
      exited_.insert(event.node);
    } else if (event.fact.is<OwnWorkload>()) {
      is_own_workload_ = true;
    } else if (!has_other_check_) {
      has_other_check_ =
          event.fact.is<AssertionHeld>() || std::any_of(declarations_->invariants.begin(),
                                                        declarations_->invariants.end(), checks_it);
    }
  }
  bool wants_operations() const override { return true; }
  void on_operation(const OpRecord& record, Report& report) override {
    history_.push_back(record);
    if (check::is_polled_model(check::named_call(record.op)->model)) return;
    if (prefixes_.is_due_after(record.op) && report.violations().empty() && !may_be_application()) {
      judge(check::verdict::TestRule::prefix, report);
    }
  }
  void on_heal(const std::vector<NodeId>& /*core*/) override { needs_results_ |= clients_ > 0; }
  void finish(Report& report) override {
    if (!report.violations().empty()) return;
    const Judged judged = judge(check::verdict::TestRule::consistency, report);
    if (!report.violations().empty() || judged == Judged::unusable || !needs_results_) return;
    if (layout_->has_check_command) {
      if (exited_.size() == clients_ && !history_.empty())
        return run_check_command(history_, *layout_, servers_, rules_, report);
      report.undecided(kConsistent, "the check command runs only after all clients have exited");
    } else if (judged == Judged::without_model) {
      if (has_other_check_) return report.note_no_model();
      report.undecided(kConsistent,
                       "nothing was checked: the operations have no model, and no assertion or "
                       "invariant was evaluated; call always() in a client, or give the cluster "
                       R"(file's "check" a "command" or a "model")");
    }
  }

 private:
  // A later operation may then show that "read" and "write" are the application's own.
  bool may_be_application() const {
    return (is_own_workload_ || has_other_check_) && may_lack_model(layout_->check);
  }

  Judged judge(check::verdict::TestRule rule, Report& report) const {
    HistoryCheck how = layout_->check;
    how.model = check::model_in_force(how.model, history_);
    return judge_history(history_, how, servers_, report, rule,
                         is_own_workload_ && has_other_check_, needs_results_);
  }

  std::shared_ptr<const Layout> layout_;
  std::shared_ptr<const hosting::Declarations> declarations_;  // null: there are none
  uint32_t servers_, clients_;
  EngineRules rules_;
  bool needs_results_;  // a story decides what its run must show, until healing frees the clients
  check::verdict::PrefixSchedule prefixes_;
  std::vector<OpRecord> history_;
  std::set<NodeId> exited_;
  bool has_other_check_ = false;  // an assertion or an invariant was evaluated
  bool is_own_workload_ = false;
};

}  // namespace

PropertyEntry consistent_property(const std::shared_ptr<const Layout>& layout) {
  return {std::string(kConsistent), "the clients' history must pass the cluster file's check",
          PropertyKind::always,
          [layout](const ClusterPlan& plan) { return std::make_unique<Consistent>(layout, plan); }};
}

}  // namespace ordain::cluster
