// The systems on the home page, with the names of their lessons. `part` is the number that a link gives the
// system's first part, if the lesson begins with another system.
export const kSystems = [
  {system: 'raft', title: 'Raft', lesson: 'election', idea: 'A leader replicates a log.'},
  {system: 'paxos', title: 'Paxos', lesson: 'paxos', idea: 'A majority chooses one value.'},
  {system: 'two_phase_commit', title: 'Two-phase commit', lesson: 'commit', idea: 'All sites commit, or none does.'},
  {system: 'three_phase_commit', title: 'Three-phase commit', lesson: 'commit', part: '17', idea: 'Sites decide without their coordinator.'},
  {system: 'ring_store', title: 'Consistent hashing', lesson: 'hashing', idea: 'A new server takes over only some keys.'},
  {system: 'sharded_store', title: 'Sharding', lesson: 'sharding', idea: 'Shards move while clients write.'},
  {system: 'mapreduce', title: 'MapReduce', lesson: 'stragglers', idea: 'A job survives slow and crashed workers.'},
  {system: 'rdd', title: 'Spark RDDs', lesson: 'lineage', idea: 'Lost partitions are recomputed.'},
  {system: 'pbft', title: 'PBFT', lesson: 'byzantine', idea: 'Four servers survive one that lies.'},
];

export const playgroundFile = (system: string) => `playgrounds/${system}.json`;
