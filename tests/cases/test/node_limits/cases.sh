# shellcheck shell=bash
. "$CASES/prelude.sh"

# The message names the key. A role inherits the file's limits and overrides them, and their values
# do not change a run.
case_role_raises_a_limit() { # slow
  run() {
    sh cluster.sh "$2" "$3" >c.json
    exits "$1" "$ORDAIN" test --cluster c.json --seed 1 --no-store --format json
  }
  run 4 '' ''
  grep -qF '{\"processes\": 256} in the cluster file' stdout
  grep -q 's role ..db' stdout
  run 4 '"processes": 256' '"files": 20000'
  grep -q 'no client has printed' stdout
  digest=$(value 'r["digest"]')
  run 4 '"processes": 2' '"processes": 99'
  holds "r['digest'] == '$digest'"
  run 2 '"threads": 0' '"memory_mb": 9'
  grep -q /limits/threads stderr
  grep -q 'did you mean "memory_mib"' stderr
}

# With --bin, the message names a setting that works, and a repro keeps the setting.
case_limits_travel_in_a_repro() {
  node=(--bin /usr/bin/python3 -- -S node.py 5)
  run() {
    exits "$1" "$ORDAIN" test -w echo --node-count 1 --time-limit 3 --seed 1 --no-store \
      --format json "${@:2}" "${node[@]}"
  }
  run 4 --set /config/limits/threads=3 --save-repro repro.json
  run 2 --runs 2 --run-time 1s
  grep -q -- --time-limit stderr
  run 0 --set /config/limits/threads=12
  exits 0,4 "$ORDAIN" replay repro.json --format json "${node[@]}"
  grep -q 'more than 3 threads at once; to allow more, add --set /config/limits/threads=12' stdout
}
