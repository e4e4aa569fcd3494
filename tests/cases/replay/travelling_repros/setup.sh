# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
export XDG_CACHE_HOME=$PWD/cache PATH=$PWD/fake:$PATH
unset ORDAIN_NO_INSTALL
chmod +x fake/micromamba project/test/server.sh

save() { exits 1 "$ORDAIN" test --no-shrink --cluster project/test --save-repro repro.json "$@"; }
replay() { exits "$1" "$ORDAIN" replay repro.json --cluster project/test "${@:2}"; }
# Runs a Python statement on the repro's record, `r`.
edit_repro() {
  /usr/bin/python3 -c 'import json, sys
tree = json.load(open("repro.json"))
r = tree["repro"]
exec(sys.argv[1])
json.dump(tree, open("repro.json", "w"))' "$1"
}
says() { cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/ in the output"; }
