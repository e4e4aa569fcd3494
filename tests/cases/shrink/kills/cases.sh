# shellcheck shell=bash
. "$CASES/prelude.sh"

# A failure with kills shrinks to one kill, not to a crash; the repro replays, and --why shows the
# kill.
case_shrink() {
  sed 's/"crash":/"kill":/' "$SCENARIOS/mutants/raft/vote_volatile.json" >votes.json
  exits 0 "$ORDAIN" shrink votes.json --jobs 1 --out small.json
  exits 0,1 "$ORDAIN" replay small.json
  grep -q 'vote_once is violated' stdout
  cp small.json stdout
  holds "len(r['faults']) == 1 and 'kill' in r['faults'][0] and r['nodes'] == 2"
  exits 0,1 "$ORDAIN" run votes.json --why
  grep -qE '^ +[0-9]+ +[0-9.]+s +n[0-9] is killed' stdout
}

# The shrinker knows that a restart ends a kill, and removes the targets that are not needed.
case_restart() {
  exits 0 "$ORDAIN" shrink "$SCENARIOS/mutants/raft/vote_volatile.json" \
    --jobs 1 --out small.json --set /nodes=3 \
    --set '/faults=[{"at": "160ms", "kill": ["n1", "n2"]}, {"at": "165ms", "restart": "all"}]'
  cp small.json stdout
  holds "[fault['kill'] for fault in r['faults'] if 'kill' in fault] == ['n1']"
}

# A kill keeps a program's unsynced files, and a later crash loses them.
case_program() { # slow
  if "$ORDAIN" test --bin ./missing 2>&1 | grep 'programs cannot run here' >&2; then exit 1; fi
  counter=(run counter.json
    --bin "$SCENARIOS/../tools/examples/maelstrom/python/durable_counter_no_fsync.py")
  exits 0 "$ORDAIN" "${counter[@]}" --verify --timeline
  grep -q 'the kill lost no write' stdout
  exits 1 "$ORDAIN" "${counter[@]}" \
    --set '/faults/-={"at": "600ms", "crash": "n0", "for": "1ms", "loss_seed": 1}'
  grep -q 'counter_converges is violated' stdout
}
