# shellcheck shell=bash
. "$CASES/prelude.sh"

# A level that holds with the suggested initial value is unknown, and the exit status follows the
# level that was asked for.
case_initial_value_by_level() {
  exits 1 "$ORDAIN" check lost_update.edn
  grep -qF -- "read-committed: unknown" stdout
  grep -qF -- "snapshot-isolation: violated" stdout
  grep -qF -- "--initial 0" stdout
  exits 4 "$ORDAIN" check lost_update.edn --property read-committed
  grep -qF -- "snapshot-isolation: violated" stdout
  exits 1 "$ORDAIN" check late_garbage.edn
  grep -qF -- "read-committed: violated" stdout
}

# An explanation shows the initial value that was given.
case_initial_value_in_explanations() {
  exits 1 "$ORDAIN" check lost_update.edn --initial 0
  grep -qF -- "both read 1 = 0" stdout
  if grep -qF -- "nil" stdout; then fail "unexpected: nil"; fi
  exits 1 "$ORDAIN" check lost_update.edn --initial-by-key '{"1": 0}'
  grep -qF -- "both read 1 = 0" stdout
}

# A counter whose reads agree on another initial value is unknown in every workload; a single wrong
# read is a violation.
case_counter_offset() {
  exits 4 "$ORDAIN" check counter_from_ten.edn --property workload
  grep -qF -- "--initial 10" stdout
  exits 4 "$ORDAIN" check counter_from_ten.edn --model pn-counter
  grep -qF -- "--initial 10" stdout
  exits 1 "$ORDAIN" check counter_one_read.edn --property workload
  exits 1 "$ORDAIN" check counter_one_read.edn --model pn-counter
}

# A collection that only elements which nothing adds refute is violated, with a note that names
# --initial.
case_unadded_elements() {
  exits 1 "$ORDAIN" check set_unadded.edn
  grep -qF -- "--initial '[7]'" stdout
  exits 1 "$ORDAIN" check set_unadded.edn --property workload
  grep -qF -- "--initial '[7]'" stdout
  exits 1 "$ORDAIN" check queue_unadded.edn
  grep -qF -- "--initial '[9]'" stdout
  exits 1 "$ORDAIN" check set_unadded_and_lost.edn
  if grep -qF -- "--initial" stdout; then fail "unexpected: --initial"; fi
}

# Without marks, a client's incomplete last read makes a broadcast unknown and gives set-full a
# note.
case_unmarked_final_reads() {
  exits 4 "$ORDAIN" check broadcast_unmarked.edn
  grep -qF -- ":final? true" stdout
  exits 0 "$ORDAIN" check broadcast_unmarked.edn --model set-full
  grep -qF -- "stale" stdout
  exits 0 "$ORDAIN" check broadcast_caught_up.edn
}

# The output says when a final read did not complete or returned nil.
case_final_reads_without_result() {
  exits 0 "$ORDAIN" check final_read_timeout.edn
  grep -qF -- "1 of the 2 final reads did not complete" stdout
  exits 4 "$ORDAIN" check final_read_nil.edn
  grep -qF -- "--nil observed" stdout
  exits 1 "$ORDAIN" check final_read_nil.edn --nil observed
}

# A dequeue of :empty found no element, unless :empty is an element.
case_empty_marker() {
  exits 0 "$ORDAIN" check queue_empty.edn
  exits 0 "$ORDAIN" check queue_empty.edn --property workload
  sed 3,4d queue_empty.edn >early.edn
  exits 1 "$ORDAIN" check early.edn
  sed 's/:value 1/:value :empty/' queue_empty.edn >twice.edn
  exits 1 "$ORDAIN" check twice.edn
}

# A lock history that holds if its values name locks is unknown and names --key-field.
case_lock_names() {
  exits 4 "$ORDAIN" check lock_names.edn
  grep -qF -- "--key-field value" stdout
  exits 0 "$ORDAIN" check lock_names.edn --key-field value
  exits 1 "$ORDAIN" check lock_names.edn --key-field key
  sed 's/"b"/"a"/' lock_names.edn >same.edn
  exits 1 "$ORDAIN" check same.edn
}

# A note says that :group split the history.
case_groups_are_noted() {
  exits 0 "$ORDAIN" check groups.edn
  grep -qF -- "2 separate stores" stdout
}

# Exporting an eventually consistent store for Knossos gives a warning.
case_eventual_store_for_jepsen() {
  exits 0 "$ORDAIN" run "$SCENARIOS/ring_store/happy_path.json" --history h.json \
    --history-format jepsen
  grep -q "does not promise linearizability" stderr
}

# A drain must follow the enqueues, and the elements that an indeterminate drain lists came out.
case_drains() {
  exits 4 "$ORDAIN" check drain_concurrent.edn
  grep -qF -- "must begin after the last enqueue" stdout
  exits 0 "$ORDAIN" check drain_timeout.edn
}

# A key of --initial-by-key in JSON matches the integer with that spelling.
case_initial_keys_in_json() {
  exits 0 "$ORDAIN" check keyed_read.edn --initial-by-key '{"1": 5}'
  grep -qF -- "1 operation as" stdout
  exits 1 "$ORDAIN" check keyed_read.edn --initial-by-key '{"1": 6}'
}

# A violation that overdrafts do not explain does not mention them.
case_overdraft_note() {
  exits 1 "$ORDAIN" check bank_stale.edn
  if grep -qF -- "--negative-balances" stdout; then fail "unexpected: --negative-balances"; fi
}

# A register's history with many equal unanswered updates is decided within the CPU limit.
case_unanswered_retries_are_checked() {
  python3 retries.py >history.ndjson
  exits 0 "$ORDAIN" check history.ndjson
  grep -q 'PASSED: linearizable' stdout
}

# Jepsen's logger of operations may have any name. The other lines of such a logger are skipped.
case_any_logger_of_jepsen() {
  printf 'INFO [jepsen worker 0] jepsen.print: 0\t%s\n' ':invoke :write 1' ':ok :write 1' \
    ':retrying soon' ':invoke :write 2' ':ok :write 2' ':invoke :read nil' ':ok :read 1' >jepsen.log
  exits 1 "$ORDAIN" check jepsen.log
  sed -i '$s/1$/2/' jepsen.log
  exits 0 "$ORDAIN" check jepsen.log
}
