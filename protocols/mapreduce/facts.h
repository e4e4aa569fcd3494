// What is reported. Rounds, tasks and records are counted from 0.
#pragma once

#include <cstdint>
#include <string>

#include "protocols/mapreduce/files/damage.h"
#include "protocols/mapreduce/messages.h"
#include "protocols/mapreduce/progress.h"
#include "sim/core/fact_meaning.h"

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
  static constexpr FactMeaning kMeaning{
      .sentence = "starts {kind} task {task} on {worker} (attempt: {reason})",
      .subject = "round kind task",
      .subject_name = "task",
      .peer = "worker"};
};
// What has been started and will not be waited for any longer.
struct AttemptGivenUp {
  uint32_t round = 0;
  Kind kind = Kind::map;
  uint32_t task = 0;
  NodeId worker;
  BOOST_DESCRIBE_CLASS(AttemptGivenUp, (), (round, kind, task, worker), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "abandons {kind} task {task} on {worker}",
                                        .subject = "round kind task",
                                        .subject_name = "task",
                                        .peer = "worker"};
};
struct MapCompleted {
  uint32_t round = 0;
  uint32_t task = 0;
  NodeId worker;
  uint64_t content = 0;  // of its pairs
  BOOST_DESCRIBE_CLASS(MapCompleted, (), (round, task, worker, content), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "completes map task {task} on {worker}",
                                        .subject = "round task",
                                        .subject_name = "map_task",
                                        .peer = "worker"};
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
  static constexpr FactMeaning kMeaning{
      .sentence = "commits the output of reduce task {task} from {worker}",
      .kind = FactKind::progress,
      .subject = "round task",
      .subject_name = "reduce_task",
      .peer = "worker"};
};
struct RoundEnded {
  uint32_t round = 0;
  uint32_t of = 0;
  uint32_t maps = 0;
  uint32_t reduces = 0;
  BOOST_DESCRIBE_CLASS(RoundEnded, (), (round, of, maps, reduces), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "completes a round of the job: all of its output is committed",
      .kind = FactKind::progress,
      .subject = "round"};
};
// It is silent, or has started anew: so many finished map tasks have to be run again.
struct WorkerLost {
  NodeId worker;
  uint32_t outputs = 0;
  BOOST_DESCRIBE_CLASS(WorkerLost, (), (worker, outputs), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "marks {worker} as failed; map outputs lost per worker: {outputs}",
      .subject = "worker",
      .peer = "worker"};
};
// Another worker has the block, instead of one that was lost.
struct CopyReplaced {
  uint32_t round = 0;
  uint32_t block = 0;  // of the round's input
  NodeId worker;
  BOOST_DESCRIBE_CLASS(CopyReplaced, (), (round, block, worker), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "replaces a lost replica of input block {block} with one on {worker}",
      .subject = "round block",
      .subject_name = "block",
      .peer = "worker"};
};
// The user's code has failed twice at this record of the task's input.
struct RecordSkipped {
  uint32_t round = 0;
  Kind kind = Kind::map;
  uint32_t task = 0;
  uint64_t record = 0;
  BOOST_DESCRIBE_CLASS(RecordSkipped, (), (round, kind, task, record), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "skips bad record {record} of {kind} task {task}",
      .subject = "round kind task",
      .subject_name = "task"};
};
// After a crash of the master: what its disk had kept of the round.
struct MasterRecovered {
  uint32_t round = 0;
  uint32_t maps = 0;
  uint32_t reduces = 0;
  BOOST_DESCRIBE_CLASS(MasterRecovered, (), (round, maps, reduces), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "recovers from its checkpoint: {maps} map and {reduces} reduce tasks done",
      .subject = "round"};
};

// --- a worker
// A block is on its disk.
struct BlockKept {
  uint64_t attempt = 0;  // that has written it
  uint32_t number = 0;   // of those that it wrote
  BOOST_DESCRIBE_CLASS(BlockKept, (), (attempt, number), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "stores block {attempt}/{number}",
                                        .kind = FactKind::bookkeeping,
                                        .subject = "attempt number",
                                        .subject_name = "stored_block"};
};
// It has all pairs of its reduce task: so many bytes, and of them from other workers.
struct Shuffled {
  uint32_t round = 0;
  uint32_t task = 0;
  uint64_t bytes = 0;
  uint64_t far = 0;
  BOOST_DESCRIBE_CLASS(Shuffled, (), (round, task, bytes, far), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "has fetched the input of reduce task {task}: {bytes} bytes",
      .subject = "round task",
      .subject_name = "reduce_task"};
};

// A long task is still running on its processor (progress.h).
struct Computing {
  uint32_t round = 0;
  Kind kind = Kind::map;
  uint32_t task = 0;
  BOOST_DESCRIBE_CLASS(Computing, (), (round, kind, task), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "is still computing {kind} task {task}",
                                        .kind = FactKind::bookkeeping,
                                        .subject = "round kind task",
                                        .subject_name = "task"};
};

// --- the user's program
struct CountersRead {
  uint64_t records = 0;
  uint64_t skipped = 0;
  uint64_t keys = 0;
  uint64_t lines = 0;
  uint64_t named = 0;  // a hash of all others
  BOOST_DESCRIBE_CLASS(CountersRead, (), (records, skipped, keys, lines, named), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "reads the counters: records in {records}, lines out {lines}"};
};
struct OutputRead {
  uint32_t task = 0;  // that has written it
  uint32_t of = 0;
  uint64_t bytes = 0;
  uint64_t hash = 0;
  BOOST_DESCRIBE_CLASS(OutputRead, (), (task, of, bytes, hash), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "reads the output of reduce task {task}: {bytes} bytes",
      .subject = "task",
      .subject_name = "output"};
};

std::string display_summary(const TaskStarted& started);
std::string display_summary(const AttemptGivenUp& given_up);
std::string display_summary(const MapCompleted& completed);
std::string display_summary(const BlockKept& kept);
std::string display_summary(const Shuffled& shuffled);

}  // namespace ordain::mapreduce
