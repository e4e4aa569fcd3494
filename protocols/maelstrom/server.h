// A server whose code is an unmodified program that speaks Maelstrom's protocol.
//
// The server introduces the program to the cluster, and passes messages in and out as lines.
#pragma once

#include <map>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "protocols/maelstrom/fact_reader.h"
#include "protocols/maelstrom/inspection.h"
#include "protocols/maelstrom/server_config.h"
#include "sim/check/property.h"
#include "sim/core/action_call.h"
#include "sim/core/fact_meaning.h"
#include "sim/core/node_table.h"
#include "sim/program/host.h"

namespace ordain::maelstrom {

// The program has answered `init`, and `topology` if the workload has one.
struct Initialized {
  bool after_restart = false;
  static constexpr FactMeaning kMeaning{.sentence = "has initialized",
                                        .kind = FactKind::bookkeeping};
};
BOOST_DESCRIBE_STRUCT(Initialized, (), (after_restart))

class Server {
 public:
  using Config = ServerConfig;
  using Ctx = Context<Server>;
  using Messages = std::variant<Message>;
  enum class Timer : uint8_t { wake, synced, init_timeout, release_peers, init };
  BOOST_DESCRIBE_NESTED_ENUM(Timer, wake, synced, init_timeout, release_peers, init)
  using Pick = hosting::HostPick;
  using Area = hosting::HostArea;

  Server(const Config& config, NodeId /*self*/) { host_.mount(config.host, nullptr); }
  static Server recover(const Config& config, NodeId self, const Durable& disk);
  // Takes over what Maelstrom keeps for a node whose process it kills. Call it before on_start().
  void succeed(const Server& killed);

  void on_start(Ctx& ctx);
  void on(const Message& message, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, uint64_t key, Ctx& ctx);
  void on_liveness_phase(Ctx& ctx) { host_.end_stalls(ctx); }
  void on_kill(Ctx& ctx);
  void on_action(const ActionCall& call, Ctx& ctx);  // fires a named timer; see ProgramTimers

  void encode(Encoder& out) const;
  void write_json(JsonWriter& out, const Inspection& inspection = {}) const;
  const hosting::Host& host() const { return host_; }
  bool is_busy() const { return is_busy_; }
  bool is_initialized() const { return initialized_; }
  std::shared_ptr<const FileImage> program_folder() const { return host_.folder(); }

 private:
  void send_init(Ctx& ctx);
  void introduce(Value body, Ctx& ctx);
  void advance(Ctx& ctx);
  void release_peers(Ctx& ctx);
  void feed(const Message& message, Ctx& ctx);
  void handle_exit(const ProgramOutput& output, Ctx& ctx);
  void carry_out(const ProgramOutput& output, Ctx& ctx);
  std::vector<std::vector<std::string>> take_log(const ProgramOutput& output, Ctx& ctx);
  void route(std::string line, Ctx& ctx);
  void note_sent(Message& message, NodeId to, Ctx& ctx) const;
  void take_answer(const Message& answer, const Ctx& ctx);
  void count_message(const Message& message, NodeId to, const Ctx& ctx);

  hosting::Host host_;
  // The traffic in the current second of the program's clock.
  struct Traffic {
    int64_t second = 0;
    uint64_t to_clients = 0;
    uint64_t to_others = 0;
    std::map<std::string, uint64_t> by_type{};  // of those to others
  } traffic_;

  uint32_t introductions_ = 0;    // requests sent before the workload: `init`, then `setup`
  std::string awaited_;           // the type of the one that is unanswered
  bool is_set_up_ = false;        // it has answered `setup`, perhaps before a kill
  std::vector<Message> backlog_;  // for the next process, after a kill
  bool initialized_ = false;
  std::vector<Message> held_;  // the last backlog and clients' requests, until then
  bool holds_peers_ = true;    // until then, unless the program seems to wait for a peer
  bool has_sent_to_peer_ = false;
  std::vector<Message> held_from_peers_;
  bool is_busy_ = false;  // as in the program's last output
  std::string partial_line_;
  FactReader facts_;
  uint64_t syncs_before_facts_ = 0;  // that were complete when the oldest unreleased fact was read
};

// Keeps a short run going until every server has initialized, or its timeout has expired.
class AllInitialize final : public PropertyOf<AllInitialize> {
 public:
  static constexpr std::string_view kName = "initializes";
  static constexpr std::string_view kAbout = "every program answers init within 10 s of its start";

  explicit AllInitialize(Roster roster) : roster_(std::move(roster)) {}
  std::string_view name() const override { return kName; }
  PropertyKind kind() const override { return PropertyKind::eventually; }
  std::vector<const FactType*> facts() const override { return fact_types<Initialized>(); }
  void on_fact(const FactEvent& event, Report& /*report*/) override { ready_.insert(event.node); }
  void on_lifecycle(NodeId node, Lifecycle /*change*/, const FactEvent& /*place*/,
                    Report& /*report*/) override {
    ready_.erase(node);
  }
  void on_heal(const std::vector<NodeId>& core) override { core_ = core; }
  std::string pending() const override;

 private:
  Roster roster_;
  std::set<NodeId> ready_;
  std::vector<NodeId> core_;
};

}  // namespace ordain::maelstrom
