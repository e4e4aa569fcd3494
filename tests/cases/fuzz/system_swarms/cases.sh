# shellcheck shell=bash
. "$CASES/prelude.sh"

# A system's name covers its declared swarms whatever the options say, and a file's name only one.
case_name_means_all_swarms() {
  . ./setup.sh
  for option in --seed=1 --seed=7 --set=heartbeat=20ms --faults=loss; do
    fuzz 0 --runs 10 $option
    ran 'raft=10 raft_all=3 .*raft_actions=3'
  done
  exits 0 "$ORDAIN" fuzz raft/swarm --runs 3 --format json
  ran raft=3
}

# A system's name also runs its other scenarios once, as they are written.
case_single_scenarios() {
  . ./setup.sh
  echo '{"protocol": "raft", "nodes": 3, "events": [{"put": {"x": 1}}, {"crash": "n3"}]}' \
    >scenarios/raft/story.json
  fuzz 0 --runs 2 --nodes 2
  holds "'raft/story' in [each['scenario'] for each in r['single_runs']]"
  echo '{"protocol": "raft", "nodes": 2, "expect": {"verdict": "violation"}}' >scenarios/raft/wrong.json
  for option in --seed=1 --nodes=3 --faults=loss --mutant=no_uptodate; do
    exits 1 "$ORDAIN" fuzz raft --runs 2 $option
    grep -q '^reproduce  ordain run raft/wrong$' stdout
  done
}

# A missing swarm is refused, and one that the time limit kept from running is undecided.
case_missing_part() {
  . ./setup.sh
  exits 0 "$ORDAIN" fuzz raft --runs 2 --shard 0/1 --report report
  swarm swarm_all '"nodes": 5, "duration": "1h", "config": {"heartbeat": "1ms"}'
  fuzz 4 --time 500ms --jobs 1
  holds "'before any run of raft_all' in r['reasons'][0]['text']"
  rm scenarios/raft/swarm_lease.json
  fuzz 2 --runs 2
  grep -q 'swarm_lease.json is missing' stderr
  exits 2 "$ORDAIN" merge report
}

# A further swarm that misses a required probe is undecided, and is named.
case_required_probes() { # slow
  . ./setup.sh
  swarm swarm_all '"nodes": 1, "duration": "410ms", "reach": ["leader_deposed"]'
  exits 4 "$ORDAIN" fuzz raft
  grep -q '^reach *raft_all: .*leader_deposed' stdout
}

# Jobs, shards and a resume file stop at the same violation, whose token replays.
case_one_result() { # slow
  . ./setup.sh
  add_crashes
  search=(--mutant no_uptodate --until-failure --strategy random)
  fuzz 1 "${search[@]}" -j 1 --resume saved
  ran 'raft=128 raft_all=128 raft_joint=[0-9]+'
  whole=$(runs) token=$(value "r['failures'][0]['seed_token']") \
    reason=$(value "r['failures'][0]['reason']")
  fuzz 1 "${search[@]}" -j 2 --resume saved
  ran "$whole"
  holds "r['resumed_runs'] == r['runs']"
  truncate -s -1 saved
  fuzz 1 "${search[@]}" -j 2 --resume saved
  ran "$whole"
  holds "'resumed_runs' not in r"
  for k in 0 1 2; do fuzz 0,1 "${search[@]}" --shard $k/3 --report reports/; done
  exits 1 "$ORDAIN" merge reports --no-shrink --format json
  ran "$whole"
  exits 1 "$ORDAIN" run raft --mutant no_uptodate --seed "$token" --format json
  holds "r['violations'][0]['reason'] == '$reason'"
}

# A failure of several swarms is saved once, and each of them has failed.
case_saved_once() { # slow
  . ./setup.sh
  add_crashes
  fuzz 1 --mutant no_uptodate
  holds "[s['as_expected'] for s in r['scenarios']] == [True, True, False, False, True]"
  holds "len({f['fingerprint'] for f in r['failures']}) == len(r['failures'])
    < sum(s['failures'] for s in r['scenarios'])"
  holds "len(r['failures']) == $(ls ordain-failures/*.json | wc -l)"
}

# A resume file takes more runs, but is refused once the system has other swarms.
case_saved_campaigns() {
  . ./setup.sh
  fuzz 0 --runs 5 --resume all
  fuzz 0 --runs 10 --resume all
  ran 'raft=10 raft_all=3 raft_actions=3'
  add_crashes
  fuzz 2 --runs 10 --resume all
}

