# shellcheck shell=bash
. "$CASES/prelude.sh"

# A bug that needs late messages shrinks to a few steps, replays, and passes once it is fixed.
case_steps_late_votes() {
  exits 0 "$ORDAIN" shrink "$SCENARIOS/mutants/raft/stale_vote_resp.json" --seed 27 --set \
    '/mutants=["rf.stale_vote_resp", "rf.retry_storm"]' --replays 300 --out small.json --format json
  holds "r['by_steps'] and r['shrunk']['steps'] <= 16 and r['original']['steps'] > 1000"
  exits 0 "$ORDAIN" replay small.json --format json
  exits 0 "$ORDAIN" run small.json --set '/mutants=[]' --set '/expect={"verdict": "pass"}' \
    --format json
}

# --steps bounds the work of the stage, and 0 turns it off.
case_steps_budget() {
  exits 0 "$ORDAIN" shrink "$SCENARIOS/mutants/raft/vote_volatile.json" --replays 10 --steps 0 \
    --out small.json --format json
  holds "not r['by_steps'] and r['steps_replayed'] == 0"
  exits 0 "$ORDAIN" shrink "$SCENARIOS/mutants/raft/vote_volatile.json" --replays 10 --steps 20000 \
    --out small.json --format json
  holds "r['by_steps'] and 0 < r['steps_replayed'] < 21000"
  exits 2 "$ORDAIN" shrink "$SCENARIOS/mutants/raft/vote_volatile.json" --steps many
}

# Links that are FIFO and lose nothing stay so in the result.
case_steps_reliable_links() {
  exits 0 "$ORDAIN" shrink reliable.json --replays 100 --out small.json --format json
  holds "r['by_steps'] and r['shrunk']['faults'] == 0"
  holds "__import__('json').load(open('small.json'))['network']['fifo']"
  exits 0 "$ORDAIN" replay small.json --format json
  exits 0 "$ORDAIN" run small.json --set '/mutants=[]' --set '/expect={"verdict": "pass"}' \
    --format json
}

