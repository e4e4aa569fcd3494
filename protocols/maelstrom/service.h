// The services that programs may call: three key-value stores and a timestamp oracle.
//
//   lin-kv   answers from its newest state.
//   seq-kv   answers a request that changes nothing from any of its last 32 states, but never from
//            one before the caller's previous request.
//   lww-kv   has two replicas, which exchange writes now and then. The later timestamp wins.
//   lin-tso  counts from 0.
//
// If every pick is 0, all of them are linearizable.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <variant>
#include <vector>

#include "protocols/maelstrom/config.h"
#include "protocols/maelstrom/datum.h"
#include "sim/core/context.h"

namespace ordain::maelstrom {

class Service {
 public:
  using Config = Settings;
  using Ctx = Context<Service>;
  using Messages = std::variant<Message>;
  enum class Pick : uint8_t { staleness, replica, missed_merge };
  BOOST_DESCRIBE_NESTED_ENUM(Pick, staleness, replica, missed_merge)

  Service(const Config& /*config*/, NodeId /*self*/) {}

  void on(const Message& request, NodeId from, Ctx& ctx);

  void encode(Encoder& out) const;
  void write_json(JsonWriter& out) const;

 private:
  struct Version {
    uint64_t stamp = 0;
    std::shared_ptr<const Value> value;  // as the program spelled it
  };
  struct Replica {
    uint64_t clock = 0;                          // the highest stamp that it has seen
    std::map<Datum, std::vector<Version>> keys;  // oldest version first
    std::vector<Datum> unsent;                   // keys that the other replica may lack

    const Value* find(const Datum& key, uint64_t stamp) const;  // null: the key did not exist
    void put(const Datum& key, Version version, uint64_t states_kept);
  };

  Value answer(const std::string& service, const Value& body, NodeId caller, Ctx& ctx);
  Value answer_newest(const Value& body, uint64_t states_kept);
  Value answer_sequential(const Value& body, NodeId caller, Ctx& ctx);
  Value answer_eventual(const Value& body, Ctx& ctx);

  std::array<Replica, 2> replicas_;  // only lww-kv uses the second
  std::map<NodeId, uint64_t> seen_;  // by caller: the stamp of the state that it last saw
};

}  // namespace ordain::maelstrom
