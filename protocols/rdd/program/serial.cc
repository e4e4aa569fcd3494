#include "protocols/rdd/program/serial.h"

#include <algorithm>
#include <map>

namespace ordain::rdd {
namespace {

// The serial evaluation keeps all blocks, and may keep so many times what one task may produce.
constexpr uint64_t kTasksOfData = 8;

// The datasets on which some action depends.
std::vector<bool> needed_datasets(const Program& program) {
  std::vector<bool> out(program.datasets.size());
  for (const Action& action : program.actions)
    mark_ancestors(program, program.stages[action.stage].dataset, out);
  return out;
}

// Finds a task that will exceed its limit before the work is done. It keeps a lower bound on the
// size of each dataset, and passes it on through the operations that keep all bytes.
class SizeForecast {
 public:
  SizeForecast(const Program& program, const std::vector<bool>& needed)
      : program_(program), needed_(needed), least_(program.datasets.size()) {
    for (size_t number = 0; number < least_.size(); ++number) {
      const Dataset& dataset = program.datasets[number];
      for (uint32_t i = 0; dataset.operation == Operation::text && i < dataset.partitions; ++i)
        least_[number] += program.blocks[dataset.first_block + i].size();
    }
    check();
  }

  // Throws TooMuchData. The check is repeated only when the largest shuffle has doubled.
  void note_shuffle(uint32_t reader, uint64_t bytes) {
    if (!keeps_bytes(program_.datasets[reader]) || bytes <= 2 * largest_) return;
    least_[reader] = largest_ = bytes;
    check();
  }

 private:
  static bool keeps_bytes(const Dataset& dataset) {
    return dataset.operation == Operation::union_of ||
           dataset.operation == Operation::repartition ||
           (dataset.operation == Operation::sort_by_key && dataset.call.check == nullptr);
  }

  void check() {
    for (size_t number = 0; number < least_.size(); ++number) {
      const Dataset& dataset = program_.datasets[number];
      if (!needed_[number] || !keeps_bytes(dataset)) continue;
      uint64_t sum = 0;
      for (const Dependency& parent : dataset.parents) sum += least_[parent.dataset];
      least_[number] = std::max(least_[number], sum);
      if (least_[number] / std::max(dataset.partitions, 1U) > program_.most_bytes)
        throw TooMuchData();
    }
  }

  const Program& program_;
  const std::vector<bool>& needed_;
  std::vector<uint64_t> least_;  // by dataset
  uint64_t largest_ = 0;
};

std::vector<uint32_t> needed_stages(const Program& program, const std::vector<bool>& needed) {
  std::vector<uint32_t> out;
  for (uint32_t stage = 0; stage < program.stages.size(); ++stage) {
    if (!program.stages[stage].shuffles() || needed[program.stages[stage].reader])
      out.push_back(stage);
  }
  return out;
}

uint64_t bytes_of(const TaskOutput& output) {
  uint64_t out = output.file.size();
  for (const Bytes& piece : output.pieces) out += piece.size();
  for (const Block& kept : output.kept) out += kept.data.size();
  return out;
}

}  // namespace

Outline outline_of(const Bytes& result) {
  std::vector<Element> elements;
  mapreduce::append_pairs(result.view(), elements);
  Outline out{result.hash(), mapreduce::content_of(elements), elements.size(), 0};
  if (elements.size() == 1 && elements.front().key.size() < 20)
    out.number = number_of(elements.front().key);
  return out;
}

Counts accumulated(const Tallies& tallies) {
  Counts out;
  for (const auto& [partition, counts] : tallies) {
    for (const auto& [name, by] : counts) out[name] += by;
  }
  return out;
}

Reference run_serially(const Program& program) {
  Reference out;
  out.results.resize(program.actions.size());
  out.elements.resize(program.actions.size());
  std::map<BlockId, Block> blocks;
  std::vector<Bytes> variables;
  for (const Variable& variable : program.variables) variables.push_back(variable.given);
  for (uint32_t i = 0; i < program.blocks.size(); ++i) {
    const BlockId id{BlockKind::input, 0, i, 0};
    blocks[id] = {id, program.blocks[i], {}};
  }
  Tallies tallies;
  uint64_t bytes = 0;
  const std::vector<bool> needed = needed_datasets(program);
  SizeForecast forecast(program, needed);
  for (const uint32_t stage : needed_stages(program, needed)) {
    uint64_t shuffled_bytes = 0;
    std::vector<Bytes> results;
    std::string saved;
    for (uint32_t partition = 0; partition < program.tasks_of(stage); ++partition) {
      const Needs needs = needs_of(program, stage, partition, [&](const PartitionId& id) {
        return blocks.count({BlockKind::kept, id.dataset, id.number, 0}) > 0;
      });
      std::vector<Block> given;
      for (const BlockId& id : needs.blocks)
        given.push_back(id.kind == BlockKind::variable ? Block{id, variables[id.of], {}}
                                                       : blocks.at(id));
      for (const Shuffled& shuffled : needs.shuffled) {
        for (uint32_t i = 0; i < program.tasks_of(shuffled.stage); ++i)
          given.push_back(blocks.at({BlockKind::piece, shuffled.stage, i, shuffled.piece}));
      }
      TaskOutput made = run_task(program, stage, partition, given, {.screens_output = true});
      bytes += bytes_of(made);
      if (bytes / kTasksOfData > program.most_bytes) throw TooMuchData();
      add(made.tallies, tallies);
      add_findings(made.findings, out.findings);
      saved.append(made.file.view());
      for (Block& kept : made.kept) blocks[kept.id] = kept;
      for (uint32_t i = 0; i < made.pieces.size(); ++i) {
        const BlockId id{BlockKind::piece, stage, partition, i};
        if (program.stages[stage].shuffles()) {
          blocks[id] = {id, made.pieces[i], {}};
          shuffled_bytes += made.pieces[i].size();
        } else {
          results.push_back(made.pieces[i]);
        }
      }
    }
    if (shuffled_bytes > 0) forecast.note_shuffle(program.stages[stage].reader, shuffled_bytes);
    const uint32_t action = program.stages[stage].action;
    if (action == kNone) continue;
    const Bytes result = result_of(program, action, results, variables, &out.findings);
    const bool saves = program.actions[action].kind == ActionKind::save;
    out.elements[action] = saves ? Bytes(std::move(saved)) : result;
    out.results[action] = outline_of(out.elements[action]);
    out.last = result;
    const uint32_t variable = program.actions[action].variable;
    if (variable != kNone) variables[variable] = result;
  }
  out.accumulators = accumulated(tallies);
  return out;
}

bool may_be(const Program& program, uint32_t action, const Outline& result,
            const Reference& right) {
  const Outline& expected = right.results[action];
  const Action& asked = program.actions[action];
  const Dataset& dataset = program.dataset_of(program.stages[asked.stage]);
  if (result.hash == expected.hash || asked.kind == ActionKind::sample_keys) return true;
  return !dataset.ordered && result.content == expected.content;
}

}  // namespace ordain::rdd
