#include "sim/program/declared_obligation.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/check/timed_property.h"
#include "sim/program/declared_matches.h"

namespace ordain::hosting {
namespace {

class DeclaredObligations final : public PropertyOf<DeclaredObligations, TimedProperty> {
 public:
  explicit DeclaredObligations(std::shared_ptr<const DeclaredRule> rule)
      : rule_(std::move(rule)), matches_(rule_) {}

  std::string_view name() const override { return rule_->name; }
  std::vector<const FactType*> facts() const override { return matches_.facts(); }
  bool asks_for_progress() const override { return rule_->during_faults; }
  bool measures_time() const override { return rule_->during_faults; }

  void on_fact(const FactEvent& event, Report& report) override {
    on_time(event.time, event.event, report);
    matches_.take(event);
    const bool opens = passes(*rule_, event) && !matches_.has_match(event);
    if (opens) open_[event.event] = event;
    for (const EarlierFact& wanted : rule_->earlier) {
      if (passes(wanted, event)) close(offered_key(wanted, event));
      if (opens) waiting_[sought_key(wanted, event)].push_back(event.event);
    }
  }

  void on_lifecycle(NodeId node, Lifecycle change, const FactEvent& place,
                    Report& report) override {
    if (change != Lifecycle::crashed) return;
    on_time(place.time, place.event, report);
    matches_.crash(node, place.event);
    if (!rule_->forget_at_crash) return;
    std::erase_if(open_, [&](const auto& entry) { return entry.second.node == node; });
  }

  // The oldest obligation has the earliest deadline.
  void on_time(Time now, uint64_t event, Report& report) override {
    now_ = now;
    if (open_.empty() || !rule_->within) return;
    const Time start = rule_->during_faults ? oldest().time : std::max(oldest().time, healed_at_);
    if (now - start <= *rule_->within) return;
    auto [text, witnesses] = matches_.explain_lack(oldest());
    const std::string when =
        format_duration(*rule_->within) + (start == oldest().time ? " later " : " after healing ");
    Violation out{rule_->name, rule_->report_text(oldest()) + ", but " + when + text, event, now,
                  oldest().node};
    witnesses.push_back(oldest().event);
    std::sort(witnesses.begin(), witnesses.end());
    out.witnesses = std::move(witnesses);
    report.add(std::move(out));
    open_.clear();
  }

  Healing healing() const override {
    return rule_->during_faults && !open_.empty() ? Healing::not_early : Healing::as_planned;
  }
  void on_heal(const std::vector<NodeId>& /*core*/) override {
    healed_at_ = now_;
    if (rule_->during_faults) open_at_healing_ = pending();
  }

  bool reached() const override { return open_.empty(); }
  std::string pending() const override {
    if (open_.empty()) return "";
    return rule_->report_text(oldest()) + ", but " + matches_.explain_lack(oldest()).text;
  }
  std::string pending_signature() const override { return "open"; }
  bool is_exempt_from_deadline() const override { return rule_->within.has_value(); }
  std::string progress(Time /*now*/) const override { return rule_->within ? pending() : ""; }

  void finish(Report& report) override {
    const std::string open = healed_at_ == Time::max() ? pending() : open_at_healing_;
    if (!rule_->during_faults || open.empty()) return;
    report.undecided(name(), "the faults ended before the deadline: " + open + "; raise /duration");
  }

 private:
  const FactEvent& oldest() const { return open_.begin()->second; }

  void close(const FactWords& key) {
    std::erase_if(waiting_[key], [&](uint64_t event) {
      if (open_.contains(event) && !matches_.has_match(open_.at(event))) return false;
      open_.erase(event);
      return true;
    });
  }

  std::shared_ptr<const DeclaredRule> rule_;
  DeclaredMatches matches_;
  std::map<uint64_t, FactEvent> open_;                  // the reports without a match, by event
  std::map<FactWords, std::vector<uint64_t>> waiting_;  // their events, by sought_key()
  Time now_, healed_at_ = Time::max();
  std::string open_at_healing_;
};

}  // namespace

std::unique_ptr<Property> obligation_property(std::shared_ptr<const DeclaredRule> rule) {
  return std::make_unique<DeclaredObligations>(std::move(rule));
}

}  // namespace ordain::hosting