# An earlier engine's campaign keeps the scenarios that it planned, and refuses another command.
case_earlier_campaigns() { # slow
  cp "$SCENARIOS"/../tests/released/{0.13/more/faults,0.14/more/variants}.resume .
  mutant=(--mutant rf.vote_volatile --no-shrink --format json)
  old=("$ORDAIN" fuzz raft --seed 1 --runs 26 --resume faults.resume)
  exits 1 "${old[@]}" "${mutant[@]}" --faults crash,partition
  holds "(r['runs'], r['resumed_runs'], 'single_runs' in r) == (26, 24, False)"
  exits 2 "${old[@]}" --faults crash,partition
  exits 2 "${old[@]}" "${mutant[@]}" --faults crash
  old=("$ORDAIN" fuzz raft/default_swarm "${mutant[@]}" --seeds 101..140 --resume variants.resume)
  for option in --nodes=5 --duration=3s --faults=crash --faults=kill --loss=1% --set=clients=1 \
    --set='swarm.without=["pauses"]' raft/swarm; do
    exits 2 "${old[@]}" "$option"
    grep -q 'different campaign' stderr
  done
  exits 1 "${old[@]}"
}

# A mutant that no swarm exposes is found in its own scenario, and the report says so.
case_mutant_scenario() { # slow
  bug=(raft --mutant rx.stale_refusal)
  exits 1 "$ORDAIN" fuzz "${bug[@]}" --runs 2 --no-shrink
  grep -q "mutant's own scenario" stdout
  exits 1 "$ORDAIN" run "${bug[@]}" --seed "$(awk '$1 == "seed" { print $2 }' stdout)"
  for k in 0 1; do
    exits 0,1 "$ORDAIN" fuzz "${bug[@]}" --runs 2 --shard $k/2 --report reports/
  done
  exits 1 "$ORDAIN" merge reports --no-shrink --format json
  holds "r['scenarios'][-1]['mutant_scenario']"
}

# A mutant that every swarm refuses runs in its own scenario.
case_mutant_without_swarm() {
  . ./setup.sh
  cp -r "$SCENARIOS/mutants" scenarios
  fuzz 1 --mutant stale_refusal --until-failure
  ran stale_refusal=1
  grep -q "own scenario" stderr
}

# --until-failure continues after undecided runs, unless the first ten all are.
case_past_undecided_runs() { # slow
  search=(short_budget.json --seeds 2..200 --until-failure)
  exits 1 "$ORDAIN" run "${search[@]}"
  grep -q '1 failed, 2 undecided' stdout
  exits 1 "$ORDAIN" fuzz "${search[@]}" --strategy random --no-shrink
  sed -n 2p stdout | grep -q '^violated .* run 3'
  search+=(--set /limits/events=20 --format json)
  exits 4 "$ORDAIN" run "${search[@]}"
  holds "r['runs'] == 10"
  exits 4 "$ORDAIN" fuzz "${search[@]}" --no-shrink
  holds "r['runs'] == 10"
  for k in 0 1; do exits 4 "$ORDAIN" fuzz "${search[@]}" --shard $k/2 --report reports/; done
  exits 4 "$ORDAIN" merge reports --no-shrink --format json
  holds "r['runs'] == 10"
}

# A report of 0.11 that stopped at an undecided run still merges.
case_released_undecided_shard() {
  exits 4 "$ORDAIN" merge \
    "$SCENARIOS/../tests/released/0.11/quirks/undecided_run_ends_search.shard" --no-shrink \
    --format json
  holds "r['runs'] == 1"
}

# Idle replicated sites are undecided. The reason does not deny their heartbeats.
case_idle_replicated_sites() {
  exits 4 "$ORDAIN" fuzz two_phase_commit/replicated_sites --runs 1 --quiet --set /clients/count=0
  grep -q 'no client ran an operation' stdout
}

# A swarm that an option does not fit runs as it is written, and its failure's command works.
case_unfit_swarm_runs_as_written() { # slow
  . ./setup.sh
  swarm swarm_all '"nodes": 3, "duration": "2s", "faults": [{"at": "1s", "crash": "n3"}]'
  exits 0 "$ORDAIN" fuzz raft --nodes 2 --runs 3
  grep -q '^as written .*raft_all' stdout
  [[ ! -s stderr ]]
  swarm swarm_all "$crashes"', "duration": "900ms", "mutants": ["rf.no_uptodate"]'
  fuzz 1 --faults loss --until-failure --jobs 1
  read -ra again < <(value "r['failures'][0]['seed_command']")
  exits 1 "$ORDAIN" "${again[@]:1}"
}

