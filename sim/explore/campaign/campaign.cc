#include "sim/explore/campaign/campaign.h"

#include <algorithm>
#include <chrono>
#include <set>

#include "sim/base/assert.h"
#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/core/program.h"
#include "sim/explore/campaign/campaign_header.h"
#include "sim/explore/campaign/execute.h"
#include "sim/explore/campaign/lost_run.h"
#include "sim/explore/campaign/resume_file.h"
#include "sim/explore/campaign/scenario_track.h"
#include "sim/explore/campaign/shard_report.h"
#include "sim/explore/campaign/slow_runs.h"
#include "sim/explore/campaign/storms.h"
#include "sim/explore/campaign/system_campaign.h"
#include "sim/explore/campaign/tally.h"
#include "sim/explore/campaign/time_limit.h"
#include "sim/explore/campaign/time_shares.h"
#include "sim/explore/campaign/worker_runs.h"
#include "sim/explore/strategy/coverage.h"

namespace ordain {
namespace {

using Track = ScenarioTrack;
using WallClock = std::chrono::steady_clock;

constexpr int64_t kCheckpointMs = 200;    // the work that a kill loses
constexpr int64_t kCheckpointPause = 20;  // times its duration, so a slow disk costs at most 5%

// A state is news once in a campaign, whichever strategy's run came to it.
void keep_new(std::vector<Covered>& coverage, const KnownStates& seen) {
  coverage.erase(std::remove_if(coverage.begin(), coverage.end(),
                                [&](const Covered& c) { return seen.has(c.state); }),
                 coverage.end());
}

// Only a failing run of the scenario as it was given has a value for --seed.
void settle_token(const Track& track, RunSummary& summary) {
  if (summary.verdict == Verdict::pass || !track.given.is_as_given) {
    summary.token.clear();
  } else if (summary.token.empty()) {
    summary.token = std::to_string(summary.seed());
  }
}

// Aiming guesses how often facts occur, so it does not need earlier runs either.
BlockSize usual_block_size(const std::vector<CampaignScenario>& scenarios, const Registry& registry,
                           const StrategyEntry& entry) {
  const std::string_view name = entry.name;
  const bool needs_earlier_runs =
      entry.make()->learns() && name != kDefaultStrategy && name != "aimed";
  const bool has_programs = std::all_of(scenarios.begin(), scenarios.end(), [&](const auto& each) {
    return registry.find(each.scenario.protocol)->runs_programs;
  });
  return has_programs && !needs_earlier_runs ? BlockSize::one_run : BlockSize::many_runs;
}

class Campaign {
 public:
  Campaign(const std::vector<CampaignScenario>& scenarios, const Registry& registry,
           const CampaignOptions& options, const SavedCampaign& saved)
      : registry_(registry), options_(options), start_(WallClock::now()) {
    const StrategyEntry* entry = find_strategy(options.strategy);
    SIM_ASSERT(entry != nullptr);
    block_size_ = saved.block_size.value_or(usual_block_size(scenarios, registry, *entry));
    for (const CampaignScenario& each : scenarios) {
      Track& track = tracks_.emplace_back(tracks_.size(), each, *entry);
      track.system = system_range(scenarios, track.number);
      track.runs = runs_of_role(each.role, options.runs);
      storms_.add_scenario(track.system, each.role);
    }
    if (!options.resume.empty()) resume(resume_head(scenarios, options));
    if (!options.report.empty())
      open_report(shard_head(scenarios, options, block_size_, saved.engine));
    for (const Track& track : tracks_) resumed_runs_ += track.tally.outcome().runs;
    unsaved_hashes_.clear();
    if (is_saved() && options.identify_program) {
      note_hashes(options.identify_program(resumed_runs_ > 0 ? &hashes_ : nullptr));
    }
  }

  CampaignOutcome run() {
    for (Track& track : tracks_) announce(track, track.tally);
    const bool reserves_time = std::any_of(tracks_.begin(), tracks_.end(), is_last_resort);
    run_stage(false, reserves_time ? options_.time - options_.time / 10 : options_.time);
    run_stage(true, options_.time);
    save_checkpoint();
    for (Track& track : tracks_) {  // as far as the time allowed
      if (options_.runs == 0 && !track.done && track.block.outcome().runs > 0) end_block(track);
    }
    CampaignOutcome out;
    out.interrupted = options_.stop && options_.stop();
    if (options_.runs == 0 && !out.interrupted) remember(report_, encode_block({0, kEndOfShard}));
    out.trouble = trouble_;
    out.resumed_runs = resumed_runs_;
    out.block_size = block_size_;
    out.strategy = options_.strategy;
    for (Track& track : tracks_) {
      auto& seeds = out.scenarios.emplace_back(track.tally.finish()).unfinished_seeds;
      for (const auto& [index, seed] : track.abandoned) seeds.push_back(seed);
    }
    out.wall_ms = elapsed_ms();
    return out;
  }

