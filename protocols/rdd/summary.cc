#include "protocols/rdd/summary.h"

#include <algorithm>

#include "protocols/rdd/messages.h"
#include "protocols/rdd/program/generate.h"
#include "sim/base/text.h"

namespace ordain::rdd {
namespace {

constexpr size_t kMostStages = 12;  // that are told one by one

char letter_of(uint32_t stage, Reason reason) {
  return static_cast<char>((reason == Reason::first ? 'a' : 'A') + stage % 26);
}

std::string counted(uint64_t count, const std::string& what) {
  return std::to_string(count) + " " + what + (count == 1 ? "" : "s");
}

}  // namespace

void ProgramSummary::on_fact(const FactEvent& event) {
  const Fact& fact = event.fact;
  now_ = event.time;
  if (fact.is<ProgramStarted>() || fact.is<ProgramEnded>()) {
    for (const auto& [name, work] : open_) timeline_.end(work, now_, true);
    open_.clear();
  }
  if (fact.is<ProgramStarted>()) {
    datasets_.clear();
    stages_.clear();
    shuffles_.clear();
    holders_.clear();
    forgotten_ = started_;
  } else if (fact.is<ProgramGenerated>()) {
    random_program_ = fact.as<ProgramGenerated>().seed;
  } else if (fact.is<DatasetDefined>()) {
    datasets_.push_back(fact.as<DatasetDefined>());
  } else if (fact.is<StageDefined>()) {
    stages_.push_back(fact.as<StageDefined>());
    shuffles_.emplace(stages_.back().dataset, stages_.back().reader);
  } else if (fact.is<TaskStarted>()) {
    auto started = fact.as<TaskStarted>();
    if (started.reason == Reason::first && forgotten_.contains({started.stage, started.partition}))
      started.reason = Reason::again;
    started_.emplace(started.stage, started.partition);
    end(started.stage, started.partition, started.executor, true);
    open_[{started.stage, started.partition, started.executor}] = timeline_.begin(
        started.executor, letter_of(started.stage, started.reason), now_,
        "stage " + std::to_string(started.stage) + "/" + std::to_string(started.partition));
    Work& work = work_[started.stage];
    ++(started.reason == Reason::first   ? work.first
       : started.reason == Reason::again ? work.again
                                         : work.speculative);
    work.local += started.local;
  } else if (fact.is<TaskGivenUp>()) {
    const auto given_up = fact.as<TaskGivenUp>();
    end(given_up.stage, given_up.partition, given_up.executor, true);
  } else if (fact.is<FetchFailed>()) {
    const auto failed = fact.as<FetchFailed>();
    end(failed.stage, failed.partition, failed.executor, true);
  } else if (fact.is<TaskEnded>()) {
    const auto ended = fact.as<TaskEnded>();
    end(ended.stage, ended.partition, ended.executor, false);
  } else if (fact.is<InputRead>()) {
    read_ += fact.as<InputRead>().bytes;
    far_ += fact.as<InputRead>().far;
  } else if (fact.is<PartitionEvicted>()) {
    ++evicted_;
  } else if (fact.is<ExecutorLost>()) {
    for (auto& [partition, holders] : holders_) holders.erase(fact.as<ExecutorLost>().executor);
  } else if (fact.is<PartitionKept>()) {
    const auto kept = fact.as<PartitionKept>();
    const auto [known, is_first] = holders_.try_emplace({kept.dataset, kept.partition});
    if (is_first) ++cached_;
    if (!is_first && known->second.empty()) ++rebuilt_;
    known->second.insert(event.node);
  }
}

// An attempt may receive a partition several times, because it repeats its requests.
void ProgramSummary::on_delivery(const Payload& message) {
  if (!message.is<FetchedBlocks>()) return;
  const auto& fetched = message.as<FetchedBlocks>();
  for (const Block& block : fetched.blocks) {
    if (block.id.kind == BlockKind::kept)
      hits_.emplace(fetched.attempt, block.id.of, block.id.partition);
  }
}

void ProgramSummary::end(uint32_t stage, uint32_t partition, NodeId executor, bool given_up) {
  const auto open = open_.find({stage, partition, executor});
  if (open == open_.end()) return;
  timeline_.end(open->second, now_, given_up);
  open_.erase(open);
}

// Marks the datasets that are computed from this one without a shuffle, and the dataset itself.
std::vector<bool> ProgramSummary::pipelined_from(uint32_t dataset) const {
  std::vector<bool> out(datasets_.size());
  for (uint32_t at = dataset; at < datasets_.size(); ++at) {
    const auto inherits = [&](uint32_t parent) {
      return parent != kNone && out[parent] && !is_shuffled(parent, at);
    };
    out[at] = at == dataset || inherits(datasets_[at].parent) || inherits(datasets_[at].other);
  }
  return out;
}

// Whether a stage lies between the two.
bool ProgramSummary::is_shuffled(uint32_t parent, uint32_t dataset) const {
  return shuffles_.count({parent, dataset}) > 0;
}

// The transformations of a stage, up to the shuffles before it.
std::string ProgramSummary::chain(const StageDefined& stage) const {
  std::vector<std::string> names;
  uint32_t at = stage.dataset;
  while (at != kNone) {
    const DatasetDefined& dataset = datasets_[at];
    names.emplace_back(enum_name(dataset.operation));
    at = is_shuffled(dataset.parent, at) ? kNone : dataset.parent;
  }
  std::reverse(names.begin(), names.end());
  if (stage.action != kNone) names.emplace_back(enum_name(stage.kind));
  return ordain::join(names, " > ");
}

std::string ProgramSummary::stages() const {
  std::string out;
  size_t told = 0;
  for (const StageDefined& stage : stages_) {
    const auto work = work_.find(stage.stage);
    if (work == work_.end()) continue;
    if (++told > kMostStages) continue;
    out += std::string(1, letter_of(stage.stage, Reason::first)) + "  " + chain(stage) + ": " +
           counted(datasets_[stage.dataset].partitions, "task");
    if (work->second.again > 0) out += ", " + std::to_string(work->second.again) + " re-executed";
    // Those that read what this one has divided.
    std::string readers;
    const std::vector<bool> reads = pipelined_from(stage.reader);
    for (const StageDefined& next : stages_) {
      const bool ran = work_.count(next.stage) > 0 && readers.size() < 3;
      if (ran && reads[next.dataset])
        readers.append(readers.empty() ? "" : ",").push_back(letter_of(next.stage, Reason::first));
    }
    out += readers.empty() ? "\n" : "  => " + readers + "\n";
  }
  if (told > kMostStages) out += "and " + counted(told - kMostStages, "more stage") + "\n";
  if (!out.empty()) out.pop_back();
  return out;
}

std::string ProgramSummary::tasks() const {
  Work all;
  for (const auto& [stage, work] : work_) {
    all.first += work.first;
    all.again += work.again;
    all.speculative += work.speculative;
    all.local += work.local;
  }
  std::string out = counted(all.first + all.again + all.speculative, "task") + " (" +
                    std::to_string(all.local) + " data-local)";
  if (all.again > 0) out += "; " + std::to_string(all.again) + " re-executed";
  if (all.speculative > 0) out += "; " + std::to_string(all.speculative) + " speculative";
  return out;
}

std::string ProgramSummary::cache() const {
  if (cached_ + evicted_ == 0) return "";
  std::string out = counted(cached_, "partition") + " stored, " + counted(hits_.size(), "hit");
  if (rebuilt_ > 0) out += ", " + std::to_string(rebuilt_) + " cached again after a loss";
  if (evicted_ > 0) out += ", " + counted(evicted_, "eviction");
  return out;
}

std::vector<SummaryLine> ProgramSummary::lines() const {
  if (work_.empty()) return {};
  const auto meaning = [](char) { return "tasks (a is stage 0)"; };
  std::vector<SummaryLine> out = {
      {"stages", stages(), true},
      {"executors", timeline_.picture(now_, "a b c stages, A B C recomputed or speculative"), true,
       timeline_.bars(now_, meaning, "recomputed or speculative task")},
      {"attempts", tasks()},
      {"cache", cache()},
      {"read", mapreduce::size_text(read_) + ", of which " + mapreduce::size_text(far_) +
                   " from other nodes"}};
  if (random_program_ != 0)
    out.insert(out.begin(),
               {"program", ordain::join(generate_program(random_program_), "\n"), true});
  return out;
}

}  // namespace ordain::rdd
