// Tasks: fetch what is needed, run the real code, and be busy for as long as it takes.
#include <algorithm>
#include <utility>

#include "protocols/rdd/executor.h"

namespace ordain::rdd {
namespace {

constexpr uint32_t kPatience = 6;  // times that somebody is asked for what only they have
constexpr uint32_t kOverdue = 3;   // earlier requests that make the next one overdue

// Names are never used twice, so that whoever is given up cannot take away what another has written
// (SPARK-24552).
BlockId file_of(const TaskOrder& order, const Config& config) {
  const bool reused = config.broken(Mutant::attempt_no_reuse);
  return {BlockKind::file, order.stage, order.partition, reused ? order.number + 1 : order.attempt};
}

}  // namespace

void Executor::begin(uint64_t number, Ctx& ctx) {
  Attempt& attempt = attempts.at(number);
  attempt.begun = true;
  activity.last = ctx.now();
  const Program& program = *ctx.config().plan;
  const TaskOrder& order = attempt.order;
  Needs needs = needs_of(program, order.stage, order.partition,
                         [&](const PartitionId& id) { return directory.has(id); });
  attempt.missing = std::move(needs.blocks);
  for (const Shuffled& shuffled : needs.shuffled) {
    for (uint32_t i = 0; i < program.tasks_of(shuffled.stage); ++i)
      attempt.missing.insert({BlockKind::piece, shuffled.stage, i, shuffled.piece});
  }
  if (attempt.missing.empty()) return run_if_complete(number, ctx);
  fetching.add(number);
  fetch(number, 0, ctx);
  repeat_later(ctx);
}

// Itself, if it can be; else another one each time, where several have it. None: nobody has it now.
NodeId Executor::holder_of(const BlockId& id, uint32_t asked, const Ctx& ctx) const {
  const Config& config = ctx.config();
  const auto one_of = [&](const std::vector<NodeId>& holders) {
    const bool own = std::find(holders.begin(), holders.end(), ctx.self()) != holders.end();
    return own ? ctx.self() : holders[asked % holders.size()];
  };
  switch (id.kind) {
    case BlockKind::variable:
      return store.find(id) != nullptr ? ctx.self() : kDriver;
    case BlockKind::kept: {
      const auto kept = directory.kept.find({id.of, id.partition});
      return kept == directory.kept.end() ? kNoNode : one_of(kept->second);
    }
    case BlockKind::piece: {
      const auto shuffled = directory.shuffled.find(id.of);
      return shuffled == directory.shuffled.end() ? kNoNode : shuffled->second.at(id.partition);
    }
    case BlockKind::input:
    case BlockKind::file:  // the user's to read
      break;
  }
  std::vector<NodeId> holders;
  for (uint32_t i = 0; i < config.copies(); ++i) holders.push_back(config.holder(id.partition, i));
  return one_of(holders);
}

void Executor::fetch(uint64_t number, uint32_t asked, Ctx& ctx) {
  std::map<NodeId, FetchBlocks> requests;
  for (const BlockId& id : attempts.at(number).missing) {
    const NodeId holder = holder_of(id, asked, ctx);
    const bool only_there = id.kind == BlockKind::kept || id.kind == BlockKind::piece;
    if (!holder.valid() || (only_there && asked >= kPatience))
      return fail(number, {id, holder}, ctx);
    requests[holder].blocks.push_back(id);
  }
  for (auto& [holder, request] : requests) {
    request.attempt = number;
    request.overdue = asked >= kOverdue;
    ctx.send(holder, std::move(request));
  }
}

// The holders of blocks for which the last request is out, after 31 pings without an answer.
std::set<NodeId> Executor::unreachable(const Ctx& ctx) const {
  std::set<NodeId> out;
  for (const auto& [number, waiting] : fetching.open) {
    if (waiting.asked < kPatience) continue;
    for (const BlockId& id : attempts.at(number).missing) {
      for (uint32_t asked = 0; asked + 1 < kPatience; ++asked)
        out.insert(holder_of(id, asked, ctx));
    }
  }
  out.erase(kNoNode);
  return out;
}

// Who waits for something that is lost meanwhile makes room: it has to be made again first.
void Executor::check_holders(Ctx& ctx) {
  std::vector<std::pair<uint64_t, BlockId>> in_vain;
  for (const auto& [number, attempt] : attempts) {
    for (const BlockId& id : attempt.missing) {
      if (holder_of(id, 0, ctx).valid()) continue;
      in_vain.emplace_back(number, id);
      break;
    }
  }
  for (const auto& [number, id] : in_vain) fail(number, {id, kNoNode}, ctx);
}

void Executor::fail(uint64_t number, const Missing& missing, Ctx& ctx) {
  TaskResult& failed = results[number];
  failed.order = attempts.at(number).order;
  failed.failed = missing;
  fetching.answered(number);
  attempts.erase(number);
  report(ctx);
}

void Executor::on(const FetchedBlocks& fetched, NodeId from, Ctx& ctx) {
  const auto found = attempts.find(fetched.attempt);
  if (found == attempts.end()) return;
  Attempt& attempt = found->second;
  const auto request = fetching.open.find(fetched.attempt);
  if (request != fetching.open.end() && fetched.blocks.empty() && fetched.missing.empty())
    request->second.asked = kOverdue;  // the holder is still reading its disk
  for (const Block& block : fetched.blocks) {
    if (attempt.missing.erase(block.id) == 0) continue;
    attempt.bytes += block.data.size();
    if (from != ctx.self()) attempt.far += block.data.size();
    if (block.id.kind == BlockKind::variable) store.put({block, 0, 0, false, false});
    attempt.given.push_back(block);
  }
  for (const BlockId& id : fetched.missing) {
    if (attempt.missing.count(id) > 0 && holder_of(id, 0, ctx) == from)
      return fail(fetched.attempt, {id, from}, ctx);
  }
  if (fetching.open.count(fetched.attempt) > 0) run_if_complete(fetched.attempt, ctx);
}

// The code runs first, because what it has to do depends on what goes through it; others see what
// it made when its time is over.
void Executor::run_if_complete(uint64_t number, Ctx& ctx) {
  Attempt& attempt = attempts.at(number);
  if (!attempt.missing.empty()) return;
  fetching.answered(number);
  const Config& config = ctx.config();
  const TaskOrder& order = attempt.order;
  ctx.fact(InputRead{order.stage, order.partition, attempt.bytes, attempt.far});
  const uint64_t salt = config.broken(Mutant::cache_diverges) ? number : 0;
  TaskOutput out;
  try {
    out = run_task(*config.plan, order.stage, order.partition, attempt.given, {salt});
  } catch (const TooMuchData&) {
    return ctx.fact(DataLimitExceeded{order.stage});
  }
  attempt.given.clear();
  TaskResult& result = attempt.result;
  result = {order, {}, {}, out.content, std::move(out.tallies), {}};
  attempt.made = std::move(out.kept);
  const Stage& stage = config.plan->stages[order.stage];
  if (!stage.shuffles()) {
    result.answer = out.pieces.front();
    if (config.plan->actions[stage.action].kind == ActionKind::save) {
      result.file = file_of(order, config);
      attempt.made.push_back({result.file, out.file, {}});
    }
  } else {
    for (uint32_t i = 0; i < out.pieces.size(); ++i)
      attempt.made.push_back(
          {{BlockKind::piece, order.stage, order.partition, i}, out.pieces[i], {}});
  }
  ctx.work(Timer::work, time_of(out.parsed, config.parse_speed) + time_of(out.worked, config.speed),
           number);
}

void Executor::finish(uint64_t number, Ctx& ctx) {
  const auto done = attempts.find(number);
  if (done == attempts.end()) return;
  done->second.done = true;
  for (const Block& block : std::exchange(done->second.made, {})) {
    keep(block, number, ctx);
    spread(block, ctx);
  }
  tell_done(ctx);
}

// Whoever hears of a task may rely on what it has written down, also when this machine is gone.
void Executor::tell_done(Ctx& ctx) {
  std::set<uint64_t> waiting;  // for somebody to have a copy
  for (const auto& [key, asked] : copying.open) {
    const Entry* entry = store.find(key.first);
    if (entry != nullptr && entry->durable) waiting.insert(entry->attempt);
  }
  const auto told = std::erase_if(attempts, [&](auto& entry) {
    if (!entry.second.done || waiting.count(entry.first) > 0) return false;
    results.emplace(entry.first, std::move(entry.second.result));
    return true;
  });
  if (told > 0) report(ctx);
}

}  // namespace ordain::rdd
