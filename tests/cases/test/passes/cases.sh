# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./histories.sh

# A run does not pass if nothing succeeds after the faults end, even without a final read.
case_hangs_after_restart() { # slow
  . ./setup.sh
  server 0 correct --nemesis kill
  says 'succeeded [1-9][0-9/]+ before faults, [1-9][0-9/]+ during, [1-9][0-9/]+ after healing.*effects .*[0-9] restarts'
  sed -i '$d' client.py
  server 1 hangs --nemesis kill
  says 'recovers is violated.*still fails'
  checked 1
  server 4 hangs --nemesis kill --set '/properties=["-recovers"]'
  says 'no operation succeeded after [0-9.]+s'
  checked 4
}

# A recovery that outlasts the cluster file's time still passes.
case_slow_recovery() {
  . ./setup.sh
  server 0 slow_recovery --set '/faults=[{"at": "8s", "kill": "db1", "for": "500ms"}]'
  says 'outage longest 6'
}

# A server that hangs for good is noticed although the others work.
case_one_server_hangs() { # slow
  . ./setup.sh
  sed -i 's/"db": {/&"count": 2, /; s/"count": 1/"count": 2/' cluster.json
  sed -i 's/^import sys/&, os; me = os.environ["ORDAIN_CLIENT"]/; s/"db1"/"db" + me/; s/"f": f/&, "key": me/' client.py
  kill=(--set '/faults=[{"at": "2s", "kill": "db2", "for": "1s"}]')
  server 0 correct "${kill[@]}"
  server 1 hangs "${kill[@]}"
  says 'recovers is violated.*no response from db2'
  server 4 hangs "${kill[@]}" --set '/properties=["-recovers"]'
  says 'no operation of c2 succeeded.*no success after healing for c2'
}

# A store whose writes never work does not pass.
case_every_function_succeeds() { # slow
  . ./setup.sh
  server 4 no_writes
  says 'none of [0-9]+ write operations succeeded'
}

# The faults and the time limit count from the clients' start.
case_faults_before_clients() { # slow
  . ./setup.sh
  server 1,4 slow_start --nemesis kill
  server 1 slow_first_start_forgets --nemesis kill
  server 0 slow_first_start --nemesis kill --save-scenario saved.json --format json
  holds "r['evidence']['before_faults']['ok'] > 0"
  [[ $(grep -c 'first start' store/latest/node-logs/db1.log) == 1 ]]
  digest=$(value "r['digest']")
  exits 0 "$ORDAIN" run saved.json --cluster cluster.json --var mode=slow_first_start --format json
  holds "r['digest'] == '$digest'"
  server 4 slow_start --nemesis kill --faults-from boot
  says 'no operation succeeded before the faults ended'
  server 2 correct --faults-from bot
}

# Without faults too, a cluster must work before its time limit.
case_first_success_after_time_limit() {
  . ./setup.sh
  server 4 slow_start --faults-from boot --time-limit 2
  says 'first operation succeeded only after the time limit'
  server 0 slow_start --time-limit 2
}

# Clients that exit before the first fault have not tested the faults.
case_clients_before_faults() { # slow
  . ./setup.sh
  sed -i 's/^while /&number < 2 and /' client.py
  server 0 correct
  server 4 correct --nemesis kill
  says 'no operation succeeded after the faults ended'
}

# The report measures an outage, and --availability applies to a cluster.
case_outage_and_availability() { # slow
  . ./setup.sh
  kill=(--set '/faults=[{"at": "2s", "kill": "db1", "for": "3s"}]')
  server 0 correct "${kill[@]}" --availability 0.5 --format json
  holds "2.7e9 < r['evidence']['longest_outage_ns'] < 3.3e9 and r['evidence']['restarts'] == 1"
  server 1 correct "${kill[@]}" --availability total
  says 'available is violated'
  checked 1
}

# A log line with a text that its role forbids fails the test.
case_forbidden_log() { # slow
  . ./setup.sh
  sed -i 's/"db": {/&"forbidden_log": ["PANIC", "recover"], /' cluster.json
  server 0 correct
  server 1 correct --nemesis kill
  says 'no_forbidden_log.*db1 logged a line with "recover": recovering'
  checked 1
  sed -i s/PANIC// cluster.json
  server 2 correct
  says forbidden_log/0
}