# A failure of a synchronous protocol shrinks to at most 60 steps, which show both decisions, and
# which the correct protocol passes.
case_long_synchronous_counterexample() { # slow
  exits 1 "$ORDAIN" fuzz long_synchronous_counterexample.json --seed 5550001 --until-failure \
    --jobs 1 --out found
  mv found/*.json small.json
  exits 0 "$ORDAIN" replay small.json --format json
  holds "r['counterexample']['count'] <= 60"
  COLUMNS=200 "$ORDAIN" replay small.json >short.txt
  grep -q 'decides to commit' short.txt
  grep -q 'decides to abort' short.txt
  exits 0 "$ORDAIN" run small.json --set '/mutants=[]' --set '/duration="5s"' \
    --set '/expect={"verdict": "pass"}'
}

# A property that measures time is shrunk by passes alone.
case_steps_timed_property() {
  exits 0 "$ORDAIN" shrink "$SCENARIOS/mutants/raft/no_checkquorum.json" --replays 5 \
    --steps 1000000 --out small.json --format json
  holds "r['steps_replayed'] == 0"
}

# A missed goal shrinks to a few steps before healing.
case_steps_liveness() {
  exits 0 "$ORDAIN" shrink "$SCENARIOS/mutants/paxos/nack_higher_accept.json" --replays 100 \
    --out small.json --format json
  holds "r['by_steps'] and r['shrunk']['steps'] <= 6"
  exits 0 "$ORDAIN" replay small.json --format json
  exits 0 "$ORDAIN" run small.json --set '/mutants=[]' --set '/expect={"verdict": "pass"}' \
    --format json
}

# The steps of a missed goal end at healing, but needless operations after it go too.
case_steps_operations_after_healing() {
  exits 0 "$ORDAIN" shrink 2pc --mutant tp.no_resolution --seed 11 --jobs 1 --out small.json \
    --format json
  holds "r['by_steps'] and r['shrunk']['operations'] == 1"
}

# A result keeps the crash that the bug needs, and no more servers are down at once than before.
case_steps_crashes() {
  exits 0 "$ORDAIN" shrink "$SCENARIOS/mutants/raft/vote_volatile.json" --replays 100 \
    --set /max_down=1 --out small.json --format json
  holds "r['by_steps'] and __import__('json').load(open('small.json'))['max_down'] == 1
    and [next(k for k in f if k != 'at')
    for f in __import__('json').load(open('small.json'))['faults']] == ['crash', 'restart']"
  exits 0 "$ORDAIN" replay small.json --format json
  exits 0 "$ORDAIN" run small.json --set '/mutants=[]' --set '/expect={"verdict": "pass"}' \
    --format json
}

# A job, whose work cannot be postponed, shrinks by steps, with less input and a new schedule.
case_steps_job() { # slow
  exits 0 "$ORDAIN" shrink "$SCENARIOS/mutants/rdd/append_shuffle.json" --replays 1 --steps 400000 \
    --out small.json --format json
  holds "r['by_steps'] and r['shrunk']['steps'] <= 40
    and __import__('json').load(open('small.json'))['config']['text']['lines'] < 100"
  exits 0 "$ORDAIN" replay small.json --format json
  exits 0 "$ORDAIN" run small.json --set '/mutants=[]' --set '/expect={"verdict": "pass"}' \
    --format json
}

# A failure that needs several groups shrinks by steps, and is not called minimal while it has idle
# nodes.
case_steps_groups() { # slow
  exits 0 "$ORDAIN" shrink "$SCENARIOS/sharded_store/groups.json" \
    --set '/mutants=["sh.two_owners"]' --replays 2 --steps 300000 --out small.json --format json
  holds "r['by_steps'] and 'groups' in __import__('json').load(open('small.json'))"
  holds "r['in_budget'] and not r['minimal']"
  exits 0 "$ORDAIN" replay small.json --format json
  exits 0 "$ORDAIN" run small.json --set '/mutants=[]' --set '/expect={"verdict": "pass"}' \
    --format json
}

# The step stage lowers a shrinkable setting if that saves steps, and leaves the others.
case_steps_lower_setting() {
  exits 0 "$ORDAIN" shrink "$SCENARIOS/mutants/raft/snap_wal_order.json" --set /nodes=3 --set \
    /config/snapshot/every=4 --seed 1 --replays 1 --steps 300000 --out small.json --format json
  holds "r['shrunk']['steps'] <= 20
    and __import__('json').load(open('small.json'))['config'] == {'snapshot': {'every': 1}}"
  exits 0 "$ORDAIN" replay small.json --format json
  exits 0 "$ORDAIN" run small.json --set '/mutants=[]' --set '/expect={"verdict": "pass"}' \
    --format json
}

# A job's input file loses lines, and the repro needs no file.
case_steps_input_file() { # slow
  seq -f 'word%g other' 40 >words.txt
  exits 1 "$ORDAIN" fuzz rdd/swarm --input text=words.txt --mutant rd.append_shuffle --until-failure \
    --shrink-replays 500 --out out --format json
  holds "__import__('json').load(open(r['failures'][0]['repro']))['inputs']['text'][0]['text'].count('other') <= 10"
  rm words.txt
  exits 0 "$ORDAIN" replay out/*.json --unshrunk
  exits 0 "$ORDAIN" replay out/*.json --format json
}

# A safety violation in the liveness phase shrinks like any other.
case_steps_unsafe_after_healing() { # slow
  exits 1 "$ORDAIN" fuzz raft/swarm_all --mutant rx.follower_read_local --until-failure --out out \
    --format json
  holds "__import__('json').load(open(r['failures'][0]['repro']))['repro']['shrunk']['steps'] <= 30"
}

# A liveness failure shrinks although it waits for something else after the grace period.
case_steps_condition_changes_in_grace() { # slow cpu=30
  exits 1 "$ORDAIN" fuzz raft/swarm_all --mutant rx.prevote_mixed --until-failure --no-shrink \
    --out out --format json
  exits 0 "$ORDAIN" shrink out/*leader_elected*.json --out small.json --format json
  holds "r['shrunk']['steps'] <= 40 and r['original']['steps'] > 1000"
}

# A group that has no part in the failure is removed before the result is called minimal.
case_steps_idle_group() {
  exits 0 "$ORDAIN" shrink idle_group.json --replays 1 --steps 200000 --out small.json --format json
  holds "r['minimal'] and r['shrunk']['nodes'] == 2
    and 'groups' not in __import__('json').load(open('small.json'))"
  exits 0 "$ORDAIN" replay small.json --format json
  exits 0 "$ORDAIN" run small.json --set '/mutants=[]' --set '/expect={"verdict": "pass"}' \
    --format json
}

# A misplaced setting in a repro with groups is the only error; its overrides are not called
# duplicates.
case_steps_one_error_for_groups() {
  exits 2 "$ORDAIN" run idle_group.json --set '/mutants=[]' \
    --set '/overrides={"b.c1 think_time#0": 0, "b.c1 function#0": 0}'
  grep -q mutants stderr
  [[ $(grep -c 'given twice' stderr) == 0 ]]
  exits 2 "$ORDAIN" run idle_group.json \
    --set '/overrides={"b.c1 function#0": 0, "b.c1 function#00": 0}'
  grep -q 'given twice' stderr
}

# shrink does not know how many replays it needs, so its progress has no estimate.
case_steps_progress() {
  exits 0 env ORDAIN_PROGRESS_MS=0 "$ORDAIN" shrink "$SCENARIOS/mutants/raft/vote_volatile.json" \
    --steps 10000 --out small.json
  grep -q 'replays, .* per second' stderr
  [[ $(grep -c 's left' stderr) == 0 ]]
}

# Random edits of a list of three steps keep the start of the nodes.
case_steps_very_short() {
  exits 0 "$ORDAIN" shrink "$SCENARIOS/mutants/raft/revote.json" --out small.json --format json
  holds "r['shrunk']['steps'] <= 3"
}
