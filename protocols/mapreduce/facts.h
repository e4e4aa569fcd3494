// What is reported. Rounds, tasks and records are counted from 0.
#pragma once

#include <cstdint>
#include <string>

#include "protocols/mapreduce/files/damage.h"
#include "protocols/mapreduce/messages.h"
#include "protocols/mapreduce/progress.h"

namespace ordain::mapreduce {

// --- the master
// Why a worker is given a task: it is the first one, the task has to be run again, or somebody else
// is slow with it.
BOOST_DEFINE_FIXED_ENUM_CLASS(Reason, uint8_t, first, again, backup)

struct TaskStarted {
  uint32_t round = 0;
  Kind kind = Kind::map;
  uint32_t task = 0;
  NodeId worker;
  Reason reason = Reason::first;
  bool local = false;  // its input lies on the worker's own disk
  BOOST_DESCRIBE_CLASS(TaskStarted, (), (round, kind, task, worker, reason, local), (), ())
};
// What has been started and will not be waited for any longer.
struct AttemptGivenUp {
  uint32_t round = 0;
  Kind kind = Kind::map;
  uint32_t task = 0;
  NodeId worker;
  BOOST_DESCRIBE_CLASS(AttemptGivenUp, (), (round, kind, task, worker), (), ())
};
struct MapCompleted {
  uint32_t round = 0;
  uint32_t task = 0;
  NodeId worker;
  uint64_t content = 0;  // of its pairs
  BOOST_DESCRIBE_CLASS(MapCompleted, (), (round, task, worker, content), (), ())
};
// A reduce task's output has its name: from now on it is the output.
struct OutputCommitted {
  uint32_t round = 0;
  uint32_t task = 0;
  NodeId worker;
  uint64_t content = 0;  // of the pairs that it was given
  uint64_t keys = 0;     // of their keys
  uint64_t bytes = 0;    // of output
  BOOST_DESCRIBE_CLASS(OutputCommitted, (), (round, task, worker, content, keys, bytes), (), ())
};
struct RoundEnded {
  uint32_t round = 0;
  uint32_t of = 0;
  uint32_t maps = 0;
  uint32_t reduces = 0;
  BOOST_DESCRIBE_CLASS(RoundEnded, (), (round, of, maps, reduces), (), ())
};
// It is silent, or has started anew: so many finished map tasks have to be run again.
struct WorkerLost {
  NodeId worker;
  uint32_t outputs = 0;
  BOOST_DESCRIBE_CLASS(WorkerLost, (), (worker, outputs), (), ())
};
// Another worker has the block, instead of one that was lost.
struct CopyReplaced {
  uint32_t round = 0;
  uint32_t block = 0;  // of the round's input
  NodeId worker;
  BOOST_DESCRIBE_CLASS(CopyReplaced, (), (round, block, worker), (), ())
};
// The user's code has failed twice at this record of the task's input.
struct RecordSkipped {
  uint32_t round = 0;
  Kind kind = Kind::map;
  uint32_t task = 0;
  uint64_t record = 0;
  BOOST_DESCRIBE_CLASS(RecordSkipped, (), (round, kind, task, record), (), ())
};
// After a crash of the master: what its disk had kept of the round.
struct MasterRecovered {
  uint32_t round = 0;
  uint32_t maps = 0;
  uint32_t reduces = 0;
  BOOST_DESCRIBE_CLASS(MasterRecovered, (), (round, maps, reduces), (), ())
};

// --- a worker
// A block is on its disk.
struct BlockKept {
  uint64_t attempt = 0;  // that has written it
  uint32_t number = 0;   // of those that it wrote
  BOOST_DESCRIBE_CLASS(BlockKept, (), (attempt, number), (), ())
};
// It has all pairs of its reduce task: so many bytes, and of them from other workers.
struct Shuffled {
  uint32_t round = 0;
  uint32_t task = 0;
  uint64_t bytes = 0;
  uint64_t far = 0;
  BOOST_DESCRIBE_CLASS(Shuffled, (), (round, task, bytes, far), (), ())
};

// A long task is still running on its processor (progress.h).
struct Computing {
  uint32_t round = 0;
  Kind kind = Kind::map;
  uint32_t task = 0;
  BOOST_DESCRIBE_CLASS(Computing, (), (round, kind, task), (), ())
};

// --- the user's program
struct CountersRead {
  uint64_t records = 0;
  uint64_t skipped = 0;
  uint64_t keys = 0;
  uint64_t lines = 0;
  uint64_t named = 0;  // a hash of all others
  BOOST_DESCRIBE_CLASS(CountersRead, (), (records, skipped, keys, lines, named), (), ())
};
struct OutputRead {
  uint32_t task = 0;  // that has written it
  uint32_t of = 0;
  uint64_t bytes = 0;
  uint64_t hash = 0;
  BOOST_DESCRIBE_CLASS(OutputRead, (), (task, of, bytes, hash), (), ())
};

std::string display_summary(const TaskStarted& started);
std::string display_summary(const AttemptGivenUp& given_up);
std::string display_summary(const MapCompleted& completed);
std::string display_summary(const BlockKept& kept);
std::string display_summary(const Shuffled& shuffled);

}  // namespace ordain::mapreduce
