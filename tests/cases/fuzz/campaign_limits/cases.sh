# shellcheck shell=bash
. "$CASES/prelude.sh"

# A run that exceeds --run-time while it advances is undecided, and says what made it long.
case_slow_run() {
  exits 4 "$ORDAIN" fuzz endless.json --runs 2 --run-time 10ms --format json
  holds "len(r['failures']) == 1 and '/duration is 3600s' in r['failures'][0]['reason']"
  test ! -e ordain-failures
}

# A slow run that 0.11 saved as no_hang opens, and is no failure.
case_saved_slow_run() {
  repro=$SCENARIOS/../tests/released/0.11/quirks/slow_runs_hang.json
  exits 1 "$ORDAIN" replay "$repro"
  grep -q 'did not reproduce' stdout
  exits 1 "$ORDAIN" replay "$repro" --set /duration=1ms
  exits 1 "$ORDAIN" shrink "$repro"
}

# `run`, `fuzz` and `shrink` abandon a long run at --time, and are then undecided.
case_time_ends_a_run() { # slow
  exits 4 "$ORDAIN" run endless.json --seed 7 --time 1ms -j 1 --format json --junit j.xml
  grep -q 'seeds: 7' j.xml
  holds "r['unfinished_seeds'] == ['7'] and not r['interrupted']"
  exits 4 "$ORDAIN" fuzz endless.json --seed 7 --time 500ms -j 1
  grep -q '^unfinished .* seed 7-' stdout
  exits 4 "$ORDAIN" shrink endless.json --time 1ms
}

# `test` does not repeat a run that --time has abandoned.
case_time_ends_a_test() { # slow
  python=$(python3 -c "import sys; print(sys.executable)")
  exits 4 "$ORDAIN" test -w echo --node-count 1 --time-limit 3000 --rate 300 --seed 7 --time 500ms \
    -j 1 --format json --history h.edn --junit j.xml --bin "$python" echo.py
  grep -q 'h.edn was not updated' stderr
  grep -q 'seeds: 7' j.xml
  holds "r['scenarios'][0]['unfinished_seeds'] == ['7'] and not r['interrupted']"
}

# A failure that is found within --time is saved and shrunk.
case_failure_in_time() { # slow
  exits 1 "$ORDAIN" fuzz story.json --time 2s -j 1 --format json
  holds "r['failures'][0]['shrunk'] and not r['interrupted']"
  exits 0 "$ORDAIN" replay "$(value "r['failures'][0]['repro']")"
}

# Campaigns that share a folder each keep their run, and the index lists all of them.
case_shared_folder() { # slow
  for round in {1..6}; do
    for i in 1 2 3 4; do
      "$ORDAIN" fuzz story.json --seed $((i % 3)) --runs 1 -j 1 --shrink-replays 3 --out "o$round" \
        --format json >r$i &
    done
    wait
    for i in 1 2 3 4; do
      cp r$i stdout
      holds "int(json.load(open(r['failures'][0]['repro']))['repro']['unshrunk']['seed']) == $i % 3"
    done
    files=("o$round"/*.json*)
    ((${#files[@]} == 3)) || fail "${files[*]}"
    for page in "o$round"/story*.html; do grep -qF "${page#*/}" "o$round"/index.html; done
    test ! -e "o$round"/.ordain-lock
  done
}

# Commands that shrink into one file keep the others' runs as backups.
case_shared_shrunk_file() { # slow
  for round in {1..6}; do
    mkdir "o$round"
    for seed in 1 2 3 4; do
      "$ORDAIN" shrink story.json --seed $seed --replays 1 --out "o$round"/small.json &>/dev/null &
    done
    wait
    files=("o$round"/*)
    ((${#files[@]} == 4)) || fail "${files[*]}"
  done
}

# Clients without a limit are paused in long runs, but a token of 0.11 keeps its run.
case_token_of_unpaced_clients() {
  exits 0 "$ORDAIN" validate busy_clients.json --print
  grep -q '"pause": "clients"' stdout
  read -r token digest <"$SCENARIOS/../tests/released/0.11/quirks/unpaced_clients.txt"
  exits 1 "$ORDAIN" run busy_clients.json --seed "$token" --format json
  holds "r['digest'] == '$digest'"
}
