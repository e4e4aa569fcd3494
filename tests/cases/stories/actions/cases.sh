# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./story.sh

# The bundled stories need no particular seed, and they fail without the mechanism that they show.
case_bundled_stories() {
  for name in paxos/{red_and_blue,bound_by_a_vote} multi_paxos/reconfiguration \
    raft/membership_single 2pc/{blocked,vote_no,cooperative_termination} 3pc/split_brain \
    ring_store/{siblings,hinted_handoff} sharded_store/{new_group,one_move,a_vote_holds_a_shard}; do
    exits 0 "$ORDAIN" run "$name" --seeds 1..5
  done
  exits 1 "$ORDAIN" run paxos/red_and_blue --set back_off=100ms
  exits 1 "$ORDAIN" run 2pc/blocked --mutant tp.abort_after_prepared
  exits 1 "$ORDAIN" run 2pc/cooperative_termination --set cooperative=false
  exits 1 "$ORDAIN" run ring_store/siblings --set sloppy=false
}

# A proposal returns the chosen value, may repeat a value, and stays with the server that it names.
case_propose() {
  for protocol in paxos fast_paxos; do
    story 0 $protocol 4 \
      "{'propose': 'red', 'to': 'n2', 'expect': 'red'}, {'propose': 'red', 'expect': 'red'}, {'propose': 7, 'expect': 'red'}"
  done
  story 1 paxos 3 "{'propose': 'red'}, {'propose': 'blue', 'expect': 'blue'}"
  story 0 paxos 3 \
    "{'crash': 'n1'}, {'propose': 1, 'to': 'n1', 'expect': 'no response'}, {'propose': 3, 'expect': 3}" \
    --set liveness=true
  refused 'other than 0' paxos 3 "{'propose': 0}"
}

# In each commit protocol, the site votes no once.
case_vote_no() {
  write="'transaction': {'write': {'x': 1, 'y': 2}}"
  for protocol in two_phase_commit three_phase_commit paxos_commit sharded_store; do
    story 0 $protocol 3 \
      "{'vote_no': 'n2'}, {$write, 'expect': 'aborted'}, {'expect': {'fact': 'voted', 'node': 'n2', 'where': {'vote': 'no'}}}, {'get': 'x', 'expect': null}, {$write, 'expect': 'committed'}" \
      --set liveness=true
  done
  refused controller sharded_store 3 "{'vote_no': 'n1'}"
}

# A server that joins later has no vote before, and a request that times out does not block the
# next.
case_members() {
  for protocol in raft multi_paxos; do
    story 0 $protocol 3 \
      "{'put': {'x': 1}}, {'crash': 'n2'}, {'put': {'x': 2}, 'timeout': '1s', 'expect': 'no response'}, {'restart': 'n2'}, {'join': 'n3', 'expect': 'ok'}, {'crash': 'n2'}, {'put': {'x': 3}, 'expect': 'ok'}"
    story 0 $protocol 3 \
      "{'crash': 'n3'}, {'transfer': 'n3', 'timeout': '1s', 'expect': 'no response'}, {'restart': 'n3'}, {'leave': 'leader', 'expect': 'ok'}, {'put': {'x': 1}, 'expect': 'ok'}"
  done
  story 0 multi_paxos 3 \
    "{'transfer': 'n1', 'expect': 'ok'}, {'after': '200ms', 'transfer': 'n2', 'expect': 'ok'}, {'expect': {'fact': 'elected', 'node': 'n2'}}" \
    --set config.reads=lease
  story 0 raft 2 \
    "{'learner': 'n2', 'expect': 'ok'}, {'crash': 'n2'}, {'put': {'x': 1}, 'expect': 'ok'}"
  refused 'both have requests' raft 3 "{'leave': 'n1'}" --set '/config/admin=[{"ask": "transfer"}]'
}

# Two keys may have one value, and the ring keeps enough servers for its replicas.
case_ring() {
  story 0 ring_store 3 \
    "{'put': {'x': 1}}, {'put': {'y': 1}}, {'get': 'x', 'expect': 1}, {'leave': 'n1', 'expect': 'refused'}" \
    --set sloppy=false --set liveness=true
  refused 'same value' ring_store 3 "{'put': {'x': 1}}, {'put': {'x': 1}}"
}

# After a split, a move takes only the new shard, and a merge brings it back.
case_shards() {
  moved="{'put': {'x': 1}}, {'put': {'y': 2}}, {'split': 'y'}, {'move': 'y', 'to': 'n3'}"
  story 0 sharded_store 3 \
    "$moved, {'crash': 'n3'}, {'get': 'x', 'expect': 1}, {'get': 'y', 'to': 'n2', 'expect': 'failed'}" \
    --set shards=1
  story 0 sharded_store 3 "$moved, {'merge': 'y'}, {'crash': 'n3'}, {'get': 'y', 'expect': 2}" \
    --set shards=1
  refused 'needs "to"' sharded_store 3 "{'move': 'x'}"
  refused controller sharded_store 3 "{'move': 'x', 'to': 'n1'}"
  refused 'every group joins' sharded_store 2 "{'join': 'n2'}"
}

# A transaction reaches a replicated coordinator that has no leader yet, or has lost it.
case_replicated_sites() {
  exits 0 "$ORDAIN" run ./groups.json --seeds 1..3
  exits 0 "$ORDAIN" run ./groups.json --seed 1 --timeline
  tr -s '\n ' ' ' <stdout >text
  grep -qF 'from shard1 to shard2 ' text
  grep -qF 'forwards the request for x to its owner shard2' text
}
