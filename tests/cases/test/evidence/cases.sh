# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# Two exits with different logged errors are two failures, and each keeps its own log.
case_logs_of_each_failure() { # slow
  exits 1 app test two_causes --no-shrink --jobs 1 --nemesis kill --runs 6
  for text in 'bad checksum' 'the manifest'; do
    [[ $(grep -l "$text" store/latest/*-*/node-logs/db1.log | wc -l) == 1 ]] ||
      fail "no log has: $text"
  done
  test ! -e store/latest/.first-run
}

# A failure keeps the small files of its last step, and no link that leads out. replay exports the
# large ones, and replaces nothing.
case_log_file_lost() {
  exits 1 app test logs_to_file --no-shrink
  kept=$(echo store/latest/*-*/node-files)
  grep -q zqzqzqzq "$kept/db1/inward"
  [[ ! -e $kept/db1/large && ! -L $kept/db1/outward ]]
  grep -qF 'db1/large (20000003 bytes)' "$kept/omitted.txt"
  exits 0 app replay logs_to_file store/latest --output out
  [[ $(tail -c +20000001 out/db1/large) == end ]]
  exits 2 app replay logs_to_file store/latest --output out
}

# The evidence is of the shrunk run. replay lists file calls without changing the digest, and
# exports a folder at an event.
case_files_of_the_shrunk_run() { # slow
  exits 1 app test forgets --jobs 1 --shrink-replays 8
  test -s store/latest/*-*/history.edn
  (($(cat store/latest/*-*/history.edn | wc -l) < $(wc -l <store/latest/history.edn)))
  exits 0 app replay forgets store/latest --verbose
  grep -qE 'stat.*\("numbers"\) fails: No such file' stdout
  grep -qF 'openat("numbers", O_RDWR|O_CREAT|O_APPEND|O_DSYNC) = ' stdout
  grep -qF "999 bytes, offset 0) = $(cat store/latest/*-*/node-files/db1/numbers | wc -c)" stdout
  event=$(awk '$1 ~ /^[0-9]+$/ { event = $1 } /write.*"numbers", 2 bytes, offset 2\) = 2/ { print event }' stdout)
  exits 0 app replay forgets store/latest --state db1 --at $((event - 1)) --output before
  exits 0 app replay forgets store/latest --state db1 --at "$event" --output after
  [[ $(cat before/db1/numbers) == 1, && $(cat after/db1/numbers) == 1,2, ]]
}

# A campaign that passes stores the same files as a test of its first seed.
case_first_run_of_a_pass() { # slow
  exits 0 app test correct --store one
  exits 0 app test correct --store two --runs 2 --jobs 1 --format json
  grep -q '"statistics"' stdout
  diff -r -x '*.html' -x results.json one/latest two/latest
}

# --expect-pass needs a successful operation, for which a short repro gets a longer run.
case_fix_needs_a_success() {
  fix=("$ORDAIN" replay "$SCENARIOS/regressions/raft_fig8.json" -q --expect-pass
    --set '/mutants=[]')
  sed 's/"duration": "207ms"/"duration": "60ms"/' "${fix[2]}" >short.json
  grep -q '"duration": "60ms"' short.json
  exits 0 "$ORDAIN" replay short.json "${fix[@]:3}"
  exits 4 "${fix[@]}" --set '/config/election_timeout=["900s","901s"]'
  says 'no operation succeeded in any schedule'
}

# A series of one blocked run is undecided in every command, and a sweep names the point.
case_series_of_one_run() {
  raft_scenario '"nodes": 3, "clients": {"count": 1, "operations": 3}, "network": {"loss": "100%"}'
  exits 4 "$ORDAIN" fuzz s.json --runs 1
  exits 4 "$ORDAIN" run s.json --runs 1
  exits 4 "$ORDAIN" run s.json --runs 1 --compare raft
  exits 4 "$ORDAIN" run s.json --runs 1 --sweep /network/loss=0%,100% -q
  says 'with /network/loss=100%, no operation'
  exits 4 "$ORDAIN" run s.json; says 'no operation succeeded'
}

# A working group does not hide one in which no operation succeeds.
case_blocked_group() {
  group='{"nodes": 3, "clients": {"count": 1, "operations": 3}}'
  raft_scenario \
    '"groups": {"a": '"$group"', "b": '"$group"'}, "faults": [{"at": "0s", "crash": "all of b"}]'
  exits 4 "$ORDAIN" fuzz s.json --runs 2 --seed 1; says 'no operation in group b succeeded'
  exits 4 "$ORDAIN" run s.json; says 'no operation in group b succeeded'
  for setting in '/faults=[]' /expect/blocked=true; do
    exits 0 "$ORDAIN" fuzz s.json --runs 2 --seed 1 --set "$setting"
  done
}

# A campaign without clients passes only if a leader is elected.
case_no_election() {
  raft_scenario '"nodes": 3'
  exits 0 "$ORDAIN" fuzz s.json --runs 2 --seed 1
  exits 4 "$ORDAIN" fuzz s.json --runs 2 --seed 1 --set /network/loss=100%
  says 'no election succeeded'
}

# Saving a failure again keeps the evidence that the user has changed.
case_notes_in_the_evidence() { # slow
  exits 1 app test logs_to_file --no-shrink --no-store --save-scenario test.json
  again() {
    exits 1 app fuzz logs_to_file test.json --seed 1 --runs 1 --jobs 1 --no-shrink --out found
  }
  again
  echo mine >"$(echo found/*/node-files/db1)/note"
  again
  [[ $(find found -name '*~') == found/*/node-files.~1~ ]]
  grep -q mine found/*/node-files.~1~/db1/note
}
