# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# Ids from start-up randomness, the date or files stay unique, and equal those of cold restarts.
case_unique_ids() { # slow
  cc -w ids.c -o ids
  for mode in random pid timeval date{,_ns,_ms,_quotient,_sum,_logged,_piped} file listing \
    late_{file,random}; do
    equals_cold 0 --bin ./ids "$mode"
  done
  equals_cold 0 --bin /usr/bin/python3 ids.py
  equals_cold 0 --nemesis clock --bin ./ids date_ns
}

# Ids from the second of the start repeat after a quick restart, as they do with cold restarts.
case_repeated_ids() {
  cc -w ids.c -o ids
  equals_cold 1 --bin ./ids seconds
}

# Further runs of a Python node that stores the date start few processes.
case_restarts_are_copies() { # slow
  few=$(starts ids.py "${ids[@]}" --runs 1 --bin /usr/bin/python3 ids.py)
  many=$(starts ids.py "${ids[@]}" --runs 9 --jobs 1 --bin /usr/bin/python3 ids.py)
  ((many < 2 * few)) || fail "$few starts for one run, and $many for nine"
}

# Random bytes after the start-up differ between runs that share their starts.
case_later_randomness() {
  cc -w ids.c -o ids
  for seed in 1 2; do
    exits 0 "${ids[@]}" --seed $seed --set /config/start_seeds=1 --log-stderr \
      --bin ./ids late_random
    grep -o 'prefix .*' stderr >>prefixes
  done
  [ -z "$(sort prefixes | uniq -d)" ]
}

# Copies equal cold starts in every run of a campaign, and the number of jobs changes nothing.
case_jobs() { # slow
  cc -w ids.c -o ids
  for jobs in 1 3; do
    exits 0 "${ids[@]}" --runs 6 --jobs $jobs --verify --bin ./ids date_quotient
    grep -o '"events":[0-9]*' stdout >$jobs
    exits 0 "${cluster[@]}" --seed 8 --runs 6 --jobs $jobs --verify --nemesis pause --format json
    grep -o '"events":[0-9]*' stdout >>$jobs
  done
  cmp 1 3
}

# The folder of init is durable, returns after a wipe, and has its own random bytes on each node.
case_init() {
  exits 0 "${cluster[@]}" --set /disk/budget=1 \
    --set '/faults=[{"at":"0s","crash":"db1","for":"1s"},{"at":"2s","crash":"db2","for":"1s"},{"at":"2500ms","wipe":"db2"}]'
  [ "$(grep -hoE 'id [0-9]+' store/latest/node-logs/db*.log | sort | uniq -c | grep -c ' 2 id')" = \
    2 ]
}

# An init command that fails or never ends is an error in the cluster file, with its log.
case_failed_init() {
  echo 'echo no space >&2; exit 3' >fails.sh
  exits 2 "${cluster[@]}" --var init=fails.sh
  grep -q /servers/db/init stderr
  grep -q 'status 3' stderr
  grep -q 'no space' stderr
  echo 'sleep infinity' >hangs.sh
  exits 2 "${cluster[@]}" --var init=hangs.sh
  tr -s '\n ' ' ' <stderr | grep -q 'did not exit'
}

# Further runs of a block start neither init nor the servers again.
case_boot_once() { # slow
  for file in init.sh server.sh; do
    one=$(starts $file "${cluster[@]}" --runs 1)
    ten=$(starts $file "${cluster[@]}" --runs 10 --jobs 1)
    ((one == ten)) || fail "$file: $one starts for one run, and $ten for ten"
  done
}

# Ten seeds share a boot and nothing after it. Faults during the boot turn the sharing off.
case_shared_boot() { # slow
  for flags in 1 10 11 '2 --faults-from boot' \
    '3 --set /faults/-={"at":"1ms","pause":"any","for":"1ms"}' \
    '4 --set /config/seeds_per_boot=1'; do
    read -ra argv <<<"$flags"
    exits 0 "${cluster[@]}" --seed "${argv[@]}"
    logged boot >>boots
    logged later >>draws
  done
  [ "$(head -n 2 boots | uniq | wc -l) $(sort -u boots | wc -l) $(sort -u draws | wc -l)" = \
    '1 5 6' ]
}

# A fault may precede the start of a shared boot.
case_fault_before_boot() { # slow
  for fault in kill crash pause; do
    exits 0 "${cluster[@]}" --runs 3 --verify --set /config/seeds_per_boot=5 \
      --set '/faults=[{"at":"0s","'$fault'":"any","for":"1s"}]'
  done
}

# A fault during a shared boot differs between seeds, except under the rules of engine 0.10.
case_fault_in_boot_has_its_own_seed() {
  fault=(--set /config/seeds_per_boot=5
    --set '/faults=[{"at": "1us", "kill": "db1", "for": ["100ms", "900ms"]}]')
  for engine in 0.10 0.11; do
    for seed in 1 2; do
      exits 0 "${cluster[@]}" --seed $seed "${fault[@]}" --set "/fault_semantics=\"$engine\""
      grep -m 1 'db1 restarts' store/latest/timeline.txt >>$engine
    done
  done
  [ "$(uniq 0.10 | wc -l) $(uniq 0.11 | wc -l)" = '1 2' ]
}
