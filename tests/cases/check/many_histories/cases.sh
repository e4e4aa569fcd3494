# shellcheck shell=bash
. "$CASES/prelude.sh"

# Each file gets one line with the verdict that it has alone, in the order given; the summary goes
# to stderr.
case_one_line_each() {
  h=$SCENARIOS/../tests/histories
  exits 1 "$ORDAIN" check "$h"/{violated_jepsen.log,holds_independent.edn,unknown_initial.edn}
  for name in violated_jepsen.log holds_independent.edn unknown_initial.edn; do
    "$ORDAIN" check -q "$h/$name" || true
  done | sed -E 's/^([A-Z]+): ([^:]*):/\2: \1:/' | cmp - stdout
  grep -qx 'FAILED: 3 files: 1 passed, 1 violated, 1 unknown, 0 not checked' stderr
  exits 1 "$ORDAIN" check "$h"/{holds,violated}_elle_append.edn --quiet
  [[ $(wc -l <stdout) == 2 && ! -s stderr ]]
  grep -q 'holds_elle_append.edn: .*: every level holds$' stdout
  grep -q 'violated_elle_append.edn: .*: violates [a-z-]*$' stdout
}

# With --format json each file gets one object on one line: the object that it has alone, and its
# status.
case_one_object_each() {
  h=$SCENARIOS/../tests/histories
  files=("$h"/{violated_jepsen.log,holds_elle_append.edn,unknown_initial.edn})
  exits 1 "$ORDAIN" check "${files[@]}" "$h/refused_results.edn" --format json
  mv stdout all.ndjson
  for i in 0 1 2; do
    exits 0,1,4 "$ORDAIN" check "${files[i]}" --format json
    holds "trace('all.ndjson')[$i] | {'wall_ms': 0} == r | {'wall_ms': 0, 'status': $status}"
  done
  holds '(bad := trace("all.ndjson")[3])["status"] == 2 and bad["history"] in bad["error"]'
}

# A violation outranks a bad file, which outranks an unknown verdict; a bad file does not stop the
# others.
case_status_precedence() {
  h=$SCENARIOS/../tests/histories
  exits 0 "$ORDAIN" check "$h/holds_jepsen.log" - <"$h/holds_independent.edn"
  exits 4 "$ORDAIN" check "$h/unknown_initial.edn" "$h/holds_jepsen.log"
  exits 2 "$ORDAIN" check missing.edn "$h/unknown_initial.edn" "$h/holds_jepsen.log"
  [[ $(head -n 1 stdout) == 'missing.edn: not checked' && $(wc -l <stdout) == 3 ]]
  grep -q '^error: missing.edn: ' stderr
  exits 1 "$ORDAIN" check missing.edn "$h/violated_jepsen.log" "$h/unknown_initial.edn"
}

# A folder yields the histories below it by name, a Jepsen test's once; a folder without any is an
# error.
case_folders() {
  h=$SCENARIOS/../tests/histories
  mkdir -p store/b/n1 store/.git empty
  cp "$h/holds_jepsen.log" store/c.log
  cp "$h/holds_independent.edn" store/a.edn
  cp "$h/holds_independent.edn" store/b/history.edn
  echo junk |
    tee store/README.md store/.git/x.edn store/b/{results.edn,jepsen.log,n1/db.log} >/dev/null
  ln -s . store/latest
  mkfifo store/pipe.log
  exits 0 "$ORDAIN" check store
  [[ $(cut -d: -f1 stdout | xargs) == 'store/a.edn store/b/history.edn store/c.log' ]]
  grep -q 'skipped 5 files' stderr
  exits 2 "$ORDAIN" check empty store
  grep -q '^error: empty: .*no history' stderr
}

# A wrong option is reported once, and --report with several files is refused before anything is
# written.
case_bad_options() {
  h=$SCENARIOS/../tests/histories
  for option in --model --property --input --max-memory; do
    exits 2 "$ORDAIN" check "$h"/holds_{jepsen.log,independent.edn} "$option" nonsense
    [[ ! -s stdout && $(grep -c -- "$option" stderr) == 1 ]]
  done
  exits 2 "$ORDAIN" check "$h"/holds_{jepsen.log,independent.edn} --report page.html
  [[ ! -e page.html ]]
}

# Further histories in and below a Jepsen test are checked; its other files are counted as skipped.
case_histories_in_a_jepsen_test() {
  h=$SCENARIOS/../tests/histories
  mkdir -p t/{sub,n1,independent/0}
  echo '{:valid? true}' | tee t/results.edn t/n1/{config.edn,db.log} >/dev/null
  for name in history.edn history.json independent/0/history.edn; do
    cp "$h/holds_independent.edn" t/$name
  done
  for name in other.edn sub/history.edn sub/more.edn; do
    cp "$h/violated_elle_append.edn" t/$name
  done
  exits 1 "$ORDAIN" check t
  [[ $(cut -d: -f1 stdout | xargs) == \
    't/history.edn t/other.edn t/sub/history.edn t/sub/more.edn' ]]
  grep -q 'skipped 5 files' stderr
}

# The output of the command is not taken for a history, and a broken link is called one.
case_own_output_and_broken_link() {
  mkdir s
  cp "$SCENARIOS/../tests/histories/holds_independent.edn" s/a.edn
  "$ORDAIN" check s --format json >s/out.json 2>s/err.log
  [[ $(wc -l <s/out.json) == 1 ]]
  ln -s gone s/b.edn
  exits 2 "$ORDAIN" check s/b.edn
  grep -q 'broken link to "gone"$' stderr
  exits 2 "$ORDAIN" check s/b.edn/c.edn
  if grep 'did you mean' stderr; then exit 1; fi
}
