#include "protocols/adapter/raft_bytes.h"

#include "sim/core/wire.h"

namespace ordain::adapter::detail {
namespace {

template <class T>
std::string with_checksum(const T& value) {
  const Catalogue no_payloads;
  ByteWriter out(no_payloads);
  out.put(value);
  const std::string bytes = out.take();
  ByteWriter checksum(no_payloads);
  checksum.put(hash_bytes(bytes.data(), bytes.size()));
  return checksum.take() + bytes;
}

template <class T>
std::optional<T> read_checked(std::string_view bytes) {
  const Catalogue no_payloads;
  ByteReader in(no_payloads, bytes);
  uint64_t checksum = 0;
  in.get(checksum);
  if (!in.ok()) return std::nullopt;
  bytes.remove_prefix(sizeof checksum);
  if (checksum != hash_bytes(bytes.data(), bytes.size())) return std::nullopt;
  T value;
  in.get(value);
  if (!in.ok() || !in.at_end()) return std::nullopt;
  return value;
}

}  // namespace

std::string command_bytes(const kv::Command& command) { return with_checksum(command); }

std::optional<kv::Command> read_command(std::string_view bytes) {
  return read_checked<kv::Command>(bytes);
}

std::string image_bytes(const MachineImage& image) { return with_checksum(image); }

std::optional<MachineImage> read_image(std::string_view bytes) {
  return read_checked<MachineImage>(bytes);
}

}  // namespace ordain::adapter::detail
