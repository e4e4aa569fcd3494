// What the registrations of all protocols for atomic commitment share.
#pragma once

#include <memory>
#include <vector>

#include "protocols/commit/client.h"
#include "protocols/commit/config.h"
#include "protocols/kv/registration.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/mutants.h"
#include "sim/scenario/protocol.h"

namespace ordain::commit {

// Workloads, properties, probes and facts: all but a protocol's name, settings, nodes and bugs.
Protocol family();
// The same for a protocol that makes progress with `core` of its sites, instead of all.
Protocol family(uint32_t (*core)(const ClusterPlan&));

// The settings of a site, for the table of a protocol's Config, which derives from SiteConfig.
template <class Config>
Table<Config>& with_sites(Table<Config>& table) {
  const auto own = [](auto SiteConfig::*member) {
    return static_cast<
        std::remove_reference_t<decltype(std::declval<SiteConfig&>().*member)> Config::*>(member);
  };
  return table
      .field("deadlocks", own(&SiteConfig::deadlocks), "how deadlocks are prevented or detected")
      .varies()
      .field("work_timeout", own(&SiteConfig::work_timeout),
             "how long the coordinator waits for a transaction to execute, including lock waits")
      .at_least(milliseconds(1))
      .field("restart", own(&SiteConfig::restart),
             "the delay before a transaction that lost a lock conflict is retried")
      .at_least(microseconds(1))
      .varies(30, 300)
      .field("probe", own(&SiteConfig::probe),
             "with detect: the interval between a blocked transaction's deadlock probes")
      .at_least(milliseconds(1));
}

template <class Config>
Config config_of(const ClusterPlan& plan, const std::vector<MutantInfo<Mutant, Config>>& known) {
  Config config = plan.config_as<Config>();
  config.sites = plan.servers;
  config.rules = plan.rules();
  config.clients = plan.clients;
  config.client_timeout = kv::client_config(plan).timeout;
  config.mutants = planted_mutants(known, plan);
  return config;
}

// The sites, and their clients.
template <class Server>
std::vector<std::unique_ptr<NodeTable>> build(
    const ClusterPlan& plan,
    const std::vector<MutantInfo<Mutant, typename Server::Config>>& known) {
  std::vector<std::unique_ptr<NodeTable>> out;
  add_nodes<Server>(config_of(plan, known), plan.servers, out);
  add_nodes<Client>(kv::client_config(plan), plan.clients, out);
  return out;
}

// A site may have a role in each of several transactions. Returns the most significant one.
template <class Server>
std::string_view role_of_site(const Server& server, bool coordinates) {
  if (server.log.halted) return "halted";
  for (const auto& [txn, doubt] : server.doubts) {
    if (doubt.told) return "in doubt";
  }
  return coordinates || !server.site.coordinated.empty() ? "coordinator" : "participant";
}

// Returns whether the message is a periodic poll of the liveness check (client.h), or its reply.
bool is_liveness_poll(const Payload& message);

}  // namespace ordain::commit
