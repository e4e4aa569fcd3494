# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# A passing test reports its statistics, and writes the history, logs and results below
# store/latest.
case_results() {
  echo_test 0 --node-count 2 --format json
  holds "r['verdict'] == 'pass'
    and r['statistics']['by_function']['echo']['ok'] == r['operations']['ok'] > 0"
  holds "r['statistics']['messages_per_operation'] == {'all': 2, 'clients': 2, 'servers': 0}"
  cmp stdout store/latest/results.json
  grep -q 'Please echo' store/latest/history.edn
  grep -q started store/latest/node-logs/n1.log
  ORDAIN_CHART_JS=missing echo_test 0 --store elsewhere --log-stderr --log-net-send --log-net-recv
  [[ $(head -n 1 stdout) == PASSED* && -e elsewhere/latest/history.edn ]]
  says 'n0 started.*c1 send .*n0 recv '
  nothing_is_left
}

# Maelstrom's flags become the scenario, which `run --bin` repeats with the same digest.
case_flags() { # slow
  exits 0 "$ORDAIN" test -w echo --bin node.py --nodes n1,n2 --concurrency 2n --rate 2.5 \
    --time-limit 2 --latency 10 --latency-dist uniform --nemesis 'partition, kill,pause' \
    --nemesis clock --no-ssh --save-scenario saved.json --no-store --format json
  says 'no-ssh is ignored'
  digest=$(value "r['digest']")
  holds "'partition' in r['faults'] and all(r['faults'][f] for f in ('kill', 'pause', 'clock'))"
  pasted 0 "$(value "r['replay']") --format json --no-store"
  holds "r['digest'] == '$digest'"
  exits 0 "$ORDAIN" run saved.json --bin node.py --format json
  holds "r['digest'] == '$digest'"
  cp saved.json stdout
  holds "r['nodes'] == 2
    and r['clients'] == {'count': 4, 'workload': 'echo', 'operations': 5, 'start': '100ms'}"
  [[ ! -e store ]]
}

# The program gets its arguments and variables, and the printed command names them too.
case_arguments() {
  echo_test 0 one --env 'COLOUR=deep red' --format json -- --two '' 'x y'
  export COLOUR='deep red'
  pasted 0 "$(value "r['replay']")"
  grep -qxF "started ['one', '--two', '', 'x y'] deep red" store/latest/node-logs/n0.log
}

# A bad value is refused with the name of its flag, and nothing is written.
case_bad_flags() {
  for bad in --workload=ecko --node-count=0 --concurrency=2x --rate=-1 --rate=1e9 \
    --time-limit=soon --latency=-5 --latency-dist=normal --nemesis=partitoin --nemesis-interval=0 \
    --topology=star --availability=2 --consistency-models=nice --key-count=0 --env=UNSET \
    --store=node.py/x --typo; do
    echo_test 2 "$bad"
    says "${bad%=*}"
  done
  exits 2 "$ORDAIN" test --bin ./nod.py
  says 'no such file.*node.py'
  chmod -x node.py
  echo_test 2
  says 'chmod \+x'
  [[ ! -e store ]]
  nothing_is_left
}

# Only --bin names a program: a saved scenario alone runs nothing, and other protocols take none.
case_needs_bin() {
  echo_test 0 --save-scenario saved.json --save-repro repro.json
  for command in 'run saved.json' 'fuzz saved.json' 'replay repro.json' 'shrink repro.json'; do
    read -ra argv <<<"$command"
    exits 2 "$ORDAIN" "${argv[@]}"
    says 'add --bin'
  done
  exits 0 "$ORDAIN" validate saved.json
  exits 2 "$ORDAIN" run "$SCENARIOS/raft/leader_crash.json" --bin node.py
  says 'leave out --bin'
  exits 2 "$ORDAIN" explore saved.json --bin node.py
  says 'cannot be model-checked'
  exits 2 "$ORDAIN" live saved.json
  says 'only in virtual time'
  nothing_is_left
}

