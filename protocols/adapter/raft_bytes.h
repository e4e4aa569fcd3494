// Commands and snapshots as the opaque bytes that a Raft library carries.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "protocols/kv/state_machine.h"

namespace ordain::adapter::detail {

// The state machine after the entry `index`.
struct MachineImage {
  uint64_t index = 0;
  uint64_t prefix_hash = 0;
  kv::StateMachine machine;
  BOOST_DESCRIBE_CLASS(MachineImage, (), (index, prefix_hash, machine), (), ())
};

// Reading returns nothing unless the bytes are exactly as they were written.
std::string command_bytes(const kv::Command& command);
std::optional<kv::Command> read_command(std::string_view bytes);
std::string image_bytes(const MachineImage& image);
std::optional<MachineImage> read_image(std::string_view bytes);

}  // namespace ordain::adapter::detail
