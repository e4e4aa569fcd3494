#include "sim/explore/shrink/in_worker.h"

#include <unistd.h>

#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/wire.h"
#include "sim/explore/shrink/explain.h"
#include "sim/platform/handler_guard.h"
#include "sim/platform/platform.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/prepared_run.h"

namespace ordain::shrinking {
namespace {

// Returns nothing unless a handler crashes in the run.
std::optional<Digest128> digest_of_crash(const Scenario& failing, const Registry& registry) {
  if (failing.repro() != nullptr) {
    const Repro repro = read_repro(failing);
    if (repro.property != kNoCrash || is_lost(repro)) return std::nullopt;
  }
  const uint64_t before = platform::survived_handler_crashes();
  const Digest128 digest = prepare_run(failing, registry).run().digest;
  if (platform::survived_handler_crashes() == before) return std::nullopt;
  return digest;
}

template <class Outcome, class Visit>
void visit_numbers(Outcome& out, Visit visit) {
  const auto all = [&](auto&... number) { (visit(number), ...); };
  for (auto* size : {&out.original, &out.shrunk})
    all(size->events, size->faults, size->operations, size->nodes, size->steps,
        size->message_faults);
  all(out.replays, out.slips, out.steps_replayed, out.minimal, out.in_budget, out.by_steps);
}

std::string encode_outcome(const ShrinkOutcome& outcome) {
  if (!outcome.recurs) return "";
  WireWriter out;
  for (const std::string& text : {write_scenario(outcome.scenario), outcome.story, outcome.mermaid})
    out.text(text);
  visit_numbers(outcome, [&](uint64_t number) { out.number(number); });
  out.list(outcome.slipped, [&](const std::string& text) { out.text(text); });
  return out.take();
}

// Replays the shrunk run for its violation and its steps.
ShrinkOutcome decode_outcome(const std::string& bytes, const std::string& source,
                             const Registry& registry, const ShrinkOptions& options) {
  ShrinkOutcome out;
  WireReader in(bytes);
  out.scenario = read_json(in.text(), source);
  out.story = in.text();
  out.mermaid = in.text();
  visit_numbers(out, [&]<class T>(T& number) { number = static_cast<T>(in.number()); });
  in.list([&] { out.slipped.push_back(in.text()); });
  const Scenario shrunk = read_scenario(out.scenario, source, registry);
  const RunResult result = prepare_run(shrunk, registry).run();
  const Violation* violation = recurrence(read_repro(shrunk), result);
  if (violation == nullptr) return out;
  const Wanted wanted = wanted_from(shrunk, registry, result, *violation);
  const Judge judge = judge_of(registry, wanted);
  Search search(judge, out.scenario, judge.try_out(out.scenario, UINT64_MAX), options);
  out.recurs = true;
  out.violation = *violation;
  out.steps = explain(search, registry).steps;
  return out;
}

uint64_t own_resident_bytes() {
  return platform::process_usage(::getpid()).value_or(platform::ProcessUsage{}).resident_bytes;
}

}  // namespace

ShrinkOutcome isolate_crashes(Shrinker shrinker, const Scenario& failing, const Registry& registry,
                              const ShrinkOptions& options) {
  constexpr uint64_t kMostLeaked = uint64_t{512} << 20;
  const std::optional<Digest128> digest = digest_of_crash(failing, registry);
  if (!digest) return shrinker(failing, registry, options);
  const uint64_t memory = own_resident_bytes() + kMostLeaked;
  ShrinkOptions alone = options;
  alone.jobs = 1;  // with threads, a crash can leave a lock held
  alone.progress = nullptr;
  PoolTasks tasks;
  tasks.count = 1;
  tasks.stop = options.stop;
  tasks.work = [&](uint32_t) {
    alone.stop = [memory] { return own_resident_bytes() > memory; };
    return encode_outcome(shrinker(failing, registry, alone));
  };
  for (const WorkResult& result :
       run_forked(tasks, {1, seconds(86'400), memory + 3 * kMostLeaked})) {
    if (result.end != WorkResult::End::answered || result.answer.empty()) continue;
    ShrinkOutcome out = decode_outcome(result.answer, failing.source, registry, alone);
    out.original_digest = *digest;
    if (out.recurs) return out;
  }
  alone.stop = [] { return true; };
  return shrinker(failing, registry, alone);
}

}  // namespace ordain::shrinking
