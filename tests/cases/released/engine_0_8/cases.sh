# shellcheck shell=bash
. "$CASES/prelude.sh"

# The repros of a Maelstrom program replay.
case_programs() {
  . ./setup.sh
  for f in programs/bin.*.json; do
    replays "$f" --bin /usr/bin/python3 programs/node.py "$(mode_of "$f")"
  done
}

# The repros of a cluster replay.
case_cluster() { # slow
  . ./setup.sh
  for f in programs/cluster.*.json; do
    replays "$f" --cluster programs/cluster.json --var "mode=$(mode_of "$f")"
  done
}

# The cluster file passes with the release's client module, and with the current one.
case_client_module() {
  . ./setup.sh
  passes() { exits 0 "$ORDAIN" test --cluster programs/cluster.json --jobs 1 --no-store; }
  passes
  if updated tools/examples/ordain_client.py programs/ordain_client.py; then passes; fi
}

# The repros of a threaded C server replay: a race, and a stuck disk.
case_c_server() { # slow
  . ./setup.sh
  cc -w -pthread servers/server.c -o servers/server
  replays_server c
}

# The repro of a Go server replays.
case_go_server() { # slow cpu=30
  . ./setup.sh
  GOCACHE=$TMPDIR/go go build -o servers/server servers/server.go
  replays_server go
}

# The resume file and the shard reports keep their runs and their failure.
case_campaign_files() {
  . ./setup.sh
  exits 1 "$ORDAIN" fuzz campaign.json --seed 1 --runs 40 --no-shrink --resume campaign.resume \
    --format json
  holds "r['runs'] == r['resumed_runs'] == 40 and len(r['failures']) == 1"
  cmp campaign.resume "$released/campaign.resume"
  exits 1 "$ORDAIN" merge shards --no-shrink --format json
  holds "r['runs'] == 160 and len(r['failures']) == 1"
  for f in ordain-failures/*.json; do exits 0 "$ORDAIN" replay "$f" --quiet --strict; done
}

# A program's resume file keeps its runs and its failure, or Ordain names a system file that has
# changed.
case_program_campaign() {
  . ./setup.sh
  exits 1,2 "$ORDAIN" fuzz program_campaign.json --seed 1 --runs 6 --no-shrink --resume \
    program_campaign.resume --format json --bin /usr/bin/python3 -- -S programs/node.py rewrite
  cmp program_campaign.resume "$released/program_campaign.resume"
  or_refused 'changed.* /(usr|etc|lib)/'
  holds "r['runs'] == r['resumed_runs'] == 6 and len(r['failures']) == 1"
}

# A repro that ends during a Raft snapshot transfer keeps its digest, which covers the leader's
# state.
case_snapshot_transfer() {
  exits 0 "$ORDAIN" replay snapshot_transfer.json --strict --quiet
}

# The live recording replays.
case_recording() {
  . ./setup.sh
  exits 0 "$ORDAIN" replay recording --strict
  grep -q 'n3: ' stdout
}

# A teacher's lab accepts its folder of grades and gives the same marks, and the saved feedback
# replays.
case_class() { # slow
  . ./setup.sh
  replays grades/bob/feedback/2-grows.json --bin /usr/bin/python3 grades/bob/node.py
  grades_again --jobs 1
  marks=$(tail -n +2 grades/grades.csv | cut -d , -f 1-3 | xargs)
  [[ $marks == 'alice,graded,7.5 bob,graded,2.5 carol,build_failed,0' ]] || fail "$marks"
  grep -q 'answer.py"", line 1: SyntaxError' grades/grades.csv
}

# A copy of a bundled lab gives a partial solution the saved marks in a sample of its tests, with
# the release's library and with the current one.
case_bundled_lab() { # slow cpu=30
  . ./setup.sh
  unpack_labs
  keeps_marks() {
    exits 1 "$ORDAIN" grade at-most-once --submission submission/node.py --test={2,4,5,9,10,13} \
      --jobs 1 --format json
    holds "[(t['name'], t['score'], t['rule']) for t in r['tests']] == [(t['name'], t['score'],
      t['rule']) for n, t in enumerate(json.load(open('submission/marks.json'))['tests'], 1)
      if n in (2, 4, 5, 9, 10, 13)]"
    if grep 'made for engine' stderr; then fail 'a needless warning'; fi
  }
  keeps_marks
  if updated tools/labs/common/python/ordain_lab.py at-most-once/ordain_lab.py; then keeps_marks; fi
}

# A lab runs its students' scenarios under its own engine's rules, which lack later properties.
case_scenario_lab() {
  cp "$SCENARIOS/mutants/raft/snap_loop.json" answer.json
  sed '/"mutants"/d' answer.json >cluster.json
  echo '{"lab": 1, "name": "x", "tests": [{"name": "loop", "points": 1, "expose": {"scenario": "cluster.json", "mutant": "rx.snap_loop", "answer": "answer.json"}}]}' >lab.json
  exits 0 "$ORDAIN" grade lab.json --jobs 1
  sed -i 's/"lab": 1,/& "engine": "0.8",/' lab.json
  exits 1 "$ORDAIN" grade lab.json --jobs 1
}

# Labs in Go and C++ accept a solution with the release's library and with the current one. The test
# labs.cpp covers the current C++ files.
case_lab_libraries() { # slow cpu=60
  . ./setup.sh
  unpack_labs
  exits 0 "$ORDAIN" validate raft paxos
  solves raft go
  if updated tools/labs/common/go/ordain_lab.go raft/ordain_lab.go; then solves raft go; fi
  cmp -s <(cat paxos/{ordain_lab.h,main.cc}) \
    <(cat "$root"/tools/labs/{common/cpp/ordain_lab.h,paxos/cpp/main.cc}) || solves paxos cpp
}

# The results folder and the exported history keep their verdicts.
case_histories() {
  . ./setup.sh
  exits 0 "$ORDAIN" check results
  exits 1 "$ORDAIN" check violated.edn
}
