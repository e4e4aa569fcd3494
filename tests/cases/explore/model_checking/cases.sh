# shellcheck shell=bash
. "$CASES/prelude.sh"

# A search passes only if the job ends on some path, and finds a bug in its result.
case_unfinished_job() {
  exits 0 "$ORDAIN" explore mapreduce --set /config/reduces=1 --format json
  holds 'r["complete"] and "job_ends" in r["unchecked"]'
  exits 0 "$ORDAIN" explore spark --timeouts 0
  for options in "mapreduce --timeouts 0" "spark --depth 4" \
    "spark --depth 4 --set /properties=[\"-program_ends\"]"; do
    read -ra argv <<<"$options"
    exits 4 "$ORDAIN" explore "${argv[@]}"
    grep -q 'the job ended on no path' stdout
  done
  exits 0 "$ORDAIN" explore mapreduce --timeouts 0 --set /expect/blocked=true
  exits 1 "$ORDAIN" explore mapreduce --mutant mr.success_early --save-repro found.json
  exits 0 "$ORDAIN" replay found.json
}

# A path that needs a late message or timer does not accuse a synchronous protocol.
case_declared_synchrony() {
  exits 4 "$ORDAIN" explore synchronous.json
  grep -q 'assumes synchrony' stdout
  test -z "$(find . -name '*.repro.json')"
}

# A path that the scenario's own links allow is a violation, and replays.
case_violation_within_synchrony() {
  exits 1 "$ORDAIN" explore synchronous.json --set '/network/delay={"uniform":["1ms","5s"]}' \
    --save-repro found.json
  exits 0 "$ORDAIN" replay found.json
}

# The report names the unchecked properties, and advises no bounds that cannot help.
case_unchecked_mutant() {
  exits 0 "$ORDAIN" explore 2pc --crashes 0 --timeouts 0 --mutant tp.no_resolution
  grep -A3 '^unchecked' stdout | grep -q ac5_termination
  grep -q '^next .* --mutant tp.no_resolution' stdout
  grep -q 'does not check ac5_termination' stderr
}

# The report says that nothing comes between a step and its node's messages to itself.
case_own_messages() {
  exits 4 "$ORDAIN" explore paxos --depth 4
  tr -s ' \n' ' ' <stdout | grep -q 'before a node receives its message to itself'
  exits 4 "$ORDAIN" explore paxos --depth 4 --format json
  holds 'r["own_messages_in_one_step"]'
}

# Without bounds, the verdict is that of the highest complete search, which a command repeats.
case_raised_bounds() {
  echo '{"protocol": "raft", "nodes": 1}' >s.json
  exits 0 "$ORDAIN" explore s.json --format json
  holds 'r["complete"] and r["raised_bounds"]["timeouts"] > 2 and r["collision_odds"] > 10**6'
  read -ra again < <(python3 -c 'import json; r = json.load(open("stdout"))
print(r["states"], r["raised_bounds"]["repeat"])')
  exits 0 "$ORDAIN" "${again[@]:2}"
  holds "r['states'] == ${again[0]} and 'raised_bounds' not in r"
  exits 1 "$ORDAIN" explore s.json --set /nodes=3 --mutant rf.revote --format json
  holds 'r["raised_bounds"]["timeouts"] == 2'
  exits 4 "$ORDAIN" explore s.json --set /nodes=3 --max-states 500
}

# A search that uses up the budget is not the one that passes.
case_raising_budget() {
  echo '{"protocol": "raft", "nodes": 3}' >s.json
  exits 0 "$ORDAIN" explore s.json --format json
  holds 'r["complete"] and r["raised_bounds"]["timeouts"] == 2'
  holds 'r["raised_bounds"]["unfinished_timeouts"] == 3'
  exits 0 "$ORDAIN" explore s.json --set /nodes=9 --format json
  holds 'r["cut_by"] == "depth" and r["raised_bounds"]["depth"] == r["depth"]'
}

# The second and third violation need more timeouts than the first.
case_all_raises_no_bound() {
  sed '/"expect"/d; s/"seed": 1,/"seed": 1/; s/"operations": 2, "crashes.*}/"operations": 1}/' \
    "$SCENARIOS/explore/two_phase_commit.json" >s.json
  exits 1 "$ORDAIN" explore s.json --all --mutant tp.heuristic_commit --format json
  holds '"raised_bounds" not in r and len(r["violations"]) == 3'
}

# Neither the threads nor the former choice of a reduction change a search.
case_one_result() {
  for option in --jobs=1 --jobs=7 --reduction=none --set=/explore/reduction=idle_deliveries; do
    exits 0 "$ORDAIN" explore "$SCENARIOS/explore/raft_write.json" $option --format json
    holds '(r["states"], r["transitions"]) == (10016, 21894)'
  done
}
