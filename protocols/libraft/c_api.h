// libraft's functions, loaded at run time, and its values in the memory layout that it expects.
// The library takes over whatever the functions below allocate.
#pragma once

#ifdef ORDAIN_HAS_LIBRAFT
#include <ordain/adapter.h>

#include <cstring>

extern "C" {
#include <raft.h>
}

namespace ordain::libraft {

struct Functions {
  adapter::SharedLibrary library{"libraft.so.2"};

  template <class Function>
  Function* load(const char* name) {
    Function* function = nullptr;
    library.bind(function, name);
    return function;
  }

#define ORDAIN_RAFT_FUNCTION(name) \
  decltype(&raft_##name) name = load<decltype(raft_##name)>("raft_" #name)
  ORDAIN_RAFT_FUNCTION(init);
  ORDAIN_RAFT_FUNCTION(bootstrap);
  ORDAIN_RAFT_FUNCTION(start);
  ORDAIN_RAFT_FUNCTION(close);
  ORDAIN_RAFT_FUNCTION(apply);
  ORDAIN_RAFT_FUNCTION(barrier);
  ORDAIN_RAFT_FUNCTION(leader);
  ORDAIN_RAFT_FUNCTION(strerror);
  ORDAIN_RAFT_FUNCTION(malloc);
  ORDAIN_RAFT_FUNCTION(free);
  ORDAIN_RAFT_FUNCTION(configuration_init);
  ORDAIN_RAFT_FUNCTION(configuration_add);
  ORDAIN_RAFT_FUNCTION(configuration_encode);
  ORDAIN_RAFT_FUNCTION(configuration_close);
  ORDAIN_RAFT_FUNCTION(set_election_timeout);
  ORDAIN_RAFT_FUNCTION(set_heartbeat_timeout);
  ORDAIN_RAFT_FUNCTION(set_install_snapshot_timeout);
  ORDAIN_RAFT_FUNCTION(set_pre_vote);
  ORDAIN_RAFT_FUNCTION(set_snapshot_threshold);
  ORDAIN_RAFT_FUNCTION(set_snapshot_trailing);
#undef ORDAIN_RAFT_FUNCTION
};

inline const Functions& lib() {
  static const Functions functions;
  return functions;
}

// libraft counts servers from 1, and 0 is none.
inline raft_id id_of(NodeId node) { return node.valid() ? node.value + 1 : 0; }
inline NodeId node_of(raft_id id) {
  return id == 0 ? kNoNode : NodeId(static_cast<uint32_t>(id - 1));
}
inline std::string address_of(NodeId node) { return "n" + std::to_string(id_of(node)); }

template <class T>
T* allocate(size_t count = 1) {
  return static_cast<T*>(lib().malloc(count * sizeof(T)));
}

inline std::string bytes_of(const raft_buffer& buffer) {
  return {static_cast<const char*>(buffer.base), buffer.len};
}

inline raft_buffer new_buffer(const std::string& bytes) {
  return {std::memcpy(allocate<char>(bytes.size()), bytes.data(), bytes.size()), bytes.size()};
}

// A barrier's eight bytes are uninitialised memory, which must not reach the simulation.
inline adapter::RaftEntry entry_of(const raft_entry& entry) {
  const bool barrier = entry.type == RAFT_BARRIER;
  return {entry.term, entry.type, barrier ? std::string(entry.buf.len, 0) : bytes_of(entry.buf)};
}

// The entries share one batch of memory, as those of one message or segment file do.
template <class Entries>
raft_entry* new_entries(const Entries& entries) {
  if (entries.empty()) return nullptr;
  std::string bytes;
  for (const adapter::RaftEntry& entry : entries) bytes += entry.data;
  char* const batch = static_cast<char*>(new_buffer(bytes).base);
  auto* const out = allocate<raft_entry>(entries.size());
  for (size_t i = 0, offset = 0; i < entries.size(); offset += entries[i++].data.size()) {
    const auto& [term, type, data] = entries[i];
    out[i] = {term, static_cast<uint16_t>(type), {batch + offset, data.size()}, batch};
  }
  return out;
}

// The membership never changes, so every configuration is that of entry 1.
inline constexpr raft_index kConfigurationIndex = 1;
inline raft_configuration new_configuration(uint32_t servers) {
  raft_configuration out{};
  lib().configuration_init(&out);
  for (NodeId node(0); node.value < servers; ++node.value)
    lib().configuration_add(&out, id_of(node), address_of(node).c_str(), RAFT_VOTER);
  return out;
}

// The encoding has a version, a count, and each server's id, address and role. Its padding is
// uninitialised memory.
inline std::string configuration_bytes(const raft_configuration& voters,
                                       const raft_buffer& encoded) {
  size_t used = 1 + sizeof(uint64_t);
  for (unsigned i = 0; i < voters.n; ++i)
    used += sizeof(raft_id) + std::strlen(voters.servers[i].address) + 2;
  return bytes_of({encoded.base, used}).append(encoded.len - used, 0);
}

inline raft_snapshot* new_snapshot(const adapter::RaftSnapshot& saved, uint32_t servers) {
  auto* const buffer = allocate<raft_buffer>();
  *buffer = new_buffer(saved.data);
  auto* const out = allocate<raft_snapshot>();
  *out = {saved.index, saved.term, new_configuration(servers), kConfigurationIndex, buffer, 1};
  return out;
}

}  // namespace ordain::libraft
#endif
