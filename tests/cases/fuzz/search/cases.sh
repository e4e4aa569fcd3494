# shellcheck shell=bash
. "$CASES/prelude.sh"

# A Multi-Paxos leader continues after another server's decisions have settled its open slots.
case_leader_catches_up() {
  exits 0 "$ORDAIN" run leader_catches_up.json
}

# The messages, timers and BUGGIFY points that no run had are the same for jobs, shards and a
# resumed campaign.
case_never_occurred() { # slow
  fuzz=("$ORDAIN" fuzz raft/swarm --set /duration=1s --set /clients/operations=5 --runs 130)
  never() {
    python3 -c "import json; print(json.load(open('stdout'))['scenarios'][0]['never_occurred'])"
  }
  exits 0 "${fuzz[@]}" --jobs 2 --resume state --format json
  never >whole
  grep -q "InstallSnapshot.*short_batch" whole
  [ "$(grep -c -e AppendEntries -e heartbeat whole)" = 0 ]
  exits 0 "${fuzz[@]}" --resume state --format json
  never | cmp - whole
  for shard in 0 1; do exits 0 "${fuzz[@]}" --shard $shard/2 --report parts/; done
  exits 0 "$ORDAIN" merge parts --format json
  never | cmp - whole
  messages=$(value 'len(r["never_occurred"]["messages"])')
  exits 0 "$ORDAIN" merge parts
  grep -q "^coverage   not reached: .* $messages messages" stdout
}

# A timer of the bundled clients is expected to fire only if a setting enables it.
case_disabled_timer_is_not_listed() {
  fuzz=("$ORDAIN" fuzz raft/happy_path --runs 2 --jobs 1 --format json)
  exits 0 "${fuzz[@]}"
  holds "'keep_alive' not in str(r['scenarios'][0]['never_occurred'])"
  exits 0 "${fuzz[@]}" --set /clients/keep_alive=1000s
  holds "'keep_alive' in r['scenarios'][0]['never_occurred']['timers']"
}

# A campaign lists the messages that only its few long runs had.
case_rarely_handled() {
  exits 0 "$ORDAIN" fuzz rare_long_runs.json --runs 400
  grep -q 'rarely handled: AppendEntries (' stdout
  exits 0 "$ORDAIN" fuzz rare_long_runs.json --runs 200 --duration 400ms
  [ "$(grep -c 'rarely handled' stdout)" = 0 ]
}

