# shellcheck shell=bash
. "$CASES/prelude.sh"

# The table in runner.md has exactly the faults that --faults lists.
case_documented() {
  echo '{"servers": {"db": {"command": ["true"]}}, "clients": {"command": ["true"]}}' >idle.json
  "$ORDAIN" test --cluster idle.json --faults '?' 2>error || true
  tr -d ' \n' <error | sed 's/.*oneof://; s/;.*//' | tr , '\n' | sort >accepted
  sed -n '/^## Faults/,/^## /p' "$SCENARIOS/../tools/docs/runner.md" | cut -sd'|' -f2 >cells
  grep -o '`[a-z][a-z_-]*`' cells | tr -d '`' | sort | diff - accepted
}

# A reset reaches a client, is shrunk and replays.
case_reset() { # slow
  . ./setup.sh
  shrinks_to reset reset 'a connection is reset, and data from .* is lost'
}

# TCP data is late despite retransmissions, and datagrams are overtaken and duplicated.
case_delay() { # slow
  . ./setup.sh
  shrinks_to delay late 'TCP data from .* is delayed by'
  shrinks_to delay overtaken 'a datagram from .* is delayed by'
  shrinks_to delay duplicated 'a datagram from .* is duplicated' duplicate
}

# Healing ends a delay, and the wait of a fault for its message.
case_healing() {
  . ./setup.sh
  probe 0 --var symptom=late --set '/faults=[{"at": "2.9s", "delay": {"single": true, "by": "1h"}}]'
  grep -q 'is delayed by' stdout
  probe 4 --var symptom=reset --set '/faults=[{"at": "2.9s", "reset": {"nth": 8}}]'
  grep -q 'reset) had no effect' stdout
}

# A power loss tears the one small append in 41 that crosses a page.
case_torn_append() { # slow
  . ./setup.sh
  probe 1 --nemesis power-loss --var symptom=torn --time-limit 6 --test-count 10 --out found
  grep -q tearable <(run_of found/*[0-9a-f].json)
}

# A run needs no duplicate that `--nemesis delay` has only implied.
case_implied_duplicate() { # slow
  cp -r "$SCENARIOS/../tests/released/0.8/programs" .
  local short=(test --cluster programs --var mode=correct --time-limit 3 --no-store)
  exits 4 "$ORDAIN" "${short[@]}" --nemesis delay,duplicate
  exits 0 "$ORDAIN" "${short[@]}" --nemesis delay
}

# auto restarts a server without state if its file does, and a pass names the untried faults.
case_auto() { # slow
  . ./setup.sh
  probe 0 --nemesis auto --runs 4 --format json
  holds 'set(r["untried_faults"]) & {"pause", "delay", "reset", "stall", "partition",
    "kill", "crash"} == {"kill", "crash"}'
  probe 0 --nemesis delay
  grep -qE '^not tried +kill' stdout
  sed -i 's/"startup"/"nemesis": ["power-loss"], &/' cluster.json
  probe 0 --nemesis auto --runs 4 --format json
  holds '"crash" not in r["untried_faults"]'
}

# --nemesis gives the scenario of its words for --faults, and the printed command has those.
case_translation() {
  local failing=(test -w echo --seed 1 --no-shrink --no-store --bin /bin/false)
  exits 1 "$ORDAIN" "${failing[@]}" --faults kill,stall,disk-error,crash --save-scenario new.json
  exits 1 "$ORDAIN" "${failing[@]}" --nemesis process-kill,stall,disk-error --save-scenario old.json
  cmp old.json new.json
  grep -q -- '--faults kill,stall,disk-error,crash' stdout
}

# A seed has all or none of the sampled rules of one kind.
case_share_of_runs() {
  rule='{"at": "10ms", "pause": "n1", "for": "1ms", "share_of_runs": "50%"}'
  for seed in {1..8}; do
    exits 0 "$ORDAIN" run raft --faults none --seed "$seed" --set /duration=1s \
      --set "/faults=[$rule, ${rule/10ms/20ms}]" --format json
    value 'r["faults"].get("pause", 0)'
  done | sort -u | xargs | grep -x '0 2'
}

# Single message faults are refused where they cannot apply.
case_refusals() {
  exits 2 "$ORDAIN" test -w echo --bin /bin/cat --nemesis reset
  grep -q 'use delay' stderr
  exits 2 "$ORDAIN" run raft --set '/faults=[{"reset": {}}]'
  grep -q 'only to programs' stderr
  exits 2 "$ORDAIN" run raft --set '/faults=[{"delay": {"by": ["1s", "2s"], "single": true}}]'
  grep -q 'only to programs' stderr
}

# `list faults` shows the words of --faults.
case_listed_words() {
  exits 0 "$ORDAIN" list faults --long
  tr '\n' '~' <stdout | sed 's/~  */ /g' | tr '~' '\n' >rows
  grep -q '^drop .*--faults drop, loss' rows
  grep -q '^link .*--faults link, corrupt' rows
  ! grep nemesis rows || fail 'the list has two vocabularies'
}
