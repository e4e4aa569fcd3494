# shellcheck shell=bash
. "$CASES/prelude.sh"

# `check` gives a kafka history the verdict of the `test` that recorded it.
case_check_agrees_on_kafka() {
  . ./setup.sh
  memory_node 0 -w kafka --node-count 1 --history good.edn
  memory_node 1 -w kafka --node-count 2 --history bad.edn
  exits 0 "$ORDAIN" check good.edn
  exits 1 "$ORDAIN" check bad.edn
}

# A read that completes with null found nothing, whatever value its invocation had.
case_null_read_inherits() {
  . ./setup.sh
  sed '3s/0/null/' null_read.ndjson >lines.ndjson
  exits 1 "$ORDAIN" test --cluster register.json --no-store --no-shrink
  cp null_read.ndjson lines.ndjson
  exits 1,2,4 "$ORDAIN" test --cluster register.json --no-store --no-shrink
}

# Further keys such as seq and rev in a client's lines are not a violation.
case_extra_keys_accused() {
  . ./setup.sh
  sed 's/seq/number/; s/rev/revision/' extra_keys.ndjson >lines.ndjson
  exits 0 "$ORDAIN" test --cluster register.json --no-store --no-shrink
  cp extra_keys.ndjson lines.ndjson
  exits 0 "$ORDAIN" test --cluster register.json --no-store --no-shrink
}

# A saved history carries its test's consistency models and availability, and options override them.
case_settings_are_saved() { # slow
  . ./setup.sh
  agree 0 -w txn-list-append --node-count 2 --consistency-models read-uncommitted
  says 'read-uncommitted holds'
  exits 1 "$ORDAIN" check saved.json --property read-atomic
  lossy=(-w txn-list-append --node-count 1
    --set '/faults=[{"at": "1s", "pause": "n0", "for": "2s"}]' --set /config/timeout=500ms)
  agree 0 "${lossy[@]}"
  agree 1 "${lossy[@]}" --availability total
  says 'not available.*n0 did not answer txn within 500ms'
  sed -i 's/"servers":1/"servers":0/' saved.json
  exits 2 "$ORDAIN" check saved.json
  agree 4 -w kafka --node-count 1 --set /liveness=false
  says 'before the final reads'
}

# An undecided run names a key of the cluster file, that key decides it, and `check` agrees.
case_cluster_settings_are_saved() { # slow
  . ./setup.sh
  {
    op add 5 '"value": 1'
    op read null '"value": [5]'
  } >lines.ndjson
  printed_and_checked 4 '"model": "set"' 'check.responses ignored'
  printed_and_checked 0 '"model": "set", "responses": "ignored"'
  {
    op read null '"value": 7'
    op write 1
    op read null '"value": 1'
  } >lines.ndjson
  printed_and_checked 4 '' 'check.initial 7'
  printed_and_checked 0 '"initial": 7'
  printed_and_checked 1 '"initial": null'
  sed -i 's/"f"/"key": "x", &/' lines.ndjson
  printed_and_checked 0 '"initial_by_key": {"x": 7}'
}

# An observation without a result is the client's mistake, and an update needs none.
case_missing_results() { # slow
  . ./setup.sh
  op txn '[["append", "x", 1], ["r", "x", null]]' >lines.ndjson
  printed 1 '' 'well_formed.*txn needs a "value"'
  op get null '"answer": 1' >lines.ndjson
  printed 1 '' 'well_formed.*get needs a "value"'
  op cas '[1, 2]' '"success": false' >lines.ndjson
  printed 1 '' 'well_formed.*"success"; did you mean "value"'
  {
    printf '\xEF\xBB\xBF'
    op write 1 '"valid": true, "result": 9'
    op write 2 '"value": null'
    op read 0 '"value": 2'
  } >lines.ndjson
  printed_and_checked 0 ''
}

# A JSON history keeps the number 1.5 apart from the string "1.5".
case_fractions_stay_numbers() {
  . ./setup.sh
  {
    op generate null '"value": 1.5'
    op generate null '"value": "1.5"'
  } >lines.ndjson
  sed -i s/cas-register/unique-ids/ register.json
  exits 0 "$ORDAIN" test --cluster register.json --no-store --history saved.json
  exits 0 "$ORDAIN" check saved.json
}

# The logs and results of a test without a history are not read as histories.
case_stopped_test() {
  . ./setup.sh
  memory_node 0 -w kafka --node-count 1 --runs 2 --jobs 1
  exits 0 "$ORDAIN" check store
  rm store/latest/history.edn
  exits 2 "$ORDAIN" check store
  says 'stopped before it saved a history.* 1 file'
}

# `check` applies the rule test_and_set of the test that saved the history.
case_false_mismatch() {
  exits 1 "$ORDAIN" check false_mismatch.edn
  sed -i 's/:value 0}/:value 7}/' false_mismatch.edn
  exits 0 "$ORDAIN" check false_mismatch.edn
}

# An option of `check` can decide a stored test that its own checker left undecided.
case_options_overturn_checker() {
  . ./setup.sh
  {
    op read null '"value": 7'
    op write 1
    op read null '"value": 1'
  } >lines.ndjson
  printed_and_checked 4 ''
  exits 0 "$ORDAIN" check store --initial 7
}
