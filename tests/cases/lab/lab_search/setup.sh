# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
chmod 755 "$TMPDIR"       # as root, the grader runs the program as another user
PATH=/usr/bin:/bin:$PATH  # the system's Python starts fastest
cp "$SCENARIOS/../tools/labs/common/python/ordain_lab.py" .

# graded STATUS MODE OPTION...: grades counter.py.
graded() { exits "$1" "$ORDAIN" grade lab.json --jobs 1 --format json "${@:3}" --bin python3 counter.py "$2"; }
says() { cat stdout stderr | sed 's/\\n/ /g' | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/ in the output"; }

# solved LAB SOLUTION...: writes the lab into `lab`, with these reference solutions.
solved() {
  "$ORDAIN" lab new "$1" --lang python --out lab >/dev/null
  for name; do cp "$SCENARIOS/../tests/labs/$name/python/"*.py lab/; done
}

# edit FILE OLD NEW: replaces text that must occur. NEW may contain \n.
edit() {
  python3 -c 'import sys
path, old, new = sys.argv[1:]
text = open(path).read()
if old not in text: sys.exit(f"{path} has changed; plant the same bug again in place of: {old}")
open(path, "w").write(text.replace(old, new.replace("\\n", "\n")))' "$@"
}

# loses TEST RULE: lab/node.py breaks the rule. The test is hidden, so that no run is shrunk.
loses() {
  sed -i 's/"points"/"visibility": "hidden", &/' lab/lab.json
  exits 1 "$ORDAIN" grade lab --jobs 1 --format json --test "$1" --bin python3 lab/node.py
  holds "r['tests'][0]['rule'] == '$2'"
}
