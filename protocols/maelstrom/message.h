// The messages of Maelstrom's protocol, and the names of those who exchange them.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/json_writer.h"
#include "sim/core/node_error.h"
#include "sim/scenario/value.h"

namespace ordain::maelstrom {

// In the order of their nodes, which follow the clients.
inline constexpr std::array<std::string_view, 4> kServices{"lin-kv", "seq-kv", "lww-kv", "lin-tso"};
// The client that sends `init`. It is no node.
inline constexpr std::string_view kIntroducer = "c0";

// Names the nodes: servers n0, n1, ..., clients c1, c2, ..., the services, and then the driver.
struct Roster {
  uint32_t servers = 0;
  uint32_t clients = 0;
  std::vector<std::string> names{};  // if not empty, they replace n0, n1, ...
  bool has_driver = false;

  std::string name(NodeId node) const;
  std::optional<NodeId> find(std::string_view name) const;
  std::vector<std::string> server_names() const;
  NodeId driver() const;             // kNoNode if there is none
  std::string server_range() const;  // "n0 to n4"
  bool is_client(NodeId node) const { return node.value - servers < clients; }
};

// Returns a member of an object, or JSON's null if there is none.
const Value& member(const Value& object, std::string_view key);
// Returns the value if it is an integer of at most 64 bits.
std::optional<int64_t> integer_of(const Value& value);
// Writes the value, and leaves out the member `omitted` of an object.
void write_tree(JsonWriter& out, const Value& value, const Value* omitted = nullptr);

// One line of JSON: an object with `src`, `dest` and `body`.
class Message {
 public:
  Message(std::string_view src, std::string_view dest, Value body);
  // Reads a line that a program wrote. Throws NodeError if the line breaks the protocol.
  static Message parse(std::string line);

  const std::string& line() const { return line_; }  // without its end
  const std::string& src() const { return src_; }
  const std::string& dest() const { return dest_; }
  const std::string& type() const { return type_; }  // empty if the body has none
  // Throws NodeError if the body is too large to inspect, or has a key twice.
  const Value& body() const;
  // Throws NodeError if the envelope has an unknown key, or an `id` that is no integer.
  void check_envelope() const;
  // Returns the line for a program's input. Like Maelstrom, it adds an `id` if there is none.
  std::string input_line(uint64_t id) const;

  // Links the delivery to the send (CausalStep). It is not a part of the message's contents.
  uint64_t stamp() const { return stamp_; }
  void set_stamp(uint64_t stamp) { stamp_ = stamp; }

  std::string_view message_name() const;
  void encode(Encoder& out) const;
  void write_json(JsonWriter& out) const;  // the body, without its type

 private:
  Message() = default;
  class EnvelopeReader;

  std::string line_, src_, dest_, type_;
  bool has_id_ = false, has_integer_id_ = false, has_unknown_key_ = false;
  uint64_t stamp_ = 0;
  // Parsed on demand: a tree takes fifty times the memory, and servers only pass lines on.
  mutable std::shared_ptr<const Value> tree_;
};

// Returns the error for a program that breaks the protocol. `kind` is the violation's signature.
NodeError malformed(const std::string& reason, std::string kind);

}  // namespace ordain::maelstrom
