# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
cc -g -pthread -o node node.c

says() { cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/ in the output"; }
# Requires that the output names the line with this comment.
shows() { says "node\.c:$(grep -n "// $1\$" node.c | cut -d: -f1)\b"; }

# Both take STATUS MODE FLAG...
tested() { exits "$1" "$ORDAIN" test -w echo --node-count 1 --time-limit 5 "${@:3}" --bin ./node "$2"; }
replayed() { exits "$1" "$ORDAIN" replay repro.json "${@:3}" --bin ./node "$2"; }

# Prints the number of the first event in `stdout` that matches.
event() { awk -v pattern="$1" '$1 ~ /^[0-9]+$/ && $0 ~ pattern { print $1; exit }' stdout; }

# Requires that the processes whose ids the file has end soon.
all_end() {
  for _ in {1..500}; do
    [[ $(ps -o stat= -p "$(xargs <"$1")" | grep -cv ^Z || true) != 0 ]] || return 0
    sleep 0.02
  done
  fail "a process is left"
}
