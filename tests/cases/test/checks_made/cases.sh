# shellcheck shell=bash
. "$CASES/prelude.sh"
export XDG_CACHE_HOME=$PWD/cache
python=$(python3 -c "import sys; print(sys.executable)")

says() { cat stdout stderr | tr -s "\n " " " | grep -F -- "$1" >/dev/null || fail "no \"$1\""; }

# tested STATUS MODE FLAG...
tested() {
  exits "$1" "$ORDAIN" test --jobs 1 --no-shrink --time-limit 4 "${@:3}" \
    --bin "$python" -- -SB node.py "$2"
}

# printed STATUS TEXT: tests a command that prints the text.
printed() { exits "$1" "$ORDAIN" test --no-store -- printf -- "$2\n"; }

# A command is undecided if its output says that it has run no test.
case_no_test() { # slow
  printed 4 'Ran 0 tests in 0.000s\n\nOK'
  says '"Ran 0 tests"'; says --env
  printed 4 'ss\n---\nRan 2 tests in 0.000s\n\nOK (skipped=2)'
  printed 4 '=== 1 skipped, 2 deselected in 0.01s ==='
  printed 4 'test_a.py::test_a\n\n1 test collected in 0.01s'
  printed 4 'tests::a: test\n\n1 test, 0 benchmarks'
  printed 4 '[  PASSED  ] 0 tests.\n[  SKIPPED ] 1 test, listed below:'
  printed 4 'test result: ok. 0 passed; 0 failed; 1 ignored; 0 measured; 0 filtered out'
  printed 4 '1..1\nok 1 - a # SKIP no database'
  printed 4 '1..0 # SKIP'
  printed 4 'PASS\ntesting: warning: no tests to run'
  printed 4 '--- SKIP: TestDb (0.00s)\nPASS\nok  \tdb\t0.1s\n?   \tcmd\t[no test files]'
  printed 4 'ok  \tdb\t0.1s [no tests to run]'
  exits 4 "$ORDAIN" test --no-store --runs 2 -j 1 -- sh -c 'echo no tests ran in 0.01s; exit 5'
}

# A flag that only lists the tests is refused.
case_listing_of_tests() {
  for flag in --gtest_list_tests --collect-only -test.list=.; do
    exits 2 "$ORDAIN" test --no-store -- true "$flag"; says 'only lists the tests'
  done
}

# A no-break space in a Procfile is a space.
case_no_break_space() {
  printf 'job:\xc2\xa0true\xc2\xa0&& true\n' >Procfile
  exits 0 "$ORDAIN" test --no-store --cluster Procfile
}

# One test in any package is enough.
case_some_test() { # slow
  printed 0 's.\n---\nRan 1 test in 0.000s\n\nOK (skipped=1)'
  printed 0 '1 passed, 1 skipped in 0.01s'
  printed 0 '[  PASSED  ] 10 tests.\n[  PASSED  ] 0 tests.'
  printed 0 'test result: ok. 10 passed; 0 failed; 0 ignored; 0 measured; 0 filtered out
test result: ok. 0 passed; 0 failed; 0 ignored; 0 measured; 0 filtered out'
  printed 0 'ok 1 - a # SKIP\nok 2 - b'
  printed 0 'testing: warning: no tests to run\nPASS\nPASS'
  printed 0 'ok  \tdb\t0.1s [no tests to run]\nok  \tapi\t0.1s'
}

# A campaign passes if a test skips itself in only some runs.
case_skips_by_chance() {
  chance=(bash -c '((SRANDOM % 2)) && echo 1..0 || echo ok 1')
  exits 0 "$ORDAIN" test --no-store --runs 8 -j 1 --format json -- "${chance[@]}"
  grep -q 'ran no test' stdout
}

# A scenario has the checks of `ordain test`, also if it has the key that once selected them.
case_stuck_node() { # slow
  echo '{"protocol": "maelstrom", "nodes": 1, "duration": "5s",
    "clients": {"workload": "lin-kv", "count": 2, "operations": 100}}' >store.json
  exits 0 "$ORDAIN" run store.json --bin "$python" -- -SB node.py memory
  exits 4 "$ORDAIN" run store.json --bin "$python" -- -SB node.py stuck
  exits 4 "$ORDAIN" run store.json --set /config/workload_version=1 \
    --bin "$python" -- -SB node.py stuck
}

# A node that has no client must share the state of the others too.
case_final_reads() { # slow
  tested 1 memory -w g-set --node-count 3 --concurrency 1; says "n1's final read lacks"
  alone=(--node-count 2 --concurrency 1)
  tested 1 memory -w lin-kv "${alone[@]}"
  tested 1 memory -w unique-ids "${alone[@]}"
  tested 1 memory -w txn-list-append --consistency-models serializable "${alone[@]}"
  tested 1 memory -w kafka "${alone[@]}"; says "no final poll of a client's own server"
}

# auto kills a node that reads its files back, and cuts the power of one that syncs them.
case_auto() { # slow cpu=60
  auto=(-w lin-kv --node-count 1 --rate 20 --faults auto)
  for each in log:kill,crash flushes:crash syncs:; do
    tested 0 "${each%:*}" "${auto[@]}" --runs 4 --save-scenario saved.json
    for kind in kill crash; do
      [[ $(grep -c "\"$kind\":" saved.json || true) == 0 ]] && has=no || has=yes
      [[ ${each#*:} == *$kind* ]] && expected=no || expected=yes
      [[ $has == "$expected" ]] || fail "${each%:*} gets $kind: $has"
    done
  done
  # Stalls lie at addresses in Python, so each build of it has other runs. About 30% of them expose
  # syncs_once, and 40 runs miss it less than once in a million.
  for each in buffers buffers_after_header syncs_once; do
    tested 1 "$each" "${auto[@]}" --runs 40 --until-failure
  done
  exits 0 "$ORDAIN" replay store/latest --bin "$python" -- -SB node.py syncs_once
}

# With a Procfile, auto finds a missing sync, and restarts only the server that has the files.
case_auto_with_procfile() { # slow cpu=60
  "$ORDAIN" new . --cluster >/dev/null
  printf '%s\n' "db: $python server.py timer" "cache: $python server.py memory" \
    "client: $python client.py" >Procfile
  exits 1 "$ORDAIN" test --cluster Procfile --faults auto --runs 40 --time-limit 4 --jobs 1 \
    --no-shrink --until-failure --save-scenario saved.json
  grep -q '"crash": "db"' saved.json
  ! grep -E '"(kill|crash)": .*"(cache|any|all|reporter)"' saved.json || fail 'the cache is stopped'
}
