#include "protocols/cluster/known_failures.h"

#include <utility>

namespace ordain::cluster {
namespace {

class KnownFailureCounter final : public PropertyOf<KnownFailureCounter> {
 public:
  KnownFailureCounter(std::string_view name, std::shared_ptr<const Layout> layout)
      : name_(name), layout_(std::move(layout)) {}
  std::string_view name() const override { return name_; }
  std::vector<const FactType*> facts() const override {
    if (layout_->known_failures.empty()) return {};
    return fact_types<KnownFailure>();
  }
  void on_fact(const FactEvent& event, Report& report) override {
    report.count_known_failure(layout_->known_failures[event.fact.as<KnownFailure>().entry]);
  }
  // Reports then show the entries that no longer occur.
  void finish(Report& report) override {
    for (const std::string& text : layout_->known_failures) report.count_known_failure(text, 0);
  }

 private:
  std::string_view name_;
  std::shared_ptr<const Layout> layout_;
};

}  // namespace

std::optional<KnownFailure> find_known_failure(const Layout& layout, std::string_view message) {
  for (uint32_t i = 0; i < layout.known_failures.size(); ++i) {
    if (message.find(layout.known_failures[i]) != message.npos) return KnownFailure{i};
  }
  return std::nullopt;
}

std::unique_ptr<Property> known_failure_counter(std::string_view name,
                                                std::shared_ptr<const Layout> layout) {
  return std::make_unique<KnownFailureCounter>(name, std::move(layout));
}

}  // namespace ordain::cluster
