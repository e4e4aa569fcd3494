# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# A node learns no path or date of the host's copies, so its repro replays from other folders.
case_another_user() {
  save; says PANIC
  log=store/latest/node-logs/db1.log
  if grep -F "$PWD" $log; then fail "a path of the host"; fi
  (($(grep -c 'above the project' $log) == 2))
  grep -qE '(^| )server.sh$' $log
  grep -qE '(^| )mydb$' $log
  mkdir -p 'a b/c'
  mv project repro.json 'a b/c'
  cd 'a b/c'
  touch -d 2001-01-01 project/test/server.sh
  mkdir project/test/__pycache__
  XDG_CACHE_HOME=$PWD/other replay 0 --strict
}

# A node changes a private copy of a project in /tmp, and its repro still travels.
case_project_in_tmp() { # slow
  top=$(mktemp -d /tmp/project.XXXXXX)
  trap 'rm -rf "$top"' EXIT
  cp -r writer "$top/a"
  cp -r writer "$top/longer"
  exits 1 "$ORDAIN" test --no-shrink --cluster "$top/a" --save-repro repro.json
  says 'found ./cluster.json ./data ./server.sh with new and # more in /_/_/_/_/ordain-project/data'
  diff -r writer "$top/a"
  exits 0 "$ORDAIN" replay repro.json --strict --cluster "$top/longer"
}

# An installed command that is a link to a script in another folder runs under its own name.
case_linked_command() {
  printf '#!/bin/sh\necho "PANIC in ${0##*/}"; exec sleep 1000\n' >wrapper
  chmod +x wrapper
  ln -s ../wrapper fake/mydb-server
  sed -i 's,./server.sh,mydb-server,' project/test/cluster.json
  save; says 'PANIC in mydb-server'
}

# A repro names its versions and public variables, holds no other value, and selects nothing itself.
case_selection() {
  save --var version=2.0 --var mode=fast --var password=hunter2
  if grep hunter2 repro.json; then fail "a secret"; fi
  replay 0 --var password=hunter2
  says 'saved with --var mode=fast .now safe.'; says 'saved with --var version=2.0'
  says 'the package mydb=2.0.*now 1.0'
}

# Another digest is accepted only if the violation recurs and all changed files are the system's.
case_system_update() { # slow
  save
  edit_repro 'r["digest"] = 32 * "0"'
  replay 1
  cp repro.json unmoved
  sed -i -E 's,"(/usr)?/bin/cat","/fetched\1/bin/cat",' repro.json
  replay 0
  mv unmoved repro.json
  edit_repro 'r["files"] |= {f: "old" for f in r["files"] if "/libc.so" in f}'
  replay 0; says 'only system files have changed'
  replay 1 --strict
  cp project/test/server.sh kept
  echo >>project/test/server.sh
  replay 1
  cp kept project/test/server.sh
  edit_repro 'r["fingerprint"] = 16 * "0"'
  replay 1
}

# A repro of an older engine still sees the host's paths, in commands and in files.
case_older_engine() { # slow
  save
  edit_repro 'r["engine"] = "0.8"'
  replay 0 --verbose
  says "/project/test/server.sh"
  if grep ordain-project stdout; then fail "a fixed path"; fi
}

# Blocks that would repeat a text 100^5 times are refused before they are expanded.
case_nested_blocks() {
  each='{{each db}}' end='{{end}}'
  sed -i \
    "s/\"{{build}}\"]/\"$each$each$each$each$each{{name}}$end$end$end$end$end\"], \"count\": 100/" \
    project/test/cluster.json
  exits 2 "$ORDAIN" test --cluster project/test; says "a million times"
}

# A command's repro recurs in a copy of its folder, at any depth and under any name.
case_command_in_a_copy() {
  top=$(mktemp -d /tmp/project.XXXXXX)
  trap 'rm -rf "$top"' EXIT
  mkdir -p "$top/a/b" "$top/c/d/e/longer"
  echo 'pwd; cat ../data; exit 3' >"$top/a/b/test.sh"
  echo text | tee "$top/a/data" "$top/c/d/e/data" >"$top/data"
  cd "$top/a/b"
  exits 1 "$ORDAIN" test --no-store --save-repro "$top/repro.json" -- sh test.sh
  grep -qF '"./test.sh"' "$top/repro.json"
  for copy in "$top/c/d/e/longer" "$top/shallow"; do
    mkdir -p "$copy"
    cp "$top/a/b/test.sh" "$copy"
    cd "$copy"
    exits 0 "$ORDAIN" replay "$top/repro.json" --strict -- sh test.sh
  done
  sed -i 's,"folder": "/,&../,' "$top/repro.json"
  exits 2 "$ORDAIN" replay "$top/repro.json" -- sh test.sh; says /repro/folder
}
