# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# A line that matters and never ends does not pass, but a line in two parts does.
case_unfinished_lines() { # slow
  edit 'c["invariants"] = {"one": {"fact": "elected", "one": "node", "per": "term"}}'
  echo 'printf "leads term 1"; read -t 3; echo ${1#db}; printf prompt; read' >server.sh
  cluster_test 0
  echo '[[ -e old ]] || printf "leads term 1"; : >old; sync; read' >server.sh
  cluster_test 4
  says 'never finished the log line "leads term 1"'
  for f in kill crash; do
    cluster_test 4 --set '/faults=[{"at": "2s", "'$f'": "all", "for": "1s"}]'
  done
  edit 'db["forbidden_log"] = ["leads"]'
  cluster_test 1 --no-shrink
  says 'unfinished log line has a forbidden text'
}

# An assertion that never ends makes the run undecided.
case_unfinished_assertion() {
  assertion always true true true kept >lines
  echo 'exec >>$ANTITHESIS_SDK_LOCAL_OUTPUT; head -c 50 $2; read -t 2; tail -c +51 $2; read' \
    >server.sh
  cluster_test 0
  sed -i s/tail/:/ server.sh
  cluster_test 4
  says 'never finished the assertion'
}

# Restarts and upgrades that prove nothing are no pass.
case_nothing_tested() {
  echo '[[ -e old ]] || echo ready; : >old; read' >server.sh
  edit 'db["ready"] = {"log": "ready"}; db["versions"] = {"new": "bash"}'
  edit 'c["facts"] = {"up": "ready", "vote": "votes"}; c["invariants"] = {"i": {"fact": "up", "forbids": {"fact": "vote"}}}'
  cluster_test 4 --set '/faults=[{"at": "1s", "terminate": "db1", "for": "1s"}]'
  says 'has not logged "ready"'
  cluster_test 4 --nemesis upgrade=initial
  says 'changed nothing'
  refused 'c["admin"] = {"x": {"command": ["true"], "target": "leader"}}' \
    'no fact says which server'
  edit 'facts["elected"] = "leads"'
  exits 0 "$ORDAIN" validate cluster.json
}

# `leader` follows terms, the latest election, stepping down and shards.
case_leaders() { # slow
  logs 'db1 leads term 1 of a' 'db2 leads term 3 of a' 'db3 leads term 2 of b' 'db1 follows'
  chooses leader db2
  chooses followers 'db1 db3'
  chooses any 'db1 db2 db3'
  grep -q '"leader_share": "50%"' store/latest/scenario.json
  chooses any db2 --set /config/leader_share=100%
  edit 'facts["elected"] += " of (?P<shard>.)"'
  chooses leader 'db2 db3'
  edit 'facts["elected"] = "leads"'
  chooses leader db3
  edit 'facts["stepped_down"] = "(?i)FOLLOWS$"'
  chooses leader 'db2 db3'
}

# A role can be a shard, and a role without faults is never the leader.
case_roles() { # slow
  logs 'db1 db1 leads' 'db2 db2 leads' 'west1 west1 leads' 'safe1 safe1 leads' 'db3 db2 leads'
  edit 'c["servers"] |= {"west": db, "safe": db | {"faults": False}}; facts["elected"] = {"log": "{{name}} leads", "fields": {"shard": "role"}}'
  chooses leader 'db2 west1'
  edit 'facts["elected"]["roles"] = ["west", "safe"]'
  chooses leader west1
  edit 'c["invariants"] = {"single": {"fact": "elected", "one": "node"}}'
  cluster_test 1 --no-shrink
  says 'safe1 reported elected .*, but west1 had'
}

# A rule fires at the line whose fields match, and a killed leader is none.
case_triggers() {
  logs 'db1 voted no for db3' 'db2 leads term 1' 'db2 10.0.0.3 gets my yes'
  edit 'facts["voted"] = {"log": r"voted (?<vote>\w+) for (?<to>\S+)|(?<to>\S+) gets my (?<vote>\w+)", "fields": {"vote": ["yes", "no"], "to": "server"}}'
  cluster_test 4 --set '/faults/-={"when": {"fact": "voted", "where": {"vote": "yes", "to": "db3"}}, "kill": "reporter", "for": "1s"}' \
    --set '/faults/-={"at": "5s", "pause": "leader"}'
  says 'db2 is killed'
  says 'pause. had no effect'
  test -s store/latest/node-logs/db2.log
  if grep -r pause store/latest/node-logs; then fail 'a restarted server was the leader'; fi
}

