// New copies of blocks whose holders are lost: Ghemawat, Gobioff and Leung, "The Google File
// System", 2003, section 4.3, which calls it re-replication, and a single copy of it cloning.
//
// Copies travel on the links that reports and the shuffle travel on. So the master caps how many
// copies are in flight, in total and on each machine: where all is made up for at once, workers are
// too busy sending to say that they are there, count as lost, and there is more to make up for
// (Amazon, "Summary of the Amazon EC2 and Amazon RDS Service Disruption", 2011: the "re-mirroring
// storm").
#include <algorithm>

#include "protocols/mapreduce/master.h"

namespace ordain::mapreduce {

uint32_t Master::copies_left(uint32_t block) {
  const std::vector<NodeId>& holders = input[block].holders;
  return static_cast<uint32_t>(std::count_if(holders.begin(), holders.end(),
                                             [&](NodeId holder) { return !seat(holder).lost; }));
}

// Who would keep one more copy: the next behind its holders that has not got it, and is not busy
// with another.
NodeId Master::choose_keeper(uint32_t block, const Ctx& ctx) {
  const std::vector<NodeId>& holders = input[block].holders;
  const bool storm = ctx.config().broken(Mutant::clone_storm);
  for (uint32_t i = 0; i < seats.size(); ++i) {
    const NodeId worker(static_cast<uint32_t>((holders.back().value + i) % seats.size()) + 1);
    const bool has_it = std::find(holders.begin(), holders.end(), worker) != holders.end();
    if (has_it || seat(worker).lost || seat(worker).life == 0) continue;
    const bool busy = std::any_of(clones.begin(), clones.end(),
                                  [&](const auto& clone) { return clone.second == worker; });
    if (!busy || storm) return worker;
  }
  return kNoNode;
}

// Begins what there is room for, and asks again for what is under way.
void Master::clone_blocks(Ctx& ctx) {
  const Config& config = ctx.config();
  if (config.clones == 0) return;
  std::erase_if(clones, [&](const auto& clone) {  // holders that come back bring their copies
    return seat(clone.second).lost || copies_left(clone.first) >= config.copies();
  });
  const bool all_there =
      std::none_of(seats.begin(), seats.end(), [](const Seat& seat) { return seat.lost; });
  const size_t most = config.broken(Mutant::clone_storm) ? input.size() : config.clones;
  for (uint32_t block = 0; block < input.size() && !all_there && clones.size() < most; ++block) {
    const uint32_t left = copies_left(block);
    if (left == 0 || left >= config.copies() || clones.count(block) > 0) continue;
    const NodeId keeper = choose_keeper(block, ctx);
    if (keeper.valid()) clones.emplace(block, keeper);
  }
  for (const auto& [block, keeper] : clones) {
    CloneBlock order{input[block].id, {}};
    for (const NodeId holder : input[block].holders) {
      if (!seat(holder).lost) order.holders.push_back(holder);
    }
    ctx.send(keeper, std::move(order));
  }
}

void Master::on(const BlockCloned& cloned, NodeId from, Ctx& ctx) {
  const auto clone = std::find_if(clones.begin(), clones.end(), [&](const auto& candidate) {
    return candidate.second == from && input[candidate.first].id == cloned.id;
  });
  if (clone == clones.end()) return;
  const uint32_t block = clone->first;
  clones.erase(clone);
  input[block].holders.push_back(from);
  near[from.value - 1].push_back(block);
  for (Seat& seat : seats) {  // a running task may outlive all holders that it was given
    for (Running& running : seat.attempts) {
      if (running.order.kind == Kind::map && running.order.task == block)
        running.order.block = input[block];
    }
  }
  unsaved = true;
  ctx.fact(CopyReplaced{round, block, from});
}

}  // namespace ordain::mapreduce
