# shellcheck shell=bash
. "$CASES/prelude.sh"

# The program alone, list and list SYSTEM fit a screen, and name their choices.
case_one_screen() { # slow
  exits 2 "$ORDAIN"
  (($(wc -l <stderr) <= 24))
  grep -q 'ordain fuzz 2pc' stderr
  exits 0 "$ORDAIN" list
  (($(wc -l <stdout) <= 24))
  grep -q 'Lists: .*scenarios' stdout
  (($("$ORDAIN" list raft | wc -l) <= 24))
  exits 0 "$ORDAIN" list 2pc
  (($(wc -l <stdout) <= 24))
  grep -q '^lessons  *commit' stdout
  exits 0 "$ORDAIN" list 2pc messages
  grep -q '^Prepare ' stdout
  exits 2 "$ORDAIN" list 2pc mutnts
  grep -q 'did you mean "mutants"' stderr
  exits 0 "$ORDAIN" list scenarios sharding
  grep -q hot_shard stdout
}

# A name works in any folder and is printed as typed. A file hides it, and a folder does not.
case_names() { # slow
  mkdir 2pc
  exits 0 "$ORDAIN" run 2pc --seed 3
  grep -q 'run 2pc --seed 3' stdout
  exits 0 "$ORDAIN" explore 2pc --operations 1 --crashes 0 --timeouts 0
  cp "$SCENARIOS/ping/happy.json" raft
  exits 0 "$ORDAIN" run raft
  grep -q ': ping, ' stdout
  mkdir page
  touch page/index.html
  export ORDAIN_PAGE=$PWD/page
  exits 0 "$ORDAIN" serve sharding --write course
  grep -qF '#/lesson?file=lessons/sharding.md' stdout
  cp raft 'a&b.json'
  cp raft private.json
  exits 0 "$ORDAIN" serve 'a&b.json' --write one
  grep -qF '#/run?scenario=a%26b.json' stdout
  [[ -e 'one/scenarios/a&b.json' && ! -e one/scenarios/private.json ]]
}

# Reports and repros name the system, and show a seed that replays the run.
case_reported_names() {
  exits 1 "$ORDAIN" fuzz raft --mutant no_uptodate --until-failure --no-shrink
  ls ordain-failures/raft-*.json
  token=$(awk '/^seed / {print $2}' stdout)
  [[ $token == *-* ]]
  exits 1 "$ORDAIN" run raft --mutant no_uptodate --seed "$token"
  grep -q "^raft: .*seed $token" stdout
  exits 1 "$ORDAIN" run raft --mutant no_uptodate --seed "$token" -q --set /name=own
  grep -q "own, seed $token" stdout
  exits 2 "$ORDAIN" replay "$token"
  grep -q 'run SCENARIO' stderr
}

# A wrong guess leads to the right command.
case_wrong_guesses() {
  exits 2 "$ORDAIN" fuzz paxos --mutant mp.gap_stall
  grep -q 'fuzz multi_paxos' stderr
  exits 2 "$ORDAIN" fuzz raft --json
  grep -q -e '--format json' stderr
  exits 2 "$ORDAIN" replay x --junit x.xml
  grep -qw fuzz stderr
  exits 2 "$ORDAIN" report
  grep -q -e 'For example: .* --report ' stderr
  exits 2 "$ORDAIN" list labs
  grep -q 'lab list' stderr
  exits 0 "$ORDAIN" list bugs
  grep -q rf.fig8 stdout
}
