#include "sim/check/workload/object_check.h"

#include <algorithm>
#include <map>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/check/declared_model.h"
#include "sim/check/model/initial.h"
#include "sim/check/model/model.h"

namespace ordain::check::workload {
namespace {

constexpr size_t kMostFindings = 16;

bool is_setup(const std::string& f) {
  return f == "init" || f == "setup" || f == "topology" || f == "refresh";
}

std::string models_and_workloads() {
  std::vector<std::string> names = model_names();
  for (const std::string& name : workload_names()) {
    if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(name);
  }
  return join(names, ", ");
}

}  // namespace

order::Verdict ObjectCheck::run() {
  std::map<Value, std::vector<uint32_t>> objects;
  const bool is_one_object = is_polled_model(name_of(workload_));
  size_t finals = 0, incomplete = 0;
  for (uint32_t i = 0; i < history_.operations.size(); ++i) {
    has_final_marks_ |= op(i).is_final;
    finals += op(i).is_final ? 1 : 0;
    incomplete += op(i).is_final && op(i).outcome != Outcome::Ok ? 1 : 0;
    if (op(i).outcome != Outcome::Failed && !is_setup(op(i).f))
      objects[is_one_object ? Value() : op(i).key].push_back(i);
  }
  const std::optional<Model> model = model_of(workload_);
  for (auto& [key, operations] : objects) {
    key_ = key;
    operations_ = std::move(operations);
    initial_ = options_.initial ? *options_.initial : history_.given_initial(key).value_or(Value());
    const bool is_total = workload_ == Workload::Bank && initial_.is_int();
    if (model && !initial_.is_nil() && !is_total)
      expect_initial_state(*model, initial_, history_.source,
                           options_.initial ? history_.option("initial") : ":initial");
    check_object();
  }
  key_ = Value();
  if (!is_one_object && incomplete != 0 && incomplete < finals)
    note(std::to_string(incomplete) + " of the " + std::to_string(finals) +
         " final reads did not complete; the verdict covers only the others");
  if (verdict_.steps == 0 && verdict_.holds == order::Holds::Yes)
    undecided("nothing to check: no operation returned a result that this workload checks");
  return std::move(verdict_);
}

void ObjectCheck::check_object() {
  switch (workload_) {
    case Workload::Bank:
      return check_bank(*this);
    case Workload::Counter:
      return check_counter(*this);
    case Workload::GCounter:
    case Workload::PnCounter:
      return check_eventual_counter(*this);
    case Workload::LongFork:
      return check_long_fork(*this);
    case Workload::Set:
    case Workload::SetFull:
    case Workload::Broadcast:
      return check_set(*this);
    case Workload::TotalQueue:
      return check_total_queue(*this);
    case Workload::Echo:
      return check_echo(*this);
    case Workload::EventualKv:
      return check_eventual_kv(*this);
    case Workload::Jobs:
      return check_jobs(*this);
    case Workload::Kafka:
      return check_kafka(*this);
    case Workload::UniqueIds:
      return check_unique_ids(*this);
  }
}

std::string ObjectCheck::describe(uint32_t i) const {
  return shortened(history_.describe(i), 200) +
         (op(i).line == 0 ? "" : " (line " + std::to_string(op(i).line) + ")");
}

std::string ObjectCheck::server(uint32_t i) const {
  return history_.server(i) + (op(i).line == 0 ? "" : " (line " + std::to_string(op(i).line) + ")");
}

std::vector<uint32_t> ObjectCheck::reads() const {
  std::vector<uint32_t> out;
  for (const uint32_t i : operations_)
    if (verb_of(op(i).f) == Verb::Read && op(i).outcome == Outcome::Ok && !op(i).result_unknown)
      out.push_back(i);
  return out;
}

uint32_t ObjectCheck::end_of_updates() const {
  uint32_t end = 0;
  for (const uint32_t i : operations_)
    if (verb_of(op(i).f) != Verb::Read)
      end = std::max(end, op(i).outcome == Outcome::Ok ? op(i).complete : op(i).invoke);
  return end;
}

void ObjectCheck::expect_verbs(std::initializer_list<Verb> verbs) const {
  for (const uint32_t i : operations_)
    if (std::find(verbs.begin(), verbs.end(), verb_of(op(i).f)) == verbs.end())
      refuse(i, "this workload has no operation " + op(i).f);
}

void ObjectCheck::refuse(uint32_t i, const std::string& message) const {
  throw InputError(
      history_.source,
      problem_at_line(op(i).line, message + " (checked as " + name_of(workload_) + ")",
                      history_.option("model") +
                          " selects another model or workload: " + models_and_workloads()));
}

std::string ObjectCheck::with_key(const std::string& text) const {
  return key_.is_nil() ? text : "key " + key_.edn() + ": " + text;
}

void ObjectCheck::violation(const char* name, std::vector<uint32_t> operations, std::string words,
                            Value element) {
  if (verdict_.holds != order::Holds::No) verdict_.findings.clear();
  verdict_.holds = order::Holds::No;
  if (verdict_.findings.size() < kMostFindings)
    verdict_.findings.push_back(
        {name, std::move(operations), std::move(words), std::move(element)});
}

void ObjectCheck::report_losses(Losses losses, size_t acknowledged, const std::string& subject,
                                const std::string& noun) {
  sort_losses(history_, losses);
  std::vector<uint32_t> operations;
  for (const Loss& loss : losses) operations.push_back(loss.update);
  operations.push_back(losses.front().read);
  violation("lost", std::move(operations),
            subject + losses_text(history_, losses, acknowledged, noun), losses.front().element);
}

void ObjectCheck::undecided(const std::string& reason) {
  if (verdict_.holds == order::Holds::No) return;
  verdict_.holds = order::Holds::Unknown;
  if (verdict_.findings.size() < kMostFindings)
    verdict_.findings.push_back({"undecided", {}, with_key(reason)});
}

void ObjectCheck::undecided_without_read(const std::string& reason) {
  for (const uint32_t i : operations_) {
    const bool counts = has_final_marks_ ? op(i).is_final : i == operations_.back();
    if (counts && op(i).result_unknown)
      return undecided("the final read" +
                       (op(i).line == 0 ? "" : " (line " + std::to_string(op(i).line) + ")") +
                       " returned nil, which may mean that its result was not recorded: --nil "
                       "observed treats it as an empty set or 0");
  }
  undecided(reason);
}

void ObjectCheck::note(const std::string& text) {
  if (verdict_.notes.size() < kMostFindings) verdict_.notes.push_back(with_key(text));
}

}  // namespace ordain::check::workload
