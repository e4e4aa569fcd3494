// What a campaign keeps of one run.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/check/conclusion/conclusion.h"
#include "sim/run/run_result.h"

namespace ordain {

class WireReader;
class WireWriter;
struct Scenario;

// An abstract state of the cluster that a run has come through (strategy/coverage.h), and how many
// of the run's choices had been made then.
struct Covered {
  uint64_t state = 0;
  uint64_t choices = 0;
};

// What a strategy is told of a run that has ended.
struct Learned {
  uint64_t index = 0;
  uint64_t seed = 0;
  uint64_t messages = 0;          // that were sent
  std::vector<uint64_t> plan;     // what plan() was
  std::vector<Covered> coverage;  // where wanted: each state once, in the order of the run
};

struct StoryCounts {  // as a failure is reported
  uint64_t events = 0;
  uint64_t faults = 0;
  uint64_t operations = 0;
  uint64_t nodes = 0;
};

// The files and settings of the tested program, as pairs of name and hash. A file that changed
// during a campaign appears twice.
using ProgramHashes = std::set<std::pair<std::string, std::string>>;

// The harshest kind of fault after the acknowledgement of a write that programs have lost.
BOOST_DEFINE_ENUM_CLASS(LossContext, none, restart, dropped_data, disk_fault)

struct RunSummary {
  Learned learned;  // its index and seed, and what the strategy wants to know
  Verdict verdict = Verdict::pass;
  std::string undecided;  // why, where the verdict says so
  std::vector<Violation> violations;
  Digest128 digest;
  StoryCounts counts;
  std::map<std::string, uint64_t> probes;
  std::vector<std::string> swarm;  // what the seed drew
  Overrides answered;      // of a failing run: what its strategy answered otherwise than drawn
  bool verified = false;   // it was run again and was the same
  std::string divergence;  // or what was not
  std::string engine;      // the version that made the run; empty: this one
  // Of a failing run: how its strategy changed the scenario, as `--set` options.
  std::vector<std::string> settings{};
  Evidence evidence{};
  ProgramHashes program{};  // in an older resume file: those that no earlier record has
  VerdictRule undecided_by = VerdictRule::limits;  // also for a lost run, and in older files
  // Of a failing run: the value of --seed that repeats it, a number or a token (seed_token.h). It
  // is empty if there is none, as for a run of an engine before 0.10.
  std::string token{};
  std::string arguments{};            // of a failing run: CampaignScenario::arguments
  std::string undecided_signature{};  // empty for a lost run, and in older files
  bool can_shrink_undecided = false;
  LossContext loss_context = LossContext::none;
  // It was given up for a message storm. Records before engine 0.13 lack this, so their storms do
  // not end a campaign.
  bool is_storm = false;
  // Its engine stopped --until-failure at such an undecided run, so its file has no later runs.
  bool ended_old_search = false;

  uint64_t index() const { return learned.index; }
  uint64_t seed() const { return learned.seed; }
  // Returns whether the strategy has changed the failing run that the seed alone would give.
  bool has_choices() const { return !settings.empty() || !answered.empty(); }
};

// `aimed`: a strategy may have replaced fault rules, so those without effect are not listed.
RunSummary summarize(const Scenario& scenario, const RunResult& result, bool aimed = false);

bool had_faults(const RunSummary& summary);
// Returns whether the run is undecided because too few operations succeeded.
bool lacks_results(const RunSummary& undecided);

// Whether the run was too slow, or was a program's and lost its process. That run is undecided.
inline bool is_unfinished(const RunSummary& summary) {
  return summary.verdict == Verdict::undecided && summary.digest == Digest128{};
}

std::string encode_summary(const RunSummary& summary);
// Throws std::out_of_range when the bytes are not such a summary. Summaries before engine 0.4 do
// not name their engine: they get `file_engine`, the one in the header of their file.
RunSummary decode_summary(std::string_view bytes, std::string_view file_engine = "");

void write_learned(WireWriter& out, const Learned& learned);
void read_learned(WireReader& in, Learned& learned);

void write_hashes(WireWriter& out, const ProgramHashes& hashes);
ProgramHashes read_hashes(WireReader& in);  // empty at the end of a record of an older engine

// The end of a run's or a block's record. Older records lack all or some of it, and have their
// unhandled messages among the `probes`.
void write_evidence(WireWriter& out, const Evidence& evidence, const ProgramHashes& program);
Evidence read_evidence(WireReader& in, ProgramHashes& program,
                       std::map<std::string, uint64_t>& probes);
// The part that engine 0.11 appended to both kinds of record.
void write_later_evidence(WireWriter& out, const Evidence& evidence);
void read_later_evidence(WireReader& in, std::map<std::string, uint64_t>& probes, Evidence& out);
// Likewise for engine 0.12.
void write_story_evidence(WireWriter& out, const StoryEvidence& story);
StoryEvidence read_story_evidence(WireReader& in);
namespace detail {
// The part that follows all those of engine 0.13.
void write_remark_evidence(WireWriter& out, const Evidence& evidence);
void read_remark_evidence(WireReader& in, Evidence& out);
}  // namespace detail

void write_violation(WireWriter& out, const Violation& violation);
Violation read_violation(WireReader& in);

// One answer of a strategy.
void write_answer(WireWriter& out, const Site& site, uint64_t value);
void read_answer(WireReader& in, Overrides& out);

}  // namespace ordain