# A passing echo test fits one screen and suggests more runs.
case_one_screen() {
  . ./setup.sh
  node 0 correct -w echo --node-count 1 --color always
  (($(wc -l <stdout) <= 22))
  says 'no fault was injected.*--runs'
  grep -q 'receives echo' store/latest/timeline.txt
  if grep -q $'\e' store/latest/timeline.txt; then fail 'the file has colours'; fi
}

# The store has Maelstrom's files, and only a partition that drops a message has an effect.
case_maelstrom_store() {
  . ./setup.sh
  flags=(-w echo --node-count 2 --time-limit 4
    --set '/faults=[{"at": "1s", "partition": "random", "for": "2s"}]')
  node 0 correct "${flags[@]}"
  says '0 of 1 partition blocked'
  node 0 gossips "${flags[@]}"
  says '1 of 1 partition blocked'
  checked 0
  cd store/latest
  /usr/bin/python3 -c 'import xml.etree.ElementTree as x
assert {"lost", "client", "server"} <= {g.get("class") for g in x.parse("messages.svg").getroot()}'
  grep -q 'Please echo' timeline.html
  grep -q ':servers {:msg-count [0-9]*, :msgs-per-op 2.00}' results.edn
  [[ $(tail -n 1 results.edn) == ' :valid? true}' ]]
  [[ $(grep -c ':process :nemesis, :f :st[a-z]*-partition' history.edn) == 2 ]]
  awk '$2 + 1 != NR || $4 + 0 < time { exit 1 } { time = $4 + 0 }' history.edn
}

# `check store` fails a test that has no operations or a malformed one.
case_check_own_store() {
  . ./setup.sh
  for mode in exits_at_0 garbles; do
    rm -rf store
    node 1 $mode -w echo --node-count 1
    exits 1 "$ORDAIN" check store
  done
  checked 1
  says 'test failed.*well_formed'
}

# The report says when Maelstrom would accept the anomaly, and only then.
case_stricter_than_maelstrom() {
  . ./setup.sh
  txn() {
    node 1 "$1" -w txn-rw-register --node-count 1 --key-count 1 --time-limit 5 \
      --consistency-models "$2"
  }
  txn forgets read-committed
  says 'Maelstrom accepts a transaction that misses its own write'
  txn invents read-uncommitted
  says 'Maelstrom accepts a value that was never written'
  txn forgets serializable
  if grep Maelstrom stdout; then fail 'Maelstrom rejects this too'; fi
}

# seq-kv marks its stale replies.
case_stale_reply() {
  . ./setup.sh
  node 0 uses_seq_kv -w echo --node-count 2 --time-limit 5 --log-stderr
  says 'seq-kv ordain: this reply is stale.*newest value is [0-9]'
}

# The stale reply that causes a failure is shown, however many steps and log lines follow it.
case_stale_reply_is_evidence() { # slow
  . ./setup.sh
  program=(--bin /usr/bin/python3 --arg "$PWD/counter.py")
  exits 1 "$ORDAIN" test -w g-counter --node-count 2 --rate 5 --time-limit 3 --runs 30 --jobs 1 \
    --until-failure "${program[@]}"
  says 'note this reply is stale'
  exits 0 "$ORDAIN" replay store/latest --why "${program[@]}"
  says 'note this reply is stale'
}

# Long reads of a set are checked and exported like short ones.
case_long_reads() { # slow
  . ./setup.sh
  flags=(-w broadcast --node-count 1 --rate 100 --time-limit 3)
  node 1 loses "${flags[@]}"
  says 'final read lacks.* 120 stable'
  node 0 repeats "${flags[@]}" --history saved.json
  says 'a final read contains [0-9]+ twice'
  exits 0 "$ORDAIN" check saved.json
  says 'contains [0-9]+ twice'
}

# A broadcast test of 4,000 operations, whose history has 9 MB, fits in 100 MB.
case_broadcast_memory() { # slow
  . ./setup.sh
  ulimit -v 102400
  node 0 correct -w broadcast --node-count 1 --rate 100 --time-limit 40
}

