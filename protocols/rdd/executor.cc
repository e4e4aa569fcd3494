#include "protocols/rdd/executor.h"

#include <algorithm>

namespace ordain::rdd {

Executor Executor::recover(const Config& config, NodeId self, const Durable& disk) {
  Executor out(config, self);
  out.damage = mapreduce::damage_of(disk, config.expects_identity(disk));
  if (out.damage != DiskDamage::none) return out;
  if (const Start* last = disk.find<Start>(Area::start)) out.life = last->life + 1;
  const DurableArea& kept = disk.area(static_cast<uint8_t>(Area::blocks));
  out.written = kept.log.size();
  for (const ordain::Record& record : kept.log) {
    if (record.torn || !record.value.is<WrittenBlock>()) continue;
    const auto& written = record.value.as<WrittenBlock>();
    out.store.put({written.block, written.attempt, 0, true, true});
  }
  return out;
}

void Executor::on_start(Ctx& ctx) {
  if (damage != DiskDamage::none) return ctx.fact(Halted{damage});
  activity.last = ctx.now();
  ctx.put(Area::start, Start{life});
  for (const auto& [id, entry] : store.entries) tell_kept(entry, ctx);  // from its disk
  report(ctx);
}

void Executor::report(Ctx& ctx) {
  ExecutorReport all{life, ++reports, directory.version, {}, store.kept(), unreachable(ctx)};
  for (const auto& [attempt, result] : results) all.results.push_back(result);
  ctx.send(kDriver, std::move(all));
}

void Executor::report_computing(Ctx& ctx) {
  const auto computes = [](const auto& entry) {
    return entry.second.begun && entry.second.missing.empty() && !entry.second.done;
  };
  if (std::none_of(attempts.begin(), attempts.end(), computes) || !activity.due(ctx.now())) return;
  for (const auto& entry : attempts) {
    const TaskOrder& order = entry.second.order;
    if (computes(entry)) ctx.fact_urgent(Computing{order.stage, order.partition});
  }
}

void Executor::on(const TaskOrders& now, NodeId, Ctx& ctx) {
  if (damage != DiskDamage::none) return;
  if (now.number >> 32 > orders >> 32) begin_anew(now.number >> 32, ctx);
  // What comes late may still have news that others did not repeat.
  if (now.directory.is<Directory>() && now.directory.as<Directory>().version > directory.version) {
    directory = now.directory.as<Directory>();
    check_holders(ctx);
    begin_all(ctx);
  }
  if (now.number <= orders) return;
  orders = now.number;
  for (const BlockId& file : now.unwanted) remove(file, ctx);
  std::vector<uint64_t> wanted;
  wanted.reserve(now.attempts.size());
  for (const TaskOrder& order : now.attempts) wanted.push_back(order.attempt);
  std::sort(wanted.begin(), wanted.end());
  const auto unwanted = [&](uint64_t attempt) {
    return !std::binary_search(wanted.begin(), wanted.end(), attempt);
  };
  std::erase_if(results, [&](const auto& entry) { return unwanted(entry.first); });
  std::erase_if(attempts, [&](const auto& entry) {
    if (!unwanted(entry.first)) return false;
    ctx.cancel_timer(Timer::work, entry.first);
    return true;
  });
  fetching.drop_if(unwanted);
  for (const TaskOrder& order : now.attempts) {
    if (results.count(order.attempt) == 0) attempts[order.attempt].order = order;
  }
  begin_all(ctx);
  if (!now.answer) return;
  report(ctx);
  report_computing(ctx);
}

// The driver has started anew, and the program with it: what was made for an earlier life is gone.
void Executor::begin_anew(uint64_t driver, Ctx& ctx) {
  directory = {};
  std::erase_if(store.entries,
                [&](const auto& entry) { return entry.second.attempt >> 32 < driver; });
  if (written == 0 || !store.entries.empty()) return;
  ctx.truncate_from(Area::blocks, 1);
  written = 0;
}

void Executor::begin_all(Ctx& ctx) {
  std::vector<uint64_t> waiting;
  for (const auto& [number, attempt] : attempts) {
    if (!attempt.begun && directory.version >= attempt.order.directory) waiting.push_back(number);
  }
  for (const uint64_t number : waiting) begin(number, ctx);
}

void Executor::on_timer(Timer timer, uint64_t number, Ctx& ctx) {
  if (timer == Timer::repeat) return ask_again(ctx);
  if (timer == Timer::work) return finish(number, ctx);
  const auto reader = readers.find(number);
  const Reader waiting = std::move(reader->second);
  readers.erase(reader);
  serve(waiting, ctx);
}

void Executor::repeat_later(Ctx& ctx) {
  if (repeating || (fetching.empty() && copying.empty())) return;
  repeating = true;
  ctx.set_timer(Timer::repeat, ctx.config().ping);
}

void Executor::ask_again(Ctx& ctx) {
  constexpr uint32_t kPatience = 3;  // times that somebody is asked to keep a copy
  repeating = false;
  std::vector<std::pair<uint64_t, uint32_t>> due;
  fetching.next_round([&](uint64_t attempt, uint32_t asked) { due.emplace_back(attempt, asked); });
  for (const auto& [attempt, asked] : due) fetch(attempt, asked, ctx);
  std::vector<std::pair<BlockId, NodeId>> silent;
  copying.next_round([&](const auto& key, uint32_t asked) {
    asked < kPatience ? copy(key.first, key.second, ctx) : silent.push_back(key);
  });
  for (const auto& [id, other] : silent) {
    const Entry* entry = store.find(id);
    if (entry != nullptr && directory.unavailable.count(other) > 0) spread(entry->block, ctx);
    copied(id, other, ctx);
  }
  repeat_later(ctx);
}

}  // namespace ordain::rdd
