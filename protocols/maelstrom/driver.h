// The node that runs a lab's driver: the teacher's program, which sends requests and checks
// replies.
#pragma once

#include <variant>

#include "protocols/maelstrom/fact_reader.h"
#include "protocols/maelstrom/server_config.h"
#include "sim/core/fact_meaning.h"
#include "sim/core/node_table.h"
#include "sim/program/host.h"
#include "sim/world/driver_node.h"

namespace ordain::maelstrom {

struct DriverConfig : ServerConfig {
  Value parameters{};
};

// The driver has crashed or broken the protocol, which is the lab's error. The run is given up.
struct DriverBroken {
  static constexpr FactMeaning kMeaning{.sentence =
                                            "has crashed or broken the protocol of drivers"};
};
BOOST_DESCRIBE_STRUCT(DriverBroken, (), ())

class Driver {
 public:
  using Config = DriverConfig;
  using Ctx = Context<Driver>;
  using Messages = std::variant<Message, ServerCrashed>;
  enum class Timer : uint8_t { wake, synced, give_up };
  BOOST_DESCRIBE_NESTED_ENUM(Timer, wake, synced, give_up)
  using Pick = hosting::HostPick;

  Driver(const Config& config, NodeId self);

  void on_start(Ctx& ctx);
  void on(const Message& message, NodeId from, Ctx& ctx);
  void on(const ServerCrashed& crash, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, uint64_t key, Ctx& ctx);
  void on_liveness_phase(Ctx& ctx);

  void encode(Encoder& out) const { host_.encode(out); }
  void write_json(JsonWriter& out) const;

 private:
  void notify(Value body, Ctx& ctx);
  void run(const std::function<ProgramOutput()>& step, Ctx& ctx);
  void carry_out(const ProgramOutput& output, Ctx& ctx);

  hosting::Host host_;
  FactReader facts_;
  std::string partial_line_;
  std::string error_;  // empty unless it is broken
};

}  // namespace ordain::maelstrom
