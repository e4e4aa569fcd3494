# shellcheck shell=bash
. "$CASES/prelude.sh"

# shrink and replay print the same numbered steps within 80 columns, as text and as JSON; --timeline
# gives the timeline.
case_shrink_and_replay() {
  exits 0 "$ORDAIN" shrink "$SCENARIOS/regressions/raft_stale_vote_resp.json" --replays 100 \
    --out small.json
  sed -n '/^Counterexample/,/^$/p' stdout >shrunk
  grep -q '^       fact  n[0-9] is elected leader' shrunk
  grep -q '^       late  sent in step [0-9]' shrunk
  grep -q '^    failure  election_safety is violated' shrunk
  if grep -E '.{81}' shrunk; then fail 'a line is too long'; fi
  exits 0 "$ORDAIN" replay small.json
  sed -n '/^Counterexample/,/^$/p' stdout | cmp - shrunk
  exits 0 "$ORDAIN" replay small.json --format json
  python3 -c 'import json
c = json.load(open("stdout"))["counterexample"]
assert c["steps"][-1]["number"] == c["count"] and c["steps"][-1]["changes"]'
  exits 0 "$ORDAIN" replay small.json --timeline
  grep -q 'is elected leader' stdout
  [[ $(grep -c ^Counterexample stdout) == 0 ]]
}

# A liveness failure shows the state at healing and one turn of its cycle, and ends with the
# property that stays pending.
case_liveness() {
  exits 0 "$ORDAIN" replay "$SCENARIOS/regressions/raft_fixed_timeout.json"
  grep -qE '[0-9]+ steps omitted' stdout
  grep -q '^ *failure  leader_elected_in_core ' stdout
  sed -n '/^Counterexample/,/^$/p' stdout >steps
  grep -q '^ *healed  n1.*: as at the start' steps
  grep -q '^ *cycle  ' steps
  [[ $(sed -n '/^ *cycle  /,$p' steps | grep -c "n1's election timer fires") == 1 &&
    $(wc -l <steps) -le 40 ]]
}

# --why shows the restart that loses a vote, refers to the mutant's steps, and prints a
# counterfactual that passes.
case_why_shows_a_restart() {
  exits 0 "$ORDAIN" replay "$SCENARIOS/regressions/raft_vote_volatile.json" --why
  tr -s ' \n' ' ' <stdout | grep -q 'Check the steps in which the mutant takes effect'
  [[ $(grep -c '^Counterexample' stdout) == 1 ]]
  grep -q 'voted_for: n1 -> none' stdout
  grep -q "^counterfactual .* --set '/overrides/fault 0#0 skip=1'" stdout
  exits 1 "$ORDAIN" run "$SCENARIOS/regressions/raft_vote_volatile.json" \
    --set '/overrides/fault 0#0 skip=1'
  grep -q '^FAILED: no property is violated' stdout
}

# --why shrinks a run that was not shrunk, and offers no counterfactual that the shrunk run lacks.
case_why_shrinks() {
  exits 0 "$ORDAIN" run "$SCENARIOS/ping/corrupted.json" --why
  grep -q '^why        The failure shrinks to ' stdout
  [[ $(grep -c ^counterfactual stdout) == 0 ]]
  exits 0 "$ORDAIN" run "$SCENARIOS/ping/corrupted.json" --why --format json
  python3 -c 'import json
c = json.load(open("stdout"))["violations"][0]["cause"]
assert c["shrunk"] and c["counterexample"]["steps"][-1]["highlighted"] and c["curve"]'
}

# Shrinking keeps a loss before healing, and the steps show one that a scenario puts after it.
case_no_loss_past_healing() {
  exits 0 "$ORDAIN" shrink loss_after_healing.json --set '/overrides={"n2>n1#7 drop": 1}' \
    --set /duration=625ms --set /liveness/bound=10s --set '/properties=["operations_complete"]' \
    --steps 0 --replays 30 --out small.json
  sed -n '/^Counterexample/,/faults end/p' stdout | grep -c '^ *lost  Accept to n1'
  exits 0 "$ORDAIN" shrink loss_after_healing.json --steps 0 --replays 1 --out same.json
  exits 0 "$ORDAIN" replay same.json --why
  sed -n '/^Counterexample/,$p' stdout | sed -n '/faults end/,$p' | grep -c '^ *lost  Accept to n1'
}