# A crash is a violation with the end of stderr. Its repro replays, and names a file that has
# changed but not one that has moved.
case_crash() { # slow
  echo_test 1 crash --format json
  holds "r['violations'][0]['property'] == 'no_crash'
    and 'roof is on fire' in r['violations'][0]['reason']"
  holds "r['verified'] and r['shrunk']['operations'] == 1"
  repro=$(value "r['repro']")
  pasted 0 "$(value "r['replay']")"
  mkdir moved
  mv node.py moved
  exits 0 "$ORDAIN" replay "$repro" --bin moved/node.py crash --lenient --format json
  holds "not [path for path in r['changed_files'] if path.endswith('node.py')]"
  sed -i 's/raise ValueError/str/' moved/node.py
  exits 1 "$ORDAIN" replay "$repro" --bin moved/node.py crash
  says 'changed since the run was saved: \S*moved/node.py'
  nothing_is_left
}

# A program that crashes, does not answer init, or writes something other than JSON, fails with a
# message that says so.
case_protocol_errors() {
  echo_test 1 crash --no-shrink
  grep -qE '^ {11,}ValueError: the roof is on fire$' stdout
  echo_test 1 mute --no-shrink
  says 'did not answer init'
  echo_test 1 chatty --no-shrink
  says 'well_formed.*Hello, world'
  nothing_is_left
}

# A busy loop ends the run as undecided, with its reason.
case_spin() { # slow
  echo_test 4 spin --format json
  says '"undecided":"[^"]*(loop)'
  nothing_is_left
}

# Unbounded memory ends the run as undecided, with its reason.
case_hoard() { # slow
  echo_test 4 hoard --format json
  says '"undecided":"[^"]*(memory)'
  nothing_is_left
}

# Unbounded output ends the run as undecided, with its reason.
case_flood() {
  echo_test 4 flood --format json
  says '"undecided":"[^"]*(writing)'
  nothing_is_left
}

# A message storm ends the run as undecided, and names the message.
case_storm() { # slow
  echo_test 4 storm --node-count 2 --set /limits/events=2000
  says 'message storm: .* "ping".* /limits/events='
  echo_test 4 gush --node-count 2
  says 'message storm: n. sent .* "noise"'
  nothing_is_left
}

# A system call that the runner refuses is named.
case_refused_call() {
  echo_test 0 socket
  says 'warning: refused socket'
}

# Ctrl-C, even twice, ends a run and a campaign without leaving a process or a temporary folder.
case_interrupt() {
  set -m
  for runs in '' '--runs 1000 --jobs 2'; do
    read -ra argv <<<"$runs"
    "$ORDAIN" test -w echo \
      --bin node.py --node-count 1 --time-limit 3600 --rate 200 "${argv[@]}" >stdout 2>stderr &
    until pgrep -f "$PWD/node.py" >/dev/null; do sleep 0.05; done
    kill -INT -- -$!
    kill -INT -- -$! || true # the first one may have ended it
    status=0
    wait $! || status=$?
    [[ $status == 130 ]] || fail "status $status"
    nothing_is_left
    test -d store/latest
  done
}

# A broadcast node without retries fails under partitions, and merged shards give the same failures
# as `test --runs`.
case_campaign() { # slow
  exits 1 "$ORDAIN" test -w broadcast --bin node.py --node-count 2 --time-limit 4 \
    --nemesis partition --runs 3 --jobs 2 --no-shrink --save-scenario saved.json --format json
  holds "r['runs'] == 3 and r['statistics']['elements']['lost'] > 0"
  found=$(value "[(f['fingerprint'], f['seed'], f['count']) for f in r['failures']]")
  pasted 0 "$(value "r['failures'][0]['again']")"
  for shard in 0 1; do
    exits 0,1 "$ORDAIN" fuzz saved.json \
      --bin node.py --strategy random --runs 3 --shard $shard/2 --report shards/
  done
  exits 2 "$ORDAIN" merge shards
  says 'add --bin'
  exits 1 "$ORDAIN" merge shards --bin node.py --no-shrink --format json
  holds "[(f['fingerprint'], f['seed'], f['count']) for f in r['failures']] == $found"
  nothing_is_left
}

# `serve --bin` opens, steps through and fuzzes a saved test, and no request names another program.
case_serve() {
  echo_test 0 --no-store --save-scenario saved.json --format json
  python3 serve.py "$ORDAIN" "$(value "r['digest']")"
  nothing_is_left
}
