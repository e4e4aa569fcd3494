# shellcheck shell=bash
. "$CASES/prelude.sh"

# A counter that only adds 0 is undecided.
case_additions_of_zero() {
  . ./setup.sh
  exits 4 "$ORDAIN" test -w g-counter --node-count 1 --time-limit 4 --rate 15 --format json \
    --bin /usr/bin/python3 -- -S "$PWD/zero.py"
  rule every_function
  exits 4 "$ORDAIN" check store
}

# A cluster is undecided if no read can see an update or a stated initial state.
case_unread_updates() { # slow
  . ./setup.sh
  calls 0 'write x 1 read x 1'
  calls 4 'read x null'
  rule updates
  calls 4 'read x null write x 1'
  rule updates
  calls 4 'write x 1 read y null'
  rule updates
  exits 4 "$ORDAIN" check store
  sed -i 's/"check": {}/"check": {"initial": 7}/' cluster.json
  calls 0 'read x 7'
}

# An empty transaction observes nothing.
case_empty_transactions() {
  printf '{:type :%s :process 0 :f :txn :value []}\n' invoke ok >h.edn
  exits 4 "$ORDAIN" check h.edn
}

# A cluster that passes without any operation says so.
case_idle_cluster() {
  . ./setup.sh
  calls 0 none --set '/properties=["no_crash"]'
  rule activity
}

# A single run that passes without any success says so.
case_blocked_protocol() {
  echo '{"protocol": "raft", "nodes": 3, "clients": 1, "duration": "1s", "network": {"loss": 1}, "liveness": false}' >s.json
  exits 0 "$ORDAIN" run s.json --seed 1 --format json
  holds "r['reasons'][0]['rule'] == 'activity'"
}

# An option that asks for a check is refused where the command would not make that check.
case_ignored_checks() {
  exits 2 "$ORDAIN" run ping/happy --verify --state n1
  grep -q -- '--verify' stderr
  exits 0 "$ORDAIN" run ping/happy --why --state n1
  recording=$SCENARIOS/../tests/released/0.14/recording
  exits 2 "$ORDAIN" replay "$recording" --set /nodes=5
  grep -q 'live recording' stderr
  exits 0 "$ORDAIN" replay "$recording" --timeline
}
