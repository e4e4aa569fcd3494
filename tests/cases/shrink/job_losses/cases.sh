# shellcheck shell=bash
. "$CASES/prelude.sh"

# The counterexample for rd.all_again has a finished partition on an executor that was not lost.
case_accused_partition_was_lost() { # cpu=30
  exits 1 "$ORDAIN" fuzz spark/swarm --mutant rd.all_again --seed 7 --until-failure --jobs 1 --out found
  exits 0,1 "$ORDAIN" replay "$(ls found/*only_lost*.json | grep -v original | head -n 1)" \
    --trace run.ndjson --format json
  of() { echo "{e['fields']['executor'] for e in trace('run.ndjson') if e.get('fact') == '$1'}"; }
  holds "$(of task_ended) - $(of executor_lost)"
}