# Of two violations, --why and the steps explain the saved one, and --why names it.
case_why_keeps_the_violation() {
  exits 0 "$ORDAIN" run loss_after_healing.json --set /nodes=3 --set /duration=1s \
    --set '/overrides={}' --set /network/loss=30% --set /clients/operations=9 \
    --set /clients/count=2 --seed 19 --set '/expect={"verdict":"violation"}' --save-repro both.json
  [[ $(grep -E '^(violated|also)' stdout | cut -c12-25 | xargs) == \
    'core_converges operations_com' ]]
  python3 -c 'import json
r = json.load(open("both.json"))
r["repro"].update(property="operations_complete", fingerprint="3b3c124d9ac90721")
json.dump(r, open("both.json", "w"))'
  exits 0 "$ORDAIN" replay both.json --why
  grep -q '^why        This answer is about operations_complete' stdout
  [[ $(awk '/^ *failure  / {print $2}' stdout | sort -u) == operations_complete ]]
}

# The second copy is the duplicate, and the counterfactual keeps the first.
case_why_removes_only_the_duplicate() {
  exits 0 "$ORDAIN" run duplicate_votes.json --why
  grep -q "^counterfactual .*#1 duplicate=0'" stdout
  grep -A2 'receives a duplicate' stdout | grep -c 'also delivered'
  grep -q '^  8! .* receives a duplicate' stdout
}

# --why does not offer to drop a request that is merely slow.
case_why_keeps_the_request() {
  exits 0 "$ORDAIN" run slow_request.json --why --format json
  if grep '"setting": *"/overrides/c1>' stdout; then fail 'the request is offered'; fi
}

# A message in flight at the end is not called lost, and --why shows the step that sent it.
case_undelivered_message() {
  exits 0 "$ORDAIN" run withheld_decision.json --why
  sed -n '/^Counterexample/,$p' stdout | tr -s ' \n' ' ' |
    grep -cE 'delayed [^;]*Decision to n[12] \(until after the end\)'
}

# A crash that waits for the tenth report of a fact moves to the first transaction.
case_earlier_fact() {
  exits 0 "$ORDAIN" shrink tenth_fact.json --replays 300 --out small.json --format json
  python3 -c 'import json; assert json.load(open("stdout"))["counterexample"]["count"] <= 12'
}

# Steps have their key fields and their meaning; --verbose and JSON keep everything.
case_short_form() {
  exits 0 "$ORDAIN" shrink "$SCENARIOS/mutants/raft/no_uptodate.json" --replays 200 --out small.json
  sed -n '/^Counterexample/,/^$/p' stdout >steps
  [[ $(wc -l <steps) -le 36 ]] || fail 'the steps are too long'
  grep -q 'RequestVote from n[0-9]: term=' steps
  if grep -E 'hash=|lanes' steps; then fail 'the steps have details'; fi
  exits 0 "$ORDAIN" replay small.json
  grep -q '^ *timing  ' stdout
  exits 0 "$ORDAIN" replay small.json --verbose
  grep -q 'role: candidate -> leader' stdout
  exits 0 "$ORDAIN" replay small.json --format json
  grep -q last_log_term stdout
  grep -q 'enters term' stdout
}

# --why shows the commit that a later leader lacks, however early it happened.
case_why_has_the_witnesses() {
  exits 0 "$ORDAIN" shrink "$SCENARIOS/mutants/raft/figure_8.json" --replays 20 --out small.json \
    --format json
  holds "any(s.get('witness') and s['highlighted'] and 'n1 commits entry' in str(s['reports'])
    for s in r['counterexample']['steps'])"
}

# explore does not report a violation that exists only because it stops the clocks.
case_explore_lease() {
  exits 4 "$ORDAIN" explore explore_lease.json --max-states 1000000
  grep -q '^UNDECIDED.*clocks' stdout
  [[ $(grep -cE 'FAILED|is violated' stdout) == 0 ]]
}

# A run with two violations is reported once, briefly, with the reason of the shrunk run. JSON keeps
# both fingerprints.
case_one_run_is_one_failure() {
  fuzz() {
    exits 1 "$ORDAIN" fuzz loss_after_healing.json --set /nodes=3 --set /duration=1s --set \
      '/overrides={}' --set /network/loss=30% --set /clients/operations=9 --set /clients/count=2 \
      --seed 19 --runs 1 --strategy random --set '/expect={"verdict":"pass"}' --jobs 1 "$@"
  }
  fuzz --shrink-replays 3
  grep -q '^FAILED: 1 distinct failure in 1 run' stdout
  grep -q '^also  *operations_complete' stdout
  [[ $(grep -cE 'ordain (replay|run)' stdout) == 1 && $(grep -c ^Counterexample stdout) == 1 &&
    $(sed '/^Counterexample/,/^$/d' stdout | wc -l) -le 15 ]]
  # The aim is a screen of 50 lines, but a run of up to 40 steps omits none, and this one has 36.
  (($(wc -l <stdout) <= 73)) || fail 'the report is longer than that of release 0.12.0'
  fuzz --no-shrink --format json
  holds "r['failures'][1]['part_of'] == r['failures'][0]['fingerprint']
    and r['failures'][1]['repro']"
}

