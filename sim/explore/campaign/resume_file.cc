#include "sim/explore/campaign/resume_file.h"

#include "sim/explore/campaign/campaign_header.h"
#include "sim/explore/campaign/same_campaign.h"
#include "sim/explore/campaign/shard_report.h"
#include "sim/explore/campaign/wire.h"
#include "sim/run/engine_version.h"
#include "sim/scenario/repro.h"

namespace ordain {
namespace {

// The record of a single run begins with the number of its scenario instead.
constexpr uint64_t kCheckpointMark = UINT64_MAX;

void restore_track(const std::string& bytes, ScenarioTrack& track) {
  WireReader in(bytes);
  track.next = in.number();
  track.tally = Tally(track.scenario);
  track.begin_block();
  for (Tally* tally : {&track.tally, &track.block}) {
    ScenarioOutcome runs = decode_block(in.text()).outcome;
    runs.span = track.next;
    tally->add(runs);
  }
  in.list([&] {
    Learned learned;
    read_learned(in, learned);
    track.learn(std::move(learned));
  });
  in.list([&] {
    const uint64_t block = in.number();
    track.storms[block] = in.number();
  });
}

}  // namespace

std::string encode_track(const ScenarioTrack& track) {
  WireWriter out;
  out.number(track.next);
  for (const Tally* tally : {&track.tally, &track.block})
    out.text(encode_block({.outcome = tally->outcome()}));
  out.list(track.learned, [&](const Learned& each) { write_learned(out, each); });
  out.list(track.storms, [&](const auto& of_block) {
    out.number(of_block.first);
    out.number(of_block.second);
  });
  return out.take();
}

// All scenarios share one record, because a system's scenarios end each other.
std::string encode_checkpoint(const std::vector<ScenarioTrack>& tracks,
                              const ProgramHashes& hashes) {
  WireWriter out;
  out.number(kCheckpointMark);
  out.text(kEngineVersion);
  write_hashes(out, hashes);
  for (const ScenarioTrack& track : tracks)
    out.text(track.has_gap() ? track.before_gap : encode_track(track));
  return out.take();
}

ProgramHashes hashes_in_resume_record(const std::string& record, std::string_view file_engine) {
  WireReader in(record);
  if (in.number() != kCheckpointMark) return decode_summary(in.text(), file_engine).program;
  in.text();  // the engine
  return read_hashes(in);
}

// The runs of an older engine stay counted, and this engine adds to them.
std::unique_ptr<RecordFile> open_resume_file(
    const std::string& path, const std::string& head, std::vector<ScenarioTrack>& tracks,
    ProgramHashes& hashes, const std::function<void(ScenarioTrack&, RunSummary&)>& take_run) {
  std::string engine;
  const auto accepts = [&](const std::string& text) {
    const ResumeHeader found(text);
    if (!found.is_resume_file) return false;
    engine = found.engine;
    refuse_newer_engine(path, engine);
    const ResumeHeader own(head);
    return found.campaign == own.campaign &&
           has_same_scenarios(path, found.scenarios, own.scenarios);
  };
  const auto take = [&](const std::string& record) {
    WireReader in(record);
    if (const uint64_t scenario = in.number(); scenario != kCheckpointMark) {
      RunSummary summary = decode_summary(in.text(), engine);
      ScenarioTrack& track = tracks.at(scenario);
      // Two campaigns may have written the same run, if the file was not locked.
      if (summary.index() >= track.next) take_run(track, summary);
      return;
    }
    refuse_newer_engine(path, in.text());
    hashes = read_hashes(in);
    for (ScenarioTrack& track : tracks) restore_track(in.text(), track);
  };
  return std::make_unique<RecordFile>("--resume", path, head, take, accepts);
}

}  // namespace ordain
