# shellcheck shell=bash
. "$CASES/prelude.sh"

# Two servers that do not replicate fail the check. The short report and the history name the server
# that answered, and the cited line is that operation.
case_stale_read_names_its_server() { # slow cpu=20
  exits 0 "$ORDAIN" new db --cluster
  python3 -c 'import json
f = "db/cluster.json"
c = json.load(open(f))
c["servers"]["db"]["count"] = 2
json.dump(c, open(f, "w"))'
  exits 1 "$ORDAIN" test --cluster db --nemesis none --time-limit 3
  grep -A1 ^violated stdout | grep -qE ' from db[12]'
  (($(wc -l <stdout) <= 45))
  history=$(sed -n 's/^history  *//p' stdout)
  grep -qE ':type :ok.*:f :read.*:node "db[12]"' "$history"
  client=$(sed -nE 's/^violated .* on (c[0-9]+) .*/\1/p' stdout)
  line=$(sed -n '/^    failure/,/^$/p' stdout | tr -s ' \n' ' ' |
    sed -E 's/.*\(line ([0-9]+)\).*/\1/')
  sed -n "${line}p" "$history" | grep -q ":client \"$client\""
}

# A correct cluster passes under every fault, gives the same digest from its saved scenario, and
# leaves each node's log and a history that `check` accepts.
case_passes() { # slow
  . ./setup.sh
  cluster_test 0 --nemesis partition,kill,power-loss,pause,clock --time-limit 6 --concurrency 2 \
    --verify --save-scenario saved.json --format json
  holds "all(r['faults'].get(kind) for kind in ('partition', 'kill', 'crash', 'pause', 'clock'))
    and r['operations']['ok'] > 10"
  digest=$(value "r['digest']")
  grep -q 'primary db1 1 of 2 at 10.0.0.1:7000' store/latest/node-logs/db1.log
  grep -q 'copy db2 2 of 2 at 10.0.0.2:7000' store/latest/node-logs/db2.log
  grep -q ' 2 2 7$' store/latest/node-logs/c2.log
  if grep -q python saved.json; then fail 'the scenario names a command'; fi
  exits 0 "$ORDAIN" check store/latest/history.edn
  exits 0 "$ORDAIN" validate saved.json --cluster cluster.json
  exits 0 "$ORDAIN" run saved.json --cluster . --format json
  holds "r['digest'] == '$digest'"
  exits 2 "$ORDAIN" run saved.json
  says 'add --cluster FILE'
}

# A stale read is found, shrunk to one fault, explained and replayed; the replay names a changed
# file and changed variables.
case_stale_read() { # slow
  . ./setup.sh
  cluster_test 1 --var bug=stale --nemesis partition,pause --time-limit 4 --seed 5 --out found \
    --format json
  holds "r['violations'][0]['property'] == 'consistent'
    and r['original']['faults'] > r['shrunk']['faults'] == 1"
  repro=$(value "r['repro']")
  pasted 0 "$(value "r['replay']") --why"
  says 'db2 pauses|a partition'
  says 'c1 completes read x = '
  says 'One fault causes the failure'
  says 'logs: cannot reach db2'
  if grep -E 'receives|timer' stdout; then fail 'packets are shown'; fi
  echo >>cluster.json
  exits 1 "$ORDAIN" replay "$repro" --cluster cluster.json
  says 'changed since the run was saved: the cluster file, the values of --var'
}

# A thread that polls with very short sleeps costs few steps.
case_short_sleeps() {
  . ./setup.sh
  cat >poll.py <<'END'
import ctypes, time
end = time.monotonic() + 1
while time.monotonic() < end:
    ctypes.CDLL(None).usleep(20)
END
  edited "c['clients'] = {'command': ['/usr/bin/python3', '-S', '{{dir}}/poll.py']}"
  cluster_test 4 --no-store --format json
  holds "500 < r['events'] < 4000"
}

# Unsynced writes survive a kill, but not a power loss.
case_kill_and_power_loss() { # slow
  . ./setup.sh
  fault() { echo "/faults=[{\"at\": \"1350ms\", \"$1\": \"db1\", \"for\": \"100ms\"}]"; }
  cluster_test 0 --var bug=no_fsync --time-limit 2 --set "$(fault kill)"
  says 'db1 is killed'
  grep -q closed store/latest/history.edn
  cluster_test 1 --var bug=no_fsync --time-limit 2 --set "$(fault crash)" \
    --set '/overrides={"db1 unsynced_write#0": 0}' --no-store
  says 'db1 loses power.*before the violation'
  cluster_test 1 --var bug=no_fsync --time-limit 2 --set "$(fault crash)" \
    --set '/overrides={"db1 unsynced_write#0": 0}' --no-store --no-shrink --why
  says 'Counterexample.*dropped unsynced data.* why '
}

