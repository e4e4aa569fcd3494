#include "tests/support/hidden_mutant.h"

#include <utility>

namespace ordain::test {
namespace {

// Forwards to a table that has an effect mutator. make_run_spec() replaces the mutators of the
// tables that a protocol builds, and so reaches only this one.
class MutatedTable final : public NodeTable {
 public:
  explicit MutatedTable(std::unique_ptr<NodeTable> inner) : inner_(std::move(inner)) {}

  std::string_view kind() const override { return inner_->kind(); }
  uint32_t size() const override { return inner_->size(); }
  uint8_t pick_count() const override { return inner_->pick_count(); }
  bool uses_disk() const override { return inner_->uses_disk(); }
  bool copyable() const override { return inner_->copyable(); }
  std::unique_ptr<NodeTable> clone() const override {
    return std::make_unique<MutatedTable>(inner_->clone());
  }
  void copy_slot(uint32_t from, uint32_t to) override { inner_->copy_slot(from, to); }
  void configure_like(const NodeTable& other) override {
    inner_->configure_like(*static_cast<const MutatedTable&>(other).inner_);
  }
  void boot(uint32_t slot, NodeId self, const Durable* disk) override {
    inner_->boot(slot, self, disk);
  }
  void start(uint32_t slot, const CtxSource& source) override { inner_->start(slot, source); }
  bool deliver(uint32_t slot, const Payload& message, NodeId from,
               const CtxSource& source) override {
    return inner_->deliver(slot, message, from, source);
  }
  void timer(uint32_t slot, uint8_t which, uint64_t key, const CtxSource& source) override {
    inner_->timer(slot, which, key, source);
  }
  void begin_liveness_phase(uint32_t slot, const CtxSource& source) override {
    inner_->begin_liveness_phase(slot, source);
  }
  void encode(uint32_t slot, Encoder& out) const override { inner_->encode(slot, out); }
  void write_json(uint32_t slot, JsonWriter& out) const override { inner_->write_json(slot, out); }
  void write_fields(uint32_t slot, const std::vector<std::string>& names,
                    JsonWriter& out) const override {
    inner_->write_fields(slot, names, out);
  }
  std::string_view timer_name(uint8_t which) const override { return inner_->timer_name(which); }
  std::string_view pick_name(uint8_t pick) const override { return inner_->pick_name(pick); }
  std::string area_name(uint8_t area) const override { return inner_->area_name(area); }
  void abandon(uint32_t slot) override { inner_->abandon(slot); }
  const NodeTable& inner_table(NodeId self) const override { return inner_->inner_table(self); }

 private:
  std::unique_ptr<NodeTable> inner_;
};

// A group that plays a role finds the mutant in the plan of the whole.
ClusterPlan plan_with_mutant(ClusterPlan plan, const std::string& mutant) {
  if (plan.whole) {
    plan.whole = std::make_shared<const ClusterPlan>(plan_with_mutant(*plan.whole, mutant));
  } else {
    plan.mutants = {mutant};
  }
  return plan;
}

}  // namespace

Registry with_hidden_mutant(const Registry& registry, const std::string& mutant) {
  Registry out;
  for (Protocol protocol : registry.protocols()) {
    Slip mutator = nullptr;
    for (const MutantEntry& entry : protocol.mutants) {
      if (entry.name != mutant) continue;
      mutator = entry.slip;
      // A scenario that does not name the mutant no longer requests its property.
      for (PropertyEntry& property : protocol.properties) {
        if (property.name == entry.violates) property.on_request = false;
      }
    }
    protocol.mutants.clear();
    protocol.build = [build = protocol.build, mutant, mutator](const ClusterPlan& plan) {
      std::vector<std::unique_ptr<NodeTable>> tables = build(plan_with_mutant(plan, mutant));
      if (mutator == nullptr) return tables;
      for (std::unique_ptr<NodeTable>& table : tables) {
        table->plant({mutator});
        table = std::make_unique<MutatedTable>(std::move(table));
      }
      return tables;
    };
    for (PropertyEntry& property : protocol.properties) {
      property.make = [make = property.make, mutant](const ClusterPlan& plan) {
        return make(plan_with_mutant(plan, mutant));
      };
    }
    out.add(std::move(protocol));
  }
  return out;
}

}  // namespace ordain::test
