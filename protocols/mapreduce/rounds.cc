// From one round to the next, and from one life of the master to the next.
#include "protocols/mapreduce/master.h"

namespace ordain::mapreduce {

// Requires the round's input.
void Master::begin_round(const Config& config) {
  maps = TaskTable(static_cast<uint32_t>(input.size()));
  reduces = TaskTable(config.plan->partition(round).tasks());
  files.assign(reduces.tasks.size(), {});
  located = {};
  version = 0;
  moved = true;
  clones.clear();
  find_near(config);
}

// The first tasks stand last, where they are taken from.
void Master::find_near(const Config& config) {
  near.assign(config.workers, {});
  for (uint32_t map = static_cast<uint32_t>(input.size()); map-- > 0;) {
    for (const NodeId holder : input[map].holders) near[holder.value - 1].push_back(map);
  }
}

// All outputs have their names: they are the next round's input, or the job's output.
void Master::end_round(Ctx& ctx) {
  const Config& config = ctx.config();
  for (Seat& seat : seats) seat.attempts.clear();
  ctx.fact(RoundEnded{round, config.plan->rounds(), static_cast<uint32_t>(maps.tasks.size()),
                      static_cast<uint32_t>(reduces.tasks.size())});
  finished = round + 1 == config.plan->rounds();
  if (finished) return order_everybody(false, ctx);
  ++round;
  input.clear();
  for (const File& file : files) input.insert(input.end(), file.begin(), file.end());
  map_counters += reduce_counters;
  reduce_counters = {};
  begin_round(config);
  save(ctx);
  ctx.truncate_from(Area::commits, 1);
  commits = 0;
  offer_everybody(ctx);
  ctx.set_timer(Timer::ping, config.ping);
}

void Master::save(Ctx& ctx) {
  Checkpoint out{round, input, maps, {}, map_counters};
  for (const Seat& seat : seats) out.lives.push_back(seat.life);
  ctx.put(Area::checkpoint, std::move(out));
  unsaved = false;
  pings = 0;
}

// Who had finished map tasks still has their output if it has not started anew since: its first
// report will tell.
Master Master::recover(const Config& config, NodeId self, const Durable& disk) {
  Master out(config, self);
  out.damage = damage_of(disk, config.expects_identity(disk));
  if (out.damage != DiskDamage::none) return out;
  if (const Life* last = disk.find<Life>(Area::life)) out.life = last->number + 1;
  if (const auto* kept = disk.find<Checkpoint>(Area::checkpoint)) {
    out.round = kept->round;
    out.input = kept->input;
    out.begin_round(config);
    out.maps = kept->maps;
    out.maps.forget_attempts();
    out.map_counters = kept->counters;
    const bool trusting = config.broken(Mutant::master_stale_checkpoint);
    for (size_t i = 0; i < out.seats.size() && !trusting; ++i) out.seats[i].life = kept->lives[i];
  }
  const DurableArea& log = disk.area(static_cast<uint8_t>(Area::commits));
  out.commits = log.log.size();
  for (const ordain::Record& record : log.log) {
    if (config.broken(Mutant::am_reruns)) continue;
    if (record.torn || !record.value.is<Commit>()) continue;
    const auto& commit = record.value.as<Commit>();
    if (commit.round != out.round) continue;
    out.reduces.complete(commit.task, commit.attempt, kNoNode);
    File& file = out.files[commit.task];
    file.insert(file.end(), commit.file.begin(), commit.file.end());
    out.reduce_counters += commit.counters;
  }
  return out;
}

}  // namespace ordain::mapreduce
