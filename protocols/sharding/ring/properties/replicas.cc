#include "protocols/sharding/ring/properties/replicas.h"

#include <algorithm>
#include <limits>

#include "sim/check/by_node.h"

namespace ordain::ring_store {
namespace {

std::string joined(const std::vector<int64_t>& values) {
  std::string out;
  for (const int64_t value : values) out += (out.empty() ? "" : " ") + std::to_string(value);
  return out.empty() ? "nothing" : out;
}

}  // namespace

NodeBits reference_owners(uint64_t key, NodeBits members, const Config& config) {
  const uint64_t position = placement::position_of(key);
  std::set<std::pair<uint64_t, NodeId>> by_distance;
  members.for_each([&](NodeId member) {
    const uint64_t name = derive_key(0, member.value);
    uint64_t nearest = ~uint64_t{0};
    for (uint32_t i = 0; i < config.tokens; ++i)
      nearest = std::min(nearest, draw(name, i) - position);
    by_distance.emplace(nearest, member);
  });
  NodeBits out;
  for (const auto& [distance, member] : by_distance) {
    if (out.count() < config.n) out.add(member);
  }
  return out;
}

Replicas::Replicas(const Config& config) : config_(config), members_(config.first_ring().members) {}

void Replicas::on(const Held& held, NodeId server) {
  std::vector<int64_t>& values = values_[{server, held.key}];
  if (held.place == 1) values.clear();
  values.push_back(held.value);
}

void Replicas::on(const RingAdopted& ring, NodeId server) {
  rings_[server] = ring;
  if (core_.has(server)) choose_ring();
}

void Replicas::restarted(NodeId server) {
  values_.erase(values_.lower_bound({server, 0}), values_.upper_bound({server, ~uint64_t{0}}));
}

void Replicas::heal(const std::vector<NodeId>& core) {
  for (const NodeId node : core) {
    if (node.value < config_.servers) core_.add(node);
  }
  choose_ring();
}

void Replicas::choose_ring() {
  for (const auto& [server, ring] : rings_) {
    if (!core_.has(server) || ring.ring <= ring_) continue;
    ring_ = ring.ring;
    members_ = ring.members;
    owners_.clear();
  }
}

uint32_t Replicas::gone() const { return config_.servers - core_.count(); }

NodeBits Replicas::owners(uint64_t key) const {
  const auto [cached, fresh] = owners_.try_emplace(key);
  if (fresh) cached->second = reference_owners(key, members_, config_);
  return cached->second & core_;
}

std::set<uint64_t> Replicas::keys() const {
  std::set<uint64_t> out;
  for (const auto& [place, values] : values_) {
    if (core_.has(place.first)) out.insert(place.second);
  }
  return out;
}

const std::vector<int64_t>& Replicas::values(NodeId server, uint64_t key) const {
  static const std::vector<int64_t> kNone;
  const auto found = values_.find({server, key});
  return found == values_.end() ? kNone : found->second;
}

void WritesArrive::on(const Found& found, const FactEvent& at, Report&) {
  causality_.found(at.node, found.key, found.value);
}

// A key's writes must be there together. One that a server drops while another is still on its way
// is therefore owed again.
void WritesArrive::on(const Held& held, const FactEvent& at, Report&) {
  const auto next = owed_.lower_bound({held.key, std::numeric_limits<int64_t>::min()});
  const bool is_owed = next != owed_.end() && next->first == held.key;
  if (is_owed && held.place == 1) replaced_ = replicas_.values(at.node, held.key);
  replicas_.on(held, at.node);
  if (!complete(held)) return;
  if (is_owed) {
    const std::vector<int64_t>& now = replicas_.values(at.node, held.key);
    for (const int64_t value : due_.at(held.key)) {
      if (causality_.any_covers(replaced_, value, held.key) &&
          !causality_.any_covers(now, value, held.key))
        owed_.emplace(held.key, value);
    }
  }
  settle();
}

void WritesArrive::on_lifecycle(NodeId node, Lifecycle what, const FactEvent&, Report&) {
  if (what != Lifecycle::restarted) return;
  causality_.restarted(node);
  replicas_.restarted(node);
}

void WritesArrive::on_heal(const std::vector<NodeId>& core) {
  replicas_.heal(core);
  if (replicas_.gone() >= w_) return;
  due_ = causality_.acknowledged();
  for (const auto& [key, values] : due_) {
    for (const int64_t value : values) owed_.emplace(key, value);
  }
  settle();
}

void WritesArrive::settle() {
  std::erase_if(owed_, [&](const auto& write) {
    bool everywhere = true;
    replicas_.owners(write.first).for_each([&](NodeId owner) {
      const std::vector<int64_t>& values = replicas_.values(owner, write.first);
      everywhere = everywhere && causality_.any_covers(values, write.second, write.first);
    });
    return everywhere;
  });
}

std::string WritesArrive::pending() const {
  if (owed_.empty()) return "";
  const auto& [key, value] = *owed_.begin();
  std::string out = "not all owners of k" + std::to_string(key) + " have the acknowledged value " +
                    std::to_string(value) + ":";
  replicas_.owners(key).for_each([&, key = key](NodeId owner) {
    out += " " + name_of(owner) + " has " + joined(replicas_.values(owner, key)) + ";";
  });
  return out + " writes affected: " + std::to_string(owed_.size());
}

GoalSubject WritesArrive::pending_subject() const {
  if (owed_.empty()) return {};
  return {kNoNode, Fact::of(Held{.key = owed_.begin()->first, .value = owed_.begin()->second})};
}

void ReplicasEqual::on_lifecycle(NodeId node, Lifecycle what, const FactEvent&, Report&) {
  if (what == Lifecycle::restarted) replicas_.restarted(node);
}

void ReplicasEqual::on_heal(const std::vector<NodeId>& core) {
  replicas_.heal(core);
  owed_ = replicas_.keys();
  settle();
}

void ReplicasEqual::settle() {
  std::erase_if(owed_, [&](uint64_t key) {
    const std::vector<int64_t>* first = nullptr;
    bool equal = true;
    replicas_.owners(key).for_each([&](NodeId owner) {
      const std::vector<int64_t>& values = replicas_.values(owner, key);
      if (first == nullptr) first = &values;
      equal = equal && !values.empty() && values == *first;
    });
    return equal;
  });
}

std::string ReplicasEqual::pending() const {
  if (owed_.empty()) return "";
  const uint64_t key = *owed_.begin();
  std::string out = "the replicas of k" + std::to_string(key) + " differ:";
  replicas_.owners(key).for_each([&](NodeId owner) {
    out += " " + name_of(owner) + " has " + joined(replicas_.values(owner, key)) + ";";
  });
  return out + " keys affected: " + std::to_string(owed_.size());
}

GoalSubject ReplicasEqual::pending_subject() const {
  if (owed_.empty()) return {};
  return {kNoNode, Fact::of(Held{*owed_.begin()})};
}

void RingAgreement::on(const RingAdopted& adopted, const FactEvent& at, Report& report) {
  const auto [first, fresh] = rings.emplace(adopted.ring, adopted);
  const RingAdopted& known = first->second;
  if (fresh || (known.members == adopted.members && known.tokens == adopted.tokens)) return;
  report.violated(name(),
                  name_of(at.node) + " has " + std::to_string(adopted.members.count()) +
                      " servers on ring " + std::to_string(adopted.ring) +
                      ", but other servers have different tokens for that ring",
                  at);
}

void DistinctHosts::on(const HostsChosen& chosen, const FactEvent& at, Report& report) {
  NodeBits eligible = members[at.node];
  if (sloppy) eligible.bits &= ~chosen.suspected.bits;
  const uint32_t needed = std::min(n, eligible.count());
  if ((chosen.hosts & eligible).count() >= needed) return;
  report.violated(name(),
                  name_of(at.node) + " writes k" + std::to_string(chosen.key) + " to " +
                      (chosen.hosts.empty() ? "no server" : names_of(chosen.hosts)) +
                      " instead of " + std::to_string(needed) + " distinct members of the ring",
                  at);
}

}  // namespace ordain::ring_store
