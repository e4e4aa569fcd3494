#include "protocols/libraft/registration.h"

#include <ordain/adapter.h>

#include "protocols/libraft/config.h"
#include "protocols/libraft/server.h"

namespace ordain::libraft {
namespace {

std::shared_ptr<const AnyTable> settings() {
  return Table<Config>("libraft")
      .field("election_timeout", &Config::election_timeout,
             "the shortest election timeout; the longest is twice as long")
      .at_least(milliseconds(2))
      .at_most(seconds(3600))
      .field("heartbeat", &Config::heartbeat, "interval between ticks, and between heartbeats")
      .at_least(milliseconds(1))
      .field("pre_vote", &Config::pre_vote,
             "whether a server runs a PreVote round before it becomes a candidate")
      .field("snapshot_threshold", &Config::snapshot_threshold,
             "number of applied entries between snapshots")
      .at_least(1)
      .field("snapshot_trailing", &Config::snapshot_trailing,
             "number of entries that stay in the log although a snapshot covers them")
      .at_least(1)
      .share();
}

std::vector<Problem> check_config(const ClusterPlan& plan) {
  const auto& config = plan.config_as<Config>();
  if (config.heartbeat + milliseconds(1) <= config.election_timeout) return {};
  return {{"/heartbeat", "the heartbeat interval must be at least 1ms below the election timeout",
           "below " + format_duration(config.election_timeout), ""}};
}

}  // namespace

void register_protocol(Registry& registry) {
  Protocol protocol = adapter::raft_protocol(
      {.name = "libraft",
       .about = "libraft 0.15, the C library behind dqlite, unmodified; it must be installed.",
       .settings = settings(),
       .missing = missing},
      make_server);
  protocol.check_config = check_config;
  protocol.shrinkable = {{"/snapshot_threshold"}, {"/snapshot_trailing"}};
  registry.add(std::move(protocol));
}

}  // namespace ordain::libraft
