#include "protocols/sharding/placement/method_table.h"

#include <algorithm>
#include <map>

#include "protocols/sharding/placement/facts.h"
#include "sim/check/by_node.h"

namespace ordain::placement {
namespace {

class MethodTable final : public ordain::detail::BundledSummary {
 public:
  void on_fact(const FactEvent& event) override;
  std::vector<SummaryLine> lines() const override;
  const FactType* tabulated_fact() const override { return &kFactType<Placed>; }

 private:
  static constexpr size_t kMostChanges = 4, kLongestLabel = 10;
  struct Change {
    std::string label;
    std::map<Method, Placed> results{};
  };

  std::map<uint64_t, Change> changes_;  // 0 is the start
  uint64_t current_ = 0;
  std::string pending_;  // who has joined and left since the last placement
};

void MethodTable::on_fact(const FactEvent& event) {
  const Fact& fact = event.fact;
  if (fact.is<Joined>()) pending_ += name_of(fact.as<Joined>().node) + " joins";
  if (fact.is<Left>()) pending_ += name_of(fact.as<Left>().node) + " leaves";
  if (fact.is<Requested>()) {
    current_ = fact.as<Requested>().change;
    if (pending_.empty() || pending_.size() > kLongestLabel)
      pending_ = "change " + std::to_string(current_);
    changes_.try_emplace(current_, Change{current_ == 0 ? "at first" : pending_});
    pending_.clear();
  }
  if (fact.is<Placed>()) changes_[current_].results[fact.as<Placed>().method] = fact.as<Placed>();
}

std::vector<SummaryLine> MethodTable::lines() const {
  constexpr size_t kHeadingWidth = 13, kColumnWidth = 9;
  std::vector<SummaryLine> out;
  for (const auto& entry : changes_) {
    const Change& change = entry.second;
    if (change.results.empty()) continue;
    if (entry.first > kMostChanges) {
      out.push_back({"", "--verbose shows the further changes", true});
      break;
    }
    const auto add = [&](const std::string& label, std::string row, const auto& cell) {
      row.resize(kHeadingWidth, ' ');
      for (const auto& [method, placed] : change.results) {
        const std::string text = cell(placed);
        const size_t width = method == Method::rendezvous ? kColumnWidth + 2 : kColumnWidth;
        row.append(width - std::min(width - 1, text.size()), ' ') += text;
      }
      out.push_back({label, row, true});
    };
    const auto max_load = [](const Placed& placed) { return std::to_string(placed.most); };
    if (out.empty()) {
      add("methods", "", [](const Placed& placed) {
        return std::string(placed.method == Method::remainder ? "modulo"
                                                              : enum_name(placed.method));
      });
    }
    if (entry.first == 0) {
      add(change.label, "steps/lookup", [](const Placed& placed) {
        return std::to_string(placed.steps / 100) + "." +
               std::to_string(placed.steps % 100 + 100).substr(1);
      });
    } else {
      add(change.label, "moved", [](const Placed& placed) { return std::to_string(placed.moved); });
      add("", "  needlessly", [](const Placed& placed) { return std::to_string(placed.needless); });
    }
    add("", "max load", max_load);
  }
  return out;
}

}  // namespace

std::unique_ptr<Summary> make_method_table() { return std::make_unique<MethodTable>(); }

}  // namespace ordain::placement
