# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# Each seed token shows its violation, in a run with the same digest. Three need their `--faults`.
case_tokens() {
  while read -r token digest property arguments; do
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

# A story with `required`, `any` and `same` runs, and is undecided by its idle entry. The
# stories behind the saved repros are still valid.
case_stories() {
  exits 4 "$ORDAIN" run stories/account.json
  grep -q 'not exercised' stdout
  for story in stories/{in_doubt,lost_write}.json; do exits 0 "$ORDAIN" validate "$story"; done
}

# The resume file of a system's campaign keeps its runs and its random first seed.
case_system_campaign() {
  exits 0 "$ORDAIN" fuzz paxos --seed random --runs 20 --resume system.resume --format json
  holds "r['resumed_runs'] == 38 and r['first_seed'] == '670273262331'"
}

# The resume file and the shard reports of campaigns with `--faults` keep their runs and failures.
case_campaigns_with_faults() {
  exits 1 "$ORDAIN" fuzz raft --mutant rf.vote_volatile --faults crash,partition --seed 1 \
    --runs 24 --no-shrink --resume faults.resume --format json
  holds "r['resumed_runs'] == 24 and len(r['failures']) == 1"
  cmp faults.resume "$released/faults.resume"
  exits 1 "$ORDAIN" merge shards --no-shrink --format json
  holds "r['runs'] == 160 and len(r['failures']) == 1"
}

# The results of a flaky script keep their verdict, and replay with its variable.
case_flaky_script() {
  cd command || exit
  exits 1 "$ORDAIN" check results
  needs_system_of_release
  replays results -- 'GREETING=good day' sh flaky.sh
}

# The repros of a race between threads replay, with and without stalls.
case_flaky_threads() {
  needs_system_of_release
  cd command || exit
  cc -g -pthread race.c -o race
  replays order.json -- ./race order
  for f in stall.json stall.original.json; do replays "$f" -- ./race stall; done
}

# The repro of `go test` replays, given the release's Go.
case_flaky_go_test() { # slow cpu=60
  needs_system_of_release
  [[ $(go version) == *' go1.19'* ]] || exit 0
  cd command/go || exit
  GOCACHE=$TMPDIR/go replays ../go.json -- go test -run Reply
}

# The repro of a job with `--faults kill` replays.
case_job() { # slow
  replays job_repro.json --cluster job
}

# The saved feedback replays, also for a missed limit. Grading again keeps the typed mark.
case_grades() { # slow
  for f in grades/*/feedback/*.json; do
    replays "$f" --driver lab/driver.py --bin /usr/bin/python3 "${f%/feedback/*}/node.py"
  done
  grades_again --gradebook roster.csv --out grades --jobs 1
  cmp grades/gradebook.csv "$released/grades/gradebook.csv"
}