# In each subcommand, the heading, the last step and the page of --report have the same reason, with
# one replay command.
case_same_story_and_page() {
  check() {
    exits "$1" "$ORDAIN" "${@:2}" --report page.html
    reason=$(sed -n '/^violated/{n;s/^ *//p}' stdout)
    tr -s ' \n' ' ' <stdout | grep -cF "failure accept_below_promise is violated: $reason"
    grep -qF "$reason" page.html
    grep -q 'receives Accept' page.html
    rm page.html
    [[ $(grep -c ^reproduce stdout) == 1 && $(wc -l <stdout) -le 50 ]]
  }
  bug=(mutants/paxos/accept_nocheck --set '/expect={"verdict":"pass"}')
  check 1 run "${bug[@]}" --save-repro r.json
  check 1 run "${bug[@]}" --why
  check 0 replay r.json
  check 0 shrink r.json --replays 30
  check 1 fuzz "${bug[@]}" --until-failure --jobs 1 --shrink-replays 30
  check 1 explore paxos --mutant px.accept_nocheck
}

# A field that does not fit its line is kept, and only the steps of a node that crashes later say
# what they wrote.
case_fields_and_writes() {
  exits 0 "$ORDAIN" run mutants/raft/no_uptodate --save-repro r.json -q
  exits 0 "$ORDAIN" shrink r.json --replays 30 --format json
  holds "{'entries=[' in s['summary'] for s in r['counterexample']['steps']
    if s.get('message') == 'AppendEntries' and 'entries=[]' not in s['fields']} == {True}"
  exits 0 "$ORDAIN" replay "$SCENARIOS/regressions/raft_vote_volatile.json"
  sed '/ crashes/q' stdout | grep -c '^ *wrote  .*term=1'
  [[ $(sed '1,/ crashes/d' stdout | grep -c '^ *wrote  ') == 0 ]]
}

# With duplicated messages, the mutant still fails by its locks. Under the rules of 0.10 it votes
# no.
case_reader_keeps_locks() {
  run() {
    exits "$1" "$ORDAIN" run mutants/two_phase_commit/reader_keeps_locks \
      --set /network/duplicate=100% "${@:2}" --verbose
  }
  run 0
  [[ $(grep -c 'votes no' stdout) == 0 ]]
  run 0,1 --set '/fault_semantics="0.10"'
  grep -q 'votes no' stdout
}

# A campaign does not remove the empty folder that another one is using.
case_shared_output_folder() {
  start() {
    "$ORDAIN" fuzz ping/happy --time 60s --jobs 1 --out out --resume "$1" -q &
    until [[ -e $1 ]]; do sleep 0.05; done
  }
  set -m
  start first
  first=$!
  start second
  second=$!
  kill -INT $first
  wait $first || true
  kept=$(ls -d out || true)
  kill -INT $second
  wait $second || true
  [[ $kept == out ]]
  exits 0 "$ORDAIN" fuzz ping/happy --runs 1 --out a/b
  [[ ! -e a ]]
}

# Correct code is said to wait for its disk only if the same message waits there. Another order of
# writes, or a missing item, is named.
case_correct_code_waits() { # slow
  steps() {
    exits 1 "$ORDAIN" run "mutants/$1" --set '/expect={"verdict": "pass"}'
    tr -s ' \n' ' ' <stdout >text
  }
  steps paxos/promise_lost
  grep -q 'correct sends Promise to n2 only once its write is durable' text
  steps raft/outsider_votes
  grep -q 'mutant sends RequestVote to n4, n5 correct does none of that' text
  steps multi_paxos/snapshot_handle
  grep -q 'then truncates its log' text
  steps raft/dedup_last_seq_only
  grep -qE 'mutant [a-z0-9.]*executed lacks' text
}

# The warning about an undetected mutant names the scenario that shows it.
case_undetected_mutant() {
  exits 0 "$ORDAIN" run raft/put_crash_get --mutant rf.retry_storm
  grep -q mutants/raft/retry_storm stderr
}

# A page names the only lost message, and omits a default that is spelled differently.
case_page_of_a_lost_prepare() {
  echo '{"protocol": "2pc", "nodes": 2, "seed": 1, "mutants": ["tp.timeout_means_yes"], "network": {"duplicate": "0%"}, "overrides": {"n1>n2#2 drop": 1}, "events": [{"transaction": {"write": {"x": 1, "y": 1}}, "to": "n1"}]}' >s.json
  exits 1 "$ORDAIN" run s.json --report page.html
  grep -q 'lost: n1.*Prepare to n2' page.html
  if grep -c network.duplicate page.html; then fail 'that is the default'; fi
}

# A step that is reduced to its key fact keeps the facts of that type about other servers.
case_facts_about_two_servers() {
  exits 0 "$ORDAIN" replay two_timeouts.json
  grep -qE '^ +8 .*s  n1 times out waiting for n2 in t1; n1 times out waiting for n3' stdout
}
