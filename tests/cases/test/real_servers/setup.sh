# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
export XDG_CACHE_HOME=$PWD/cache

# cluster_test STATUSES ARGUMENT...
cluster_test() { exits "$1" "$ORDAIN" test --cluster "${file:-cluster.json}" "${@:2}"; }
# Makes cluster_test use a copy of the file, after this Python statement has changed `c` or `db`.
edited() {
  file=edited.json
  /usr/bin/python3 -c 'import json, sys
c = json.load(open("cluster.json"))
db = c["servers"]["db"]
exec(sys.argv[1])
json.dump(c, open("edited.json", "w"), indent=1)' "$1"
}
# Like `edited`, with a server that does nothing and a client that slowly prints the file `lines`.
scripted() {
  edited "c['servers']['db'] = {'command': ['sleep', '1000']}; c['check'] = {$*}
c['clients']['command'] = ['bash', '-c', 'while read -r l; do echo \"\$l\"; read -t 0.03 <&3 || :; done 3<&0 <{{dir}}/lines']"
}
# Runs a printed command.
pasted() { eval "exits $1 \"\$ORDAIN\" ${2#ordain }"; }
says() { cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/ in the output"; }
