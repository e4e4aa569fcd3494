#include "sim/program/declared_invariant.h"

#include <algorithm>

#include "sim/program/declared_count.h"
#include "sim/program/declared_matches.h"
#include "sim/program/declared_obligation.h"

namespace ordain::hosting {
namespace {

// Stands beside an invariant, which checks nothing unless its fact is reported.
class InvariantInput final : public PropertyOf<InvariantInput> {
 public:
  InvariantInput(std::string invariant, const FactType* fact)
      : invariant_(std::move(invariant)), fact_(fact) {}
  std::string_view name() const override { return invariant_; }
  std::vector<const FactType*> facts() const override { return {fact_}; }
  void on_fact(const FactEvent& /*event*/, Report& /*report*/) override { has_input_ = true; }
  void finish(Report& report) override {
    report.note_input("no node reported the fact " + std::string(fact_->name) + ", which " +
                          invariant_ + " checks",
                      has_input_);
  }

 private:
  std::string invariant_;
  const FactType* fact_;
  bool has_input_ = false;
};

// Returns the facts without which the invariant would hold although it has checked nothing.
std::vector<const FactType*> needed_facts(const Invariant& rule) {
  if (rule.is_count() && (rule.is_goal() || rule.limit == 0)) return {};
  std::vector<const FactType*> out{rule.type};
  if (rule.kind != Invariant::Kind::forbids) return out;
  // A rule such as "no higher ballot" expects the fact, and forbids only some of its values.
  const auto compares = [](const auto& one) { return one.comparison != Comparison::equal; };
  for (const EarlierFact& other : rule.earlier) {
    if (std::any_of(other.relations.begin(), other.relations.end(), compares))
      out.push_back(other.type);
  }
  return out;
}

// Checks each report against earlier ones.
class DeclaredInvariant final : public PropertyOf<DeclaredInvariant> {
 public:
  explicit DeclaredInvariant(std::shared_ptr<const DeclaredRule> rule)
      : rule_(std::move(rule)), matches_(rule_) {}

  std::string_view name() const override { return rule_->name; }
  std::vector<const FactType*> facts() const override { return matches_.facts(); }

  void on_fact(const FactEvent& event, Report& report) override {
    if (!has_failed_ && passes(*rule_, event)) check(event, report);
    matches_.take(event);
  }

  void on_lifecycle(NodeId node, Lifecycle change, const FactEvent& place,
                    Report& /*report*/) override {
    if (change == Lifecycle::crashed) matches_.crash(node, place.event);
  }

 private:
  // Every kind but `needs` is violated by a match.
  void check(const FactEvent& event, Report& report) {
    const bool needs = rule_->kind == Invariant::Kind::needs;
    if (matches_.has_match(event) == needs) return;
    auto [text, witnesses] = needs ? matches_.explain_lack(event) : matches_.explain_match(event);
    Violation out{rule_->name, rule_->report_text(event) + ", but " + text, event.event, event.time,
                  event.node};
    out.witnesses = std::move(witnesses);
    report.add(std::move(out));
    has_failed_ = true;
  }

  std::shared_ptr<const DeclaredRule> rule_;
  DeclaredMatches matches_;
  bool has_failed_ = false;
};

std::unique_ptr<Property> property_of(const std::shared_ptr<const DeclaredRule>& rule) {
  if (rule->is_count()) return count_property(rule);
  if (rule->kind == Invariant::Kind::eventually) return obligation_property(rule);
  return std::make_unique<DeclaredInvariant>(rule);
}

}  // namespace

Additions declared_additions(const std::shared_ptr<const Declarations>& declarations,
                             const std::vector<std::string>& servers,
                             const std::vector<std::string>& others) {
  std::vector<std::string> names = servers;
  names.insert(names.end(), others.begin(), others.end());
  Additions out{{declarations->facts.begin(), declarations->facts.end()}};
  for (const Invariant& invariant : declarations->invariants) {
    const auto rule =
        std::make_shared<const DeclaredRule>(DeclaredRule{invariant, names, servers.size()});
    const PropertyKind kind = rule->is_goal() ? PropertyKind::eventually : PropertyKind::always;
    out.properties.push_back(
        {rule->name, rule->about, kind, [rule](const ClusterPlan&) { return property_of(rule); }});
  }
  for (const Invariant& rule : declarations->invariants) {
    const PropertyKind kind = rule.is_goal() ? PropertyKind::eventually : PropertyKind::always;
    for (const FactType* fact : needed_facts(rule)) {
      const auto make = [input = InvariantInput(rule.name, fact)](const ClusterPlan&) {
        return input.clone();
      };
      out.properties.push_back({rule.name, rule.about, kind, make});
    }
  }
  return out;
}

}  // namespace ordain::hosting
