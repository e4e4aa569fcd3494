// How a protocol's `build` makes its nodes: one role after another, numbered in that order.
#pragma once

#include <memory>
#include <utility>
#include <vector>

#include "sim/base/make_as.h"
#include "sim/core/node_table.h"
#include "sim/scenario/payloads.h"

namespace ordain {

namespace detail {

// Calls `visit` with each enumerator of a Config that `enabled` names as "PROTOCOL.ENUMERATOR".
template <DescribedEnum Mutant, class Visit>
void for_each_enabled(const Planted<Mutant>& /*config*/, const std::string& protocol,
                      const std::vector<std::string>& enabled, const Visit& visit) {
  boost::mp11::mp_for_each<boost::describe::describe_enumerators<Mutant>>([&](auto mutant) {
    for (const std::string& name : enabled) {
      if (name == protocol + "." + mutant.name) visit(mutant.value, name);
    }
  });
}

[[noreturn]] void reject_shared_config(const std::string& mutant);
void enable_mutants_in(const std::vector<std::unique_ptr<NodeTable>>& tables,
                       const std::string& protocol, const std::vector<std::string>& enabled);

// Other runs may use a shared Config, and it may not be copyable, so it must come with its mutants.
template <class N, bool kOwnsConfig>
void enable_table_mutants(NodeTable& table, const std::string& protocol,
                          const std::vector<std::string>& enabled) {
  const auto& config = static_cast<TypedNodes<N>&>(table).shared_config();
  for_each_enabled(config, protocol, enabled, [&](auto mutant, const std::string& name) {
    if (config.broken(mutant)) return;
    if (!kOwnsConfig) reject_shared_config(name);
    const_cast<typename N::Config&>(config).mutants.add(mutant);
  });
}

template <class N, bool kOwnsConfig>
void add_table(std::shared_ptr<const typename N::Config> config, uint32_t count,
               std::vector<std::unique_ptr<NodeTable>>& to) {
#ifndef __wasm__  // a page reads no messages from bytes, and is the smaller for it
  static_cast<void>(&kNotedPayloads<N>);
#endif
  if (count == 0) return;
  to.push_back(make_as<NodeTable, TypedNodes<N>>(std::move(config), count));
  if constexpr (requires { for_each_enabled(*config, "", {}, 0); })
    to.back()->enable_mutants = &enable_table_mutants<N, kOwnsConfig>;
}

}  // namespace detail

// So many nodes of a kind that share this configuration; for none there is no table.
template <class N>
void add_nodes(std::shared_ptr<const typename N::Config> config, uint32_t count,
               std::vector<std::unique_ptr<NodeTable>>& to) {
  detail::add_table<N, false>(std::move(config), count, to);
}
template <class N>
void add_nodes(typename N::Config config, uint32_t count,
               std::vector<std::unique_ptr<NodeTable>>& to) {
  detail::add_table<N, true>(std::make_shared<typename N::Config>(std::move(config)), count, to);
}

// Returns the node's state for Protocol::role_of, or null unless it is an N.
template <class N>
const N* state_as(const NodeTable& table, uint32_t slot) {
  const auto* nodes = dynamic_cast<const TypedNodes<N>*>(&table);
  return nodes != nullptr ? &nodes->node(slot) : nullptr;
}

}  // namespace ordain
