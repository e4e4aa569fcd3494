#include "protocols/maelstrom/driver_rules.h"

#include "protocols/maelstrom/message.h"
#include "sim/check/timed_property.h"
#include "sim/scenario/json_reader.h"

namespace ordain::maelstrom {
namespace {

std::string signal_field(const Fact& signal, std::string_view key) {
  std::string json;
  JsonWriter writer(json);
  signal.write_json(writer);
  return member(read_json(json, "fact"), key).text;
}

class DriverRule final : public PropertyOf<DriverRule> {
 public:
  DriverRule(std::string rule, const FactType* rejects)
      : rule_(std::move(rule)), rejects_(rejects) {}

  std::string_view name() const override { return rule_; }
  std::vector<const FactType*> facts() const override { return {rejects_}; }
  void on_fact(const FactEvent& event, Report& report) override {
    if (signal_field(event.fact, "rule") != rule_) return;
    report.violated(rule_, signal_field(event.fact, "text"), event);
  }

 private:
  std::string rule_;
  const FactType* rejects_;
};

class DriverFinishes final : public PropertyOf<DriverFinishes, TimedProperty> {
 public:
  static constexpr const char* kName = "driver_finishes";

  explicit DriverFinishes(const DriverSignals& signals) : signals_(signals) {}

  std::string_view name() const override { return kName; }
  std::vector<const FactType*> facts() const override {
    return {signals_.waits, signals_.heals, signals_.finished};
  }
  void on_fact(const FactEvent& event, Report& /*report*/) override {
    if (event.fact.type == signals_.waits) {
      state_ = "the driver waits for " + signal_field(event.fact, "text");
      return;
    }
    healing_ = Healing::now;
    has_finished_ = has_finished_ || event.fact.type == signals_.finished;
  }
  Healing healing() const override { return healing_; }
  std::string pending() const override { return has_finished_ ? "" : state_; }

 private:
  DriverSignals signals_;
  std::string state_ = "the driver has not finished";
  Healing healing_ = Healing::as_planned;
  bool has_finished_ = false;
};

}  // namespace

DriverSignals::DriverSignals(const hosting::DeclaredDriver& driver) {
  using hosting::declare_fact, hosting::DeclaredField;
  constexpr size_t kSentenceBytes = 500;
  const DeclaredField text{"text", DeclaredField::Type::json, {}, kSentenceBytes};
  DeclaredField rule{"rule", DeclaredField::Type::choice, driver.rules};
  rule.choices.emplace_back("well_formed");
  rejects = declare_fact("driver_rejects", {rule, text});
  waits = declare_fact("driver_waits", {text});
  heals = declare_fact("driver_heals", {});
  finished = declare_fact("driver_finished", {});
  subject = declare_fact("driver_subject", {{"field", DeclaredField::Type::json},
                                            {"value", DeclaredField::Type::json}});
}

std::string tell_signal(const Fact& fact) {
  const std::string_view name = fact.type->name;
  if (name == "driver_rejects") return "finds that " + signal_field(fact, "text");
  if (name == "driver_waits") return "waits for " + signal_field(fact, "text");
  if (name == "driver_subject")
    return "checks " + signal_field(fact, "field") + " " + signal_field(fact, "value");
  if (name == "driver_heals") return "asks for the faults to end";
  return name == "driver_finished" ? "has finished" : "";
}

std::vector<PropertyEntry> driver_properties(const hosting::DeclaredDriver& driver) {
  const DriverSignals signals(driver);
  std::vector<PropertyEntry> out;
  out.push_back({DriverFinishes::kName, "the servers complete the work that the driver gives them",
                 PropertyKind::eventually, [signals](const ClusterPlan&) {
                   return std::make_unique<DriverFinishes>(signals);
                 }});
  for (const std::string& rule : signals.rejects->declared.front().choices) {
    const char* about = rule == "well_formed" ? "every message and fact has the required form"
                                              : "a rule that the lab's driver checks";
    out.push_back({rule, about, PropertyKind::always, [rule, signals](const ClusterPlan&) {
                     return std::make_unique<DriverRule>(rule, signals.rejects);
                   }});
  }
  return out;
}

}  // namespace ordain::maelstrom