 private:
  int64_t elapsed_ms() const {
    return std::chrono::duration_cast<std::chrono::milliseconds>(WallClock::now() - start_).count();
  }
  bool is_aborted() const { return !trouble_.empty() || (options_.stop && options_.stop()); }
  bool stopped() const { return is_aborted() || limit_.has_ended(TimeLimit::Work::new_runs); }
  std::string seed_of_unfinished(const Track& track, uint64_t index) const {
    const bool is_plain = options_.strategy == "random" || !track.given.is_as_given;
    return is_plain && track.given.role == ScenarioRole::main
               ? std::to_string(options_.first_seed + index)
               : token_of_run(order(track, index), {});
  }
  bool is_saved() const { return resume_ || report_; }
  const Protocol& protocol(const Track& track) const {
    return *registry_.find(track.scenario.protocol);
  }
  void note_hashes(const ProgramHashes& hashes) {
    for (const auto& entry : hashes) {
      if (hashes_.insert(entry).second) unsaved_hashes_.insert(entry);
    }
  }
  RunOrder order(const Track& track, uint64_t index) const {
    RunOrder out{track.scenario, registry_, *track.strategy, index, options_.first_seed + index};
    out.verifies_violation = options_.verifies_programs || !protocol(track).runs_programs;
    out.always_verifies = options_.verifies_all;
    out.entry = &track.entry;
    out.needs_token = track.given.role != ScenarioRole::main;
    if (index == 0) out.watch = options_.first_run;
    return out;
  }
  void resume(const std::string& head);
  void save_checkpoint();
  void open_report(const std::string& head);
  bool stops_early(const Track& track) const {
    return stops_at_violation(track.given.role, options_);
  }
  bool is_done(const Track& track) const;
  void run_stage(bool of_last_resorts, Duration time);
  void share_time(const std::vector<Track*>& tracks);
  void batch(Track& track, const CampaignTurn& turn = {});
  std::vector<uint64_t> next_runs(const Track& track) const;
  SeriesRun make_run(const Track& track, uint64_t index) const;
  RunPlace workers_for(Track& track, const std::vector<uint64_t>& runs);
  void announce(Track& track, const Tally& tally) const;
  void announce(Track& track, const RunSummary& summary) const;
  void note_run(Track& track, RunSummary& summary);
  bool is_at_end(const Track& track) const;
  void know(const BlockReport& block);
  void end_block(Track& track);
  void remember(std::unique_ptr<RecordFile>& file, const std::string& record);
  RunSummary lost(const Track& track, uint64_t index, const WorkResult& result) const;
  void tell(const Track& current, uint64_t of_batch);