# With --seed random, a campaign has all swarms and new seeds, unless it continues a saved one.
case_random_seed() {
  . ./setup.sh
  for saved in '' --resume=saved; do
    fuzz 0 --seed random --runs 10 ${saved:+"$saved"}
    ran 'raft=10 raft_all=3 raft_actions=3'
    [[ ! -s stderr ]]
    holds "r['first_seed'] != '${first-1}'"
    first=$(value 'r["first_seed"]')
  done
  fuzz 0 --seed random --runs 20 --resume saved
  holds "(r['first_seed'], r['resumed_runs']) == ('$first', 16)"
  for _ in 1 2; do fuzz 0 --seed random --runs 10 --shard 0/1 --report only; done
  holds "r['resumed_runs'] == 16"
  fuzz 2 --seed random --runs 10 --shard 0/2 --report reports/
  grep -q 'same first seed' stderr
}

# The log of a campaign with new seeds repeats a failure of a further swarm.
case_random_seed_repeats_a_failure() { # slow cpu=30
  . ./setup.sh
  add_crashes
  exits 1 "$ORDAIN" fuzz raft --seed random --runs 100000 --mutant no_uptodate --until-failure \
    --no-shrink --jobs 1
  read -ra again < <(sed -n 's/^from seed  ordain //p' stdout)
  exits 1 "$ORDAIN" "${again[@]}"
}

# A run with aimed faults that is given up at a limit ends at the same event when it is repeated.
case_run_at_a_limit_repeats() { # slow
  for limit in messages=25 faults=3 waiting=60 events=3000; do
    exits 4 "$ORDAIN" fuzz 2pc/swarm --seed 1 --runs 20 --jobs 1 --no-shrink --set "/limits/$limit"
    [[ $(<stdout) != *'does not replay'* ]]
  done
}

# A message storm is announced, and three end all swarms, whatever the jobs, shards and restarts.
case_storms_end_the_campaign() { # slow
  . ./setup.sh
  swarm swarm_all '"nodes": 5, "duration": "20s", "limits": {"messages": 1},
    "network": {"delay": "60ms"}'
  swarm swarm_joint '"nodes": 2, "duration": "430ms"'
  fuzz 4 -j 1 --resume saved
  ran 'raft=128 raft_all=[3-9]'
  whole=$(runs)
  holds "[f['count'] for f in r['failures']] == [3]"
  grep -q 'stopped after 3 message storms' stdout
  [ "$(grep -c '^found: a message storm with seed' stderr)" = 1 ]
  fuzz 4 -j 1 --resume saved
  ran "$whole"
  fuzz 4 -j 2
  ran "$whole"
  for k in 0 1 1; do fuzz 0,4 --shard $k/2 --report reports/; done
  exits 4 "$ORDAIN" merge reports --no-shrink --format json
  ran "$whole"
}

# With --until-failure, a run that exceeds --run-time ends all swarms, also in merged shards.
case_slow_run_ends_the_system() {
  . ./setup.sh
  swarm swarm_all '"nodes": 5, "duration": "1h", "config": {"heartbeat": "1ms"}'
  swarm swarm_joint '"nodes": 2, "duration": "430ms"'
  options=(--until-failure --run-time 200ms --jobs 1)
  fuzz 4 "${options[@]}"
  ran 'raft=128 raft_all=1'
  for k in 0 1; do fuzz 0,4 "${options[@]}" --shard $k/2 --report reports/; done
  exits 4 "$ORDAIN" merge reports --no-shrink --format json
  ran 'raft=128 raft_all=1'
}

# A campaign that release 0.12.0 began, here with one run, keeps its rules and continues past storms.
case_storms_do_not_end_an_old_campaign() {
  exits 4 "$ORDAIN" fuzz storm.json --runs 8 -j 1 --no-shrink --format json
  holds "r['runs'] == 3"
  exits 4 "$ORDAIN" fuzz storm.json --runs 8 -j 1 --no-shrink --format json \
    --resume storm_0_12.resume
  holds "r['runs'] == 8"
}
