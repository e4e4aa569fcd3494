// What is reported. Datasets, stages, partitions and actions are counted from 0.
#pragma once

#include <cstdint>
#include <string>

#include "protocols/mapreduce/files/damage.h"
#include "protocols/mapreduce/progress.h"
#include "protocols/rdd/program/dataset.h"
#include "sim/base/id.h"
#include "sim/core/fact_meaning.h"

namespace ordain::rdd {

using mapreduce::DiskDamage;
using mapreduce::Halted;
using mapreduce::Serving;

// --- the driver
// It starts, or starts anew: then the whole program does.
struct ProgramStarted {
  uint64_t life = 0;
  uint32_t actions = 0;
  BOOST_DESCRIBE_CLASS(ProgramStarted, (), (life, actions), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "starts the program in incarnation {life}",
                                        .subject = "life"};
};
// The program is generate_program(seed).
struct ProgramGenerated {
  uint64_t seed = 0;
  BOOST_DESCRIBE_CLASS(ProgramGenerated, (), (seed), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "generates its program from the seed {seed}",
                                        .kind = FactKind::bookkeeping};
};
// The program's lineage: a dataset, of how many partitions, made from which others.
struct DatasetDefined {
  uint32_t dataset = 0;
  Operation operation = Operation::text;
  uint32_t partitions = 0;
  uint32_t parent = kNone;
  uint32_t other = kNone;
  bool kept = false;
  BOOST_DESCRIBE_CLASS(DatasetDefined, (), (dataset, operation, partitions, parent, other, kept),
                       (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "defines dataset {dataset} by {operation} (partitions: {partitions})",
      .kind = FactKind::bookkeeping,
      .subject = "dataset"};
};
// A stage makes a dataset's partitions, and divides them for its reader or answers an action.
struct StageDefined {
  uint32_t stage = 0;
  uint32_t dataset = 0;
  uint32_t reader = kNone;
  uint32_t action = kNone;
  ActionKind kind = ActionKind::collect;
  BOOST_DESCRIBE_CLASS(StageDefined, (), (stage, dataset, reader, action, kind), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "defines stage {stage}, which computes dataset {dataset}",
      .kind = FactKind::bookkeeping,
      .subject = "stage"};
};
// Why an executor is given a task: it is the first one, what it had made is lost, or somebody else
// is slow with it.
BOOST_DEFINE_FIXED_ENUM_CLASS(Reason, uint8_t, first, again, speculative)
struct TaskStarted {
  uint32_t stage = 0;
  uint32_t partition = 0;
  NodeId executor;
  Reason reason = Reason::first;
  bool local = false;  // what it reads lies there
  BOOST_DESCRIBE_CLASS(TaskStarted, (), (stage, partition, executor, reason, local), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "starts partition {partition} of stage {stage} on {executor} (attempt: {reason})",
      .subject = "stage partition",
      .subject_name = "task",
      .peer = "executor"};
};
// What has been started and will not be waited for any longer.
struct TaskGivenUp {
  uint32_t stage = 0;
  uint32_t partition = 0;
  NodeId executor;
  BOOST_DESCRIBE_CLASS(TaskGivenUp, (), (stage, partition, executor), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "abandons partition {partition} of stage {stage} on {executor}",
      .subject = "stage partition",
      .subject_name = "task",
      .peer = "executor"};
};
// A partition's output counts from now on.
struct TaskEnded {
  uint32_t stage = 0;
  uint32_t partition = 0;
  NodeId executor;
  uint64_t content = 0;  // of all its elements
  uint64_t file = 0;     // the name of what it has written, if that was asked for
  BOOST_DESCRIBE_CLASS(TaskEnded, (), (stage, partition, executor, content, file), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "commits partition {partition} of stage {stage} from {executor}",
      .subject = "stage partition",
      .subject_name = "task",
      .peer = "executor"};
};
// ... and does not any longer.
struct OutputLost {
  uint32_t stage = 0;
  uint32_t partition = 0;
  NodeId executor;
  BOOST_DESCRIBE_CLASS(OutputLost, (), (stage, partition, executor), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "discards the output of partition {partition} of stage {stage} on {executor}",
      .subject = "stage partition",
      .subject_name = "task",
      .peer = "executor"};
};
struct ExecutorLost {
  NodeId executor;
  uint32_t outputs = 0;  // of finished tasks
  uint32_t kept = 0;     // partitions of persistent datasets
  BOOST_DESCRIBE_CLASS(ExecutorLost, (), (executor, outputs, kept), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "marks {executor} as lost; task outputs lost per executor: {outputs}",
      .subject = "executor",
      .peer = "executor"};
};
// An executor that counted as lost has reported again.
struct ExecutorReturned {
  NodeId executor;
  BOOST_DESCRIBE_CLASS(ExecutorReturned, (), (executor), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "receives a report from {executor}, which it had marked as lost",
      .subject = "executor",
      .peer = "executor"};
};
// An executor that cannot exchange data with others gets no tasks, or gets them again.
struct ExclusionChanged {
  NodeId executor;
  bool excluded = false;
  BOOST_DESCRIBE_CLASS(ExclusionChanged, (), (executor, excluded), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "changes the exclusion of {executor} to {excluded}",
      .subject = "executor",
      .peer = "executor"};
};
struct FetchFailed {
  uint32_t stage = 0;  // whose task could not read
  uint32_t partition = 0;
  NodeId executor;
  NodeId holder;  // who was to have it
  BOOST_DESCRIBE_CLASS(FetchFailed, (), (stage, partition, executor, holder), (), ())
  static constexpr FactMeaning kMeaning{.sentence =
                                            "learns that {executor} cannot fetch the input of "
                                            "partition {partition} of stage {stage} from {holder}",
                                        .subject = "stage partition",
                                        .subject_name = "task",
                                        .peer = "holder"};
};
// What was made from an output that cannot be made again as it was is made again, too.
struct StageRolledBack {
  uint32_t stage = 0;
  BOOST_DESCRIBE_CLASS(StageRolledBack, (), (stage), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "rolls back stage {stage}", .subject = "stage"};
};
// A story's client has asked for all jobs up to this one.
struct JobSubmitted {
  uint32_t action = 0;
  BOOST_DESCRIBE_CLASS(JobSubmitted, (), (action), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "receives the jobs up to job {action}",
                                        .kind = FactKind::bookkeeping,
                                        .subject = "action"};
};
struct JobStarted {
  uint32_t action = 0;
  BOOST_DESCRIBE_CLASS(JobStarted, (), (action), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "starts job {action}", .kind = FactKind::bookkeeping, .subject = "action"};
};
struct JobEnded {
  uint32_t action = 0;
  ActionKind kind = ActionKind::collect;
  uint64_t hash = 0;     // of the result
  uint64_t content = 0;  // of its elements, in whatever order
  uint64_t elements = 0;
  uint64_t number = 0;  // the result, if it is one
  BOOST_DESCRIBE_CLASS(JobEnded, (), (action, kind, hash, content, elements, number), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "finishes job {action}", .kind = FactKind::progress, .subject = "action"};
};
// All partitions of a dataset are written down: from now on nobody asks what they were made from.
struct LineageCut {
  uint32_t dataset = 0;
  uint64_t since = 0;  // partitions of earlier attempts do not count
  BOOST_DESCRIBE_CLASS(LineageCut, (), (dataset, since), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "truncates the lineage of dataset {dataset} at its checkpoint",
      .subject = "dataset"};
};
// The user has read all files that an action has saved.
struct OutputRead {
  uint32_t action = 0;
  uint64_t hash = 0;
  uint64_t content = 0;
  uint64_t elements = 0;
  BOOST_DESCRIBE_CLASS(OutputRead, (), (action, hash, content, elements), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "reads the saved output of job {action} (elements: {elements})",
      .subject = "action"};
};
struct ProgramEnded {
  uint64_t accumulators = 0;  // a hash of all
  BOOST_DESCRIBE_CLASS(ProgramEnded, (), (accumulators), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "completes the program",
                                        .kind = FactKind::progress};
};

// --- an executor
// All that a task needs is there: so many bytes, and of them from other machines.
struct InputRead {
  uint32_t stage = 0;
  uint32_t partition = 0;
  uint64_t bytes = 0;
  uint64_t far = 0;
  BOOST_DESCRIBE_CLASS(InputRead, (), (stage, partition, bytes, far), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "has fetched the input of partition {partition} of stage {stage}: {bytes} bytes",
      .kind = FactKind::bookkeeping,
      .subject = "stage partition",
      .subject_name = "task"};
};
// A long task is still running on its processor (mapreduce/progress.h).
struct Computing {
  uint32_t stage = 0;
  uint32_t partition = 0;
  BOOST_DESCRIBE_CLASS(Computing, (), (stage, partition), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "is still computing partition {partition} of stage {stage}",
      .kind = FactKind::bookkeeping,
      .subject = "stage partition",
      .subject_name = "task"};
};
// A task, or the driver's `then`, has produced more than Program::most_bytes and is abandoned.
struct DataLimitExceeded {
  uint32_t stage = 0;
  BOOST_DESCRIBE_CLASS(DataLimitExceeded, (), (stage), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "abandons stage {stage}, which produces too much data", .subject = "stage"};
};
// A partition of a persistent dataset is there.
struct PartitionKept {
  uint32_t dataset = 0;
  uint32_t partition = 0;
  uint64_t bytes = 0;
  bool durable = false;
  uint64_t attempt = 0;  // that has made it
  BOOST_DESCRIBE_CLASS(PartitionKept, (), (dataset, partition, bytes, durable, attempt), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "stores partition {partition} of dataset {dataset}",
      .subject = "dataset partition",
      .subject_name = "cached_partition"};
};
// Likewise a file, under the name that its attempt has given it.
struct FileWritten {
  uint32_t stage = 0;
  uint32_t partition = 0;
  uint64_t file = 0;
  BOOST_DESCRIBE_CLASS(FileWritten, (), (stage, partition, file), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "writes file {file} with partition {partition} of stage {stage}",
      .subject = "stage partition",
      .subject_name = "task"};
};
struct FileDeleted {
  uint32_t stage = 0;
  uint32_t partition = 0;
  uint64_t file = 0;
  BOOST_DESCRIBE_CLASS(FileDeleted, (), (stage, partition, file), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "deletes file {file} with partition {partition} of stage {stage}",
      .subject = "stage partition",
      .subject_name = "task"};
};
struct PartitionEvicted {
  uint32_t dataset = 0;
  uint32_t partition = 0;
  bool to_disk = false;
  BOOST_DESCRIBE_CLASS(PartitionEvicted, (), (dataset, partition, to_disk), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "evicts partition {partition} of dataset {dataset} from memory",
      .subject = "dataset partition",
      .subject_name = "cached_partition"};
};

std::string partition_name(uint32_t stage, uint32_t partition);  // "partition 1 of stage 0"

std::string display_summary(const StageDefined& defined);
std::string display_summary(const FileWritten& written);
std::string display_summary(const JobSubmitted& submitted);
std::string display_summary(const TaskStarted& started);
std::string display_summary(const TaskGivenUp& given_up);
std::string display_summary(const TaskEnded& ended);
std::string display_summary(const InputRead& read);

}  // namespace ordain::rdd
