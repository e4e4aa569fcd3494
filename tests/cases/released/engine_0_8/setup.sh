# shellcheck shell=bash
# Each case starts with this file, and works in a copy of the release's files.
root=$SCENARIOS/..
released=$root/tests/released/${engine:-0.8}
cp -r "$released/." .
chmod 755 "$TMPDIR"      # as root, the grader runs the program as another user
PATH=/usr/bin:/bin:$PATH # the system's Python starts fastest

# Fails with the runner's reason, for which CTest skips. The grader does not fail in that way.
needs_runner() {
  if "$ORDAIN" test --bin ./missing 2>&1 | grep "programs cannot run here" >&2; then exit 1; fi
}

# replays FILE OPTION...: requires the saved violation. The digest depends on the system's packages.
replays() {
  "$ORDAIN" replay --quiet --lenient "$@" >stdout 2>stderr ||
    fail "$1: $(cat stdout stderr | xargs -d '\n')"
}

# mode_of KIND.MODE.NEMESIS.json: prints MODE.
mode_of() { cut -d . -f 2 <<<"$1"; }

# replays_server KIND: the server's repros fail in their modes, and pass in the correct one. That
# makes fewer syncs than the crash point of sync_timeout needs, or in Go has other events, and the
# release kept no unshrunk run.
replays_server() {
  for file in servers/"$1".*.json; do
    replays "$file" --cluster servers --var "mode=$(mode_of "$file")"
    [[ $file == *sync_timeout* || $1 == go ]] && expected=4 || expected=0
    exits "$expected" "$ORDAIN" replay "$file" --quiet --expect-pass --cluster servers
  done
}

# updated CURRENT COPY: replaces the release's copy of a file, and fails if they were equal.
updated() {
  if cmp -s "$root/$1" "$2"; then return 1; fi
  cp "$root/$1" "$2" || fail "$1 is missing"
}

# grades_again OPTION...: grades the class with the hidden seeds of the saved marks.
grades_again() {
  ORDAIN_COURSE_SECRET='the practice secret' exits 0 "$ORDAIN" grade lab --class submissions "$@"
}

unpack_labs() { needs_runner && python3 -m tarfile -e labs.tar.xz .; }

# solves LAB LANGUAGE: the solution passes the first test with the given files of the folder LAB.
solves() { exits 0 "$ORDAIN" grade "$1" --test 1 --jobs 1 --submission "$root/tests/labs/$1/$2"; }
