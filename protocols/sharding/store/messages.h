// What the controller, its operator and the groups say to each other about shards, and what they
// write down of it.
#pragma once

#include <map>
#include <string>

#include "protocols/commit/versions.h"
#include "protocols/sharding/store/config.h"

namespace ordain::sharded_store {

// What changes hands with a configuration. No keys: only where shards begin has changed.
struct Move {
  commit::KeyRange keys;
  NodeId from;
  NodeId to;
  BOOST_DESCRIBE_CLASS(Move, (), (keys, from, to), (), ())
};
// From the controller to a group, until that has carried it out; and from any group to one that has
// not heard of it. All write it down.
struct Configuration {
  commit::Placement placement;
  Move move;
  BOOST_DESCRIBE_CLASS(Configuration, (), (placement, move), (), ())
};
// The group holds what it should by this configuration, and nothing else.
struct CarriedOut {
  uint64_t number = 0;
  BOOST_DESCRIBE_CLASS(CarriedOut, (), (number), (), ())
};

// A shard, from the group that held it to the one that gets it, until that has it on its disk. What
// they write down of it says the same.
struct Handover {
  Configuration next;  // that asks for it
  commit::Versions cargo;
  BOOST_DESCRIBE_CLASS(Handover, (), (next, cargo), (), ())
};
struct TakenOver {
  uint64_t number = 0;
  BOOST_DESCRIBE_CLASS(TakenOver, (), (number), (), ())
};

// How often a group was asked for the keys of each of its shards, since it last said so.
struct Load {
  std::map<uint64_t, uint64_t> by_shard;  // by its first key
  BOOST_DESCRIBE_CLASS(Load, (), (by_shard), (), ())
};

// From the operator, until it is so.
struct Change {
  ChangeKind kind = ChangeKind::move;
  uint64_t key = 0;
  NodeId to;  // of a move
  BOOST_DESCRIBE_CLASS(Change, (), (kind, key, to), (), ())
};
struct ChangeRequest {
  uint64_t number = 0;  // counted by the operator from 1
  Change change;
  BOOST_DESCRIBE_CLASS(ChangeRequest, (), (number, change), (), ())
};
struct ChangeDone {
  uint64_t number = 0;
  BOOST_DESCRIBE_CLASS(ChangeDone, (), (number), (), ())
};

std::string display_summary(const Configuration& configuration);
std::string display_summary(const Handover& handover);

}  // namespace ordain::sharded_store
