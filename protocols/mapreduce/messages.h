// What master and workers say to each other. Both say all that there is, again and again: the
// master which attempts it wants a worker to run, the worker what has come of them. So a message
// may be lost, come twice or late, and the next one makes up for it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "protocols/mapreduce/files/block.h"
#include "protocols/mapreduce/job/tasks.h"
#include "sim/core/payload.h"

namespace ordain::mapreduce {

BOOST_DEFINE_FIXED_ENUM_CLASS(Kind, uint8_t, map, reduce)

// An attempt at a task: backup tasks and tasks that are run again have one of their own.
struct Assignment {
  uint64_t attempt = 0;
  Kind kind = Kind::map;
  uint32_t task = 0;
  Skips skips;
  Block block;                 // map: what it reads
  std::vector<NodeId> copies;  // reduce: who keeps its output beside the worker itself
  BOOST_DESCRIBE_CLASS(Assignment, (), (attempt, kind, task, skips, block, copies), (), ())
};

// Which worker has the output of each map task.
struct Located {
  uint32_t round = 0;
  uint64_t version = 0;
  std::vector<NodeId> holders;  // by map task; none: not run yet
  BOOST_DESCRIBE_CLASS(Located, (), (round, version, holders), (), ())
};

struct Orders {
  uint64_t number = 0;  // the highest one holds
  uint32_t round = 0;
  bool answer = false;               // a ping
  std::vector<Assignment> attempts;  // all that the worker is to run; any others are given up
  Payload located;                   // a Located, if it has news for the worker
  BOOST_DESCRIBE_CLASS(Orders, (), (number, round, answer, attempts, located), (), ())
};

struct Result {
  uint64_t attempt = 0;
  uint32_t round = 0;
  Kind kind = Kind::map;
  uint32_t task = 0;
  Counters counters;
  uint64_t content = 0;            // of all pairs that it made, or was given (pairs.h)
  uint64_t keys = 0;               // reduce: of all keys that it was given
  File output;                     // reduce
  std::optional<uint64_t> failed;  // the record at which the user's code gave up
  BOOST_DESCRIBE_CLASS(Result, (),
                       (attempt, round, kind, task, counters, content, keys, output, failed), (),
                       ())
};

struct WorkerReport {
  uint64_t life = 0;            // counts the worker's starts: what it had before is gone
  uint64_t located = 0;         // the version that it knows
  std::vector<Result> results;  // of attempts that are still among its orders
  BOOST_DESCRIBE_CLASS(WorkerReport, (), (life, located, results), (), ())
};

// --- between workers: the shuffle
struct ReadPieces {
  uint32_t round = 0;
  uint32_t reduce = 0;
  std::vector<uint32_t> maps;
  BOOST_DESCRIBE_CLASS(ReadPieces, (), (round, reduce, maps), (), ())
};
struct Piece {
  uint32_t map = 0;
  Bytes pairs;
  BOOST_DESCRIBE_CLASS(Piece, (), (map, pairs), (), ())
};
struct Pieces {
  uint32_t round = 0;
  uint32_t reduce = 0;
  std::vector<Piece> pieces;
  BOOST_DESCRIBE_CLASS(Pieces, (), (round, reduce, pieces), (), ())
};

// --- the user's program and the master
struct AskOutput {};
struct OutputFiles {
  std::vector<File> files;
  Counters counters;
};
BOOST_DESCRIBE_STRUCT(AskOutput, (), ())
BOOST_DESCRIBE_STRUCT(OutputFiles, (), (files, counters))

std::string task_name(Kind kind, uint32_t task);  // "map task 0"

std::string display_summary(const Assignment& order);
std::string display_summary(const Orders& orders);
std::string display_summary(const Result& result);
std::string display_summary(const WorkerReport& report);
std::string display_summary(const Pieces& pieces);

}  // namespace ordain::mapreduce
