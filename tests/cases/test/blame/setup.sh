# shellcheck shell=bash
# Each case starts with this file. Its failure names the runner's reason, for which CTest skips.
if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
host=() flags=()
python=(/usr/bin/python3 -- -S node.py)

# program STATUSES COMMAND...: a short echo test with $flags, which the command $host starts.
program() {
  exits "$1" "${host[@]}" "$ORDAIN" test -w echo --node-count 1 --time-limit 2 --no-shrink \
    "${flags[@]}" --bin "${@:2}"
}
node() { program "$1" "${python[@]}" "${@:2}"; }
not_graded() {
  chmod -R a+rX ..
  exits 4 "${host[@]}" "$ORDAIN" grade lab.json --jobs 1 --format json --bin "${python[@]}" "$@"
  holds 'r["tests"][0]["score"] is None'
}
limited() { host=(bash -c "ulimit $1 && exec \"\$@\"" -); }
small_disk() {
  local how=-m
  mkdir -p small
  unshare -m true 2>/dev/null || how=-rm
  host=(unshare "$how" bash -c "mount -t tmpfs -o $1 none small && TMPDIR=\$PWD/small exec \"\$@\"" -)
  "${host[@]}" true || fail "a file system cannot be mounted here"
}
says() { cat stdout stderr | tr -s ' \n' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/ in the output"; }
