# shellcheck shell=bash
cc -w probe.c -o probe

# probe STATUS FLAGS...
probe() { exits "$1" "$ORDAIN" test --cluster cluster.json --jobs 1 --no-store "${@:2}"; }

# shrinks_to FAULT SYMPTOM SENTENCE [NEEDS]: one fault remains, and its replay has the sentence.
shrinks_to() {
  probe 1 --nemesis "$1" --var symptom="$2" --test-count 10 --format json --out "$2"
  holds 'r["failures"][0]["shrunk"]["faults"] == 1'
  holds "r['failures'][0]['counterexample']['needs']['text'].endswith('one ${4:-$1} fault')"
  exits 0 "$ORDAIN" replay "$2"/*[0-9a-f].json --cluster cluster.json --var symptom="$2"
  grep -qE "$3" stdout
}
