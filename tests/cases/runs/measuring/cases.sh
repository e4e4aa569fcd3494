# shellcheck shell=bash
. "$CASES/prelude.sh"

page() {
  python3 -c 'import json, re, sys
print(re.search("id=.ordain-plots.>(.*?)</script>", open(sys.argv[1]).read())[1])' "$1" >stdout
}

# The page has every operation, the crash as a period, and no reference to the network.
case_report_of_a_run() {
  raft=$SCENARIOS/raft/leader_crash.json
  exits 0 "$ORDAIN" run "$raft" --report r.html --format json
  ok=$(value "r['operations']['ok']")
  all=$(value "r['operations']['invoked']")
  sent=$(value "r['messages']['sent']")
  if grep -qE '<(script|link|img)[^>]*(src|href)="(http|//)' r.html; then
    fail "the page needs the network"
  fi
  grep -q 'Permission is hereby granted' r.html
  page r.html
  holds "len(r['points']) == $all and sum(i['ok'] for i in r['intervals']) == $ok"
  holds "sum(i['sent'] for i in r['intervals']) == $sent"
  holds "any(f['kind'] == 'crash' and f['from'] < f['to'] < r['liveness'] for f in r['faults'])"
}

# The page marks a violation, also in a replay, and escapes the scenario's name.
case_report_of_a_violation() {
  exits 0 "$ORDAIN" run "$SCENARIOS/mutants/raft/fig8.json" --set '/name=</script><b>' \
    --save-repro f.json -q
  exits 0,1 "$ORDAIN" replay f.json --report r.html -q
  if grep -q '</script><b>' r.html; then fail "the name is not escaped"; fi
  page r.html
  holds "len(r['violations']) > 0"
}

# A page draws at most 10,000 operations, and counts them all.
case_report_is_bounded() {
  exits 0 "$ORDAIN" run "$SCENARIOS/raft/happy_path.json" --set /nodes=1 --set /clients/count=4 \
    --set /clients/operations=12000 --set /duration=600s --set '/properties=["election_safety"]' \
    --report r.html -q
  page r.html
  holds "100 < len(r['points']) <= 10000 < r['operations']"
}

# Without the plotting library, a run's page has no plots, and a sweep is refused before it runs.
case_report_without_library() {
  export ORDAIN_CHART_JS=nowhere.js
  exits 2 "$ORDAIN" run raft/leader_crash --sweep nodes=3,5 --report r.html
  grep -q libjs-chart.js stderr
  test ! -s stdout
  test ! -e r.html
  exits 0 "$ORDAIN" run mutants/raft/revote --save-repro found.json
  exits 0 "$ORDAIN" replay found.json --report r.html
  grep -q libjs-chart.js stderr
  grep -q vote_once r.html
  exits 1 grep ordain-plots r.html
}

# A sweep and a comparison give the same output with any number of jobs.
case_jobs_change_nothing() {
  same() {
    for jobs in 1 3; do
      exits "$1" "$ORDAIN" run "${@:2}" --jobs $jobs
      sed 's/"wall_ms": *[0-9]*//' stdout stderr >output$jobs
    done
    cmp output1 output3
  }
  same 0 raft/leader_crash --sweep loss=1%,5% --runs 2 --format json
  same 0 raft/leader_crash --compare raft,multi_paxos --runs 2 --format json
  same 0 raft/leader_crash --runs 3 --format csv
  same 1 mutants/raft/revote --set '/expect={"verdict":"pass"}' --sweep loss=0%,1% --runs 2 \
    --format json
}

# Each point of a sweep is the run that --set gives, and the last key varies fastest.
case_sweep_equals_set() {
  raft=$SCENARIOS/raft/leader_crash.json
  exits 0 "$ORDAIN" run "$raft" --set /nodes=3 --set /network/loss=5% --format json
  digest=$(value "r['digest']")
  exits 0 "$ORDAIN" run "$raft" --sweep /nodes=3,5 --sweep /network/loss=1%,5% --format json \
    --report s.html
  holds "r['points'][1]['values'] == ['3', '5%'] and r['points'][1]['first_digest'] == '$digest'"
  holds "len({p['first_digest'] for p in r['points']}) == 4"
  grep -q '<td>5%</td>' s.html
}

