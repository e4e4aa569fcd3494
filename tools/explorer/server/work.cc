#include "tools/explorer/server/work.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/scenario.h"
#include "tools/explorer/failure.h"
#include "tools/explorer/question.h"

namespace ordain::explorer {
namespace {

constexpr size_t kMostRunning = 2;
constexpr size_t kMostKept = 20;
constexpr uint64_t kMostSeconds = 3'600;
constexpr uint64_t kToFinish = 60;  // to check a live run
constexpr uint64_t kMostRuns = 1'000'000'000;
constexpr size_t kMostProcesses = 60;

// It is as long as the scenario says, and then progress is judged and the simulator asked.
Errand live_errand(const Scenario& scenario) {
  const size_t processes = scenario.nodes.servers().size() + scenario.nodes.clients().size();
  if (processes > kMostProcesses) {
    throw InputError("work", Problem{"/nodes", "too many processes for one machine",
                                     "at most " + std::to_string(kMostProcesses), ""});
  }
  const Duration longest = scenario.duration + scenario.liveness.bound;
  Errand out{{}, {"live", Job::kScenario, "--by-hand", "--feed", Job::kTold}, "", 0, true};
  out.seconds = static_cast<uint64_t>(longest.ns / seconds(1).ns) + kToFinish;
  if (scenario.groups.size() == 1) out.words.push_back("--compare");
  return out;
}

// What is found goes into the folder `found`.
Errand errand_of(const Question& question, const Scenario& scenario) {
  const std::string what = question.text("do");
  if (what == "live") return live_errand(scenario);
  const bool is_timed = what != "shrink" || question.has("seconds");
  const uint64_t seconds = is_timed ? question.number("seconds", kMostSeconds) : 0;
  Errand out{{}, {what, Job::kScenario}, "", seconds, false};
  const auto add = [&](std::initializer_list<std::string> words) {
    out.words.insert(out.words.end(), words);
  };
  if (what == "explore") {
    add({"--save-repro", "found/violation.json"});
    return out;
  }
  out.seconds += kMostSeconds;  // the shrinker's budget counts events, and must not be cut short
  if (is_timed) add({"--time", std::to_string(seconds) + "s"});
  if (what == "shrink") {
    add({"--out", "found/shrunk.json"});
  } else if (what == "fuzz") {
    add({"--out", "found", "--until-failure"});
    if (question.has("runs")) add({"--runs", std::to_string(question.number("runs", kMostRuns))});
    if (question.has("seed")) add({"--seed", std::to_string(question.number("seed"))});
  } else {
    throw InputError("work", Problem{"/do", "unknown job type \"" + what + "\"",
                                     "one of: explore, fuzz, live, shrink", ""});
  }
  return out;
}

// A deferred reply whose work may throw InputError.
Reply deferred_reading(decltype(Reply::deferred) work) {
  Reply out;
  out.deferred = [work = std::move(work)]() -> std::function<Reply()> {
    try {
      return work();
    } catch (const InputError& error) {
      return [reply = unprocessable(error)] { return reply; };
    }
  };
  return out;
}

}  // namespace

// Forgets what has long ended; false when too much is at work.
bool Work::make_room() {
  size_t running = 0;
  for (const auto& [number, job] : jobs_) running += job->running() ? 1 : 0;
  for (auto job = jobs_.begin(); jobs_.size() >= kMostKept && job != jobs_.end();) {
    job = job->second->running() ? std::next(job) : forget(job);
  }
  return running < kMostRunning;
}

// Settings are applied here, not by the command line's --set, which may name files.
Reply Work::start_job(const std::string& text) {
  return deferred_reading([this, text]() -> std::function<Reply()> {
    const Question question(text);
    Scenario scenario = load_scenario(question.text("scenario"), Job::kScenario, registry_,
                                      question.texts("settings"));
    Errand errand = errand_of(question, scenario);
    errand.scenario = write_scenario(scenario.tree);
    const bool needs_build = served_ && registry_.find(scenario.protocol)->runs_programs;
    const auto build = needs_build ? served_->latest() : nullptr;
    return [this, build, errand = std::move(errand), scenario = std::move(scenario)] {
      return launch(errand, scenario, build);
    };
  });
}

Reply Work::launch(Errand errand, const Scenario& scenario,
                   const std::shared_ptr<const ProgramBuild>& build) {
  if (!make_room()) return failed(429, "too many jobs are running; stop one first");
  errand.program = program_;
  if (registry_.find(scenario.protocol)->runs_programs) {
    const std::vector<std::string>& options = build ? build->job_options : program_options_;
    errand.words.insert(errand.words.end(), options.begin(), options.end());
  }
  const std::string number = std::to_string(++begun_);
  try {
    jobs_.emplace(number, std::make_unique<Job>(errand));
  } catch (const InputError& error) {
    return unprocessable(error);
  }
  if (build) built_files_.emplace(number, build->files);
  if (errand.in_time) hands_.emplace(number, ByHand(scenario, registry_));
  return {201, kJson, "{\"work\":\"" + number + "\"}", "", true};
}

Reply Work::look(const std::string& number) {
  const auto found = jobs_.find(number);
  if (found == jobs_.end()) return failed(404, "there is no job " + number);
  return {200, kJson, found->second->describe(), "", true};
}

Reply Work::stop(const std::string& number) {
  const auto found = jobs_.find(number);
  if (found == jobs_.end()) return failed(404, "there is no job " + number);
  found->second->running() ? found->second->stop() : void(forget(found));
  return {204, "", "", "", true};
}

Work::Jobs::iterator Work::forget(Jobs::iterator job) {
  hands_.erase(job->first);
  built_files_.erase(job->first);
  return jobs_.erase(job);
}

Reply Work::told(const std::string& number, const std::string& from) {
  const auto found = jobs_.find(number);
  const std::optional<uint64_t> byte = parse_u64(from);
  if (found == jobs_.end() || !byte) return failed(404, "there is no job " + number);
  return {200, "application/x-ndjson", found->second->told(*byte), "", true};
}

// It is read here first: whoever asks is told what is wrong with it.
Reply Work::start_fault(const std::string& number, const std::string& fault) {
  const auto found = hands_.find(number);
  if (found == hands_.end()) return failed(404, "there is no live run " + number);
  const auto hand = std::make_shared<ByHand>(found->second);
  return deferred_reading([this, number, fault, hand]() -> std::function<Reply()> {
    const Value value = read_json(fault, "fault");
    if (!value.is(Value::Kind::object)) {
      throw InputError("fault", Problem{"", "expected an object, got " + ordain::describe(value),
                                        "{\"crash\": \"leader\"}", ""});
    }
    const std::string line = write_value_inline(value);
    hand->strike(line, {});
    return [this, number, hand, line] { return inject(number, *hand, line); };
  });
}

Reply Work::inject(const std::string& number, const ByHand& hand, const std::string& line) {
  if (hands_.erase(number) == 0) return failed(404, "there is no live run " + number);
  hands_.emplace(number, hand);
  jobs_.at(number)->say(line);
  return {204, "", "", "", true};
}

}  // namespace ordain::explorer