# An invariant on log lines fails a run. Its repro survives new facts, and names a changed one.
case_invariant() {
  logs 'db1 leads term 4' 'db3 leads term 4'
  edit 'c["invariants"] = {"one_leader": {"fact": "elected", "one": "node", "per": "term"}}'
  cluster_test 1 --no-shrink --save-repro repro.json
  says 'db3 reported elected \(term 4\) at [0-9.]+s, but\s+db1\s+had'
  digest=$(grep '^digest' stdout)
  exits 2 "$ORDAIN" replay repro.json
  says 'add --cluster'
  edit 'facts["other"] = "leads"'
  exits 0,1 "$ORDAIN" replay repro.json --cluster cluster.json
  grep -q "$digest" stdout
  edit 'facts["elected"] += "(?<rest>.*)"'
  exits 2 "$ORDAIN" replay repro.json --cluster cluster.json
  says 'no fact elected with these fields'
}

# An invariant needs a line that matches its pattern, unless it only forbids that line.
case_invariant_without_input() {
  logs 'db1 laeds term 4' 'db1 is ready in 4'
  edit 'c["invariants"] = {"one_leader": {"fact": "elected", "one": "node", "per": "term"}}'
  cluster_test 4
  says 'no node reported the fact elected, which one_leader checks'
  cluster_test 4 --runs 2
  cluster_test 0 --set '/properties=["-one_leader"]'
  edit 'facts["up"] = r"ready in (?<term>\d+)"
c["invariants"] = {"never": {"fact": "elected", "at_most": 0},
                   "first": {"fact": "up", "forbids": {"fact": "elected", "same": "term"}}}'
  cluster_test 0
  edit 'c["invariants"]["first"]["forbids"] = {"fact": "elected", "match": {"term": "> term"}}'
  cluster_test 4
}

# A forbidden pattern fails only a line that matches it.
case_forbidden() {
  edit 'db["forbidden_log"] = [{"pattern": "lost [1-9]"}]'
  logs 'db1 lost 0 entries' 'db2 lost 12 entries'
  cluster_test 1 --no-shrink
  says 'db2 logged a line that matches .* lost 12 entries'
}

# A pattern that never matches is reported, and the nemesis still has its faults.
case_never_matched() {
  logs 'db1 is the boss'
  edit 'facts["rare"] = "snapshot"'
  cluster_test 0 --nemesis kill
  says 'is killed'
  cluster_test 0 --runs 2 --set '/reach=["rare"]'
  says 'not reached: .*rare'
  edit 'facts.clear()'
  cluster_test 2 --set '/faults=[{"at": "4s", "kill": "leader"}]'
  says 'add a pattern for "elected"'
}

