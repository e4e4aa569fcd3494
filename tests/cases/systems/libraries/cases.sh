# shellcheck shell=bash
. "$CASES/prelude.sh"

# A campaign finds libraft's violation of state machine safety within 120 runs, and its repros
# replay.
case_libraft_bug_is_found() { # slow
  E=$SCENARIOS/../tools/examples/libraft
  exits 0,2 "$ORDAIN" run "$E/swarm.json" --set /duration=1ms --set /liveness=false \
    --set /expect/blocked=true
  if ((status == 2)); then
    grep -q libraft-dev stderr
    fail "libraft is not installed"
  fi
  exits 1 "$ORDAIN" fuzz "$E/swarm.json" --set '/properties=["state_machine_safety"]' --runs 120 \
    --jobs 1 --no-shrink
  ls ordain-failures/*-state_machine_safety-*.json ordain-failures/*-no_library_error-*.json
  for f in ordain-failures/*.json; do exits 0 "$ORDAIN" replay "$f"; done
}

# The shrunk trace shows the false acknowledgement and its consequence, deterministically.
case_libraft_regression() {
  E=$SCENARIOS/../tools/examples/libraft
  exits 0,2 "$ORDAIN" run "$E/swarm.json" --set /duration=1ms --set /liveness=false \
    --set /expect/blocked=true
  if ((status == 2)); then
    grep -q libraft-dev stderr
    fail "libraft is not installed"
  fi
  exits 0 "$ORDAIN" run "$E/unchecked_ack.json" --verify
  exits 0 "$ORDAIN" replay "$E/unchecked_ack.json" --why
  grep -q "applied different entries at index 2" stdout
  exits 0 "$ORDAIN" run "$E/unchecked_ack.json" \
    --set '/properties=["state_machine_safety","match_truth"]'
  grep -q "^also  *match_truth: n2" stdout
}

# libraft passes with slow disks and a follower that restarts behind the leader's snapshot.
case_libraft_recovers() {
  E=$SCENARIOS/../tools/examples/libraft
  exits 0,2 "$ORDAIN" run "$E/swarm.json" --set /duration=1ms --set /liveness=false \
    --set /expect/blocked=true
  if ((status == 2)); then
    grep -q libraft-dev stderr
    fail "libraft is not installed"
  fi
  exits 0 "$ORDAIN" run catch_up.json --verify --trace run.ndjson
  for fact in snapshot_taken snapshot_installed recovered; do grep -q "$fact" run.ndjson; done
  exits 0 "$ORDAIN" run catch_up.json --set /nodes=1 --set '/faults/0/crash="n1"' --format json
  holds "r['operations']['ok'] > 20"
}

# The model checker and live mode refuse a library, and name what works.
case_explore_and_live_refuse() {
  E=$SCENARIOS/../tools/examples/libraft
  exits 0,2 "$ORDAIN" run "$E/swarm.json" --set /duration=1ms --set /liveness=false \
    --set /expect/blocked=true
  if ((status == 2)); then
    grep -q libraft-dev stderr
    fail "libraft is not installed"
  fi
  for verb in explore live; do
    exits 2 "$ORDAIN" $verb catch_up.json
    grep -q "instances of a library.*fuzz" stderr
  done
}

# Without the library, its scenarios are valid, running one names the package, and other protocols
# work.
case_libraft_missing() {
  E=$SCENARIOS/../tools/examples/libraft
  touch libraft.so.2
  export LD_LIBRARY_PATH=$PWD
  exits 0 "$ORDAIN" validate "$E"/*.json
  for verb in run fuzz replay; do
    exits 2 "$ORDAIN" $verb "$E/unchecked_ack.json"
    grep -q libraft-dev stderr
  done
  exits 0 "$ORDAIN" run "$SCENARIOS/ping/happy.json"
}

# A page of a library's run is a recording, and a static site is refused.
case_browser_does_not_simulate_a_library() {
  E=$SCENARIOS/../tools/examples/libraft
  exits 0,2 "$ORDAIN" run "$E/swarm.json" --set /duration=1ms --set /liveness=false \
    --set /expect/blocked=true
  if ((status == 2)); then
    grep -q libraft-dev stderr
    fail "libraft is not installed"
  fi
  mkdir page
  echo "<head></head>" | tee page/index.html >page/run.html
  export ORDAIN_PAGE=$PWD/page
  exits 0 "$ORDAIN" replay "$E/unchecked_ack.json" --html run.html
  grep -q ordain-recording run.html
  exits 2 "$ORDAIN" serve "$E" --write site
  grep -q "cannot run a library" stderr
}