# A server that never listens again after a restart is a failure.
case_stuck_after_restart() { # slow
  . ./setup.sh
  edited "db['command'][:0] = ['sh', '-c', '[ ! -e value ] || exec sleep 999; exec \"\$@\"', 'sh']"
  cluster_test 1 --time-limit 1 --no-store --no-shrink \
    --set '/faults=[{"at": "1s", "kill": "db2", "for": "100ms"}]'
  says 'db2 has restarted, but still does not listen on TCP port 7000'
}

# A list inside a script stays in its argument, and `run` recognises a cluster file.
case_scripts() {
  . ./setup.sh
  edited "db['command'] = ['sh', '-c', 'echo got {{each db| }}{{name}}{{end}} END; exit 1']"
  cluster_test 1 --no-store
  says 'got db1 db2 END'
  exits 2 "$ORDAIN" run cluster.json
  says 'ordain test --cluster FILE'
}

# `fuzz`, `merge` and `serve` take the cluster file, and corrupted packets fail their checksum.
case_campaigns() { # slow
  . ./setup.sh
  cluster_test 0 --time-limit 1 --set /network/corrupt=5% --set /network/corruption=delivered \
    --save-scenario saved.json --trace trace.ndjson --format json
  holds "r['faults']['corrupt'] > 0"
  /usr/bin/python3 "$CASES/test/programs/serve.py" "$ORDAIN" \
    "$(value "r['digest']")" --cluster cluster.json
  grep -q '"to_port":7000,"bytes":4,"text":"read"' trace.ndjson
  exits 0 "$ORDAIN" fuzz saved.json --cluster cluster.json --runs 2 --shard 0/1 --report shard.json
  exits 0 "$ORDAIN" merge shard.json --cluster cluster.json --format json
  holds "r['runs'] == 2"
}

# A server that exits or never gets ready is reported with the end of its log, and so is a failing
# set-up.
case_servers_that_fail() { # slow
  . ./setup.sh
  cluster_test 1 --var bug=exit --no-store
  says 'db1 exited with status 1: FatalError: no disk.*Its log ends with: primary db1'
  edited "db['count'] = 1"
  cluster_test 1 --var bug=loopback --time-limit 0.1 --no-store
  says 'db1 never became ready: TCP port 7000 accepts no connections.*serving'
  edited \
    "c['servers']['db'] = {'command': ['sleep', '1000'], 'ready': {'log': 'open for business'}}"
  cluster_test 1 --no-store
  says 'no log line contains \"open for business\"'
  edited "c['servers']['db'] = {'command': ['sleep', '1000']}; c['setup'] = [['sh', '-c', 'sleep 9; echo no luck; exit 3']]"
  cluster_test 1 --no-store
  says 'the set-up never succeeded: command 1 exited with status 3.*no luck'
}

# Readiness and set-up commands run before the clients, and faults spare an exempt role.
case_setup() { # slow
  . ./setup.sh
  edited "db['ready'] = {'log': 'serving', 'command': ['echo', 'checking {{name}}']}; c['setup'] = [['echo', '{{each db}}{{address}}{{end}}']]; c['servers']['idle'] = {'command': ['sleep', '1000'], 'faults': False}"
  cluster_test 0 --nemesis kill --time-limit 1
  says 'db2 is ready.*setup starts the clients.*db1 is killed'
  if grep 'idle1 is killed' stdout; then fail 'an exempt node was killed'; fi
  [[ $(cut -c 11- store/latest/node-logs/setup.log | xargs) == \
    'checking db1 checking db2 10.0.0.1,10.0.0.2' ]]
}

# An unsupported system call is in the result, with its node and time.
case_unsupported_call() {
  . ./setup.sh
  edited \
    "c['servers']['odd'] = {'command': ['sh', '-c', 'sleep 1; chroot . true; exec sleep 1000']}"
  PATH=$PATH:/usr/sbin cluster_test 0 --time-limit 1 --no-store
  says 'warning odd1 at [01]\.[0-9]+s: refused chroot'
}