# A campaign adds faults after facts, and stores the run with those faults.
case_aimed() { # slow
  logs - - - 'db2 compacting'
  edit 'c["facts"] = {"compacts": "compacting"}; db["forbidden_log"] = ["torn"]'
  sed -i '2a [[ ! -s busy ]] || echo torn' server.sh
  sed -i 's/echo "$text"/{ echo x >>busy; echo "$text"; read -rt 0.01; : >busy; }/' server.sh
  faults='/faults=[{"at": "6s", "kill": "any", "for": "100ms"}]'
  cluster_test 0 --set "$faults" --runs 8
  cluster_test 1 --set "$faults" --set /config/aim_from=3s --test-count 8 --no-shrink -q
  grep -q torn store/latest/node-logs/db2.log
  command=$(sed -n 's/^from seed  //p' stdout | uniq)
  digest=$(sed -nE 's/.*"digest": "(\w+)".*/\1/p' store/latest/*-*.json)
  exits 1 bash -c "$ORDAIN ${command#ordain } --no-shrink --format json"
  holds "r['digest'] == '$digest'"
  cluster_test 1 --nemesis kill --test-count 8 --no-shrink -q
  command=$(sed -n 's/^from seed  //p' stdout | uniq)
  [[ ${command##* } == *-* ]] || fail 'the run was not aimed'
  sed -i '/echo torn/d' server.sh
  edit 'c["startup"] = "3500ms"'
  exits 0 bash -c "$ORDAIN ${command#ordain }"
}

# A mistake in a fact is refused with its place.
case_bad_patterns() { # slow
  refused 'facts["elected"] = "leads (term"' '/facts/elected.* malformed'
  refused 'facts["elected"] = "(a+)+b"' 'too slow'
  refused 'facts["elected"] = "(|)" * 200 + "(?!.?)"' 'too slow'
  refused 'facts["elected"] = "leads|"' 'matches every line'
  refused 'facts["elected"] = "a(?R)"' 'unsupported group'
  refused 'facts["elected"] = "\bleads"' 'backspace'
  refused 'facts["elected"] = ["a", "b"]' 'one regular expression'
  refused 'facts["elected"] = {"log": "a", "fields": {"term": "integer"}}' 'no group "term"'
  refused 'facts["elected"] = {"log": "a", "roles": ["bd"]}' 'db'
  refused 'c["facts"] = {"server_ready": "a"}' 'choose another name'
  refused 'c["facts"] = {"a": "a"}; c["invariants"] = {"b": {"fact": "a", "needs": {"fact": "a", "delivered": True}}}' \
    'not available'
}

# A slow match or a field of another type makes the run undecided, but a long line does not.
case_unusable_lines() {
  logs "db1 $(printf 'word %.0s' {1..4000}) leads term 1"
  edit 'facts["elected"] = r".* leads .*term (?<term>\w+)"'
  chooses leader db1
  logs 'db1 it leads term one'
  cluster_test 4
  says 'term of the fact elected is "one"'
  logs "db1 key: $(printf 'ab%.0s' {1..40})!"
  edit 'facts["elected"] = r"key: (\w+)+$"'
  cluster_test 4
  says 'is too slow'
}

# Assertions that hold, and those of a catalogue, are probes of a passing run.
case_assertion_probes() {
  {
    assertion always false true false announced
    assertion reachability false false false never
    assertion sometimes true true false missed
    assertion sometimes true true true seen | tr -d '\n'
    assertion always true true true held '{"condition": false, "text": "}\""}'
  } >records
  node_test 0 --verify --format json
  holds "r['probes']
    == {json.dumps(k): v for k, v in dict(announced=0, missed=0, seen=1, held=1).items()}"
}

# A failed assertion is a violation even if its details are not JSON, and an unreadable one is
# undecided.
case_assertion_failures() {
  assertion always true false false 'the sum is kept' $'{"sum": NaN, "raw": "\xff"}' >records
  node_test 1 --format json
  holds "all(x in r['violations'][0]['reason'] for x in ('the sum is kept', 'db.go:7', 'NaN'))"
  assertion always true true 0 odd >records
  node_test 4
  says 'must be true or false'
}

# A child's assertion counts, in a client and in a restarted server, and the set-up event can mean
# ready.
case_assertions_in_clusters() { # slow
  logs -
  assertion reachability true false false lost >records
  report="cat $PWD/records >\$ANTITHESIS_OUTPUT_DIR/sdk.jsonl"
  echo '{"antithesis_setup": {"status": "complete"}}' >ready
  sed -i "2a [[ ! -e old ]] || { $report; exit 1; }; : >old; sync; ${report/records/ready}" \
    server.sh
  edit 'db["ready"] = {"log": "antithesis_setup"}'
  cluster_test 0
  cluster_test 1 --nemesis power-loss --no-shrink
  says 'db. reached the unreachable "lost"'
  echo "echo 'Assertion output will be sent to: x'; read -t 1; $report" >>client.sh
  cluster_test 1 --no-shrink
  says 'c1 reached the unreachable'
}

# Neither colours nor C's buffer hide a line, and a late exit is not taken for a daemon's.
case_log_as_shown() { # slow
  logs $'say "\e[1;31mERROR\e[0m wal" 1.2+dfsg\r'
  echo 'sed s/x/y/ "$2" -' >server.sh
  edit 'c["variables"] = {"v": "1.2+dfsg"}'
  for entry in '"ERROR wal"' '{"pattern": r"\bERROR\b.* {{v}}$"}' '{"pattern": r"\e\[0m wal"}'; do
    edit "db['forbidden_log'] = [$entry]"
    cluster_test 1 --no-shrink; says no_forbidden_log
    if grep -F -e '{{v}}' -e '[1;31m' stdout; then
      fail 'a placeholder or a colour code is shown'
    fi
  done
  echo 'read -t 3; exit 0' >server.sh
  cluster_test 1 --no-shrink; says 'status 0'
  if grep foreground stdout; then exit 1; fi
}

# A program may test the assertion file and sendmmsg first, and many messages make a short report.
case_harmless_probes() {
  for i in {1..150}; do assertion sometimes true true true "m$i"; done >lines
  echo 'f=$ANTITHESIS_OUTPUT_DIR/sdk.jsonl; test -w "${f%/*}" && touch "$f" && cat "$2" >"$f" &&' \
    >server.sh
  echo '/usr/bin/python3 -Sc "import ctypes; c = ctypes.CDLL(None); c.sendmmsg(-1, 0, 0, 0); c.recvmmsg(-1, 0, 0, 0, 0)"; read' >>server.sh
  edit 'db["count"] = 1'
  cluster_test 0; says 'and 14. more'
  if grep mmsg stdout stderr; then exit 1; fi
}

# An ordered match finds the first conflict among many reports.
case_ordered_match() { # slow
  edit 'db["count"] = 1; facts["at"] = r"at (?<i>\d+)"; c["invariants"] = {"order": {"fact": "at", "forbids": {"fact": "at", "match": {"i": "> i"}}}}'
  for last in 0 511 682 998; do
    echo "seq -f 'at %g' 999; echo at $last; read" >server.sh
    cluster_test 1 --no-shrink; says "had reported at \(i $((last + 1))\)"
  done
}

# A log fact must be followed by its match within the deadline.
case_deadline() {
  edit 'db["count"] = 1; facts.update(asked="asked", done="done"); c["invariants"] = {"soon": {"fact": "asked", "eventually": {"fact": "done", "within": "1s"}}}'
  echo 'echo asked; read' >server.sh
  cluster_test 1 --no-shrink; says '1s after healing'
  echo 'echo asked; echo done; read' >server.sh
  cluster_test 0
}

# A timeline has only a leader's step down, and the page has each role. A campaign names its repro
# once, its pages name the program and the untried faults, and --state shows a write.
case_explained() { # slow cpu=30
  logs 'db2 follows' 'db1 runs' 'db1 leads term 1 of a' 'db1 follows'
  edit 'facts.update(stepped_down="follows", became_candidate="runs")'
  cluster_test 0; says 'db1 [a-z: ]*step'
  if grep 'db2 .*step' stdout; then fail 'db2 never led'; fi
  for role in candidate follower; do grep -qF "\"text\":\"$role\"" store/latest/timeline.html; done
  echo 'read -t 1; echo a >wal; read -t 1; echo bc >>wal; read -t 1; exit 3' >server.sh
  cluster_test 1 --runs 2 --no-shrink --out out
  [[ $(grep -c 'saved as' stderr) == 1 ]]
  grep -q 'not tried' out/index.html
  grep -q '>programs<.*/bash<' out/index.html
  for page in out/*-*.html; do grep -q 'Programs: bash' "$page"; done
  replay() { "$ORDAIN" replay --cluster cluster.json out/*.json "$@"; }
  event=$(replay --verbose | awk '$3 == "db1" && $5 == "wake" && ++n == 2 {print $1}')
  replay --state db1 --at "$event" >stdout; says 'file wal: 2 -> 5 bytes'
}
