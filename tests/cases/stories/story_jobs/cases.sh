# shellcheck shell=bash
. "$CASES/prelude.sh"

# A written setting replaces the story's default, even if it equals the protocol's.
case_written_default() {
  digest() {
    exits 0 "$ORDAIN" run words.json --format json --set "/protocol=$1" "${@:2}"
    value 'r["digest"]'
  }
  for setting in mapreduce:{block=65536,map_speed=1000000,reduce_speed=1000000} \
    rdd:{block=65536,parse_speed=1000000,speed=5000000}; do
    plain=$(digest "${setting%:*}")
    written=$(digest "${setting%:*}" --set "/config/${setting#*:}")
    [[ $plain != "$written" ]] || fail "$setting is ignored"
  done
  plain=$(digest rdd)
  written=$(digest rdd --set '/servers={"n2": {"parse_speed": 1000000}}')
  [[ $plain != "$written" ]]
}

# Two proposals of one client expose a mutant whose conditions ask for two clients, also with
# ranges.
case_any_mutant() {
  exits 0 "$ORDAIN" run two_proposals.json
  exits 1 "$ORDAIN" run two_proposals.json --mutant px.ignore_accepted
  exits 1 "$ORDAIN" run two_proposals.json --mutant px.ignore_accepted \
    --set '/swarm={"config": {"/network/delay": ["1ms", "2ms"]}}'
}

# A story that does not detect its mutant says which setting hides it.
case_hidden_mutant() {
  echo '{"protocol": "raft", "nodes": 3, "seed": 1, "mutants": ["rf.fig8"], "events": [{"put": {"x": 1}}]}' >story.json
  exits 0 "$ORDAIN" run story.json
  tr -s ' \n' ' ' <stderr | grep -q 'rf.fig8 was not detected.*set no_op to false'
}

# Shrinking replaces neither a story's job nor its text with a generated one.
case_shrinking_keeps_the_job() { # slow
  for story in shrunk_into_another_job text_of_first_job; do
    exits 1 "$ORDAIN" run $story.json --seed 1 --save-repro $story.repro.json
    exits 0 "$ORDAIN" shrink $story.repro.json --jobs 1 --out $story.small.json
    cp $story.small.json stdout
    holds 'any("submit" in e and "text" in e for e in r.get("events", []))'
  done
}

# The client repeats a submission that a crash of the driver has lost.
case_lost_submission() {
  exits 0 "$ORDAIN" run lost_submission.json --set '/events/0/expect={"count": 2}' --runs 10 \
    --jobs 1
  exits 0 "$ORDAIN" run lost_submission.json --set '/events/0/expect={"count": 2}' --runs 10 \
    --jobs 1 --loss 30%
}

# An entry gets its own job's result after a restart or a timeout, and out of order.
case_own_result() {
  exits 0 "$ORDAIN" run another_jobs_result.json --set '/events/1/expect={"count": 4}' --runs 6 \
    --jobs 1
  exits 0 "$ORDAIN" run timed_out.json --runs 6 --jobs 1
  exits 0 "$ORDAIN" run out_of_order.json
}

# The liveness check does not blame correct code for a job that the story has not submitted.
case_unsubmitted_job() {
  exits 4 "$ORDAIN" run another_jobs_result.json --set /liveness=true --duration 2s --set 'faults=[]'
  exits 4 "$ORDAIN" run words.json --set /events/0/at=5s --set /liveness=true --duration 1s
}
