#!/usr/bin/env bash
# Costs as ratios to a baseline. Run this on an idle machine.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

baseline=$(tools/setup/baseline) || exit

growth() { python3 -B tests/acceptance/growth.py "$ordain" --part "$part" --only "$1"; }

# transaction_ms SEEDS PROPERTIES
transaction_ms() {
  "$ordain" run raft/transactions --seeds "$1" --jobs 1 --set "/properties=$2" \
    --set /clients/count=8 --set /clients/outstanding=4 --set /clients/operations=1000 \
    --set /clients/transactions=100% --format json | json_value wall_ms
}

# Short batches alternate, so that a change in the machine's speed affects both sums alike.
transactions() {
  local first seeds ms with=0 without=0
  for first in $(seq 1 5 "$(share 1000)"); do
    seeds=$first..$((first + 4))
    ms=$(transaction_ms "$seeds" '["all"]') || return 1
    with=$((with + ms))
    ms=$(transaction_ms "$seeds" '["all","-strict_serializable"]') || return 1
    without=$((without + ms))
  done
  echo "with all properties $with ms, without strict_serializable $without ms"
  [ "$with" -le $((without * 3 / 2 + 100)) ]
}

for input in queue register append recovery rdd patterns model workload sequential causal session \
  isolation; do
  line "$input: ten times the input costs at most 15 times the time and memory" growth $input
done
line 'checking strict serializability adds at most half to a run' transactions
line 'events in flight, against the bare loop' ./dev bench k1000 --gate
if [ -n "${ORDAIN_HISTORIES:-}" ]; then
  line 'one check of many histories, against one command for each' \
    tests/acceptance/check_many.py "$ordain" "$ORDAIN_HISTORIES/given/lin-etcd"
else
  left_out 'one check of many histories' 'set ORDAIN_HISTORIES'
fi
line 'a lost key against a passing run, and that run against the baseline' \
  tests/acceptance/convergence_costs.py "$ordain" "$baseline"
line 'a text report costs at most 1.5 times a JSON one' \
  python3 -B tests/acceptance/report_costs.py "$ordain" "$baseline"
line 'grading gives the marks of the baseline, for at most 1.1 of its cost' \
  tests/labs/check.py "$ordain" costs --baseline "$baseline" --lang python --share $((8 * part))
line 'campaigns, against the baseline' \
  tests/acceptance/campaign_speed.py "$ordain" "$baseline" --runs "$(share 1000)"
line 'campaigns of generated stories, against the baseline' \
  tests/acceptance/campaign_speed.py "$ordain" "$baseline" --stories --runs "$(share 1000)"
line 'a lookup among 100,000 tokens, against a binary search' ./dev bench ring_lookup_ratio --gate
line 'word count, against the plain loop' \
  ./dev bench "word_count_$([ "$part" = 1 ] && echo 1g || echo 20m)" --gate
line "a user's program, against ordain" ./dev bench user-program
line '100,000 tasks over 1,000 workers' ./dev bench schedule_ratio --gate
line 'etcd, against real time and the baseline' \
  tests/servers/check.py "$ordain" etcd_speed --share "$part"
line '30,000 unused files at most double the cost of a repeated test' \
  tests/bench/unused_files.py "$ordain"
