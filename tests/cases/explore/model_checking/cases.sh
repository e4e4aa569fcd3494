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
