#include "sim/explore/campaign/lost_run.h"

#include <unistd.h>

#include "sim/base/text.h"
#include "sim/explore/campaign/guided_run.h"
#include "sim/explore/campaign/time_limit.h"
#include "sim/explore/campaign/wire.h"
#include "sim/platform/platform.h"
#include "sim/platform/run_ahead.h"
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

Violation violation_of(const WorkResult& result) {
  const std::string_view property = result.end == WorkResult::End::hung        ? kNoHang
                                    : result.end == WorkResult::End::exhausted ? kNoExhaustion
                                                                               : kNoCrash;
  Report report;
  const bool is_stuck = property == kNoHang && !result.was_advancing;
  std::string reason = result.answer;
  if (is_stuck) reason += result.is_of_call ? platform::kHangAdvice : ": a step did not end";
  report.violated(property, reason, 0, Time{}, kNoNode, result.signature);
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

RunSummary unfinished_run(const RunOrder& order, const WorkResult& result) {
  const GuidedRun guided(order);
  const Scenario& drawn = guided.scenario();
  RunSummary out;
  out.learned.index = order.index;
  out.learned.seed = guided.seed();
  out.verdict = Verdict::undecided;
  if (order.registry.find(drawn.protocol)->runs_programs) {
    out.undecided = "the simulator itself could not finish the run: " + result.answer;
    if (result.end == WorkResult::End::exhausted) {
      out.undecided += "; shorten the test, or raise --run-memory";
    } else if (result.end == WorkResult::End::hung) {
      out.undecided += "; shorten the test, or raise --run-time";
    }
    return out;
  }
  out.undecided_signature = "slow run";
  out.swarm = drawn.drawn;
  out.undecided = "the run kept advancing, but " + result.answer + "; " + result.progress +
                  ". Its /duration is " + format_duration(drawn.duration);
  if (drawn.duration > order.scenario.duration) {
    out.undecided += ", which the swarm raised from " + format_duration(order.scenario.duration);
    if (!drawn.long_settings.empty())
      out.undecided += "; the longest setting is " + drawn.long_settings.back().text();
  }
  out.undecided += ". Shorten the run, or raise --run-time";
  return out;
}

namespace {

constexpr uint64_t kAnswerNote = 0, kSettingsNote = 1;

bool is_lost_again(const std::vector<WorkResult>& results) {
  return !results.empty() && results.front().end != WorkResult::End::answered &&
         !results.front().was_advancing;
}

std::vector<WorkResult> run_noting_answers(const RunOrder& order, WorkerLimits limits,
                                           const std::function<bool()>& stop, RunSummary& choices) {
  const int notes = platform::make_anonymous_file();
  PoolTasks tasks;
  tasks.count = 1;
  tasks.work = [&](uint32_t) {
    platform::record_handlers();  // the run is expected to end its process
    WireWriter out;
    const auto save = [&] {
      const std::string record = std::exchange(out, {}).take();
      if (::write(notes, record.data(), record.size()) < 0) _exit(1);
    };
    const Guide::Note note = [&](const Site& site, uint64_t value) {
      out.number(kAnswerNote);
      write_answer(out, site, value);
      save();
    };
    GuidedRun guided(order);
    if (AimedFaults* aims = guided.aims()) {
      aims->on_new_aim([&] {
        out.number(kSettingsNote);
        out.list(guided.settings(), [&](const std::string& setting) { out.text(setting); });
        save();
      });
    }
    guided.run(note, note);
    return std::string();
  };
  limits.jobs = 1;
  tasks.stop = stop;
  std::vector<WorkResult> out = run_forked(tasks, limits);
  std::string bytes(static_cast<size_t>(lseek(notes, 0, SEEK_END)), '\0');
  const ssize_t got = pread(notes, bytes.data(), bytes.size(), 0);
  close(notes);
  WireReader in(std::string_view(bytes).substr(0, got > 0 ? static_cast<size_t>(got) : 0));
  choices.settings = settings_of_run(order);
  while (!in.at_end()) {
    if (in.number() == kAnswerNote) {
      read_answer(in, choices.answered);
    } else {
      choices.settings.clear();
      in.list([&] { choices.settings.push_back(in.text()); });
    }
  }
  return out;
}

}  // namespace

void recover_choices(const RunOrder& order, const WorkerLimits& limits, RunSummary& lost,
                     const std::function<bool()>& stop) {
  const TimeLimit least(milliseconds(300));  // most runs have made all their choices by then
  const auto ends = [&] { return least.has_ended(TimeLimit::Work::new_runs) && stop && stop(); };
  const std::vector<WorkResult> results = run_noting_answers(order, limits, ends, lost);
  if (lost.violations.empty() || !is_lost_again(results)) return;
  const Violation again = violation_of(results.front());  // it also names the handler
  if (again.fingerprint == lost.violations.front().fingerprint) lost.violations.front() = again;
}

std::optional<RunSummary> rerun_lost(const RunOrder& order, const WorkerLimits& limits,
                                     const std::function<bool()>& stop) {
  RunSummary choices;
  const std::vector<WorkResult> results = run_noting_answers(order, limits, stop, choices);
  if (!is_lost_again(results)) return std::nullopt;
  RunSummary out = lost_run(order.index, seed_of_run(order), results.front());
  out.settings = std::move(choices.settings);
  out.answered = std::move(choices.answered);
  return out;
}

std::optional<Violation> replay_lost(const Scenario& scenario, const Registry& registry,
                                     const Repro& repro, const std::function<bool()>& stop) {
  PoolTasks tasks;
  tasks.count = 1;
  tasks.work = [&](uint32_t) {
    platform::record_handlers();
    // Older engines also lost a run whose handler crashed.
    const RunResult result = prepare_run(scenario, registry).run();
    for (const Violation& violation : result.violations) {
      if (violation.property == kNoCrash) return violation.reason;
    }
    return std::string();
  };
  tasks.stop = stop;
  const std::vector<WorkResult> results = run_forked(tasks, {1, repro.time, repro.memory});
  if (results.empty()) return std::nullopt;
  if (results.front().end == WorkResult::End::answered && !results.front().answer.empty())
    return violation_of({WorkResult::End::crashed, results.front().answer});
  if (!is_lost_again(results)) return std::nullopt;
  return violation_of(results.front());
}

}  // namespace ordain
