# shellcheck shell=bash
. "$CASES/prelude.sh"
. "$CASES/stories/stories/story.sh"

# A pass says what was tried, and an incomplete search is undecided.
case_budget() {
  protocol=paxos story '"propose": "red", "to": "n1"'
  exits 0 "$ORDAIN" explore s.json --faults 1 --format json
  n=$(value 'r["placements"][0]["total"]')
  holds "r['runs'] == $n > 50 and r['complete_faults'] == 1 and r['cut_by'] == 'faults'
    and r['checks_liveness']"
  exits 0 "$ORDAIN" explore s.json --runs $((n + 5))
  prints "all $n placements of 1 fault in this run, and 5 of the"
  exits 4 "$ORDAIN" explore s.json --runs $((n - 1)); prints 'raise --runs'
  exits 4 "$ORDAIN" explore s.json --runs "$n" --faults 2
  exits 4 "$ORDAIN" explore s.json --time 1ns
}

# The failure does not depend on the jobs, replays, has a page, and can be expected.
case_failure() { # slow
  for jobs in 1 3; do
    exits 1 "$ORDAIN" explore raft/short_story --mutant rf.log_volatile --jobs $jobs \
      --save-repro $jobs.json --format json
    value 'r["placements"]' >$jobs.txt
  done
  cmp 1.json 3.json
  cmp 1.txt 3.txt
  holds 'len(r["violations"][0]["faults"]) == 1'
  property=$(value 'r["violations"][0]["property"]')
  exits 0 "$ORDAIN" replay 1.json
  exits 0 "$ORDAIN" explore raft/short_story --mutant rf.log_volatile \
    --set "/expect={\"violates\": \"$property\"}" --report page.html
  grep -q "$property" page.html
}

# The story must hold as written, and an expected violation must occur.
case_expectations() {
  exits 1 "$ORDAIN" explore raft/put_crash_get --set /events/2/expect=2
  prints 'when run as written'
  exits 0 "$ORDAIN" explore 3pc/split_brain
  exits 1 "$ORDAIN" explore paxos/short_story --faults 1 --set '/expect={"verdict": "violation"}'
}

# Only tolerated faults are placed, and the report names a skipped entry.
case_tolerance() {
  protocol=3pc keys='"liveness": false,' story '"transaction": {"write": {"x": 1}}' \
    '"pause": "n3", "for": "1ms"'
  exits 4 "$ORDAIN" explore s.json --runs 1 --format json
  holds 'len(r["kinds"]) == 1'
  exits 0 "$ORDAIN" explore s.json --faults 1 --format json
  holds '"crash" in r["kinds"] and not {"drop", "delay", "pause", "isolate"} & set(r["kinds"])'
  holds 'len(r["skipped_entries"]) == 1 and not r["checks_liveness"]'
  exits 0 "$ORDAIN" explore s.json --faults 1; prints 'was not exercised'
  exits 4 "$ORDAIN" explore 3pc/short_story \
    --set '/swarm={"base": "default", "without": ["crashes", "duplication"]}'
  prints 'no place for a fault'
}

# An option of the other search is refused.
case_options() {
  for option in --crashes=1 --all; do
    exits 2 "$ORDAIN" explore raft/short_story $option; prints 'only in model checking'
  done
  for option in --faults=1 --runs=5 --time=1s --seed=2; do
    exits 2 "$ORDAIN" explore raft $option; prints 'only on a story'
  done
  exits 2 "$ORDAIN" explore raft/short_story --faults 0
  exits 2 "$ORDAIN" explore raft/short_story --set /explore/crashes=1; prints 'use --faults'
}

# A search is undecided if no property judges its runs, or no job ends.
case_nothing_checked() {
  few=(--faults 1 --nodes 2 --set
    '/swarm={"base": "default", "without": ["crashes", "duplication", "long_delays", "pauses"]}')
  protocol=paxos keys='"properties": [],' story '"propose": "red", "to": "n1", "expect": "red"'
  exits 4 "$ORDAIN" explore s.json "${few[@]}"; prints 'selects no safety or liveness property'
  exits 0 "$ORDAIN" explore s.json --faults 1 --nodes 2 --set '/properties=["agreement"]' \
    --set /max_down=0 --format json
  holds 'not r["checks_liveness"] and "drop" in r["kinds"] and "crash" not in r["kinds"]'
  protocol=mapreduce keys='"liveness": false,' story '"crash": "n2"' \
    '"submit": "word_count", "text": ["a"], "timeout": "20ms"'
  exits 4 "$ORDAIN" explore s.json "${few[@]}"; prints 'no job ends'
  exits 0 "$ORDAIN" explore s.json "${few[@]}" --set /expect/blocked=true
  for system in mapreduce spark; do
    exits 0 "$ORDAIN" explore $system/short_story "${few[@]}" --set /liveness=false
  done
}