# A merged or resumed campaign prints a command that repeats its failure without a file.
case_seed_token() {
  s=("$SCENARIOS/mutants/raft/no_uptodate.json" --set '/expect={"verdict": "pass"}'
    --set /network/loss=1%)
  fuzz=("$ORDAIN" fuzz "${s[@]}" --strategy pct --until-failure)
  exits 1 "${fuzz[@]}" --shard 0/1 --report part
  exits 1 "$ORDAIN" merge part -q --no-shrink --junit out.xml
  command=$(sed -n 's/^from seed  //p' stdout | head -n 1)
  token=${command##* }
  grep -q -- "--seed $token<" out.xml
  for _ in 1 2; do exits 1 "${fuzz[@]}" --resume state --no-shrink --format json; done
  holds "r['resumed_runs'] and r['failures'][0]['seed_token'] == '$token'"
  digest=$(grep -ohE '[0-9a-f]{32}' ordain-failures/* | head -n 1)
  rm -r ordain-failures part state
  exits 1 bash -c "$ORDAIN ${command#ordain } --format json"
  holds "r['digest'] == '$digest'"
  exits 0 "$ORDAIN" shrink "${s[@]}" --seed "$token" --replays 1 --steps 0 --format json
  holds "r['original_digest'] == '$digest'"
  exits 0 bash -c "$ORDAIN ${command#ordain } --set /mutants=[]"
  exits 2 bash -c "$ORDAIN ${command#ordain } --set /network/loss=2%"
  grep -q 'another scenario' stderr
  exits 2 bash -c "$ORDAIN ${command#ordain } --runs 2"
}

# A campaign that misses a probe of `reach` is undecided, in text, JSON and JUnit.
case_reach_missed() {
  exits 4 "$ORDAIN" fuzz reach.json --runs 200 --junit out.xml
  grep -q 'UNDECIDED: 200 runs did not reach server_recovered' stdout
  grep -q '<failure message="undecided: 200 runs did not reach server_recovered' out.xml
  exits 4 "$ORDAIN" fuzz reach.json --runs 200 --format json
  holds "r['scenarios'][0]['unreached'] == ['server_recovered']
    and r['scenarios'][0]['reach_missed']"
}

# A campaign that hits every probe passes, even if `properties` does not list them.
case_reach_met() {
  exits 0 "$ORDAIN" fuzz reach.json --runs 200 \
    --set '/faults=[{"at": "300ms", "crash": "any", "for": "10ms"}]' \
    --set '/properties=["election_safety"]'
}

# A short campaign passes with a note, unless the configuration rules the probe out.
case_reach_in_a_short_campaign() {
  exits 0 "$ORDAIN" fuzz reach.json --runs 5
  grep -q 'required, but not reached: server_recovered' stdout
  exits 4 "$ORDAIN" fuzz reach.json --runs 5 --set '/reach=["snapshot_installed"]'
  tr -s ' \n' ' ' <stdout >flat
  grep -q 'ruled out snapshot_installed' flat
  exits 1 grep -q 'more runs' flat
}

# A shard has no verdict; the merged report decides.
case_reach_over_shards() {
  for k in 0 1; do exits 0 "$ORDAIN" fuzz reach.json --runs 200 --shard $k/2 --report reports/; done
  exits 4 "$ORDAIN" merge reports
}

# An unknown probe is refused with a suggestion, but not after --set /protocol.
case_reach_with_a_typo() {
  exits 2 "$ORDAIN" validate reach.json --set '/reach=["leader_electd"]'
  grep -q 'did you mean.*leader_elected' <(tr '\n' ' ' <stderr)
  exits 0 "$ORDAIN" validate reach.json --set /protocol=paxos
}

# JUnit leaves out a probe that the configuration rules out.
case_junit_lists_possible_probes() {
  exits 0 "$ORDAIN" fuzz reach.json --runs 2 --junit out.xml
  grep -q 'name="vote_split"' out.xml
  ! grep -q 'name="snapshot_installed"' out.xml || fail 'an impossible probe is listed'
}

# An aimed failure does not depend on --jobs, shards or an interruption, and it replays and shrinks.
case_aimed_failure_is_the_same_everywhere() { # slow
  fuzz() {
    "$ORDAIN" fuzz "$SCENARIOS/raft/two_removals.json" --set /duration=900ms \
      --set '/faults/0/every=["890ms", "1m"]' --set /config/admin=[] \
      --set '/mutants=["rf.no_uptodate"]' --no-shrink --strategy aimed "$@"
  }
  found() {
    value \
      "[r['events']] + [(f['seed'], f['count'], f.get('strategy_settings')) for f in r['failures']]"
  }
  exits 1 fuzz --runs 160 --format json --out one
  whole=$(found)
  exits 0,1 fuzz --runs 21 --resume saved
  exits 1 fuzz --runs 160 --resume saved --jobs 3 --format json
  [[ $(found) == "$whole" ]]
  for k in 0 1; do exits 0,1 fuzz --runs 160 --shard $k/2 --report reports/; done
  exits 1 "$ORDAIN" merge reports --no-shrink --format json
  [[ $(found) == "$whole" ]]
  repro=$(value "r['failures'][0]['repro']")
  grep -q '"when"' <(run_of "$repro")
  exits 0 "$ORDAIN" replay "$repro"
  exits 0,1 "$ORDAIN" shrink "$repro" --out small.json
  exits 0 "$ORDAIN" replay small.json
}

# Without --strategy, a resume file or report of `portfolio` continues with `portfolio`.
case_earlier_default_continues() {
  exits 0 "$ORDAIN" fuzz reach.json --runs 3 --strategy portfolio --resume saved
  exits 0 "$ORDAIN" fuzz reach.json --runs 6 --resume saved --format json
  holds "r['strategy'] == 'portfolio' and r['runs'] == 6"
  exits 0 "$ORDAIN" fuzz reach.json --runs 3 --strategy portfolio --shard 0/1 --report shard.report
  exits 0 "$ORDAIN" fuzz reach.json --runs 3 --shard 0/1 --report shard.report
  exits 0 "$ORDAIN" fuzz reach.json --runs 3 --strategy portfolio --shard 0/2 --report reports/
  exits 0 "$ORDAIN" fuzz reach.json --runs 3 --shard 1/2 --report reports/
  exits 0 "$ORDAIN" merge reports
}

# The RDD driver plans again when an executor reports a checkpoint that a failed fetch had removed.
case_rdd_checkpoint_returns() {
  exits 0 "$ORDAIN" run rdd_checkpoint_returns.json
}

# The only Multi-Paxos server starts afresh if it crashed before its first write.
case_only_server_loses_its_first_write() {
  exits 0 "$ORDAIN" run first_write_lost.json --seeds 1..8 --set /nodes=1
}

# The liveness check does not count on the vote of a server that may restart with an empty disk.
case_empty_disk_at_healing() {
  exits 0 "$ORDAIN" run first_write_lost.json --seeds 1..30
}

# If only all servers together can rebuild the empty disks, the liveness check heals them all.
case_majority_without_memory() {
  faults='[{"at": "1ms", "crash": "n1", "for": "50ms"}, {"at": "30ms", "crash": "n2", "for": "50ms"}, {"at": "40ms", "wipe": "n2"}, {"at": "1ms", "partition": {"isolate": "n1"}}]'
  exits 0 "$ORDAIN" run first_write_lost.json --seeds 1..8 --set "/faults=$faults"
}

# A seed token gives the same run after a formatter has sorted the scenario's keys, and with white
# space or in capitals.
case_token_after_formatting() {
  echo '{"protocol": "raft", "nodes": 3, "mutants": ["rf.no_uptodate"], "swarm": "default", "duration": "2s", "clients": {"workload": "kv", "count": 1, "operations": 6}}' >mine.json
  exits 1 "$ORDAIN" fuzz mine.json --until-failure --no-shrink --format json
  token=$(value 'r["failures"][0]["seed_token"]')
  [[ $token == *-* ]]
  exits 1 "$ORDAIN" run mine.json --seed "$token" --format json
  digest=$(value 'r["digest"]')
  python3 -m json.tool --sort-keys mine.json | sed 's/"2s"/"2000ms"/' >sorted.json
  exits 1 "$ORDAIN" run sorted.json --seed " ${token^^}"$'\r' --format json
  holds "r['digest'] == '$digest'"
}
