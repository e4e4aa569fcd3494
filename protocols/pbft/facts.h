// What replicas report to properties, fault triggers and timelines.
#pragma once

#include "protocols/pbft/messages.h"

namespace ordain::bundled_pbft {

// Identifies what a client asks for, in its kv::Command or in its OpEvent.
template <class Operation>
uint64_t operation_digest(NodeId client, uint64_t timestamp, const Operation& asked) {
  return hash_of(std::array<uint64_t, 6>{
      client.value, timestamp, static_cast<uint64_t>(asked.function), asked.key,
      static_cast<uint64_t>(asked.value), static_cast<uint64_t>(asked.new_value)});
}

struct PrePrepared {
  uint64_t view = 0;
  uint64_t sequence = 0;
  uint64_t digest = 0;
  NodeId client;  // none for the null request
  uint64_t timestamp = 0;
  uint64_t operation = 0;  // its operation_digest()
  static constexpr FactMeaning kMeaning{
      .sentence = "accepts request {digest} as number {sequence} in view {view}",
      .subject = "sequence"};
};
BOOST_DESCRIBE_STRUCT(PrePrepared, (), (view, sequence, digest, client, timestamp, operation))

struct Prepared {
  uint64_t view = 0;
  uint64_t sequence = 0;
  uint64_t digest = 0;
  static constexpr FactMeaning kMeaning{
      .sentence = "has prepared request {digest} as number {sequence} in view {view}",
      .subject = "sequence"};
};
BOOST_DESCRIBE_STRUCT(Prepared, (), (view, sequence, digest))

// The paper's committed-local.
struct Committed {
  uint64_t view = 0;
  uint64_t sequence = 0;
  uint64_t digest = 0;
  static constexpr FactMeaning kMeaning{
      .sentence = "commits request {digest} as number {sequence} of view {view}",
      .kind = FactKind::progress,
      .subject = "sequence"};
};
BOOST_DESCRIBE_STRUCT(Committed, (), (view, sequence, digest))

struct Executed {
  uint64_t sequence = 0;
  NodeId client;  // none for the null request
  uint64_t timestamp = 0;
  static constexpr FactMeaning kMeaning{
      .sentence = "executes number {sequence}", .kind = FactKind::progress, .subject = "sequence"};
};
BOOST_DESCRIBE_STRUCT(Executed, (), (sequence, client, timestamp))

struct CheckpointTaken {
  uint64_t sequence = 0;
  uint64_t digest = 0;
  static constexpr FactMeaning kMeaning{
      .sentence = "takes checkpoint {sequence}, with state {digest}", .subject = "sequence"};
};
BOOST_DESCRIBE_STRUCT(CheckpointTaken, (), (sequence, digest))

struct CheckpointStable {
  uint64_t sequence = 0;
  static constexpr FactMeaning kMeaning{.sentence = "learns that checkpoint {sequence} is stable",
                                        .subject = "sequence"};
};
BOOST_DESCRIBE_STRUCT(CheckpointStable, (), (sequence))

struct StateFetched {
  uint64_t sequence = 0;
  uint64_t digest = 0;
  NodeId source;
  static constexpr FactMeaning kMeaning{
      .sentence = "fetches state {digest} of checkpoint {sequence} from {source}",
      .subject = "sequence",
      .peer = "source"};
};
BOOST_DESCRIBE_STRUCT(StateFetched, (), (sequence, digest, source))

struct ViewChangeStarted {
  uint64_t view = 0;
  static constexpr FactMeaning kMeaning{.sentence = "asks for view {view}", .subject = "view"};
};
BOOST_DESCRIBE_STRUCT(ViewChangeStarted, (), (view))

struct BecamePrimary {
  uint64_t view = 0;
  static constexpr FactMeaning kMeaning{.sentence = "is the primary of view {view}",
                                        .subject = "view"};
};
BOOST_DESCRIBE_STRUCT(BecamePrimary, (), (view))

struct BecameBackup {
  uint64_t view = 0;
  NodeId primary;
  static constexpr FactMeaning kMeaning{.sentence = "enters view {view} as a backup of {primary}",
                                        .subject = "view",
                                        .peer = "primary",
                                        .role = "follower"};
};
BOOST_DESCRIBE_STRUCT(BecameBackup, (), (view, primary))

}  // namespace ordain::bundled_pbft
