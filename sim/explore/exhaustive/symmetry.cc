#include "sim/explore/exhaustive/symmetry.h"

#include <algorithm>
#include <numeric>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/check/state_invariant.h"

namespace ordain {
namespace {

[[noreturn]] void refuse(const std::string& why, const std::string& instead) {
  throw InputError("/explore/symmetry", Problem{"", why, instead, ""});
}

void encode_part(const StepGraph& graph, StatePart part, uint32_t number, Encoder& out) {
  out.word(static_cast<uint64_t>(part));
  if (part == StatePart::local) return graph.steps().encode(graph.state(number), out);
  if (part == StatePart::ledger) return graph.ledgers().encode(number, out);
  const MessageKind& message = graph.message(number);
  out.node(message.from);
  out.node(message.to);
  out.word(message.channel);
  encode(out, message.payload);
}

}  // namespace

Symmetry::Symmetry(const StepGraph& graph, bool has_fifo_links) {
  const std::vector<std::string> histories = graph.ledgers().without_encoding();
  if (!histories.empty()) {
    refuse("symmetry reduction cannot rename servers in the state of these properties: " +
               join(histories, ", "),
           "leave them out of \"properties\"");
  }
  for (const auto& invariant : graph.ledgers().invariants()) {
    if (invariant->as_state_invariant()->is_symmetric()) continue;
    refuse("symmetry reduction could hide a violation of " + std::string(invariant->name()),
           "register the invariant with `.symmetric = true` if it treats all servers alike");
  }
  if (graph.steps().disks_take_time()) {
    refuse("symmetry reduction cannot rename servers in facts that await an fsync",
           "disks without latency");
  }
  if (has_fifo_links)
    refuse("symmetry reduction does not support FIFO links", "links that reorder");
  const uint32_t servers = graph.steps().servers();
  if (servers > kMostServers) {
    refuse("too many permutations of " + std::to_string(servers) + " servers",
           "at most " + std::to_string(kMostServers) + " servers");
  }
  Renaming order(servers);
  std::iota(order.begin(), order.end(), 0);
  do {
    permutations_.push_back(order);
  } while (std::next_permutation(order.begin(), order.end()));
}

void Symmetry::extend(const StepGraph& graph) {
  extend(graph, StatePart::local, graph.state_count(), locals_);
  extend(graph, StatePart::ledger, graph.ledgers().count(), ledgers_);
  extend(graph, StatePart::message, graph.message_count(), messages_);
}

void Symmetry::extend(const StepGraph& graph, StatePart part, uint64_t count, Keys& keys) const {
  const size_t orders = permutations_.size();
  while (keys.size() < count * orders) {
    Encoder out;
    out.rename_nodes(&permutations_[keys.size() % orders]);
    encode_part(graph, part, static_cast<uint32_t>(keys.size() / orders), out);
    keys.push_back(StateHash::of(out.data(), out.size()));
  }
}

StateHash Symmetry::hash_of(StateWords state, uint32_t nodes, uint32_t first_message) const {
  const size_t orders = permutations_.size();
  StateHash least;
  for (size_t order = 0; order < orders; ++order) {
    StateHash sum = ledgers_[state[nodes] * orders + order];
    for (const uint32_t local : state.first(nodes)) sum += locals_[local * orders + order];
    for (const uint32_t sent : state.subspan(first_message))
      sum += messages_[sent * orders + order];
    if (order == 0 || sum < least) least = sum;
  }
  // The least of several sums is not uniform, so it is hashed again.
  const StateWords bounds = state.subspan(nodes + 1, first_message - nodes - 1);
  return StateHash::of(&least, sizeof least) + StateHash::of(bounds.data(), bounds.size_bytes());
}

}  // namespace ordain
