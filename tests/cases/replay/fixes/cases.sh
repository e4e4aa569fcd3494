# shellcheck shell=bash
. "$CASES/prelude.sh"

says() { cat stdout stderr | tr -s '\n ' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/"; }
# edit FILE STATEMENT: changes the JSON object `r` of the file.
edit() {
  python3 -S -c 'import json, sys
r = json.load(open(sys.argv[1]))
exec(sys.argv[2])
json.dump(r, open(sys.argv[1], "w"))' "$@"
}
build() { cc -w -DRATE="$1" -DSHIFT="$2" rare.c -o rare; }
shrink_raft() {
  exits 0 "$ORDAIN" run mutants/raft/no_uptodate --set /duration=2s --save-repro bug.json -q
  exits 0 "$ORDAIN" shrink bug.json --jobs 1 --out small.json -q
}
# Makes small.json what `shrink` of engine 0.14 saved.
drop_unshrunk() { edit small.json 'del r["repro"]["unshrunk"]'; }

# A shrunk repro holds the run as it was found, even if it is shrunk again or saved again.
case_repro_holds_its_unshrunk_run() {
  shrink_raft
  digest=$(grep -m 1 -oE '\b[0-9a-f]{32}\b' bug.json)
  rm bug.json
  exits 0 "$ORDAIN" shrink small.json --jobs 1 --replays 5 --out again.json
  exits 0 "$ORDAIN" replay again.json --save-repro copy.json
  for file in small.json again.json copy.json; do
    exits 0 "$ORDAIN" replay $file --unshrunk --strict --format json
    holds "r['digest'] == '$digest'"
  done
  exits 0 "$ORDAIN" shrink small.json --unshrunk --jobs 1 --replays 5 --format json
  holds "r['original_digest'] == '$digest'"
  drop_unshrunk
  exits 2 "$ORDAIN" replay small.json --unshrunk; says 'does not hold its unshrunk run'
}

# A change that only shifts the shrunk schedule is no fix. Without the unshrunk run, it cannot pass.
case_shifted_schedule() {
  shrink_raft
  shifted=("$ORDAIN" replay small.json --expect-pass --set heartbeat=20ms)
  exits 1 "${shifted[@]}"; says 'although the saved schedule passes'
  drop_unshrunk
  exits 1 "${shifted[@]}"; says 'in a new search'
  exits 4 "${shifted[@]}" --set '/mutants=[]'; says 'no longer fits.*small.original.json'
  exits 0 "$ORDAIN" replay small.json --expect-pass --set '/mutants=[]'
  mv bug.json small.original.json
  exits 1 "${shifted[@]}"
  exits 0 "$ORDAIN" shrink small.json --jobs 1 --replays 5 --out whole.json
  exits 0 "$ORDAIN" replay whole.json --unshrunk
}

# A campaign saves one file for a failure, and recognises it later. The check repeats the campaign's
# own scenario, and a folder's repros share that search.
case_campaign_is_repeated() {
  echo '{"name": "s", "protocol": "raft", "nodes": 3, "mutants": ["rf.revote"], "duration": "400ms",
    "config": {"election_timeout": ["150ms", "155ms"]}, "swarm": {"config": {"/nodes": [3, 5]}}}' >s.json
  for _ in 1 2; do
    exits 1 "$ORDAIN" fuzz s.json --runs 10 --jobs 1 --shrink-replays 20 --out found --format json
    repros=(found/*.json)
    holds "len(r['failures']) == ${#repros[@]}"
  done
  runs=$(value '10 * (10 + 10) // r["failures"][0]["count"]')
  repro=$(value 'r["failures"][0]["repro"]')
  cp "$repro" stdout
  holds 'r["repro"]["search"]["scenario"]["swarm"] == {"config": {"/nodes": [3, 5]}}'
  exits 0 "$ORDAIN" replay "$repro" --expect-pass --set '/mutants=[]' --format json
  holds "r['searched_runs'] == $runs"
  mkdir -p kept/more
  cp "$repro" kept/a.json
  cp "$repro" kept/more/b.json
  edit kept/a.json 'r["repro"]["search"].update(runs=10, failures=5); del r["mutants"]'
  edit kept/more/b.json 'r["repro"]["search"].update(runs=10, failures=10); del r["mutants"]'
  exits 0 "$ORDAIN" replay kept --expect-pass; says 'search of 40 runs.*search of 40 runs'
  edit kept/a.json 'r["repro"]["search"]["failures"] = 0'
  exits 2 "$ORDAIN" replay kept/a.json --expect-pass; says /repro/search/failures
}

# An edit that leaves a flaky command's bug fails, although the failure was found in the third run.
# The report names a new repro.
case_unfixed_flake() {
  build 40 0
  exits 1 "$ORDAIN" test --jobs 1 --runs 300 --until-failure --save-repro copy.json -- ./rare
  grep -q '"search"' copy.json
  build 40 1
  exits 1 "$ORDAIN" replay store/latest --expect-pass -- ./rare; says 'violated in a new search'
  exits 0 "$ORDAIN" replay ordain-failures -- ./rare
  build 0 1
  exits 0 "$ORDAIN" replay store/latest --expect-pass --format json -- ./rare
  holds 'r["searched_runs"] > 100 and not r.get("warnings")'
}

# An older repro has no count, so its seed tells how long the search was.
case_older_repro_without_a_count() {
  exits 1 "$ORDAIN" test --seed 2 --save-repro old.json -- false
  edit old.json 'del r["repro"]["search"]; r["repro"]["engine"] = "0.14"'
  exits 0 "$ORDAIN" replay old.json --expect-pass --format json -- true
  holds 'r["searched_runs"] == 10 * (2 + 10)'
}

# A run that is saved from its token or seed counts with its number.
case_token_has_the_count() {
  echo '{"name": "s", "protocol": "raft", "nodes": 3, "mutants": ["rf.revote"], "duration": "400ms",
    "config": {"election_timeout": ["150ms", "155ms"]}, "swarm": {"config": {"/nodes": [3, 5]}}}' >s.json
  exits 1 "$ORDAIN" fuzz s.json --seed 30 --runs 20 --jobs 1 --no-shrink
  token=$(awk '$1 == "seed" { print $2; exit }' stdout)
  exits 1 "$ORDAIN" run s.json --seed "$token" --save-repro bug.json
  exits 0 "$ORDAIN" replay bug.json --expect-pass --set '/mutants=[]' --format json
  holds "r['searched_runs'] == 10 * (${token%-*} + 10)"
  exits 1 "$ORDAIN" test --seed 30 --no-shrink --save-repro command.json -- false
  cp command.json stdout
  holds 'r["repro"]["search"]["runs"] == 30'
}

# Without its unshrunk run, a repro whose schedule still fits is checked under the default swarm.
case_older_shrunk_repro() {
  cp "$SCENARIOS/regressions/paxos_promise_volatile.json" old.json
  edit old.json 'r["duration"] = "10ms"'
  exits 1 "$ORDAIN" replay old.json --expect-pass; says 'still violated in a new search'
  exits 0 "$ORDAIN" replay old.json --expect-pass --set '/mutants=[]'
}

# A change that only keeps a fact from its invariant is no fix.
case_disabled_check() {
  echo 'echo "leads term 1"; read -r' >server.sh
  cat >client.sh <<'END'
while echo '{"type": "invoke", "f": "write", "value": 1}'; ! read -rt 0.2; do
  echo '{"type": "ok"}'
  echo '{"type": "invoke", "f": "read"}'; echo '{"type": "ok", "value": 1}'
done
END
  cat >cluster.json <<'END'
{"servers": {"db": {"count": 2, "command": ["bash", "{{dir}}/server.sh"]}},
 "clients": {"command": ["bash", "{{dir}}/client.sh"]},
 "facts": {"elected": "leads term (?<term>\\d+)"},
 "invariants": {"one_leader": {"fact": "elected", "one": "node", "per": "term"}},
 "check": {"model": "cas-register"}, "time_limit": "2s"}
END
  exits 1 "$ORDAIN" test --cluster . --jobs 1 --no-shrink --save-repro bug.json
  sed -i s/leads/rules/ server.sh
  exits 4 "$ORDAIN" replay bug.json --cluster . --expect-pass; says elected
}
