// Reduce tasks (section 3.1, steps 5 and 6): fetch the pairs of one partition from all who have run
// map tasks, sort them by key, run the user's code, and write its output to a file that has no name
// yet.
#include "protocols/mapreduce/facts.h"
#include "protocols/mapreduce/job/records.h"
#include "protocols/mapreduce/job/sequential.h"
#include "protocols/mapreduce/worker.h"

namespace ordain::mapreduce {

void Worker::start_reduce(const Assignment& order, Ctx& ctx) {
  ReduceAttempt& attempt = reduces[order.attempt];
  attempt.order = order;
  if (located.version > 0) want_pieces(order.attempt, attempt, ctx);
}

// Who has what may have changed: a map task is run again when its worker is lost.
void Worker::want_pieces(uint64_t number, ReduceAttempt& attempt, Ctx& ctx) {
  if (attempt.shuffled) return;
  attempt.wanted.clear();
  auto held = attempt.pieces.begin();
  for (uint32_t map = 0; map < located.holders.size(); ++map) {
    if (held != attempt.pieces.end() && held->first == map) {
      ++held;
    } else if (located.holders.at(map).valid()) {
      attempt.wanted[located.holders.at(map)].push_back(map);
    }
  }
  fetching.drop_if([&](const auto& key) {
    return key.first == number && attempt.wanted.count(key.second) == 0;
  });
  std::vector<NodeId> holders;
  for (const auto& [holder, wanted] : attempt.wanted) holders.push_back(holder);
  for (const NodeId holder : holders) {
    if (fetching.add({number, holder})) fetch(number, holder, ctx);
  }
  shuffle_on(attempt, ctx);
  repeat_later(ctx);
}

constexpr uint32_t kMostRequests = 20;  // for the same map output

// The job may have ended, and the last orders may be lost. Any later orders resume these requests.
void Worker::suspend_old_fetches() {
  std::erase_if(fetching.open,
                [](const auto& request) { return request.second.asked >= kMostRequests; });
}

void Worker::resume_fetches(Ctx& ctx) {
  for (const auto& [number, attempt] : reduces) {
    if (attempt.shuffled) continue;
    for (const auto& [holder, wanted] : attempt.wanted) {
      if (!fetching.add({number, holder})) continue;
      fetch(number, holder, ctx);
      repeat_later(ctx);
    }
  }
}

void Worker::fetch(uint64_t number, NodeId from, Ctx& ctx) {
  const ReduceAttempt& attempt = reduces.at(number);
  ctx.send(from, ReadPieces{round, attempt.order.task, attempt.wanted.at(from)});
}

void Worker::on(const ReadPieces& read, NodeId from, Ctx& ctx) {
  if (read.round != round) return;
  Pieces out{round, read.reduce, {}};
  out.pieces.reserve(read.maps.size());
  for (const uint32_t map : read.maps) {
    const auto found = made.find(map);
    if (found != made.end() && read.reduce < found->second.size())
      out.pieces.push_back({map, found->second.at(read.reduce)});
  }
  if (out.pieces.empty()) return;
  uint64_t bytes = 0;
  for (const Piece& piece : out.pieces) bytes += piece.pairs.size();
  if (activity.due(ctx.now())) ctx.fact_urgent(Serving{bytes});
  ctx.send(from, std::move(out));
}

void Worker::on(const Pieces& pieces, NodeId from, Ctx& ctx) {
  if (pieces.round != round) return;
  for (auto& [number, attempt] : reduces) {
    if (attempt.order.task != pieces.reduce || attempt.shuffled) continue;
    const uint64_t taken = take(attempt, pieces, from);
    attempt.bytes += taken;
    if (from != ctx.self()) attempt.far += taken;
    const auto wanted = attempt.wanted.find(from);
    if (wanted != attempt.wanted.end() && wanted->second.empty()) {
      attempt.wanted.erase(wanted);
      fetching.answered({number, from});
    }
    shuffle_on(attempt, ctx);
  }
}

// How many bytes were new.
uint64_t Worker::take(ReduceAttempt& attempt, const Pieces& pieces, NodeId from) {
  uint64_t taken = 0;
  for (const Piece& piece : pieces.pieces) {
    if (attempt.pieces.try_emplace(piece.map, piece.pairs).second) taken += piece.pairs.size();
  }
  const auto wanted = attempt.wanted.find(from);
  if (wanted != attempt.wanted.end())
    std::erase_if(wanted->second, [&](uint32_t map) { return attempt.pieces.count(map) > 0; });
  return taken;
}

void Worker::shuffle_on(ReduceAttempt& attempt, Ctx& ctx) {
  if (attempt.shuffled || located.version == 0) return;
  if (attempt.pieces.size() < located.holders.size()) return;
  attempt.shuffled = true;
  const uint64_t number = attempt.order.attempt;
  fetching.drop_if([&](const auto& key) { return key.first == number; });
  ctx.fact(Shuffled{round, attempt.order.task, attempt.bytes, attempt.far});
  ctx.work(Timer::work, time_of(attempt.bytes, ctx.config().reduce_speed), number);
}

void Worker::finish_reduce(ReduceAttempt& attempt, Ctx& ctx) {
  const Assignment& order = attempt.order;
  std::vector<Pair> pairs;
  for (const auto& [map, piece] : attempt.pieces) append_pairs(piece.view(), pairs);
  sort_by_key(pairs);
  ReduceOutput output = run_reduce(*ctx.config().plan->program.at(round), pairs, order.skips);
  attempt.result = {
      order.attempt,     round,          Kind::reduce, order.task,   std::move(output.counters),
      content_of(pairs), keys_of(pairs), {},           output.failed};
  write_output(attempt, std::move(output.text), ctx);
}

void Worker::write_output(ReduceAttempt& attempt, std::string text, Ctx& ctx) {
  const Assignment& order = attempt.order;
  for (const std::string_view part : blocks_of(text, ctx.config().block)) {
    const BlockId id{order.attempt, static_cast<uint32_t>(attempt.output.size())};
    attempt.output.emplace_back(std::string(part));
    Block block{id, part.size(), {part_name(order.task), 0}, order.copies};
    block.holders.insert(block.holders.begin(), ctx.self());
    for (const NodeId holder : block.holders) {
      writing.add({id, holder});
      write(id, holder, ctx);
    }
    attempt.result.output.push_back(std::move(block));
  }
  repeat_later(ctx);
  output_on(order.attempt, ctx);
}

void Worker::write(const BlockId& id, NodeId holder, Ctx& ctx) {
  ctx.send(holder, WriteBlock{id, reduces.at(id.attempt).output.at(id.number)});
}

void Worker::on(const BlockWritten& answer, NodeId from, Ctx& ctx) {
  if (writing.answered({answer.id, from})) output_on(answer.id.attempt, ctx);
}

// Somebody who was to keep a copy is silent, and may have it or not: the others have to do.
void Worker::wait_no_longer(const BlockId& id, NodeId holder, Ctx& ctx) {
  writing.answered({id, holder});
  output_on(id.attempt, ctx);
}

// The output has its name once the master hears of it; until then nobody reads it.
void Worker::output_on(uint64_t number, Ctx& ctx) {
  const auto attempt = reduces.find(number);
  if (attempt == reduces.end()) return;
  for (const auto& [key, waiting] : writing.open) {
    if (key.first.attempt == number) return;
  }
  results.emplace(number, std::move(attempt->second.result));
  reduces.erase(attempt);
  report(ctx);
}

}  // namespace ordain::mapreduce
