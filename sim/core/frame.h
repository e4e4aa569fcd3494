// A packet as a message on a link.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/base/json_writer.h"
#include "sim/core/packet.h"

namespace ordain::cluster {

struct Frame {
  Packet packet;
  uint64_t checksum = 0;

  static Frame of(Packet packet);
  bool is_intact() const;
  std::string_view message_name() const { return enum_name(packet.kind); }
  void write_json(JsonWriter& out) const;  // the ports, the size and a printable preview
};
BOOST_DESCRIBE_STRUCT(Frame, (), (packet, checksum))

}  // namespace ordain::cluster
