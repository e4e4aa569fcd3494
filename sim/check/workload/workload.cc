#include "sim/check/workload/workload.h"

#include <algorithm>
#include <set>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/check/declared_model.h"
#include "sim/check/workload/object_check.h"

namespace ordain::check::workload {
namespace {

struct Named {
  Workload workload;
  const char* name;
  std::optional<Model> model;
};

// The first name of a workload is the one that reports use.
constexpr Named kNames[] = {{Workload::Bank, "bank", Model::Bank},
                            {Workload::Counter, "counter", Model::Counter},
                            {Workload::Set, "set", Model::Set},
                            {Workload::LongFork, "long-fork", std::nullopt},
                            {Workload::SetFull, "set-full", Model::Set},
                            {Workload::SetFull, "g-set", Model::Set},
                            {Workload::Broadcast, "broadcast", Model::Set},
                            {Workload::GCounter, "g-counter", Model::Counter},
                            {Workload::PnCounter, "pn-counter", Model::Counter},
                            {Workload::UniqueIds, "unique-ids", std::nullopt},
                            {Workload::TotalQueue, "total-queue", Model::Queue},
                            {Workload::TotalQueue, "queue", Model::Queue},
                            {Workload::Echo, "echo", std::nullopt},
                            {Workload::Kafka, "kafka", std::nullopt},
                            {Workload::EventualKv, kEventualKv, std::nullopt},
                            {Workload::Jobs, kJobs, std::nullopt}};

bool is_counter_update(Verb verb) {
  return verb == Verb::Increment || verb == Verb::Decrement || verb == Verb::AddAndGet ||
         verb == Verb::GetAndAdd;
}

// Tells sets from counters, which both add and read.
Workload guess_set_or_counter(const History& history) {
  bool elements = false, negative = false, read_again = false;
  std::set<Value> read_keys;
  for (const Operation& op : history.operations) {
    const Verb verb = verb_of(op.f);
    if (verb == Verb::Read && op.outcome == Outcome::Ok) {
      elements |= op.result.is_sequence();
      read_again |= !read_keys.insert(op.key).second;
    }
    negative |= verb == Verb::Decrement || op.argument.number() < 0;
  }
  const bool eventual = has_final_reads(history);
  if (elements) return eventual || read_again ? Workload::SetFull : Workload::Set;
  if (!eventual) return Workload::Counter;
  return negative ? Workload::PnCounter : Workload::GCounter;
}

}  // namespace

const char* name_of(Workload workload) {
  for (const Named& named : kNames)
    if (named.workload == workload) return named.name;
  return "";
}

std::optional<Model> model_of(Workload workload) {
  for (const Named& named : kNames)
    if (named.workload == workload) return named.model;
  return std::nullopt;
}

const std::vector<std::string>& workload_names() {
  static const std::vector<std::string> names = [] {
    std::vector<std::string> all;
    for (const Named& named : kNames) all.emplace_back(named.name);
    return all;
  }();
  return names;
}

Workload parse_workload(std::string_view name) {
  for (const Named& named : kNames)
    if (name == named.name) return named.workload;
  throw InputError("", Problem{"--model", "unknown workload \"" + std::string(name) + "\"",
                               "one of: " + join(workload_names(), ", "),
                               did_you_mean(name, workload_names()), 0, "--model"});
}

std::optional<Workload> workload_with(std::string_view f) {
  if (f == "echo") return Workload::Echo;
  if (f == "send" || f == "poll" || f == "assign") return Workload::Kafka;
  return std::nullopt;
}

bool has_workload_operations(const History& history) {
  return std::any_of(history.operations.begin(), history.operations.end(), [](const Operation& op) {
    return verb_of(op.f) >= Verb::Broadcast || workload_with(op.f);
  });
}

bool has_final_reads(const History& history) {
  bool updates = false, marked = false;
  for (const Operation& op : history.operations) {
    const Verb verb = verb_of(op.f);
    if (verb == Verb::Remove || verb == Verb::Contains) return false;
    updates |= verb == Verb::Add || is_counter_update(verb);
    marked |= op.is_final;
  }
  return updates && marked;
}

Workload guess_workload(const History& history) {
  bool updates = false;
  for (const Operation& op : history.operations) {
    const Verb verb = verb_of(op.f);
    if (const std::optional<Workload> own = workload_with(op.f)) return *own;
    if (verb == Verb::Transfer) return Workload::Bank;
    if (verb == Verb::Broadcast) return Workload::Broadcast;
    if (verb == Verb::Generate) return Workload::UniqueIds;
    if (verb == Verb::Enqueue || verb == Verb::Dequeue || verb == Verb::Drain)
      return Workload::TotalQueue;
    updates |= verb == Verb::Add || is_counter_update(verb);
  }
  if (updates) return guess_set_or_counter(history);
  for (const Operation& op : history.operations) {
    if (op.result.is_map()) return Workload::Bank;
    const std::vector<Value>& items = op.result.items();
    if (!items.empty() && items[0].items().size() == 3) return Workload::LongFork;
  }
  throw InputError(history.source, Problem{"", "the operations match no workload",
                                           "one of: " + join(workload_names(), ", "), ""});
}

order::Verdict check_workload(const History& history, Workload workload, const Options& options) {
  return ObjectCheck(history, workload, options).run();
}

}  // namespace ordain::check::workload
