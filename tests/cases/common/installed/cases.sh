# shellcheck shell=bash
. "$CASES/prelude.sh"

# Outside the checkout, the documents' paths and patterns name the shipped files.
case_shipped_paths() {
  exits 0 "$ORDAIN" validate scenarios/ping/*.json --format json
  holds 'len(r) > 1 and "scenarios/ping/happy.json" in [each["file"] for each in r]'
  exits 0 "$ORDAIN" check tests/histories/holds_jepsen.log
  exits 2 "$ORDAIN" validate scenarios/ping/*.nothing
}

# A path into a folder of the user's never falls back to shipped files.
case_own_folder_wins() {
  mkdir -p tests/histories scenarios/ping
  exits 2 "$ORDAIN" check tests/histories/holds_jepsen.log
  exits 2 "$ORDAIN" validate scenarios/ping/*.json
}

# An option's value is not looked up among the shipped files, since it may be an output.
case_option_values_stay() {
  exits 2 "$ORDAIN" run scenarios/ping/happy.json --seed scenarios/README.md
  grep -qF '"scenarios/README.md"' stderr
}

# Completion offers shipped scenarios and their settings outside the checkout.
case_completion() {
  exits 0 "$ORDAIN" complete -- run scenarios/pin
  grep -q '^scenarios/ping/happy.json' stdout
  exits 0 "$ORDAIN" complete -- run scenarios/raft/leader_crash.json --set /
  grep -q '^/config/heartbeat=' stdout
}

# Outside the checkout, --input finds a shipped file.
case_shipped_input() {
  exits 0 "$ORDAIN" run scenarios/mapreduce/your_files.json --input text=scenarios/README.md --quiet
}

# The hint for a missing scenario names the shipped one of the same folder.
case_hint_keeps_the_folder() {
  exits 2 "$ORDAIN" run ./scenarios/raft/leader_crash.json
  grep -q 'did you mean.*/raft/leader_crash.json' stderr
}

# A run gives the same digest under a preloaded allocator.
case_preloaded_allocator() {
  cc -shared -fPIC allocator.c -o allocator.so
  exits 0 "$ORDAIN" run mapreduce --seed 1 --format json
  digest=$(value 'r["digest"]')
  exits 0 env LD_PRELOAD="$PWD/allocator.so" "$ORDAIN" run mapreduce --seed 1 --format json
  ! grep LD_PRELOAD stderr || fail 'the allocator was not loaded'
  holds "r['digest'] == '$digest'"
}
