#include "tools/live/machine.h"

#include "sim/base/hash.h"
#include "sim/core/group_names.h"

namespace ordain::live {
namespace {

constexpr size_t kLongestList = 30;  // that somebody is shown, again and again: its end

}  // namespace

Machine::Machine(Cast cast, NodeId node, uint64_t seed)
    : node_(node),
      groups_(std::move(cast.groups)),
      population_(std::move(cast.tables), groups_),
      choices_(seed) {}

void Machine::take(const Input& input, const Durable* disk) {
  asked_.clear();
  const Population::Means means = population_.means(node_);
  const uint16_t heard = input.kind == InputKind::start ? means.group : input.channel;
  CtxSource window{&asked_, &choices_,   means.picks, &groups_,          input.now,
                   node_,   means.group, heard,       input.clock_offset};
  NodeTable& table = population_.table(node_);
  switch (input.kind) {
    case InputKind::start:
      window.incarnation = static_cast<uint32_t>(input.key);
      table.boot(slot(), groups_[means.group].inside(node_), disk);
      return table.start(slot(), window);
    case InputKind::message:
      table.deliver(slot(), input.message, groups_[input.channel].inside(input.from), window);
      return;
    case InputKind::timer:
      return table.timer(slot(), input.timer, input.key, window);
  }
}

uint64_t Machine::state_hash() const {
  Encoder out;
  table().encode(slot(), out);
  return hash_bytes(out.data(), out.size());
}

std::string Machine::state_json() const {
  std::string out;
  const GroupNames inside(groups_, group());
  JsonWriter writer(out, &inside, kLongestList);
  table().write_json(slot(), writer);
  return out;
}

}  // namespace ordain::live
