// Builds on the bundled Raft and Multi-Paxos.
//
//   kv::with_application<raft::Config>(*registry.find("raft"), "counter", Counter{})
//       Returns a copy of the protocol that runs your state machine (kv/apps/application.h). For
//       "multi_paxos", use multi_paxos::Config.
//   kv::Caller
//       A member of a node that calls such a state machine in another group (kv/caller.h).
//   replicated::role<Server>(registry, name, about, config_of)
//       Returns a protocol whose servers together run one Server, with a Raft log as its disk.
//   raft::Server, raft::RequestVote, ...
//       Raft's state and messages, for scripted tests (script.h). Their members may change.
#pragma once

// IWYU pragma: begin_exports
#include <ordain/kv.h>

#include "protocols/builtin.h"
#include "protocols/kv/caller.h"
#include "protocols/paxos/multi/config.h"
#include "protocols/raft/server.h"
#include "protocols/replicated/registration.h"
// IWYU pragma: end_exports
