// What an executor has, and gives to others: blocks of the input, pieces of shuffles, partitions of
// persistent datasets.
#include <algorithm>

#include "protocols/rdd/executor.h"

namespace ordain::rdd {

// Null: it is not here. `input` is where a block of the input is put together.
const Block* Executor::find(const BlockId& id, Block& input, const Ctx& ctx) const {
  if (id.kind != BlockKind::input) {
    const Entry* entry = store.find(id);
    return entry == nullptr ? nullptr : &entry->block;
  }
  if (holder_of(id, 0, ctx) != ctx.self()) return nullptr;
  input = {id, ctx.config().plan->blocks.at(id.partition), {}};
  return &input;
}

void Executor::on(const FetchBlocks& fetch, NodeId from, Ctx& ctx) {
  if (damage != DiskDamage::none) return;
  uint64_t bytes = 0, on_disk = 0;
  for (const BlockId& id : fetch.blocks) {
    Block input;
    const Block* block = find(id, input, ctx);
    if (block == nullptr) continue;
    const Entry* entry = store.find(id);
    bytes += block->data.size();
    if (entry == nullptr || entry->on_disk) on_disk += block->data.size();
  }
  if (bytes > 0 && activity.due(ctx.now())) ctx.fact_urgent(Serving{bytes});
  const bool waits = std::any_of(readers.begin(), readers.end(), [&](const auto& entry) {
    return entry.second.attempt == fetch.attempt && entry.second.node == from;
  });
  if (waits) {
    if (fetch.overdue) ctx.send(from, FetchedBlocks{fetch.attempt, {}, {}});
    return;
  }
  const Reader reader{fetch.attempt, from, fetch.blocks};
  if (on_disk == 0) return serve(reader, ctx);
  readers.emplace(++reads, reader);
  ctx.read(Timer::read, on_disk, reads);
}

void Executor::serve(const Reader& reader, Ctx& ctx) {
  FetchedBlocks out{reader.attempt, {}, {}};
  out.blocks.reserve(reader.blocks.size());
  for (const BlockId& id : reader.blocks) {
    Block input;
    const Block* block = find(id, input, ctx);
    store.use(id);
    if (block != nullptr) {
      out.blocks.push_back(*block);
    } else {
      out.missing.push_back(id);
    }
  }
  ctx.send(reader.node, std::move(out));
}

void Executor::keep(const Block& block, uint64_t attempt, Ctx& ctx) {
  if (block.id.kind == BlockKind::file) {
    const Entry file{block, attempt, 0, true, true};
    ctx.append(Area::blocks, ++written, WrittenBlock{block, attempt});
    tell_kept(file, ctx);
    return store.put(file);
  }
  if (block.id.kind == BlockKind::piece) {
    const Entry* old = store.find(block.id);
    Block all = block;
    if (old != nullptr && ctx.config().broken(Mutant::append_shuffle))
      all.data =
          mapreduce::piece_bytes(std::string(old->block.data.view()).append(block.data.view()));
    return store.put({std::move(all), attempt, 0, false, false});
  }
  // A rollback may have invalidated the partitions of earlier attempts, so they replace no others.
  const Entry* known = store.find(block.id);
  if (known != nullptr && known->attempt > attempt) return;
  const Dataset& dataset = ctx.config().plan->datasets[block.id.of];
  const bool disk_only = dataset.level == Level::disk || dataset.level == Level::none;
  Entry entry{block, attempt, 0, disk_only, dataset.checkpoint};
  if (ctx.config().broken(Mutant::acc_under)) entry.block.tallies.clear();
  if (!entry.on_disk && !make_room_for(block, ctx)) {
    if (dataset.level != Level::memory_and_disk && !dataset.checkpoint) return;
    entry.on_disk = true;
  }
  if (entry.durable) ctx.append(Area::blocks, ++written, WrittenBlock{block, attempt});
  tell_kept(entry, ctx);
  store.put(std::move(entry));
}

void Executor::tell_kept(const Entry& entry, Ctx& ctx) const {
  const auto& [kind, of, partition, name] = entry.block.id;
  if (kind == BlockKind::file) return ctx.fact(FileWritten{of, partition, name});
  ctx.fact(PartitionKept{of, partition, entry.block.data.size(), entry.durable, entry.attempt});
}

// Whether there is room in memory now: others may have to leave it.
bool Executor::make_room_for(const Block& block, Ctx& ctx) {
  const auto evict = [&](const BlockId& id) {
    const Dataset& dataset = ctx.config().plan->datasets[id.of];
    const bool to_disk = dataset.level == Level::memory_and_disk || dataset.checkpoint;
    ctx.fact(PartitionEvicted{id.of, id.partition, to_disk});
    return to_disk;
  };
  while (!store.has_room_for(block.data.size())) {
    Entry* old = store.oldest(block.id.of);
    if (old == nullptr) {
      evict(block.id);
      return false;
    }
    const BlockId id = old->block.id;
    if (evict(id)) {
      old->on_disk = true;
    } else {
      store.entries.erase(id);
    }
  }
  return true;
}

// To others, where the program wants it on several machines.
void Executor::spread(const Block& block, Ctx& ctx) {
  const Entry* entry = store.find(block.id);
  if (entry == nullptr || block.id.kind == BlockKind::piece) return;
  const Config& config = ctx.config();
  if (!entry->durable && config.plan->datasets[block.id.of].level != Level::replicated) return;
  for (uint32_t i = 0, copies = 1; i + 1 < config.executors && copies < config.copies(); ++i) {
    const NodeId other((ctx.self().value + i) % config.executors + 1);
    if (directory.unavailable.count(other) > 0) continue;
    ++copies;
    if (copying.add({block.id, other})) copy(block.id, other, ctx);
  }
  repeat_later(ctx);
}

void Executor::on(const StoreBlock& copy, NodeId from, Ctx& ctx) {
  if (damage != DiskDamage::none) return;
  if (copy.attempt >> 32 < orders >> 32) return;  // for a program that is over
  const Entry* entry = store.find(copy.block.id);
  if (entry == nullptr || entry->attempt != copy.attempt) keep(copy.block, copy.attempt, ctx);
  ctx.send(from, BlockStored{copy.block.id});
}

void Executor::on(const BlockStored& stored, NodeId from, Ctx& ctx) {
  copied(stored.block, from, ctx);
}

// ... or they are silent, and the others have to do.
void Executor::copied(const BlockId& id, NodeId to, Ctx& ctx) {
  if (copying.answered({id, to})) tell_done(ctx);
}

void Executor::copy(const BlockId& id, NodeId to, Ctx& ctx) {
  const Entry* entry = store.find(id);
  if (entry != nullptr) ctx.send(to, StoreBlock{entry->block, entry->attempt});
}

void Executor::remove(const BlockId& file, Ctx& ctx) {
  if (store.entries.erase(file) == 0) return;
  copying.drop_if([&](const auto& key) { return key.first == file; });
  ctx.fact(FileDeleted{file.of, file.partition, file.piece});
}

}  // namespace ordain::rdd
