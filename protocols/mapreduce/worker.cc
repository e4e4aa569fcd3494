#include "protocols/mapreduce/worker.h"

#include <algorithm>

#include "protocols/mapreduce/facts.h"

namespace ordain::mapreduce {

Worker Worker::recover(const Config& config, NodeId self, const Durable& disk) {
  Worker out(config, self);
  out.damage = damage_of(disk, config.expects_identity(disk));
  if (out.damage != DiskDamage::none) return out;
  if (const Life* last = disk.find<Life>(Area::life)) out.life = last->number + 1;
  const DurableArea& kept = disk.area(static_cast<uint8_t>(Area::blocks));
  for (const ordain::Record& record : kept.log) {
    if (record.torn || !record.value.is<KeptBlock>()) continue;
    const auto& block = record.value.as<KeptBlock>();
    out.blocks.emplace(block.id, block.text);
  }
  out.written = kept.log.size();
  return out;
}

void Worker::on_start(Ctx& ctx) {
  if (damage != DiskDamage::none) return ctx.fact(Halted{damage});
  activity.last = ctx.now();
  ctx.put(Area::life, Life{life});
  report(ctx);
}

void Worker::report(Ctx& ctx) {
  WorkerReport all{life, located.version, {}};
  for (const auto& [attempt, result] : results) all.results.push_back(result);
  ctx.send(kMaster, std::move(all));
}

void Worker::report_computing(Ctx& ctx) {
  std::vector<const Assignment*> busy;
  for (const auto& [attempt, task] : maps) {
    if (!task.text.empty()) busy.push_back(&task.order);
  }
  for (const auto& [attempt, task] : reduces) {
    if (task.shuffled && task.result.attempt == 0) busy.push_back(&task.order);
  }
  if (busy.empty() || !activity.due(ctx.now())) return;
  for (const Assignment* order : busy) ctx.fact_urgent(Computing{round, order->kind, order->task});
}

void Worker::on(const Orders& now, NodeId, Ctx& ctx) {
  if (damage != DiskDamage::none) return;
  if (now.number <= orders) return;  // late, or here twice
  // A master that has started anew may have forgotten map tasks that it had told of: it has them
  // run again, and counts them, before anybody reduces.
  if (now.number >> 32 != orders >> 32) located = {};
  orders = now.number;
  if (now.round != round) {
    made.clear();
    located = {};
    reading.drop_if([&](const BlockId& id) { return clones.count(id) > 0; });
    clones.clear();
    round = now.round;
  }
  for (const uint64_t attempt : unwanted_attempts(now)) give_up(attempt, ctx);
  for (const Assignment& order : now.attempts) {
    const auto map = maps.find(order.attempt);
    if (map != maps.end()) map->second.order.block.holders = order.block.holders;
    if (map != maps.end() || reduces.contains(order.attempt) || results.contains(order.attempt))
      continue;
    activity.last = ctx.now();
    order.kind == Kind::map ? start_map(order, ctx) : start_reduce(order, ctx);
  }
  if (now.located.is<Located>() && now.located.as<Located>().version > located.version) {
    located = now.located.as<Located>();
    for (auto& [attempt, task] : reduces) want_pieces(attempt, task, ctx);
  }
  resume_fetches(ctx);
  if (!now.answer) return;
  report(ctx);
  report_computing(ctx);
}

// Those that the worker runs or has finished, and that the orders no longer name; lowest first.
std::vector<uint64_t> Worker::unwanted_attempts(const Orders& now) const {
  std::vector<uint64_t> wanted, out;
  wanted.reserve(now.attempts.size());
  for (const Assignment& order : now.attempts) wanted.push_back(order.attempt);
  std::sort(wanted.begin(), wanted.end());
  const auto add_unwanted = [&](const auto& by_attempt) {
    for (const auto& [attempt, task] : by_attempt) {
      if (!std::binary_search(wanted.begin(), wanted.end(), attempt)) out.push_back(attempt);
    }
  };
  add_unwanted(maps);
  add_unwanted(reduces);
  add_unwanted(results);
  std::sort(out.begin(), out.end());
  return out;
}

void Worker::give_up(uint64_t attempt, Ctx& ctx) {
  ctx.cancel_timer(Timer::work, attempt);
  const auto map = maps.find(attempt);
  if (map != maps.end() && clones.count(map->second.order.block.id) == 0)
    reading.answered(map->second.order.block.id);
  fetching.drop_if([&](const auto& key) { return key.first == attempt; });
  writing.drop_if([&](const auto& key) { return key.first.attempt == attempt; });
  maps.erase(attempt);
  reduces.erase(attempt);
  results.erase(attempt);
}

void Worker::on_timer(Timer timer, uint64_t number, Ctx& ctx) {
  if (timer == Timer::repeat) return ask_again(ctx);
  if (timer == Timer::read) return serve(number, ctx);
  const auto map = maps.find(number);
  const auto reduce = reduces.find(number);
  if (map != maps.end()) finish_map(map->second, ctx);
  if (reduce != reduces.end()) finish_reduce(reduce->second, ctx);
}

void Worker::repeat_later(Ctx& ctx) {
  if (repeating || (reading.empty() && fetching.empty() && writing.empty())) return;
  repeating = true;
  ctx.set_timer(Timer::repeat, ctx.config().ping);
}

void Worker::ask_again(Ctx& ctx) {
  constexpr uint32_t kPatience = 3;  // times that somebody is asked to keep a copy
  repeating = false;
  reading.next_round([&](const BlockId& id, uint32_t asked) { read(id, asked, ctx); });
  if (!ctx.config().rules().has(quirk::fetches_outlive_jobs)) suspend_old_fetches();
  fetching.next_round([&](const auto& key, uint32_t) { fetch(key.first, key.second, ctx); });
  std::vector<std::pair<BlockId, NodeId>> silent;
  writing.next_round([&](const auto& key, uint32_t asked) {
    if (asked >= kPatience && key.second != ctx.self()) return silent.push_back(key);
    write(key.first, key.second, ctx);
  });
  for (const auto& [id, holder] : silent) wait_no_longer(id, holder, ctx);
  repeat_later(ctx);
}

// --- blocks of files

Bytes Worker::text_of(const BlockId& id, const Ctx& ctx) const {
  const auto kept = blocks.find(id);
  if (kept != blocks.end()) return kept->second;
  const Config& config = ctx.config();
  if (id.attempt > 0 || id.number >= config.plan->blocks.size()) return {};
  for (uint32_t i = 0; i < config.copies(); ++i) {
    if (config.holder(id.number, i) == ctx.self()) return config.plan->blocks.at(id.number).text;
  }
  return {};
}

void Worker::on(const ReadBlock& read, NodeId from, Ctx& ctx) {
  if (damage != DiskDamage::none) return;
  const Reader reader{read.id, from};
  const bool waits = std::any_of(readers.begin(), readers.end(),
                                 [&](const auto& entry) { return entry.second == reader; });
  const Bytes text = text_of(read.id, ctx);
  if (text.empty()) return;
  if (activity.due(ctx.now())) ctx.fact_urgent(Serving{text.size()});
  if (waits) return;
  readers.emplace(++reads, reader);
  ctx.read(Timer::read, text.size(), reads);
}

void Worker::serve(uint64_t read, Ctx& ctx) {
  const Reader reader = readers.at(read);
  readers.erase(read);
  ctx.send(reader.node, BlockText{reader.block, text_of(reader.block, ctx)});
}

// Whether it is new.
bool Worker::keep(const BlockId& id, const Bytes& text, Ctx& ctx) {
  if (!blocks.emplace(id, text).second) return false;
  ctx.append(Area::blocks, ++written, KeptBlock{id, text});
  return true;
}

void Worker::on(const WriteBlock& write, NodeId from, Ctx& ctx) {
  if (damage != DiskDamage::none) return;
  if (keep(write.id, write.text, ctx)) ctx.fact(BlockKept{write.id.attempt, write.id.number});
  ctx.send(from, BlockWritten{write.id});  // when the disk has it
}

void Worker::on(const CloneBlock& clone, NodeId from, Ctx& ctx) {
  if (damage != DiskDamage::none) return;
  if (!text_of(clone.id, ctx).empty()) return ctx.send(from, BlockCloned{clone.id});
  clones[clone.id] = clone.holders;
  if (reading.add(clone.id)) read(clone.id, 0, ctx);
  repeat_later(ctx);
}

}  // namespace ordain::mapreduce
