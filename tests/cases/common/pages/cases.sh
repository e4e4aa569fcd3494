# shellcheck shell=bash
. "$CASES/prelude.sh"

# A failure's page has the last log lines and the server of the wrong reply. It stays small, and
# shows markup as text.
case_page_of_a_program() { # slow
  exits 1 "$ORDAIN" test -w echo --node-count 1 --time-limit 3 --no-shrink \
    --bin /usr/bin/python3 loud.py
  python3 check.py store/latest/*.html
  cd store/latest
  page=$(ls echo-*.html)
  grep -qF "$page" index.html
  for text in 'handled request 5' 'ok on n0' data-answered= '&lt;img src=x&gt;' 'ordain replay' \
    'This page has'; do
    grep -qF "$text" "$page" || fail "no $text"
  done
  python3 -c 'import xml.etree.ElementTree as x; x.parse("messages.svg")'
}

# The pages show the shrunk run and do not depend on --jobs. A pass updates the index, which never
# replaces another file.
case_pages_of_a_campaign() { # slow
  fuzz() {
    local budget=(--shrink-replays 30 --shrink-time 1h)
    [[ $* != *--no-shrink* ]] || budget=()
    exits "$1" "$ORDAIN" fuzz raft/swarm --runs 4 "${budget[@]}" --out "a #b" "${@:2}"
  }
  fuzz 1 --mutant no_uptodate --jobs 1
  mv "a #b" first
  fuzz 1 --mutant no_uptodate --jobs 2 --report report.html
  diff -r first "a #b"
  python3 check.py report.html first/*.html
  grep -q 'shrunk to' first/raft-*.html
  grep 'Counterexample</h2>' report.html | diff - <(grep 'Counterexample</h2>' first/raft-*.html)
  fuzz 1 --mutant no_uptodate --mutant amnesia_restart --no-shrink --report list.html
  grep -q 'href="a%20%23b/raft-' list.html
  grep -qF ', withheld until the end</i>' first/raft-*.html
  fuzz 0
  grep -q PASSED "a #b/index.html"
  echo mine >"a #b/index.html"
  fuzz 1 --mutant no_uptodate --no-shrink
  [[ $(<"a #b/index.html") == mine ]]
  grep -q 'no page is saved' stderr
}

# A failure's page draws a server as a leader until it steps down or crashes, so two leaders
# overlap.
case_two_leaders_on_the_page() {
  exits 1 "$ORDAIN" fuzz raft/swarm --mutant rf.revote --set '/properties=["election_safety"]' \
    --set '/reach=[]' --until-failure --jobs 1 --shrink-replays 100 --out found
  page=$(ls found/*.html | grep -v index.html | head -n 1)
  python3 two_leaders.py "$page"
}

# A failure's page has the mutant, the seed and the changed settings with their meaning, and its
# command for the explorer works.
case_page_without_its_mutant() {
  exits 1 "$ORDAIN" fuzz paxos --mutant px.accept_nocheck --set answer_learned=false \
    --until-failure --jobs 1 --no-shrink --out found
  page=$(ls found/paxos-*.html | head -n 1)
  for text in 'id=mutant>.*px.accept_nocheck.*without checking' '<span>seed [0-9]' \
    'answer_learned <b>false</b> <i>.* (default true)'; do
    grep -q "$text" "$page" || fail "no $text"
  done
  mkdir page
  echo '<head></head>' | tee page/index.html >page/run.html
  export ORDAIN_PAGE=$PWD/page
  command=$(grep -oP 'Explorer</i> <code>ordain \K[^<]*' "$page")
  read -ra argv <<<"$command"
  exits 0 "$ORDAIN" "${argv[@]}"
  grep -q accept_nocheck explorer.html
}

# The index links the failures of earlier campaigns once each, until their repros are deleted, and
# names faults by their kind.
case_index_of_two_campaigns() { # slow
  fuzz() {
    exits 1 "$ORDAIN" fuzz "$1" --mutant "$2" --until-failure --jobs 1 --no-shrink --out found
  }
  fuzz paxos px.accept_nocheck
  fuzz raft no_uptodate
  python3 check.py found/index.html
  for system in paxos raft; do
    [[ $(grep -c "href=.$system-" found/index.html) == 1 ]] || fail "$system is not listed once"
  done
  grep -q '<th>crash</th>' found/index.html
  if grep -q /swarm/faults found/index.html; then fail 'a JSON pointer'; fi
  rm found/paxos-*.json
  fuzz raft no_uptodate
  if grep -q paxos- found/index.html; then fail 'a deleted repro'; fi
}

# The report of a shrunk failure keeps the first run's plots, collapsed.
case_plots_of_a_shrunk_failure() {
  exits 1 "$ORDAIN" test -w echo --node-count 1 --time-limit 3 --report r.html \
    --bin /usr/bin/python3 loud.py
  grep -q '<details id=measurements>.*before shrinking' r.html
  grep -q 'id="ordain-plots"' r.html
}