# A malformed line is explained, and clients that prove nothing leave the run undecided.
case_clients_that_fail() { # slow
  . ./setup.sh
  scripted "'model': 'cas-register'"
  malformed() {
    echo "$1" >lines
    echo "${3-}" >>lines
    cluster_test 1 --no-store --time-limit 0.1; says "well_formed.*$2"
  }
  malformed hello 'not a JSON object; print log lines to standard error hello'
  malformed '{"type": "ok", "f": "read", "value": 1}' 'print an "invoke" first'
  malformed '{"type": "invoke", "f": "write", "val": 1}' 'did you mean "value"'
  malformed '{"type": "invoke", "f": "write", "value": 1}' 'write 1 is still in progress' \
    '{"type": "invoke", "f": "read"}'
  malformed '{"type": "invoke", "f": "push", "key": "x", "value": 1}' 'push x 1: ' '{"type": "ok"}'
  file=cluster.json
  undecided() {
    cluster_test 4 --var "habit=$1" --no-store --time-limit 1; says "$2"
  }
  undecided lost 'no operation succeeded; the last error was read x: ConnectionRefusedError'
  undecided deaf 'c1 has not exited'
  undecided buffered 'must flush'
}

# Transactions, counters, sets and queues are checked too, also with concurrent processes in one
# client.
case_models() { # slow
  . ./setup.sh
  scripted
  op() {
    echo "{\"type\": \"invoke\", \"f\": \"$1\", \"value\": $2}"
    echo "{\"type\": \"ok\", \"value\": ${3:-$2}}"
  }
  judged() {
    cluster_test "$1" --time-limit 0.1 --no-store; says "$2"
  }
  {
    op txn '[["append", "x", 1]]'
    op txn '[["r", "x", null]]' '[["r", "x", [1]]]'
  } >lines
  judged 0 PASSED
  op txn '[["r", "x", null]]' '[["r", "x", []]]' >>lines
  judged 1 'consistent is violated'
  {
    op enqueue 1
    op enqueue 2
    op enqueue 3 | sed 2s/ok/info/
    op dequeue null 2
  } >lines
  judged 1 "not linearizable.*c1's dequeue ran from"
  {
    echo '{"type": "invoke", "f": "add", "value": 5, "process": 1}'
    op read null 5
    echo '{"type": "ok", "process": 1}'
  } >lines
  judged 0 'add: 1 ok.*read: 1 ok'
  scripted "'model': 'set'"
  {
    op add 1
    op add 2
    op read null [1] | sed 's/}$/, "final": true}/'
  } >lines
  judged 1 'lacks the element 2,'
  op read null '[1, 2]' | sed 's/}$/, "final": true}/' >>lines
  judged 1 'lacks the element 2,'
  scripted "'model': 'cas-register'"
  judged 1 'check.model selects'
}

# Each mistake in a cluster file or a flag gets its place, a suggestion and status 2.
case_bad_files() {
  . ./setup.sh
  edited "db['comand'] = db.pop('command'); db['count'] = 0; db['ready'] = {'port': 'apy'}; db['files']['../x'] = ''; c['check']['model'] = 'cas-registr'; c['nemesis'] = ['kil']; c['time_limit'] = 'soon'; c['servers']['Web'] = {'command': 'web -v'}"
  cluster_test 2
  for text in 'edited.json:[0-9]+:[0-9]+: /servers/db: unknown key.*did you mean "command"' \
    /servers/db/count 'did you mean "api"' "in the node's folder" 'did you mean "cas-register"' \
    'did you mean "kill"' /time_limit '"Web" cannot name a role' 'expected a command'; do
    says "$text"
  done
  edited \
    "db['command'] += ['{{nam}}', '{{each dbs}}{{end}}', '{{each db}}', '{{db2.port.web}}', '{{' ]"
  cluster_test 2
  says 'command/5: unknown placeholder.*did you mean "name".*did you mean "db".*no \{\{end.*db2.port.web.*has no \}\}'
  edited "db['command'] = ['no-such-server']; c['packages'] = ['some-server']"
  cluster_test 2
  says '"no-such-server" was not found.*apt-get install some-server'
  file=cluster.json
  for bad in '--var=bug=stail did.you.mean..stale' '--var=bugs=1 did.you.mean..bug' \
    '--rate=5 no.effect' '--node-count=3 count' '--bin=x excludes'; do
    cluster_test 2 "${bad% *}"; says "${bad#* }"
  done
  [[ ! -e store ]]
}

