// Makes a program, one transformation or action after the other. Text in a scenario goes through
// here (parse.h), and C++ may, too:
//
//   Builder program(inputs, /*partitions=*/3, functions);
//   const uint32_t errors = program.transform(Operation::filter, {program.text("log")},
//                                             program.call("starts_with ERROR"));
//   program.persist(errors, Level::memory);
//   program.act(ActionKind::count, errors, {}, "errors");
//
// Bad input is an Error with a sentence for the user.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "protocols/mapreduce/job/plan.h"
#include "protocols/rdd/program/arguments.h"
#include "protocols/rdd/program/dataset.h"
#include "sim/base/error.h"

namespace ordain::rdd {

struct Functions {
  std::map<std::string, Function> of_elements;
  std::map<std::string, Combine> of_values;
  std::map<std::string, Usage> usage{};  // a function without one gets any argument and element
  bool checked = true;                   // false: all functions do
};

// The files of a program, by their names in the scenario, cut into blocks.
struct ProgramInputs {
  std::vector<std::string> names;  // by Source::input
  std::vector<mapreduce::InputFile> files;
  uint64_t block = 65'536;
};

class Builder {
 public:
  Builder(const ProgramInputs& inputs, uint32_t partitions, const Functions& functions);

  // A user's function and what stands behind its name: "contains HDFS", "nearest centers".
  Call call(const std::string& text) const;
  Call combine(const std::string& text) const;

  // The lines of an input; without a name of all.
  uint32_t text(const std::string& input);
  uint32_t transform(Operation operation, const std::vector<uint32_t>& parents, Call call = {});
  uint32_t sort_by_key(uint32_t parent, const std::string& order);
  void persist(uint32_t dataset, Level level) { program_.datasets[dataset].level = level; }
  // A job of its own, before whatever comes next (section 5.4).
  void checkpoint(uint32_t dataset);

  // The action's number.
  uint32_t act(ActionKind kind, uint32_t dataset, Call call, const std::string& name);
  void then(uint32_t action, Call call) { program_.actions[action].then = std::move(call); }
  // What it gives is a variable from now on; another one of this name is forgotten.
  void name_result(uint32_t action, const std::string& name);
  void name_value(const std::string& name, const std::string& value);

  void name_dataset(uint32_t dataset, const std::string& name);
  uint32_t action_count() const { return static_cast<uint32_t>(program_.actions.size()); }
  Program take();

 private:
  Dependency depend(uint32_t parent, uint32_t reader, bool by_key);
  uint32_t add_dataset(Dataset dataset);
  uint32_t add_stage(const Stage& stage);
  uint32_t add_variable(const std::string& name);
  void add_usage(const std::string& name, Call& call) const;
  std::string unused_folder(const std::string& name);
  void find_variables(Call& call) const;
  std::vector<uint32_t> needed_by(uint32_t stage, std::vector<bool>& seen) const;

  Program program_;
  std::map<std::string, uint32_t> variables_;          // as they are called now
  std::vector<std::pair<uint32_t, uint32_t>> blocks_;  // by input: the first, and how many
  std::map<std::string, uint32_t> saves_;  // by folder: the last number given to one of its name
  std::vector<std::string> names_;
  uint32_t partitions_;
  const Functions* functions_;
  uint64_t tasks_ = 0;            // of all stages
  uint64_t pieces_ = 0;           // of all shuffles
  std::vector<uint64_t> copies_;  // by dataset: how often unions have put the same data into it
};

}  // namespace ordain::rdd
