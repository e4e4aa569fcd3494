// The bundled systems: their usual names, and the bundled files that these names stand for.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/protocol.h"

namespace ordain {

// Lists are separated by blanks. Files are relative to scenarios/, and have no extension.
struct BundledSystem {
  const char* protocol;
  const char* names;    // the usual one first
  const char* swarm;    // the main one
  const char* model;    // the scenario for `explore`, or ""
  const char* lessons;  // in lessons/; `serve` opens the first
  const char* title;    // of the eight main systems; "" for a variant
  // Each word W declares the further swarm SWARM_W. Add new ones at the end: a numeric seed with a
  // mutant runs in the first swarm that accepts the mutant.
  const char* further_swarms = "";
  const char* story = "";  // its first example, in the folder that is named after the protocol
};

inline constexpr BundledSystem kBundledSystems[] = {
    {"raft", "raft", "raft/swarm", "explore/raft_election",
     "election figure_8 majorities linearizability for_real membership", "Raft consensus",
     "all availability joint lease membership reads sessions snapshots stability idle variants "
     "workloads",
     "put_crash_get"},
    {"paxos", "paxos synod", "paxos/swarm", "explore/paxos_synod", "paxos", "single-decree Paxos",
     "cas cas_cached fast flexible idle variants", "bound_by_a_vote"},
    {"two_phase_commit", "2pc two_phase", "two_phase_commit/swarm", "explore/two_phase_commit",
     "commit", "two-phase commit", "transactions idle variants unblocking", "blocked"},
    {"three_phase_commit", "3pc three_phase", "three_phase_commit/swarm",
     "explore/three_phase_quorum", "commit", "three-phase commit",
     "quorum split idle wide variants", "split_brain"},
    {"ring_store", "hashing consistent_hashing dynamo ring", "ring_store/swarm", "", "hashing",
     "consistent hashing, in a Dynamo-style store",
     "moves overload placement strict idle small variants", "hinted_handoff"},
    {"sharded_store", "sharding shards", "sharded_store/swarm", "explore/shard_move", "sharding",
     "a transactional store whose shards move", "clocks groups moves transactions idle variants",
     "one_move"},
    {"mapreduce", "mapreduce map_reduce", "mapreduce/swarm", "explore/mapreduce", "stragglers",
     "MapReduce", "disks stragglers throttling idle variants", "lost_worker"},
    {"rdd", "spark rdds", "rdd/swarm", "explore/rdd", "lineage", "Spark-style RDDs",
     "programs stragglers idle variants", "lost_partition"},
    {"multi_paxos", "multi_paxos multipaxos", "multi_paxos/swarm", "", "multi_paxos", "",
     "all lease reconfiguration sessions idle variants workloads", "short_story"},
    {"pbft", "pbft", "pbft/swarm", "", "byzantine", "", "views variants", "one_liar"},
    {"fast_paxos", "fast_paxos", "paxos/swarm_fast", "", "", "", "variants"},
    {"cas_paxos", "cas_paxos caspaxos", "paxos/swarm_cas", "", "", "", "cached variants"},
    {"paxos_commit", "paxos_commit", "paxos_commit/swarm", "explore/paxos_commit", "", "",
     "variants"},
    {"placement", "placement", "ring_store/swarm_placement", "", "hashing", ""},
    {"ping", "ping", "", "", "message", ""}};

// Splits one of the lists above.
std::vector<std::string> listed_words(const char* list);

// Returns the system's swarms, the main one first.
std::vector<std::string> declared_swarms(const BundledSystem& system);

// Returns the row of a protocol, or null.
const BundledSystem* bundled_system(const std::string& protocol);
const BundledSystem* system_called(const Registry& registry, const std::string& word);

// Returns the protocol that `word` names, or "". Case is ignored, and "-" equals "_". A registered
// name wins over an alias. A partial build's registry may lack the result.
std::string protocol_called(const Registry& registry, const std::string& word);

// Returns the names and aliases of the protocols that can run by themselves.
std::vector<std::string> system_names(const Registry& registry);

std::string usual_name(const Protocol& protocol);  // "2pc" for two_phase_commit

// Returns "one of: ..." with the usual name of each protocol that is not only a role of another.
std::string allowed_protocols(const Registry& registry);

// Returns the usual names of the eight main systems: "raft, paxos, 2pc, ...".
std::string main_system_names();

}  // namespace ordain