  const Registry& registry_;
  const CampaignOptions& options_;
  WallClock::time_point start_;
  TimeLimit limit_;  // of the current stage
  BlockSize block_size_ = BlockSize::many_runs;
  int64_t batch_began_ms_ = 0;
  std::vector<Track> tracks_;
  StormCount storms_;
  SlowRuns slow_runs_;
  std::unique_ptr<RecordFile> resume_, report_;  // where asked for
  bool has_unsaved_runs_ = false;
  int64_t next_checkpoint_ms_ = kCheckpointMs;
  std::string trouble_;
  uint64_t resumed_runs_ = 0;
  ProgramHashes hashes_, unsaved_hashes_;
};

void Campaign::resume(const std::string& head) {
  const auto take_run = [&](Track& track, RunSummary& summary) {
    note_run(track, summary);
    track.tally.add(summary);
  };
  resume_ = open_resume_file(options_.resume, head, tracks_, hashes_, take_run);
  for (Track& track : tracks_) {
    for (const auto& [block, storms] : track.storms) storms_.add(track.number, block, storms);
    track.done = is_at_end(track);
  }
}

void Campaign::save_checkpoint() {
  if (!resume_ || !std::exchange(has_unsaved_runs_, false)) return;
  const int64_t began_ms = elapsed_ms();
  remember(resume_, encode_checkpoint(tracks_, hashes_));
  next_checkpoint_ms_ =
      began_ms + std::max(kCheckpointMs, kCheckpointPause * (elapsed_ms() - began_ms));
}

void Campaign::open_report(const std::string& head) {
  std::string engine;
  const auto accepts = [&](const std::string& text) {
    const std::optional<ShardHeader> found = read_shard_header(options_.report, text);
    if (!found) return false;
    engine = found->engine;
    const ShardHeader own = read_shard_header(options_.report, head).value();
    if (found->shard.number != own.shard.number || found->shard.of != own.shard.of) {
      throw InputError(
          "--report",
          Problem{"", "\"" + options_.report + "\" is the report of " + shard_name(found->shard),
                  "", "give each shard its own file, or all of them a folder: --report FOLDER/"});
    }
    if (const std::string differing = differing_options(*found, own); !differing.empty()) {
      throw InputError(
          "--report",
          Problem{"", "\"" + options_.report + "\" belongs to a different campaign",
                  "they differ in " + differing, "repeat its options, or name a new file"});
    }
    return is_same_campaign(options_.report, *found, own);
  };
  const auto take = [&](const std::string& record) { know(decode_block(record, engine)); };
  report_ = std::make_unique<RecordFile>("--report", options_.report, head, take, accepts);
}

void Campaign::tell(const Track& current, uint64_t of_batch) {
  if (elapsed_ms() >= next_checkpoint_ms_) save_checkpoint();
  if (!options_.progress) return;
  CampaignProgress progress{of_batch, 0, 0};
  std::set<std::pair<size_t, uint64_t>> failures;
  for (const Track& track : tracks_) {
    progress.runs += track.tally.outcome().runs;
    if (!is_last_resort(track) || track.next > 0) progress.of += track.runs;
    for (const auto& [verdict, fingerprint] : track.found) {
      if (verdict != Verdict::undecided) failures.emplace(track.system.first, fingerprint);
    }
  }
  progress.of = (progress.of + options_.shard.of - 1) / options_.shard.of;
  progress.failures = failures.size();
  if (const auto slow = slow_runs_.slowest(elapsed_ms())) {
    progress.slow_run = {seed_of_unfinished(current, slow->run), milliseconds(slow->ms),
                         milliseconds(slow->usual_ms)};
  }
  options_.progress(progress);
}

void Campaign::announce(Track& track, const Tally& tally) const {
  for (const DistinctFailure& failure : tally.outcome().failures) {
    if (!track.found.emplace(failure.first.verdict, failure.violation.fingerprint).second) continue;
    if (options_.on_failure) options_.on_failure(track.number, failure);
  }
}

void Campaign::announce(Track& track, const RunSummary& summary) const {
  Tally alone(track.scenario);
  alone.add(summary);
  announce(track, alone);
}

// Returns the next runs that do not depend on each other. It skips the blocks of other shards, and
// those that were run before.
std::vector<uint64_t> Campaign::next_runs(const Track& track) const {
  constexpr size_t kMostSingleRuns = 128;  // many, because new workers restart their programs
  const uint64_t last = track.runs != 0 ? track.runs : UINT64_MAX;
  std::vector<uint64_t> out;
  for (uint64_t run = track.next; run < last;) {
    const Block block = block_of(run, block_size_);
    if (!options_.shard.has(track.number, block) || track.reported.contains(block.number)) {
      run = block.end;
      continue;
    }
    out.push_back(run++);
    if (block_size_ == BlockSize::one_run ? out.size() == kMostSingleRuns
                                          : run == batch_end(out.front()))
      break;
  }
  return out;
}

bool Campaign::is_done(const Track& track) const {
  if (!storms_.is_empty()) {
    const std::vector<uint64_t> runs = next_runs(track);
    if (!runs.empty() && storms_.excludes(track.number, block_of(runs.front(), block_size_).number))
      return true;
  }
  if (track.done || !stops_early(track)) return track.done;
  for (size_t i = track.system.first; i < track.system.end; ++i) {
    if (ends_system(tracks_[i].tally.outcome(), options_)) return true;
  }
  return ends_search(track.tally.outcome());
}

// Without a time limit, the systems take turns by batches, and each runs its earliest open block.
void Campaign::run_stage(bool of_last_resorts, Duration time) {
  limit_ = TimeLimit(time, milliseconds(elapsed_ms()));
  std::vector<Track*> tracks;
  for (Track& track : tracks_) {
    if (is_last_resort(track) == of_last_resorts) tracks.push_back(&track);
  }
  if (limit_.is_set()) return share_time(tracks);
  while (!stopped()) {
    std::map<size_t, std::map<uint64_t, Track*>> open;  // by system and block
    for (Track* track : tracks) {
      if (const std::vector<uint64_t> runs = next_runs(*track); !runs.empty() && !is_done(*track))
        open[track->system.first].emplace(block_of(runs.front()).number, track);
    }
    if (open.empty()) return;
    for (const auto& [system, blocks] : open) batch(*blocks.begin()->second);
  }
}

void Campaign::share_time(const std::vector<Track*>& tracks) {
  TimeShares shares(tracks.size(), options_.workers.jobs);
  while (!stopped()) {
    const int64_t began_ms = elapsed_ms();
    const auto turn = shares.next(limit_.left_for(TimeLimit::Work::new_runs).ns / 1'000'000);
    if (!turn) return;
    Track& track = *tracks[turn->scenario];
    const uint64_t before = track.tally.outcome().runs;
    if (!is_done(track)) batch(track, *turn);
    shares.charge(turn->scenario, track.tally.outcome().runs - before, elapsed_ms() - began_ms);
    if (is_done(track)) shares.finish(turn->scenario);
  }
}

SeriesRun Campaign::make_run(const Track& track, uint64_t index) const {
  const RunOrder ordered = order(track, index);
  SeriesRun out{run_one(ordered)};
  RunSummary& summary = out.summary;
  keep_new(summary.learned.coverage, track.seen);
  settle_token(track, summary);
  if (is_saved() && protocol(track).launcher) {
    for (const auto& file : protocol(track).launcher->files_read()) summary.program.insert(file);
  }
  if (ordered.watch != nullptr && ordered.watch->send) out.attachment = ordered.watch->send();
  return out;
}

RunPlace Campaign::workers_for(Track& track, const std::vector<uint64_t>& runs) {
  WorkerRuns how{options_.workers};
  how.lost = [&](uint64_t i, const WorkResult& result) {
    RunSummary summary = lost(track, runs[i], result);
    settle_token(track, summary);
    return summary;
  };
  how.ends_at_lost_run = stops_early(track);
  how.progress = [&](uint64_t uncounted) { tell(track, uncounted); };
  how.allows_gaps = [this] { return stopped(); };  // the next turn repeats a cancelled one
  if (protocol(track).runs_programs) {  // a batch takes minutes, so each run is recorded at once
    slow_runs_.begin_batch(runs, options_.workers.jobs, elapsed_ms());
    how.on_arrival = [&](const RunSummary& summary) {
      slow_runs_.end_run(summary.index(), elapsed_ms());
      announce(track, summary);
    };
  }
  return in_workers(std::move(how));
}

// Runs the rest of the current batch, or as much of it as the turn allows.
void Campaign::batch(Track& track, const CampaignTurn& turn) {
  const std::vector<uint64_t> runs = next_runs(track);
  track.done = runs.empty();
  if (track.done) return;
  batch_began_ms_ = elapsed_ms();
  RunSeries series{std::min<uint64_t>(runs.size(), turn.runs)};
  series.make = [&](uint64_t i) { return make_run(track, runs[i]); };
  uint64_t counted = 0;
  series.on_run = [&](uint64_t i, SeriesRun& made) {
    if (!made.attachment.empty()) options_.first_run->receive(made.attachment);
    // Once stopped, what lies beyond a run that had no time to end counts, but is not remembered:
    // a resumed campaign goes on from there.
    if (i != counted++ && !track.has_gap()) track.before_gap = encode_track(track);
    has_unsaved_runs_ = true;
    track.abandoned.erase(runs[i]);
    note_run(track, made.summary);
    if (made.summary.is_storm) announce(track, made.summary);
  };
  series.is_done = [&] { return is_done(track); };
  series.is_closing = [&] { return limit_.has_ended(TimeLimit::Work::new_runs); };
  series.stop = [&] {
    return is_aborted() || limit_.has_ended(TimeLimit::Work::begun_runs) ||
           elapsed_ms() - batch_began_ms_ >= turn.deadline_ms;
  };
  series.awaits_calls = [&] { return !is_aborted(); };
  series.on_abandoned = [&](uint64_t i) {
    if (!is_aborted()) track.abandoned[runs[i]] = seed_of_unfinished(track, runs[i]);
  };
  series.place = workers_for(track, runs);
  repeat(series, track.tally);
  announce(track, track.tally);
  track.block_ms += elapsed_ms() - batch_began_ms_;
  if (!is_aborted()) slow_runs_.end_batch();  // otherwise the last progress names the slow run
  tell(track, 0);
}

// A full disk ends the campaign, with all that it has found.
void Campaign::remember(std::unique_ptr<RecordFile>& file, const std::string& record) {
  if (!file) return;
  try {
    file == resume_ ? file->replace(record) : file->add(record);
  } catch (const InputError& error) {
    trouble_ = error.what();
    file.reset();
  }
}

// A block that this shard has run before it was started again.
void Campaign::know(const BlockReport& block) {
  if (block.block == kEndOfShard) return;
  Track& track = tracks_.at(block.scenario);
  note_hashes(block.program);
  track.tally.add(block.outcome);
  track.reported.insert(block.block);
  storms_.add(track.number, block.block, storms_in(block.outcome));
}

// The block is done, or as much of it as will be. One with a gap is reported only where nobody
// knows how many runs there are to be.
void Campaign::end_block(Track& track) {
  const uint64_t number = block_of(track.next - 1, block_size_).number;
  if (const uint64_t storms = storms_in(track.block.outcome()); storms > 0)
    storms_.add(track.number, number, track.storms[number] = storms);
  if (report_ && (!track.has_gap() || options_.runs == 0)) {
    const int64_t wall_ms = track.block_ms + elapsed_ms() - batch_began_ms_;
    remember(report_, encode_block({track.number, number, wall_ms, Tally(track.block).finish(),
                                    std::exchange(unsaved_hashes_, {})}));
  }
  track.block_ms = batch_began_ms_ - elapsed_ms();  // what the batch has taken so far is told
  // A resumed campaign with more runs continues the block.
  if (track.next == block_of(track.next - 1, block_size_).end) track.begin_block();
}

bool Campaign::is_at_end(const Track& track) const {
  return (track.runs != 0 && track.next >= track.runs) ||
         storms_in(track.block.outcome()) >= kMostStorms ||
         (stops_early(track) && ends_search(track.block.outcome()));
}

void Campaign::note_run(Track& track, RunSummary& summary) {
  const uint64_t index = summary.index();
  keep_new(summary.learned.coverage, track.seen);
  note_hashes(std::exchange(summary.program, {}));
  track.learn(std::exchange(summary.learned, {index, summary.seed(), 0, {}, {}}));
  if (!summary.token.empty()) summary.arguments = track.given.arguments;
  track.block.add(summary);
  track.next = index + 1;
  track.done = is_at_end(track);
  if (track.done || track.next == block_of(index, block_size_).end) end_block(track);
}

RunSummary Campaign::lost(const Track& track, uint64_t index, const WorkResult& result) const {
  // A program's own processes have limits of their own.
  if (protocol(track).runs_programs || result.was_advancing) {
    RunSummary unfinished = unfinished_run(order(track, index), result);
    unfinished.token = seed_of_unfinished(track, index);
    return unfinished;
  }
  RunSummary out = lost_run(index, seed_of_run(order(track, index)), result);
  out.token = token_of_run(order(track, index), options_.workers);
  out.settings = settings_of_run(order(track, index));
  const auto& known = track.block.outcome().failures;
  const bool first = std::none_of(known.begin(), known.end(), [&](const DistinctFailure& f) {
    return f.violation.fingerprint == out.violations.front().fingerprint;
  });
  const auto is_late = [&] {
    return is_aborted() || (!result.is_of_call && limit_.has_ended(TimeLimit::Work::shrinking));
  };
  if (first) recover_choices(order(track, index), options_.workers, out, is_late);
  return out;
}

}  // namespace

CampaignOutcome run_campaign(const std::vector<CampaignScenario>& scenarios,
                             const Registry& registry, const CampaignOptions& options) {
  CampaignOptions continued = options;
  const SavedCampaign saved = saved_campaign(options);
  if (options.strategy == kDefaultStrategy && saved.strategy == "portfolio")
    continued.strategy = "portfolio";
  CampaignOutcome out = Campaign(scenarios, registry, continued, saved).run();
  settle_systems(scenarios, out);
  return out;
}

}  // namespace ordain
