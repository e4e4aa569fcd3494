# shellcheck shell=bash
. "$CASES/prelude.sh"
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
export XDG_CACHE_HOME=$PWD/cache PATH=/usr/bin:/bin
mkdir out
chmod +x server.sh

says() { cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/ in the output"; }
# ordain STATUS WORD...: also keeps the output in `out`.
ordain() { exits "$1" "$ORDAIN" "${@:2}"; cat stdout stderr >>out/printed; }
pasted() { eval "ordain $1 ${2#ordain }"; }
restart() { echo '/faults=[{"at": "1.5s", "crash": "'"$1"'", "for": "50ms"}]'; }

# saves WORD...: makes a failing test and its files. Sets $again, $repro and $program.
saves() {
  local flags=(--store out/store --junit out/junit.xml --jobs 1)
  ordain 1 test "${flags[@]}" --no-shrink --save-scenario out/scenario.json --report out/page.html \
    "$@"
  ordain 1 test "${flags[@]}" --shrink-replays 2 --runs 1 --format json "$@"
  again=$(value 'r["failures"][0]["again"]') repro=$(value 'r["failures"][0]["repro"]')
  program=${again/ "$repro"/}
  program=${program#ordain replay }
}

# continues: the printed options take the exported values, in each subcommand that saves a run.
continues() {
  pasted 0 "$again"; says 'the digest is the same'
  pasted 0 "replay $repro --verbose --trace out/trace.ndjson --report out/replay.html $program"
  pasted 0 "shrink $repro --replays 2 --jobs 1 --out out/shrunk.json $program"
  local campaign="fuzz out/scenario.json --runs 1 --jobs 1"
  pasted 1 "$campaign --no-shrink --out out/found --resume out/resume ${1-$program}"
  pasted 1 "$campaign --shard 0/1 --report out/shards/ ${1-$program}"
  python3 -S search.py out canary
  for file in "$repro" out/resume out/shards/*; do
    if grep -aF "$PWD" "$file"; then fail "$file has the project's path"; fi
  done
}

# No value of a lone command's variable is printed or saved. A replay needs the same values.
case_command() {
  saves --env ONE=canary1 -- TWO=canary2 env -u X THREE=canary3 \
    sh -c 'exit $((${#ONE} + ${#TWO} + ${#THREE}))'
  says 'status 21'
  export ONE=canary1 TWO=canary2
  pasted 2 "$again"; says 'export THREE'
  export THREE=canary4
  pasted 2 "$again"; says 'THREE had another value'
  pasted 0 "${again/replay/replay --lenient}"
  export THREE=canary3
  pasted 2 "${again/--env ONE/}"; says 'ONE was set .* missing now'
  continues "--env ONE --arg 'TWO=\$TWO' --arg false"
}

# Nor does an error quote a value that is in the wrong place.
case_misplaced() {
  ordain 2 test ONE=canary1 true; says 'ONE='
  ordain 2 test ONE=canary1 true -k slow
  ordain 2 test -w echo --bin ONE=canary1 ./server.sh; says 'ONE='
  python3 -S search.py out canary
}

# No value of --var is printed or saved, unless the cluster file lists it.
case_cluster() {
  saves --cluster . --var token=canary1 --var mode=fast --set "$(restart db1)"
  says '--var token --var mode=fast'
  pasted 2 "$again"; says 'export VAR_token'
  VAR_token=canary2 pasted 2 "$again"; says 'token had another value'
  ordain 2 test --cluster . --var tokn=canary3; says 'did you mean "token"'
  export VAR_token=canary1
  grep -q VAR_token out/store/latest/*/start.sh
  continues
}

# The same holds for a Maelstrom node, and a campaign does not continue with another value.
case_node() {
  saves -w echo --node-count 1 --time-limit 3 --rate 2 --set "$(restart n0)" --env ONE=canary1 \
    --bin env TWO=canary2 ./server.sh
  grep -qF 'TWO="${TWO?' out/store/latest/*/start.sh
  export ONE=canary1 TWO=canary2
  continues
  TWO=canary3 pasted 2 "fuzz out/scenario.json --runs 1 --resume out/resume $program"
  says 'has changed .*: the variable TWO'
}

# The hashes of a value and of .env depend on the user's key, and another user can still replay.
case_key() {
  echo 'job: grep -c "$A" .env /none' >Procfile
  echo A=canary1 >.env
  save() { ordain 1 test --no-store --save-repro "out/$1.json" "${@:2}"; }
  for user in one two; do
    XDG_CACHE_HOME=$PWD/$user save "file_$user" --cluster Procfile
    XDG_CACHE_HOME=$PWD/$user save "value_$user" -- A=canary2 false
  done
  [[ $(stat -c %a one/ordain/key) == 600 ]]
  [[ $(diff out/file_{one,two}.json | grep -cE '^< +"(\./|the file )\.env"') == 2 ]]
  [[ $(diff out/value_{one,two}.json | grep -c '^< *"the variable A"') == 1 ]]
  ordain 0 replay out/value_one.json -- A=canary2 false
  ordain 0 replay out/file_one.json --cluster Procfile
  if grep warning stderr; then fail 'a warning'; fi
  echo B=1 >>.env
  XDG_CACHE_HOME=$PWD/one ordain 0,1 replay out/file_one.json --cluster Procfile
  says 'changed since the run was saved: .*the file .env'
  python3 -S search.py out canary
}
