// A table of servers with different configurations. A protocol builds one table for each
// configuration, and this table passes each call to the one that holds the node.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/node_table.h"

namespace ordain {

class MixedNodes final : public NodeTable {
 public:
  // `variants` are tables of one kind and size. `variant_of` gives the variant of each node by its
  // number in the group; nodes beyond its end use variant 0.
  MixedNodes(std::vector<std::unique_ptr<NodeTable>> variants, std::vector<uint8_t> variant_of)
      : variants_(std::move(variants)),
        variant_of_(std::move(variant_of)),
        holders_(common().size(), 0) {}

  const NodeTable& common() const { return *variants_.front(); }

  std::string_view kind() const override { return common().kind(); }
  uint32_t size() const override { return common().size(); }
  uint8_t pick_count() const override { return common().pick_count(); }
  bool uses_disk() const override { return common().uses_disk(); }
  bool copyable() const override { return common().copyable(); }
  std::string_view timer_name(uint8_t timer) const override { return common().timer_name(timer); }
  std::string_view pick_name(uint8_t pick) const override { return common().pick_name(pick); }
  std::string area_name(uint8_t area) const override { return common().area_name(area); }
  std::span<const MessageShape> message_shapes() const override {
    return common().message_shapes();
  }
  const NodeTable& inner_table(NodeId self) const override {
    return variants_[variant_for(self)]->inner_table(self);
  }

  std::unique_ptr<NodeTable> clone() const override {
    std::vector<std::unique_ptr<NodeTable>> copies;
    copies.reserve(variants_.size());
    for (const auto& variant : variants_) copies.push_back(variant->clone());
    auto out = std::make_unique<MixedNodes>(std::move(copies), variant_of_);
    out->holders_ = holders_;
    out->slips_ = slips_;
    return out;
  }
  void copy_slot(uint32_t from, uint32_t to) override {
    if (to == holders_.size()) holders_.emplace_back();
    holders_[to] = holders_[from];
    for (const auto& variant : variants_) variant->copy_slot(from, to);
  }
  void configure_like(const NodeTable& other) override {
    const auto& mixed = dynamic_cast<const MixedNodes&>(other);
    SIM_ASSERT(mixed.variants_.size() == variants_.size());
    for (size_t i = 0; i < variants_.size(); ++i) variants_[i]->configure_like(*mixed.variants_[i]);
    slips_ = mixed.slips_;
  }

  // The node decides the variant, not the slot: exploration moves nodes between slots.
  void boot(uint32_t slot, NodeId self, const Durable* disk) override {
    holders_[slot] = variant_for(self);
    holder(slot).boot(slot, self, disk);
  }
  void start(uint32_t slot, const CtxSource& window) override {
    holder(slot).start(slot, window);
    befall(window);
  }
  bool deliver(uint32_t slot, const Payload& message, NodeId from,
               const CtxSource& window) override {
    const bool handled = holder(slot).deliver(slot, message, from, window);
    befall(window);
    return handled;
  }
  void timer(uint32_t slot, uint8_t timer, uint64_t key, const CtxSource& window) override {
    holder(slot).timer(slot, timer, key, window);
    befall(window);
  }
  void begin_liveness_phase(uint32_t slot, const CtxSource& window) override {
    holder(slot).begin_liveness_phase(slot, window);
    befall(window);
  }
  void abandon(uint32_t slot) override { holder(slot).abandon(slot); }
  bool takes_actions() const override { return common().takes_actions(); }
  void act(uint32_t slot, const ActionCall* call, const CtxSource& window) override {
    holder(slot).act(slot, call, window);
    befall(window);
  }

  void encode(uint32_t slot, Encoder& out) const override { holder(slot).encode(slot, out); }
  void write_json(uint32_t slot, JsonWriter& out) const override {
    holder(slot).write_json(slot, out);
  }
  void write_fields(uint32_t slot, const std::vector<std::string>& names,
                    JsonWriter& out) const override {
    holder(slot).write_fields(slot, names, out);
  }

 private:
  uint8_t variant_for(NodeId self) const {
    return self.value < variant_of_.size() ? variant_of_[self.value] : uint8_t{0};
  }
  NodeTable& holder(uint32_t slot) const { return *variants_[holders_[slot]]; }

  std::vector<std::unique_ptr<NodeTable>> variants_;
  std::vector<uint8_t> variant_of_;
  std::vector<uint8_t> holders_;  // the variant that holds each slot's node
};

}  // namespace ordain
