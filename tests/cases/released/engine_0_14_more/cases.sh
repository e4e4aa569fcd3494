# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# Each seed token shows its violation, in a run with the same digest. A plain seed's run may change.
case_tokens() { # slow
  while read -r token digest property arguments; do
    [[ $token == *-* ]] || continue
    read -ra argv <<<"$arguments"
    exits 1 "$ORDAIN" run "${argv[@]}" --seed "$token" --quiet --format json
    holds "r['digest'] == '$digest' and r['violations'][0]['property'] == '$property'"
  done <tokens.txt
}

# Each download of the explorer passes with the same digest.
case_playgrounds() {
  while read -r file digest _; do
    exits 0 "$ORDAIN" run "playground/$file" --quiet
    grep -q "$digest" stdout
  done <playground/links.txt
}

# An interrupted campaign keeps its runs, and gets the others.
case_interrupted_campaign() { # slow cpu=30
  exits 0 "$ORDAIN" fuzz raft/swarm_lease --runs 100 --resume interrupted.resume --format json
  holds "r['runs'] == 100 and r['resumed_runs'] == 48"
}

# A resume file with variants of the default swarm, and shard reports, keep their runs and failures.
case_campaign_files() {
  exits 1 "$ORDAIN" fuzz raft/default_swarm --mutant rf.vote_volatile --seeds 101..140 \
    --no-shrink --resume variants.resume --format json
  holds "r['resumed_runs'] == 40 and len(r['failures']) == 1"
  cmp variants.resume "$released/variants.resume"
  exits 1 "$ORDAIN" merge shards --no-shrink --format json
  holds "r['runs'] == 160 and len(r['failures']) == 1"
}

# The live recording of Paxos replays.
case_recording() {
  exits 0 "$ORDAIN" replay recording
  grep -q 'n3: ' stdout
}

# The repro of a Maelstrom node replays.
case_program() {
  replays programs/repro.json --bin /usr/bin/python3 -- -S programs/node.py
}

# The project of `new --cluster` passes, and the repro of its planted bug replays.
case_cluster() { # slow
  replays cluster_repro.json --cluster cluster --var sync=never
  exits 0 "$ORDAIN" test --cluster cluster --time-limit 2
}

# The repro of a Python script with `--faults switch` replays.
case_python_switches() { # slow
  needs_system_of_release
  cd command || exit
  replays python_switch.json -- /usr/bin/python3 -S lost_update.py
}

# The repro of `go test` with `--faults switch` replays, given the release's Go.
case_go_switches() { # slow cpu=60
  needs_system_of_release
  [[ $(go version) == *' go1.19'* ]] || exit 0
  cd command/go || exit
  GOCACHE=$TMPDIR/go replays ../go_switch.json -- go test
}

# The repro of a job with `--faults kill` replays.
case_job() { # slow
  replays job_repro.json --cluster job
}

# The saved feedback replays. Grading again keeps the typed mark.
case_grades() { # slow
  for f in grades/*/feedback/*.json; do
    replays "$f" --driver lab/driver.py --bin /usr/bin/python3 "${f%/feedback/*}/node.py"
  done
  grades_again --gradebook roster.csv --out grades --jobs 1
  cmp grades/gradebook.csv "$released/grades/gradebook.csv"
}