# The build step runs outside the file's folder, the report names the server's program, and a
# build's failure is shown.
case_build() {
  . ./setup.sh
  edited "c['build'] = {'command': ['sh', '-c', 'echo echo no disk >built.sh'], 'inputs': ['client.py']}; db.update(count=1, command=['sh', '{{build}}/built.sh'])"
  cluster_test 1 --no-store
  says 'no disk.*must stay in the foreground.*programs +db: /.*/sh'
  [[ ! -e built.sh ]]
  edited "c['build'] = {'command': ['sh', '-c', 'echo syntax error; false']}"
  cluster_test 2
  says '/build/command/0: the build failed.*syntax error'
}

# `--replays 5000` is not taken for the servers' default budget.
case_replay_budget() { # slow
  . ./setup.sh
  edited "c['servers']['db'] = {'command': ['sh', '-c', 'read n <n; echo x\$n >n; [ x\$n != xxxxxxxxxxxxxxx ] && exec sleep 99']}; c['clients'] = {'command': ['true']}"
  kills=$(printf '{"at": "%s00ms", "kill": "db1", "for": "50ms"},' {6..19})
  cluster_test 1 --no-store --no-shrink --set "/faults=[${kills%,}]" --save-repro failed.json
  exits 0 "$ORDAIN" shrink failed.json --cluster edited.json --replays 5000 --format json
  holds "r['replays'] > 20 and r['minimal']"
}

# Shrinking does not keep a server down for longer than the scenario did.
case_shrinking_keeps_restarts() { # slow
  . ./setup.sh
  edited "db['count'] = 1; c['clients'] = {'command': ['bash', '-c', 'sleep 1; true <>/dev/tcp/db1/7000 || { sleep 2; exit 1; }']}"
  cluster_test 1 --no-store \
    --set '/faults=[{"at": "900ms", "kill": "db1"}, {"at": "1.5s", "restart": "db1"}]' --out found \
    --format json
  grep -q '"restart": "db1"' <(run_of "$(value "r['repro']")")
}

# An undecided history names the server that was still restarting at the final reads.
case_slow_restart() {
  . ./setup.sh
  edited "db['count'] = 1; db['command'][:0] = ['sh', '-c', 'mkdir started || sleep 5; exec \"\$@\"', 'sh']; c['clients'] = {'command': ['sh', '-c', 'read line']}"
  cluster_test 4 --time-limit 1 --no-store \
    --set '/faults=[{"at": "1s", "kill": "db1", "for": "100ms"}]'
  says 'db1 was not listening yet at the final reads'
}

# A client that never exits is reported with the error of its last operations.
case_retrying_client() {
  . ./setup.sh
  scripted
  sed -i 's|/lines|&; sleep 1000|' edited.json
  for end in ok fail fail; do
    echo '{"type": "invoke", "f": "write", "value": 1}'
    echo "{\"type\": \"$end\"}"
  done | sed 's/"fail"/&, "error": "busy"/' >lines
  cluster_test 4 --time-limit 1 --no-store
  says \
    'c1 has not exited, and its last 2 operations did not succeed; the last error was write 1: busy'
}

# The advice for a workload that does not fit lists the models too.
case_wrong_model() {
  . ./setup.sh
  scripted "'model': 'g-set'"
  printf '%s\n' '{"type": "invoke", "f": "write", "value": 1}' '{"type": "ok"}' >lines
  cluster_test 1 --time-limit 0.1 --no-store --no-shrink
  says 'selects another .*cas-register.*total-queue'
}

# A misspelled script and a missing --cluster get fitting advice.
case_misnamed_files() {
  . ./setup.sh
  edited "db['command'][2] = 'sever.py'"
  cluster_test 1 --no-store --no-shrink
  says "Check the file's name"
  mkdir bare
  exits 2 "$ORDAIN" test --cluster bare; says 'has no cluster.json'
  exits 2 "$ORDAIN" test cluster.json
  says 'real servers with --cluster'
}

# A program's own failure does not count as an injected fault.
case_own_crash() {
  . ./setup.sh
  scripted
  printf '%s\n' '{"type": "invoke", "f": "write", "value": 1}' hello >lines
  cluster_test 1 --time-limit 1 --no-store --no-shrink
  says 'no fault was injected'
}

# A --nemesis-interval above half of the time limit gets a warning, and the default gets none.
case_capped_interval() {
  . ./setup.sh
  scripted
  : >lines
  cluster_test 4 --time-limit 2 --nemesis pause --no-store --nemesis-interval 5
  says 'half of the time limit, 1s'
  cluster_test 4 --time-limit 2 --nemesis pause --no-store
  if grep 'half of' stderr; then fail 'the default got a warning'; fi
}