# JSON values keep their commas in CSV, whose lines end in CR LF. The table fits 80 columns.
case_sweep_as_csv_and_text() {
  raft=$SCENARIOS/raft/leader_crash.json
  rows() {
    python3 -c \
      'import csv, json; print(json.dumps(list(csv.DictReader(open("stdout", newline="")))))' >rows
    mv rows stdout
  }
  sweep=(run "$raft"
    --sweep '/network={"loss":"1%","duplicate":"1%"},{"loss":"2%","duplicate":"2%"}')
  exits 0 "$ORDAIN" "${sweep[@]}"
  test "$(wc -L <stdout)" -le 80
  exits 0 "$ORDAIN" "${sweep[@]}" --format csv
  test "$(grep -c $'\r$' stdout)" = 3
  rows
  holds "json.loads(r[1]['/network'])['loss'] == '2%' and float(r[1]['latency_p50_ms']) > 0"
  exits 0 "$ORDAIN" run "$raft" --seeds 3..4 --format csv
  rows
  holds "[row['seed'] for row in r] == ['3', '4']"
  exits 0 "$ORDAIN" run "$raft" --compare raft,multi_paxos --format csv
  rows
  holds "r[1]['protocol'] == 'multi_paxos'"
}

# A bad key or value is an error before the first run.
case_sweep_refuses_early() {
  raft=$SCENARIOS/raft/leader_crash.json
  for bad in /network/los=1% /network/loss=1%,much /nodes=3,,5 nods=3 seed=1,2 /seed=1,2 \
    /protocol=raft,raf; do
    exits 2 "$ORDAIN" run "$raft" --sweep "$bad" --runs 1000000000
    grep -q -- --sweep stderr
  done
}

# A swept key replaces the swarm's range, and the printed command repeats a failed run.
case_sweep_reproduces() {
  exits 1 "$ORDAIN" run "$SCENARIOS/raft/leader_crash.json" \
    --set '/swarm={"config":{"/nodes":[5,7]},"chance":"100%"}' \
    --set '/expect={"verdict":"violation"}' --sweep /nodes=3 --format json
  digest=$(value "r['points'][0]['failures'][0]['digest']")
  again=$(value "r['points'][0]['reproduce']")
  eval "exits 1 \"\$ORDAIN\" run ${again#* run }"
  grep -q "3 servers" stdout
  grep -q "$digest" stdout
}

# A sweep of /protocol leaves out the settings that a protocol does not have.
case_sweep_of_protocols() {
  exits 0 "$ORDAIN" run "$SCENARIOS/ping/happy.json" --set '/config={"retry":"90ms"}' \
    --sweep /protocol=ping,raft --format json
  holds "r['points'][1]['protocol'] == 'raft' and r['points'][1]['left_out'] == ['/config/retry']"
}

# JUnit has a failure exactly if a run did not pass, with the command that repeats it.
case_junit_of_runs() {
  raft=$SCENARIOS/raft/leader_crash.json
  failures() {
    python3 -c \
      'import xml.etree.ElementTree as x; print(len(x.parse("j.xml").findall(".//failure")))'
  }
  exits 0 "$ORDAIN" run "$raft" --seeds 1..2 --junit j.xml
  test "$(failures)" = 0
  grep -q election_safety j.xml
  exits 1 "$ORDAIN" run "$SCENARIOS/mutants/raft/fig8.json" --set '/expect={"verdict":"pass"}' \
    --junit j.xml -q
  test "$(failures)" -gt 0
  grep -q 'reproduce: .* --seed' j.xml
  exits 4 "$ORDAIN" run "$raft" --set /limits/events=100 --runs 2 --junit j.xml
  grep -q "undecided in 2 runs" j.xml
}
