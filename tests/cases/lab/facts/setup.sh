# shellcheck shell=bash
# Shell functions for the cases of this folder.
PATH=/usr/bin:/bin:$PATH  # the system's Python starts fastest
"$ORDAIN" lab new raft --lang python --out raft >/dev/null
cp raft/ordain_lab.py .

# grade STATUSES LAB NODE OPTION...
grade() { exits "$1" "$ORDAIN" grade "$2" --jobs 1 --format json "${@:4}" --bin python3 "$3"; }

# refuses EDIT MESSAGE: after this edit of the lab, its scenario is refused with the message.
refuses() {
  sed -i.old "$1" own/lab.json
  exits 2 "$ORDAIN" validate own/scenarios/crash.json
  cat stdout stderr | tr -s ' \n' ' ' | grep -q "lab.json.*$2" || fail "no error says: $2"
  mv own/lab.json.old own/lab.json
}
