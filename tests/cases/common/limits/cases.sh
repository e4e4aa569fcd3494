# shellcheck shell=bash
. "$CASES/prelude.sh"

# validate ends promptly on an RDD program with four nested loops of 1,000 rounds.
case_rdd_explodes() { # cpu=4
  exits 0,2 "$ORDAIN" validate rdd_explodes.json --format json
  holds "r[0]['valid'] or r[0]['problems']"
}

# A program with 2^32 or more partitions is refused or undecided; the count does not wrap to 0 and
# pass.
case_rdd_union_wraps() {
  exits 2,4 "$ORDAIN" run rdd_union_wraps.json --format json
  or_refused 'program|partition'
  holds "r['verdict'] != 'pass'"
}

# A lineage 50,000 datasets deep is run or refused, without a stack overflow.
case_rdd_deep_lineage() {
  exits 0,2,4 "$ORDAIN" run rdd_deep.json --format json
  or_refused 'program|dataset'
  holds "r['events'] > 0"
}

# A scenario with 1,000 groups of 101 servers and 1,000 clients is refused, as it exceeds the limit
# on nodes.
case_too_large() {
  exits 2 "$ORDAIN" validate too_large.json --format json
  holds "r[0]['problems']"
}

# A long run of the queue workload is decided, and passes.
case_growth_queue() {
  exits 0 "$ORDAIN" run growth_queue.json --set /clients/operations=5000 --set /duration=150s \
    --format json
  holds "r['operations']['invoked'] >= 4500 and r['verdict'] == 'pass'"
}

# One stale read at the end of a long register history is found and explained.
case_growth_stale_read() {
  python3 stale_read_history.py 3000 >large.ndjson
  exits 1 "$ORDAIN" check large.ndjson --jobs 1 --format json
  holds "r['anomalies']"
}

# An RDD program of a thousand rounds gives the result of its serial evaluation.
case_growth_rdd_rounds() {
  exits 0 "$ORDAIN" run growth_rdd_rounds.json --set '/config/program/1=repeat 1000:' --format json
  holds "r['verdict'] == 'pass'"
}
