#include "protocols/cluster/known_failures.h"

#include <utility>

#include "sim/base/json_writer.h"

namespace ordain::cluster {
namespace {

std::string probe_of_known_failure(const std::string& text) {
  return "known failure " + to_json(text);
}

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
    count_known_failure(*layout_, event.fact.as<KnownFailure>(), report);
  }
  // Reports then show the entries that no longer occur.
  void finish(Report& report) override {
    for (const std::string& text : layout_->known_failures) {
      report.declare_probe(probe_of_known_failure(text));
    }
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

void count_known_failure(const Layout& layout, KnownFailure failure, Report& report) {
  report.probe(probe_of_known_failure(layout.known_failures[failure.entry]));
}

std::unique_ptr<Property> known_failure_counter(std::string_view name,
                                                std::shared_ptr<const Layout> layout) {
  return std::make_unique<KnownFailureCounter>(name, std::move(layout));
}

}  // namespace ordain::cluster
