// The servers of an adapted library, as copyable nodes.
//
// A node's disk is a journal of the instance's writes. The engine holds back a message that follows
// a write until the write is durable, so a node learns of that moment by sending itself a message.
// All other messages bypass this barrier, as they do beside real asynchronous I/O.
#pragma once

#include <deque>
#include <memory>
#include <vector>

#include "protocols/adapter/session.h"
#include "sim/core/node_table.h"
#include "sim/core/replayed.h"

namespace ordain::adapter::detail {

struct NodeSetup {
  Factory factory;
  std::shared_ptr<const void> config;
  uint32_t nodes = 0;  // servers and clients
};

class LibraryNode {
 public:
  void load(const Durable& disk);
  void start(const NodeSetup& setup, Ctx& ctx);
  void deliver(const Payload& message, NodeId from, Ctx& ctx);
  void fire(uint64_t key, Ctx& ctx);

  void encode(Encoder& out) const;
  void write_json(JsonWriter& out) const;

 private:
  void resume(Ctx& ctx);
  void step(StepInput input, Ctx& ctx);
  void accept(StepOutput output, Ctx& ctx);
  void perform(Action& action, Ctx& ctx);

  mutable Replayed<SessionDriver> session_;  // write_json() may have to rebuild the instance
  std::vector<Payload> journal_;             // between load() and start()
  LogEnd journal_end_;
  bool restarted_ = false;
  uint32_t nodes_ = 0;
  uint64_t input_hash_ = 0;
  // During a blocking sync, the rest of the step's actions and all new inputs wait.
  std::optional<uint64_t> blocked_until_;
  std::deque<Action> actions_;
  std::deque<StepInput> inputs_;
};

// Is not a TypedNodes, because the types of the messages are the user's.
class LibraryNodes final : public NodeTable {
 public:
  LibraryNodes(NodeSetup setup, uint32_t count) : setup_(std::move(setup)), nodes_(count) {}

  std::string_view kind() const override { return "Server"; }
  uint32_t size() const override { return static_cast<uint32_t>(nodes_.size()); }
  uint8_t pick_count() const override { return 1; }
  bool uses_disk() const override { return true; }
  std::string_view timer_name(uint8_t timer) const override { return timer == 0 ? "library" : "?"; }
  std::string_view pick_name(uint8_t pick) const override { return pick == 0 ? "random" : "?"; }

  std::unique_ptr<NodeTable> clone() const override;
  // Throws InputError: only the model checker copies single nodes.
  void copy_slot(uint32_t from, uint32_t to) override;
  void configure_like(const NodeTable& other) override;

  void boot(uint32_t slot, NodeId self, const Durable* disk) override;
  void start(uint32_t slot, const CtxSource& window) override;
  bool deliver(uint32_t slot, const Payload& message, NodeId from,
               const CtxSource& window) override;
  void timer(uint32_t slot, uint8_t timer, uint64_t key, const CtxSource& window) override;

  void encode(uint32_t slot, Encoder& out) const override { nodes_[slot].encode(out); }
  void write_json(uint32_t slot, JsonWriter& out) const override { nodes_[slot].write_json(out); }
  void write_fields(uint32_t slot, const std::vector<std::string>& /*names*/,
                    JsonWriter& out) const override {
    write_json(slot, out);
  }

 private:
  NodeSetup setup_;
  std::vector<LibraryNode> nodes_;
};

}  // namespace ordain::adapter::detail
