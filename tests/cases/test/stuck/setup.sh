# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
cc -g -pthread -o broker broker.c

says() { cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/ in $(<stdout)"; }

# Both take STATUS MODE FLAG...
tested() { exits "$1" "$ORDAIN" test --cluster cluster.json --jobs 1 --var "mode=$2" "${@:3}"; }
killed() { tested "$@" --set '/faults=[{"at": "900ms", "kill": "broker1", "for": "700ms"}]'; }

# Requires that the repro in the folder has one to three faults, and a page with this text.
is_explained() {
  python3 -S -c 'import glob, json, sys
page, = glob.glob(sys.argv[1] + "/*-*.html")
faults = json.load(open(page[:-4] + "json"))["faults"]
assert 0 < len(faults) <= 3 and all("at" in each for each in faults), faults
assert sys.argv[2] in open(page).read(), "the page lacks " + sys.argv[2]' "$@"
}
