// The check of one object, that is one key, of a workload: its operations and where its findings
// go. Also declares the checkers, one file for each kind of object.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <vector>

#include "sim/check/workload/losses.h"
#include "sim/check/workload/workload.h"

namespace ordain::check::workload {

class ObjectCheck {
 public:
  ObjectCheck(const History& history, Workload workload, const Options& options)
      : history_(history), workload_(workload), options_(options) {}

  // Checks every object in turn.
  order::Verdict run();

  const History& history() const { return history_; }
  Workload workload() const { return workload_; }
  const Options& options() const { return options_; }
  const Operation& op(uint32_t i) const { return history_.operations[i]; }
  std::string describe(uint32_t i) const;
  std::string server(uint32_t i) const;  // with the operation's line

  // The current object's operations that did not fail, in order of invocation.
  const std::vector<uint32_t>& operations() const { return operations_; }
  // Its successful reads with a recorded result, in order of invocation.
  std::vector<uint32_t> reads() const;
  // Whether any read of the history is marked :final?, even one that failed.
  bool has_final_marks() const { return has_final_marks_; }
  // The position at which its last update completed or, if that is indeterminate, began.
  uint32_t end_of_updates() const;
  // The current object's initial state; nil if none is given.
  const Value& initial() const { return initial_; }

  // Throws InputError for any other operation, except those that set a test up.
  void expect_verbs(std::initializer_list<Verb> verbs) const;
  [[noreturn]] void refuse(uint32_t i, const std::string& message) const;

  // A history in which nothing was observed is undecided.
  void count_observation() { ++verdict_.steps; }
  void violation(const char* name, std::vector<uint32_t> operations, std::string words,
                 Value element = {});
  // Reports "lost", with all the updates and then the read that lacks the first. Requires a loss.
  void report_losses(Losses losses, size_t acknowledged, const std::string& subject,
                     const std::string& noun);
  void undecided(const std::string& reason);
  // Gives the reason, unless a read that would have counted returned nil: then names --nil.
  void undecided_without_read(const std::string& reason);
  void note(const std::string& text);

 private:
  void check_object();
  std::string with_key(const std::string& text) const;

  const History& history_;
  Workload workload_;
  const Options& options_;
  bool has_final_marks_ = false;
  Value key_;
  Value initial_;
  std::vector<uint32_t> operations_;
  order::Verdict verdict_;
};

void check_bank(ObjectCheck& check);
void check_counter(ObjectCheck& check);
void check_echo(ObjectCheck& check);
void check_eventual_counter(ObjectCheck& check);  // g-counter and pn-counter
void check_eventual_kv(ObjectCheck& check);
void check_jobs(ObjectCheck& check);
void check_kafka(ObjectCheck& check);
void check_long_fork(ObjectCheck& check);
void check_set(ObjectCheck& check);  // set, set-full and broadcast
void check_total_queue(ObjectCheck& check);
void check_unique_ids(ObjectCheck& check);

}  // namespace ordain::check::workload
