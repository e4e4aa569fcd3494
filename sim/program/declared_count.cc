#include "sim/program/declared_count.h"

#include <algorithm>

namespace ordain::hosting {
namespace {

FactWords words_at(const FactEvent& event, const std::vector<uint32_t>& fields) {
  FactWords out;
  out.reserve(fields.size());
  for (const uint32_t field : fields) out.push_back(word_at(event, field));
  return out;
}

class DeclaredCount final : public PropertyOf<DeclaredCount> {
 public:
  explicit DeclaredCount(std::shared_ptr<const DeclaredRule> rule) : rule_(std::move(rule)) {
    if (!is_one_server(rule_->per)) return;
    for (uint64_t server = 0; server < rule_->members; ++server) groups_[{server}];
  }

  std::string_view name() const override { return rule_->name; }
  PropertyKind kind() const override {
    return rule_->is_goal() ? PropertyKind::eventually : PropertyKind::always;
  }
  std::vector<const FactType*> facts() const override { return {rule_->type}; }

  void on_fact(const FactEvent& event, Report& report) override {
    if (!passes(*rule_, event)) return;
    const FactWords key = words_at(event, rule_->per);
    Counted& counted = groups_[key];
    const FactWords value =
        rule_->distinct.empty() ? FactWords{event.event} : words_at(event, rule_->distinct);
    const bool is_new = !counted.contains(value);
    counted[value].try_emplace(event.node, event);
    if (!is_new || rule_->is_goal() || counted.size() != rule_->limit + size_t{1}) return;
    Violation out{rule_->name, rule_->report_text(event) + ", which makes " + count_text(key),
                  event.event, event.time, event.node};
    if (const FactEvent* previous = latest_before(event, counted)) {
      out.reason += "; before that, " + rule_->report_text(*previous);
      out.witnesses = {previous->event};
    }
    report.add(std::move(out));
  }

  void on_lifecycle(NodeId node, Lifecycle change, const FactEvent& /*place*/,
                    Report& /*report*/) override {
    if (change != Lifecycle::crashed || !rule_->forget_at_crash) return;
    for (auto& [key, counted] : groups_) {
      for (auto& [value, reports] : counted) reports.erase(node);
      std::erase_if(counted, [](const auto& entry) { return entry.second.empty(); });
    }
  }

  std::string pending() const override {
    if (!rule_->is_goal()) return "";
    if (groups_.empty()) return "no node has reported " + rule_->filter_text(*rule_);
    for (const auto& [key, counted] : groups_) {
      if (counted.size() >= rule_->limit) continue;
      return "the fact " + rule_->filter_text(*rule_) + " has " + count_text(key);
    }
    return "";
  }
  // Keeps the shrinker from removing the whole workload, or the servers that the count needs.
  std::string pending_signature() const override {
    const auto is_empty = [](const auto& group) { return group.second.empty(); };
    if (std::all_of(groups_.begin(), groups_.end(), is_empty)) return "no_report";
    return is_one_server(rule_->distinct) && rule_->members < rule_->limit ? "few_servers" : "few";
  }

 private:
  // Each node's first report of each value.
  using Counted = std::map<FactWords, std::map<NodeId, FactEvent>>;

  bool is_one_server(const std::vector<uint32_t>& fields) const {
    if (fields.size() != 1 || (fields[0] == kReporterField && rule_->is_from_driver)) return false;
    return field_at(*rule_->type, fields[0]).type == DeclaredField::Type::server;
  }

  static const FactEvent* latest_before(const FactEvent& event, const Counted& counted) {
    const FactEvent* out = nullptr;
    for (const auto& [value, reports] : counted) {
      const FactEvent& each = reports.begin()->second;
      if (each.event < event.event && (out == nullptr || each.event > out->event)) out = &each;
    }
    return out;
  }

  // "3 values of key for node n0, and the limit is 2".
  std::string count_text(const FactWords& key) const {
    std::string out = rule_->amount_text(groups_.at(key).size());
    for (size_t i = 0; i < key.size(); ++i) {
      out += (i == 0 ? " for " : " and ") +
             rule_->condition_text(*rule_->type, {rule_->per[i], Comparison::equal, key[i]});
    }
    return out + (rule_->is_goal() ? ", and the minimum is " : ", and the limit is ") +
           std::to_string(rule_->limit);
  }

  std::shared_ptr<const DeclaredRule> rule_;
  std::map<FactWords, Counted> groups_;
};

}  // namespace

std::unique_ptr<Property> count_property(std::shared_ptr<const DeclaredRule> rule) {
  return std::make_unique<DeclaredCount>(std::move(rule));
}

}  // namespace ordain::hosting
