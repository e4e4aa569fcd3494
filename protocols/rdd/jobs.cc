// What an action comes to. Most results are the driver's; what is saved lies in files on the disks
// of those who have made it, each with copies, and the first attempt that the driver hears of gives
// a partition its file. When all are there, the user reads them: that is what a run leaves behind.
#include <algorithm>

#include "protocols/rdd/driver.h"
#include "protocols/rdd/result_lines.h"
#include "sim/core/job_result.h"
#include "sim/core/node_undecided.h"

namespace ordain::rdd {

void Driver::end_job(uint32_t action, Ctx& ctx) {
  const Program& program = *ctx.config().plan;
  const Action& asked = program.actions[action];
  Bytes result;
  try {
    result = result_of(program, action, answers[action], variables);
  } catch (const TooMuchData&) {
    return ctx.fact(DataLimitExceeded{asked.stage});
  }
  if (!ctx.config().omission.empty())
    throw NodeUndecided("the result omits input: " + ctx.config().omission);
  answers.erase(action);
  backlog.stages.erase(action);
  std::erase(jobs, action);
  done.insert(action);
  if (asked.variable != kNone) variables[asked.variable] = result;
  const Outline outline = outline_of(result);
  ctx.fact(JobEnded{action, asked.kind, outline.hash, outline.content, outline.elements,
                    outline.number});
  if (asked.kind < ActionKind::save) {  // collect, count, reduce, take
    const JobResultName name{action, std::string(enum_name(asked.kind))};
    ctx.output(name.path(), lines_of(result, program));
  }
  if (asked.kind == ActionKind::checkpoint) cut_lineage(program.stages[asked.stage].dataset, ctx);
  if (asked.kind == ActionKind::save) {
    for (const BlockId& file : files[action]) {
      if (reading.add(file)) read(file, 0, ctx);
    }
    show_if_read(action, ctx);
  } else {
    finish_submission(action, result, ctx);
  }
}

// Everything that leads to the dataset and to nothing else can be forgotten: its partitions are
// written down (section 5.4).
void Driver::cut_lineage(uint32_t dataset, Ctx& ctx) {
  cut.insert(dataset);
  replan();
  ctx.fact(LineageCut{dataset, valid_from[dataset]});
}

void Driver::end_program_if_done(Ctx& ctx) {
  if (ended || done.size() < ctx.config().plan->actions.size() || !reading.empty()) return;
  ended = true;
  for (uint32_t stage = 0; stage < stages.size(); ++stage) {
    for (uint32_t partition = 0; partition < stages[stage].tasks.size(); ++partition)
      give_up(stage, partition, ctx);
  }
  ready.clear();
  ctx.fact(ProgramEnded{hash_of(accumulated(tallies))});
}

// Of all attempts at a partition one has written its file. Whoever has another one hears that from
// the driver, as chunkservers do from their master (Ghemawat, Gobioff and Leung, 2003, 4.4).
bool Driver::is_unwanted(const KeptBlock& block) const {
  if (block.id.kind != BlockKind::file) return false;
  const mapreduce::Task& task = stages.at(block.id.of).tasks.at(block.id.partition);
  return task.status == mapreduce::Status::completed && task.done_by != block.attempt;
}

// From one of those who have it, another one each time.
void Driver::read(const BlockId& file, uint32_t asked, Ctx& ctx) {
  std::vector<NodeId> holders;
  for_each_seat([&](NodeId executor, const Seat& seat) {
    const auto is_it = [&](const KeptBlock& kept) { return kept.id == file; };
    if (!seat.lost && std::any_of(seat.kept.begin(), seat.kept.end(), is_it))
      holders.push_back(executor);
  });
  if (!holders.empty()) ctx.send(holders[asked % holders.size()], FetchBlocks{file.piece, {file}});
}

void Driver::on(const FetchedBlocks& fetched, NodeId, Ctx& ctx) {
  for (const Block& block : fetched.blocks) {
    if (!reading.answered(block.id)) continue;
    texts[block.id] = block.data;
    show_if_read(ctx.config().plan->stages[block.id.of].action, ctx);
    end_program_if_done(ctx);
  }
}

void Driver::show_if_read(uint32_t action, Ctx& ctx) {
  const std::vector<BlockId>& saved = files[action];
  for (const BlockId& file : saved) {
    if (texts.count(file) == 0) return;
  }
  std::string all;
  for (uint32_t i = 0; i < saved.size(); ++i) {
    const Bytes& text = texts.at(saved[i]);
    all.append(text.view());
    ctx.output(ctx.config().plan->actions[action].name + "/" + mapreduce::part_name(i),
               lines_of(text, *ctx.config().plan));
  }
  const Bytes elements = mapreduce::piece_bytes(std::move(all));
  const Outline outline = outline_of(elements);
  ctx.fact(OutputRead{action, outline.hash, outline.content, outline.elements});
  for (const BlockId& file : saved) texts.erase(file);
  finish_submission(action, elements, ctx);
}

}  // namespace ordain::rdd
