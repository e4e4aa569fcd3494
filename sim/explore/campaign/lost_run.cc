#include "sim/explore/campaign/lost_run.h"

#include <unistd.h>

#include "sim/platform/platform.h"
#include "sim/scenario/prepared_run.h"

namespace ordain {

bool is_lost(std::string_view property) {
  return property == kNoCrash || property == kNoHang || property == kNoExhaustion;
}

bool is_lost(const RunSummary& summary) {
  return summary.counts.events == 0 && !summary.violations.empty() &&
         is_lost(summary.violations.front().property);
}

bool is_lost(const Repro& repro) { return repro.digest.empty() && is_lost(repro.property); }

bool is_unfinished(const RunSummary& summary) {
  return summary.verdict == Verdict::undecided && summary.digest == Digest128{};
}

Violation violation_of(const WorkResult& result) {
  const std::string_view property = result.end == WorkResult::End::hung        ? kNoHang
                                    : result.end == WorkResult::End::exhausted ? kNoExhaustion
                                                                               : kNoCrash;
  Report report;
  report.violated(property, result.answer, 0, Time{}, kNoNode);
  return report.violations().front();
}

RunSummary lost_run(uint64_t index, uint64_t seed, const WorkResult& result) {
  RunSummary out;
  out.learned.index = index;
  out.learned.seed = seed;
  out.verdict = Verdict::violation;
  out.violations = {violation_of(result)};
  return out;
}

namespace {

std::vector<WorkResult> run_noting_answers(const RunOrder& order, WorkerLimits limits,
                                           const std::function<bool()>& stop, Overrides& answers) {
  const int notes = platform::make_anonymous_file();
  PoolTasks tasks;
  tasks.count = 1;
  tasks.work = [&](uint32_t) {
    note_answers(order, [&](const Site& site, uint64_t value) {
      WireWriter out;
      write_answer(out, site, value);
      const std::string record = out.take();
      if (::write(notes, record.data(), record.size()) < 0) _exit(1);
    });
    return std::string();
  };
  limits.jobs = 1;
  tasks.stop = stop;
  std::vector<WorkResult> out = run_forked(tasks, limits);
  std::string bytes(static_cast<size_t>(lseek(notes, 0, SEEK_END)), '\0');
  const ssize_t got = pread(notes, bytes.data(), bytes.size(), 0);
  close(notes);
  WireReader in(std::string_view(bytes).substr(0, got > 0 ? static_cast<size_t>(got) : 0));
  while (!in.at_end()) read_answer(in, answers);
  return out;
}

}  // namespace

Overrides answers_of_lost(const RunOrder& order, WorkerLimits limits) {
  Overrides out;
  run_noting_answers(order, limits, {}, out);
  return out;
}

std::optional<RunSummary> rerun_lost(const RunOrder& order, const WorkerLimits& limits,
                                     const std::function<bool()>& stop) {
  Overrides answers;
  const std::vector<WorkResult> results = run_noting_answers(order, limits, stop, answers);
  if (results.empty() || results.front().end == WorkResult::End::answered) return std::nullopt;
  RunSummary out = lost_run(order.index, seed_of_run(order), results.front());
  out.settings = settings_of_run(order);
  out.answered = std::move(answers);
  return out;
}

std::optional<Violation> replay_lost(const Scenario& scenario, const Registry& registry,
                                     const Repro& repro, const std::function<bool()>& stop) {
  PoolTasks tasks;
  tasks.count = 1;
  tasks.work = [&](uint32_t) {
    prepare_run(scenario, registry).run();
    return std::string();
  };
  tasks.stop = stop;
  const std::vector<WorkResult> results = run_forked(tasks, {1, repro.time, repro.memory});
  if (results.empty() || results.front().end == WorkResult::End::answered) return std::nullopt;
  return violation_of(results.front());
}

}  // namespace ordain
