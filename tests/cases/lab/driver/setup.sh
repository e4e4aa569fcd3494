# shellcheck shell=bash
export PATH=/usr/bin:$PATH
"$ORDAIN" lab new broadcast --lang python >/dev/null
mkdir work
cp broadcast/ordain_lab.py node.py work

# grades STATUS SED_SCRIPT: grades the solution after an edit.
grades() {
  sed "$2" node.py >work/node.py
  exits "$1" "$ORDAIN" grade store --submission work --format json --no-shrink --jobs 1
}

# drives STATUS SUBCOMMAND...
drives() { exits "$1" "$ORDAIN" "${@:2}" --driver store/driver.py --bin python3 work/node.py; }

says() { cat stdout stderr | tr -s '\n ' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/"; }