# Reads that spell numbers as strings are unknown in every model, unless the numbers are wrong too.
case_set_of_strings() {
  exits 4 "$ORDAIN" check set_of_strings.edn
  {
    op add 5 5
    op read nil '#{"5"}'
  } | checks 4 'one type'
  {
    op add 5 5
    op add 6 6
    op read nil '["5"]'
  } | checks 1 FAILED
  {
    op add 5 5
    op read nil '"5"'
  } | checks 4 'one type' --model counter
  {
    op add 5 5
    op read nil '"5"'
  } | checks 4 'one type' --model pn-counter
  {
    op enqueue 5 5
    op dequeue nil '"5"'
  } | checks 4 'one type'
  {
    op enqueue 5 5
    op drain nil '["5"]'
  } | checks 4 'one type'
  {
    op txn '[[:append 1 5]]' '[[:append 1 5]]'
    op txn '[[:r 1 nil]]' '[[:r 1 ["5"]]]'
  } | checks 4 'one type'
  {
    op write 5 5
    op write '"5"' '"5"'
    op read nil 5
  } | checks 1 FAILED
}

# A set's read with an element twice is a violation, or a note where Jepsen tolerates it.
case_repeated_element() {
  {
    op add 5 5
    op read nil '[5 5]'
  } | checks 1 'contains 5 twice'
  {
    op add 5 5
    op read nil '[5 5]'
  } | checks 0 'contains 5 twice' --property workload --model set
}

# The explanation of an aborted read names the failed write.
case_aborted_read() {
  {
    op write 1 1
    op write 638 638 | sed s/:ok/:fail/
    op read nil 638
  } | checks 1 'write 638 -> failed \(line 3\)'
}

# An operation whose two events name different processes does not hide a stale read.
case_mismatched_process() {
  {
    op write 1 1
    op write 2 2
    op read nil 1 | sed '2s/process 0/process 7/'
  } | checks 4 'line 5 never completes.*line 6'
  {
    op write 1 1 | sed '1d; s/process 0/process 7/'
    op read nil 1
    op write 2 2 | sed 2d
  } | checks 0 PASSED
}

# A node does not pass by refusing the operations that would show its bug, and odd correct ones
# pass.
case_lazy_nodes() { # slow
  . ./setup.sh
  lazy() {
    exits "$1" "$ORDAIN" test --no-shrink "${@:3}" --bin /usr/bin/python3 -- -S "$PWD/lazy.py" "$2"
  }
  lazy 4 no_reads -w txn-list-append --node-count 1 --time-limit 10
  says 'no read-only txn succeeded'
  lazy 4 hides_keys -w lin-kv --node-count 1 --time-limit 20 --nemesis power-loss
  says 'no read of the key'
  lazy 4 idle_cas -w lin-kv --node-count 1 --time-limit 8 --rate 100; says 'no cas changed a value'
  lazy 0 correct -w lin-kv --node-count 1 --time-limit 8 --rate 100
  lazy 0 correct -w lin-kv --node-count 1 --time-limit 1 --rate 1
  lazy 4 correct -w g-counter --node-count 3 --time-limit 1 --rate 1; says 'no update was invoked'
  lazy 0 followers -w unique-ids --node-count 3 --time-limit 5
}

# Successful reads do not excuse a cluster whose updates fail.
case_updates_stop() {
  . ./setup.sh
  exits 4 "$ORDAIN" test --cluster updates.json --var workload=txn; says 'writing txn'
}

# A store does not pass on its reads alone, even if the client gives up after one write.
case_only_write_fails() {
  . ./setup.sh
  sed -i 's/if attempt("read"):/if attempt("read") and number == 0:/' client.py
  server 0 correct --time-limit 2
  server 4 no_writes --time-limit 2
  says 'none of 1 write'
}

# Leaving out a property that is always checked is refused.
case_no_crash_left_out() {
  . ./setup.sh
  server 2 correct --time-limit 1 --set '/properties=["-no_crash"]'
  says 'no_crash is always checked'
}

# `run` and `test` report the same longest outage, which a client's timeout does not end.
case_one_outage() {
  . ./setup.sh
  node 0 correct -w echo --node-count 1 --time-limit 8 --rate 2 \
    --set '/faults=[{"at": "2s", "kill": "all", "for": "3s"}]' --set /config/timeout=100ms \
    --save-scenario down.json --format json
  ns=$(value 'r["evidence"]["longest_outage_ns"]')
  ((ns > 2000000000))
  exits 0 "$ORDAIN" run down.json --format csv --bin /usr/bin/python3 -- -S "$PWD/node.py" correct
  python3 -c "import csv; row = next(csv.DictReader(open('stdout'))); assert abs(float(row['longest_outage_ms']) - $ns / 1e6) < 1, row"
}
