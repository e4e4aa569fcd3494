#include "protocols/mapreduce/user_program.h"

#include "protocols/mapreduce/facts.h"
#include "protocols/mapreduce/submit.h"

namespace ordain::mapreduce {

void UserProgram::on_start(Ctx& ctx) {
  if (!ctx.config().awaits_submission) ctx.set_timer(Timer::repeat, ctx.config().ping);
}

// The first request for the output submits the job.
void UserProgram::on_action(const ActionCall&, Ctx& ctx) {
  submitted.is_sent = true;
  on_timer(Timer::repeat, ctx);
}

// The liveness check waits for the job, even if the story has ended before its entry.
void UserProgram::on_liveness_phase(Ctx& ctx) {
  if (ctx.config().awaits_submission && !submitted.is_sent) on_action({}, ctx);
}

void UserProgram::on_timer(Timer, Ctx& ctx) {
  if (!done) ctx.send(kMaster, AskOutput{});
  reading.next_round([&](const BlockId& id, uint32_t asked) {
    for (const File& file : files) {
      for (const Block& block : file) {
        if (block.id == id) return read(block, asked, ctx);
      }
    }
  });
  if (!done || !reading.empty()) ctx.set_timer(Timer::repeat, ctx.config().ping);
}

void UserProgram::on(const OutputFiles& output, NodeId, Ctx& ctx) {
  if (done) return;
  done = true;
  files = output.files;
  const Counters& all = output.counters;
  ctx.fact(CountersRead{all.records, all.skipped, all.keys, all.lines, hash_of(all.named)});
  Lines named;
  for (const auto& [name, count] : all.named) named.line(name, count);
  if (!all.named.empty()) ctx.output("counters", Bytes(named.take()));
  for (const File& file : files) {
    for (const Block& block : file) {
      if (reading.add(block.id)) read(block, 0, ctx);
    }
  }
  if (reading.empty()) show(ctx);
}

void UserProgram::read(const Block& block, uint32_t asked, Ctx& ctx) {
  if (!block.holders.empty())
    ctx.send(block.holders[asked % block.holders.size()], ReadBlock{block.id});
}

void UserProgram::on(const BlockText& text, NodeId, Ctx& ctx) {
  if (!reading.answered(text.id)) return;
  texts[text.id] = text.text;
  if (reading.empty()) show(ctx);
}

void UserProgram::show(Ctx& ctx) const {
  std::string all;
  for (uint32_t task = 0; task < files.size(); ++task) {
    std::string text;
    for (const Block& block : files[task]) text.append(texts.at(block.id).view());
    const Bytes output(std::move(text));
    ctx.fact(OutputRead{task, static_cast<uint32_t>(files.size()), output.size(), output.hash()});
    const Bytes lines = output_text(output, ctx.config().plan->tables);
    ctx.output(part_name(task), lines);
    if (ctx.config().awaits_submission) all.append(lines.view());
  }
  if (ctx.config().awaits_submission) finish_action(ctx, counts_of(all));
}

}  // namespace ordain::mapreduce
