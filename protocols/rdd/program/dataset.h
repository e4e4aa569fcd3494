// Datasets and what is done with them (Zaharia et al., 2012, sections 2 and 4). A program is known
// as a whole before it runs: its datasets with their lineage, the shuffles between them, and the
// actions that the driver asks for one after the other. All nodes share it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/rdd/program/elements.h"
#include "sim/base/describe.h"
#include "sim/base/error.h"

namespace ordain::rdd {

inline constexpr uint32_t kNone = ~uint32_t{0};

// What a user's function is given beside its element.
struct Arguments {
  std::string_view text;                 // what stands behind its name in the program
  std::vector<std::string_view> values;  // elements of the variables among these words
};
using Function = void (*)(const Element& element, const Arguments& arguments, Elements& out);
// Makes one value of two; in whatever order and grouping, the last one has to be the same.
using Combine = void (*)(std::string& into, std::string_view value);

// Whether a function can read an element, and what follows if it cannot (screening.h).
enum class Fit : uint8_t {
  fits,
  idle,     // it is read; a warning if no element fits
  text,     // it is read; an omission if other elements fit
  suspect,  // it is read; an error if other elements fit, or else a warning if it has advice
  skipped,  // it is left out; an omission except in a filter, and an error if no element fits
  dropped,  // it is read, and a filter drops it, perhaps by mistake; an error
  wrong,    // an error
  barren,   // it is read, and gives nothing; an error if no element fits
};
struct Screening {
  Fit fit = Fit::fits;
  std::string text{};  // the part of the element that does not fit
  std::string message{};
  std::string advice{};
  std::string shortest{};  // a spelling that replaces the key; empty: none
};
using Check = Screening (*)(const Element& element, const Arguments& arguments);

struct Call {
  std::string text;  // "contains HDFS"
  std::string argument;
  std::vector<uint32_t> variables;
  Function function = nullptr;
  Combine combine = nullptr;
  Check check = nullptr;
  bool by_fields = false;  // see Usage
};

// Transformations (table 2); `text` is where data comes from.
BOOST_DEFINE_FIXED_ENUM_CLASS(Operation, uint8_t, text, map, flat_map, filter, map_values, sample,
                              union_of, repartition, distinct, reduce_by_key, group_by_key, cogroup,
                              join, sort_by_key)

// What is the same when a partition is made again: its elements and their order, its elements, or
// neither.
BOOST_DEFINE_FIXED_ENUM_CLASS(Determinacy, uint8_t, determinate, unordered, indeterminate)

// Where a persistent dataset's partitions stay once they are there (section 5.3).
BOOST_DEFINE_FIXED_ENUM_CLASS(Level, uint8_t, none, memory, disk, memory_and_disk, replicated)

// A narrow dependency if no shuffle lies between: then a partition is made of few partitions of the
// parent, on the same machine.
struct Dependency {
  uint32_t dataset = kNone;
  uint32_t shuffle = kNone;  // a stage
  bool wide() const { return shuffle != kNone; }
};

struct Dataset {
  std::string name;
  Operation operation = Operation::text;
  Call call;
  std::vector<Dependency> parents;
  uint32_t partitions = 1;
  uint32_t first_block = 0;  // text: of the input
  uint32_t hashed = 0;       // its elements are where the hash of their key says, among so many
  uint32_t bounds = kNone;   // sort_by_key: the variable with what divides its keys
  Determinacy determinacy = Determinacy::determinate;
  Level level = Level::none;
  bool checkpoint = false;
  bool ordered = true;     // the program defines the order of its elements, across all partitions
  uint32_t input = kNone;  // text: the one that it reads; none: all
  bool kept() const { return level != Level::none || checkpoint; }
};

// Tasks that may run beside each other, one for each partition of a dataset: what they make is
// divided among the partitions of another one, or is an action's.
struct Stage {
  uint32_t dataset = kNone;
  uint32_t reader = kNone;  // a dataset; none: an action
  uint32_t action = kNone;
  bool shuffles() const { return reader != kNone; }
};

// Two are not asked for by that name: `sample_keys` is what sort_by_key has to know first, and
// `checkpoint` writes a dataset down, so that nobody needs its lineage any more.
BOOST_DEFINE_FIXED_ENUM_CLASS(ActionKind, uint8_t, collect, count, reduce, take, save, sample_keys,
                              checkpoint)

struct Action {
  std::string name;
  ActionKind kind = ActionKind::collect;
  Call call;
  Call then;  // what the driver does with each element of the result; none: nothing
  uint32_t stage = kNone;
  uint32_t variable = kNone;    // that it sets
  std::vector<uint32_t> after;  // actions whose results it needs, or that came before on purpose
};

// A value that the driver has and tasks read: broadcast.
struct Variable {
  std::string name;
  Bytes given;              // by the program
  uint32_t action = kNone;  // or by this one
};

struct Program {
  std::vector<Dataset> datasets;
  std::vector<Stage> stages;
  std::vector<Action> actions;
  std::vector<Variable> variables;
  std::vector<Bytes> blocks;           // of the input: a partition each
  uint64_t most_bytes = ~uint64_t{0};  // that one task may produce, in all its transformations
  bool tables = false;                 // some input was converted from a table
  std::vector<Problem> warnings{};
  std::vector<uint32_t> actions_before{};  // by line, and for the end

  const Dataset& dataset_of(const Stage& stage) const { return datasets[stage.dataset]; }
  uint32_t tasks_of(uint32_t stage) const { return dataset_of(stages[stage]).partitions; }
};

}  // namespace ordain::rdd
