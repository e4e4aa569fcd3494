# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
chmod 755 "$TMPDIR" # as root, the grader runs the program as another user
PATH=/usr/bin:/bin:$PATH  # the system's Python starts fastest

# new_lab NAME: writes the bundled lab into `lab`, and copies its helper library here.
new_lab() { "$ORDAIN" lab new "$1" --lang python --out lab >/dev/null; cp lab/ordain_lab.py .; }

# edit FILE OLD NEW: replaces text that must occur. NEW may contain \n.
edit() {
  python3 -c 'import sys
path, old, new = sys.argv[1:]
text = open(path).read()
if old not in text: sys.exit(f"{path} has changed, and no longer has: {old}")
open(path, "w").write(text.replace(old, new.replace("\\n", "\n")))' "$@"
}

# samples PROGRAM...: prints the random numbers that two nodes log, of which one restarts.
samples() {
  exits 0 "$ORDAIN" run ids_scenario.json --trace run.ndjson \
    --set '/faults=[{"at": "300ms", "crash": "n0", "for": "50ms"}]' --bin "$@"
  grep -oE '(numbers|order): [^"]*' run.ndjson | uniq
}

says() { cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/ in the output"; }

# class STATUSES OPTION...: grades the folder `class`.
class() { exits "$1" "$ORDAIN" grade ids_lab.json --class class "${@:2}"; }

# column NAME CELLS: requires these cells, separated by "|", in a column of the table.
column() {
  local cells
  cells=$(python3 -c 'import csv, sys
assert open("grades/grades.csv", "rb").read(3) == b"\xef\xbb\xbf"  # for Excel
rows = csv.DictReader(open("grades/grades.csv", encoding="utf-8-sig"))
print("|".join(row[sys.argv[1]] for row in rows))' "$1")
  [[ $cells == "$2" ]] || fail "the column $1 has $cells"
}

# printed LABEL FILE: prints the feedback's first command with this label, for eval.
printed() { echo "\"\$ORDAIN\" $(sed -n "/^  $1  *ordain /{s///p;q}" "$2")"; }
