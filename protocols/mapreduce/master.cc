#include "protocols/mapreduce/master.h"

#include <algorithm>

namespace ordain::mapreduce {

Master::Master(const Config& config, NodeId) : seats(config.workers) {
  const Plan& plan = *config.plan;
  input.reserve(plan.blocks.size());
  for (uint32_t number = 0; number < plan.blocks.size(); ++number) {
    const InputBlock& block = plan.blocks[number];
    input.push_back({{0, number}, block.text.size(), plan.files[block.file].source, {}});
    for (uint32_t i = 0; i < config.copies(); ++i)
      input.back().holders.push_back(config.holder(number, i));
  }
  begin_round(config);
}

void Master::on_start(Ctx& ctx) {
  if (damage != DiskDamage::none) return ctx.fact(Halted{damage});
  if (!lacks_job(ctx.config())) start_job(ctx);
}

void Master::start_job(Ctx& ctx) {
  for (Seat& seat : seats) seat.heard = ctx.now();
  ctx.put(Area::life, Life{life});
  if (life > 1) ctx.fact(MasterRecovered{round, maps.completed, reduces.completed});
  if (reduces.all_completed()) return end_round(ctx);
  order_everybody(true, ctx);
  ctx.set_timer(Timer::ping, ctx.config().ping);
}

void Master::on_timer(Timer, Ctx& ctx) {
  const Config& config = ctx.config();
  if (finished) return;
  for (NodeId worker(1); worker.value <= seats.size(); ++worker.value) {
    if (seat(worker).lost || ctx.now() - seat(worker).heard <= config.lost_after) continue;
    lose(worker, ctx);
    seat(worker).lost = true;
  }
  if (moved) publish(ctx);
  clone_blocks(ctx);
  if (++pings * config.ping.ns >= config.checkpoint.ns && unsaved) save(ctx);
  offer_everybody(ctx);
  start_backups(Kind::map, ctx);
  start_backups(Kind::reduce, ctx);
  order_everybody(true, ctx);
  ctx.set_timer(Timer::ping, config.ping);
}

void Master::on(const WorkerReport& report, NodeId from, Ctx& ctx) {
  if (damage != DiskDamage::none || lacks_job(ctx.config())) return;
  Seat& seat = this->seat(from);
  if (report.life < seat.life) return;
  if (report.life > seat.life && seat.life > 0) lose(from, ctx);
  seat.life = report.life;
  seat.heard = ctx.now();
  seat.lost = false;
  seat.located = report.located;
  for (const Result& result : report.results) take(result, from, ctx);
  if (offer(from, ctx) || !report.results.empty()) order(from, false, ctx);
}

// All that runs there is given up, and what map tasks have made there is gone (3.3).
void Master::lose(NodeId worker, Ctx& ctx) {
  for (const Running& running : seat(worker).attempts) {
    table(running.order.kind).give_up(running.order.task);
    ctx.fact(AttemptGivenUp{round, running.order.kind, running.order.task, worker});
  }
  seat(worker).attempts.clear();
  uint32_t outputs = 0;
  for (uint32_t map = 0; map < maps.tasks.size() && !finished; ++map) {
    if (maps.tasks[map].worker != worker) continue;
    if (ctx.config().broken(Mutant::map_output_lost)) continue;
    maps.reopen(map);
    for (const NodeId holder : input[map].holders) near[holder.value - 1].push_back(map);
    moved = true;
    ++outputs;
  }
  ctx.fact(WorkerLost{worker, outputs});
}

void Master::order(NodeId worker, bool answer, Ctx& ctx) {
  Seat& seat = this->seat(worker);
  Orders out{next_number(), round, answer, {}, {}};
  out.attempts.reserve(seat.attempts.size());
  for (const Running& running : seat.attempts) {
    out.attempts.push_back(running.order);
    if (running.order.kind == Kind::reduce && seat.located != version) out.located = located;
  }
  if (out.located) seat.located = version;
  ctx.send(worker, std::move(out));
}

void Master::order_everybody(bool answer, Ctx& ctx) {
  for (NodeId worker(1); worker.value <= seats.size(); ++worker.value) order(worker, answer, ctx);
}

// Tells those who reduce where the map tasks' output is.
void Master::publish(Ctx& ctx) {
  moved = false;
  Located now{round, version = next_number(), {}};
  now.holders.reserve(maps.tasks.size());
  for (const Task& map : maps.tasks) now.holders.push_back(map.worker);
  located = Payload::make(std::move(now));
  for (NodeId worker(1); worker.value <= seats.size(); ++worker.value) {
    const std::vector<Running>& attempts = seat(worker).attempts;
    const bool needs_it = std::any_of(attempts.begin(), attempts.end(), [](const Running& running) {
      return running.order.kind == Kind::reduce;
    });
    if (needs_it) order(worker, false, ctx);
  }
}

void Master::on(const AskOutput&, NodeId from, Ctx& ctx) {
  if (damage == DiskDamage::none && lacks_job(ctx.config())) start_job(ctx);
  if (!finished) return;
  OutputFiles out{files, map_counters};
  out.counters += reduce_counters;
  ctx.send(from, std::move(out));
}

}  // namespace ordain::mapreduce
