# shellcheck shell=bash
. "$CASES/prelude.sh"

# A request to any server of a healthy Raft cluster is committed once, and other clients' reads of
# it are linearizable.
case_follows_a_redirect() {
  for n in 1 2 3; do
    sets+=(--set
      "/config/requests/-={\"at\": \"$((1200 - 100 * n))ms\", \"to\": \"n$n\", \"value\": 100$n}")
  done
  exits 0 "$ORDAIN" run three.json "${sets[@]}" --format json
  holds "r['operations']['ok'] == 43 + 2 * 2"
  exits 0 "$ORDAIN" run three.json "${sets[@]}" --set /network/duplicate=20% \
    --set /network/loss=10% --seeds 1..20
}

# A request to a crashed server is sent once, and its outcome is indeterminate. A run without any
# response is undecided.
case_is_not_retried() {
  one=(--set /clients/count=0 --set '/config/requests/-={"at": "500ms", "to": "n2", "value": 7}')
  exits 4 "$ORDAIN" run three.json "${one[@]}" --set '/faults/-={"at": "1ms", "crash": "n2"}' \
    --format json
  holds "r['operations']['invoked'] == r['operations']['indeterminate'] == 1"
}

# A request to an unknown server, or beside a workload without plain writes, is an input error.
case_mistakes() {
  exits 2 "$ORDAIN" run three.json --set '/config/requests/-={"at": "1s", "to": "n4", "value": 7}'
  exits 2 "$ORDAIN" run three.json --set /clients/workload=queue \
    --set '/config/requests/-={"at": "1s", "to": "n1", "value": 7}'
}
