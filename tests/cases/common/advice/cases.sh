# shellcheck shell=bash
. "$CASES/prelude.sh"

advises() {
  exits 2 "$ORDAIN" "${@:2}"
  grep -qF -- "$1" stderr || fail "${*:2}: $(cat stderr)"
}

only_lists() {
  advises "$@"
  ! grep -E 'did you mean|; write ' stderr || fail "${*:2} gets a guess"
}

story() { echo "{\"protocol\": \"$1\", \"nodes\": 4, \"events\": [$2]${3:+, $3}}" >s.json; }

# No suggestion for a misspelled subcommand, option or key of --set is refused.
case_misspelled_commands() { # slow
  python3 misspell.py "$ORDAIN" commands 150
}

# No suggestion for a misspelled key of a file is refused.
case_misspelled_keys() { # slow
  python3 misspell.py "$ORDAIN" keys 150
}

# An unknown option gets its nearest spelling, or else the example that has its word.
case_unknown_options() {
  advises '"--seed"' run ping/happy --sed 1 --save-repro r.json
  test ! -e r.json
  advises '"--state"' run ping/happy --stat n1 --at 2
  advises '"--seed"' test -w echo --bin /bin/false --sed 1
  only_lists 'ordain fuzz -h' fuzz ping/happy --iterations 50
  only_lists 'For example' run ping/happy --step
  only_lists 'option only of test' run ping/happy -n 3
  only_lists '--set KEY=VALUE' run hashing --tokens 8
  only_lists '--faults crash,partition' run raft --partition n1,n2
  only_lists '--set /network/loss=5%' test -w echo --bin /bin/false --loss 5%
  only_lists 'own options go after --' test -w echo --bin /bin/false --banana
  test ! -e store
}

# A wish that no option meets gets the place where it can be stated.
case_where_to_go() { # slow
  only_lists 'ordain run -h' run raft --until 2s
  only_lists rdd/word_count run spark word_count
  only_lists 'list scenarios spark' run spark/banana
  only_lists 'list mutants raft' fuzz raft --mutant banana
  only_lists 'list raft settings' run raft/put_crash_get --set banana=true
  advises 'needs a value: KIND' run raft --faults
  advises '--compare raft,' compare 2pc 3pc
  advises '--story --protocol' new story raft
  advises '`ordain run ping/happy`' ping/happy --seed 7
  advises '`ordain run raft`' test raft
  advises '"--version"' version
}

# On a terminal, the valid story must not scroll the error away.
case_error_stays_in_view() {
  story raft '{"banana": 1}'
  python3 -c 'import pty, sys; pty.spawn(sys.argv[1:])' "$ORDAIN" run s.json </dev/null >screen
  grep -q 'A valid story' screen
  tail -3 screen | grep -q banana
}

# An error names no server, key or fact that the file cannot have.
case_nothing_invented() {
  echo '{"protocol": "sharding", "events": [{"leave": "g1"}, {"crash": "g2"}]}' >s.json
  advises 'expected a server' run s.json
  ! grep n10000 stderr || fail 'there is no such server'
  echo '{"protocol": "sharding", "groups": 2, "shards": 4}' >s.json
  advises 'use "nodes"' run s.json
  ! grep '^error.*config' stderr || fail 'the file has no config'
  story spark '{"expect": "done"}'
  advises '{"fact": NAME' run s.json
  ! grep recovered stderr || fail 'there is no such fact'
  story raft '{"cas": {"x": [null, 1]}}'
  advises 'with "put"' run s.json
}

# A key that resembles no missing one gets no guess, also beside other errors.
case_no_guessed_key() {
  story paxos '{"propose": "a", "node": "n1"}' '"checks": []'
  only_lists 'keys: to' run s.json
  grep -q properties stderr
  story paxos '{"expect": {"chosen": "a"}}'
  only_lists 'keys: fact' run s.json
  story 2pc '{"vote": "n2"}'
  only_lists vote_no fuzz s.json
  story hashing '{"putt": {"x": 1}}, {"join": "n5"}' '"vnodes": 8'
  advises 'goes into "config"' validate s.json
  grep -q 'did you mean "put"' stderr
  grep -q '"nodes": 5' stderr
}

# An error in a condition or a fault says what to write instead.
case_conditions() {
  story raft '{"expect": {"fact": "elected", "term": 1}}'
  advises 'goes into "where"' run s.json
  for text in '"fact": "elected", "where": {"term": ">=1"}' '"state": {"current_term": ">=1"}'; do
    story raft "{\"expect\": {$text}}"
    advises '{">=": VALUE}' run s.json
  done
  story raft '{"expect": {"state": {"current_term": {"same": false}}}}'
  advises 'takes only true' run s.json
  story raft '{"crash": "n1", "required": true}'
  advises 'move "required"' run s.json
  story pbft '{"crash": "primary"}, {"expect": {"fact": "elected"}}'
  only_lists became_primary run s.json
}

# The story below a file's error passes.
case_examples_are_valid() { # slow
  for system in raft paxos 2pc 3pc hashing sharding mapreduce spark pbft; do
    story $system '{"banana": 1}'
    exits 2 "$ORDAIN" run s.json
    sed -n '/^{/,/^]*}/p' stderr >shown.json
    grep -qF "\`ordain list $system\`" stderr
    exits 0 "$ORDAIN" run shown.json --seed 1
  done
}

# The README's story passes in a store without a leader, once its crash is replaced as advised.
case_crash_without_a_leader() {
  for system in 2pc 3pc hashing sharding; do
    for target in leader coordinator; do
      story $system '{"put": {"x": 1}}, {"crash": "'$target'"}, {"get": "x", "expect": 1}'
      exits 2 "$ORDAIN" run s.json
      entry=$(grep -oP '^error[^{]*\K\{.*?\}(?=;|$)' stderr)
      sed -i "s/{.crash[^}]*}/$entry/" s.json
      exits 0 "$ORDAIN" run s.json --seed 1
    done
  done
}

# A system's name works wherever its protocol's name does.
case_system_names() {
  exits 0 "$ORDAIN" run 2pc/short_story --compare 2pc,3pc --set '/configs/3pc={}' --jobs 1
  echo '{"protocol": "raft", "groups": {"a": {"protocol": "2pc", "nodes": 3}}}' >groups.json
  exits 0 "$ORDAIN" validate groups.json
  story raft '{"put": {"x": 1}}' '"config": {"pre_vote": true}'
  exits 0 "$ORDAIN" run s.json --sweep protocol=raft,2pc --seed 1 --jobs 1
}

# --delay takes a range.
case_range_of_delays() {
  exits 0 "$ORDAIN" validate ping/happy --delay 10ms..100ms --print
  holds 'r["network"]["delay"] == ["10ms", "100ms"]'
}

# -h fits a screen of 80 by 24 with its prompt, and --help has more.
case_short_help() {
  mapfile -t verbs < <("$ORDAIN" --help | sed -n '/^Subcommands/I,$s/^  \([a-z]*\)  .*/\1/p')
  ((${#verbs[@]} > 8))
  for verb in '' "${verbs[@]}"; do
    exits 0 "$ORDAIN" ${verb:+"$verb"} -h
    (($(wc -l <stdout) < 24 && $(wc -L <stdout) <= 80)) || fail "$verb -h is too large"
    (($(grep -c '^  ordain ' stdout) >= 3)) || fail "$verb -h lacks examples"
    grep -qE '^  --|^Subcommands' stdout
    (($("$ORDAIN" ${verb:+"$verb"} --help | wc -l) > $(wc -l <stdout)))
  done
}

# A trace is not mistaken for a broken repro, and its filters say what they take.
case_trace_advice() {
  advises 'event numbers' run ping/happy --trace run.ndjson --trace-window 1s..2s
  exits 0 "$ORDAIN" run ping/happy --trace run.ndjson --trace-window 1..20 --save-repro r.json
  advises --save-repro replay run.ndjson
  exits 0 "$ORDAIN" replay r.json
  echo '{"protocol": "raft"} "nodes": 3}' >s.json
  advises 'ends before it' run s.json
}

# A search that its depth leaves undecided names that bound.
case_shallow_search() {
  for system in 2pc mapreduce; do
    "$ORDAIN" explore $system --depth 2 >stdout || true
    grep -A2 ^UNDECIDED stdout | grep -q -- --depth
  done
}

# An error with a suggestion is a single message, without an example or a long list.
case_suggestion_stands_alone() {
  alone() {
    advises "$@"
    (($(wc -l <stderr) == 1 && $(wc -c <stderr) < 160)) || fail "$(cat stderr)"
  }
  story raft '{"put": {"x": 1}}, {"crsh": "leader"}'
  for verb in run fuzz validate; do alone '"crash"' $verb s.json; done
  story raft '{"wait": "1s"}' '"mutants": ["rf.revot"]'
  alone '"rf.revote"' run s.json
  alone '"--seed"' run ping/happy --sed 1
  story raft '{"crsh": "leader"}, {"banana": 1}'
  advises 'A valid story' run s.json
}

# An unknown name fits a screen, however many names the system has.
case_long_lists() { # slow
  for system in raft paxos 2pc 3pc hashing sharding mapreduce spark pbft multi_paxos; do
    for key in '"banana": 1' '"config": {"banana": 1}' '"properties": ["banana"]' \
      '"mutants": ["banana"]'; do
      story $system '{"wait": "1s"}' "$key"
      advises "ordain list $system" run s.json
    done
  done
}

# The check of all tests refuses a long error, unless the input has several.
case_screen_is_checked() {
  printf '%s\n' 'error: short' {1..23} >messages
  fits_screen messages
  printf '%s\n' "error: $(printf 'wraps %.0s' {1..20})" {1..23} >messages
  if (exits 2 sh -c 'cat messages >&2; exit 2') 2>why; then fail 'a long error is accepted'; fi
  grep -q 'an error fills' why
  echo 'error: two' >>messages
  fits_screen messages
}

# An error calls a system by the name that the user typed.
case_typed_names() {
  for system in hashing dynamo ring_store 3pc spark; do
    advises "$system has no mutant" run $system --mutant banana
    advises "ordain list $system settings" run $system --set banana=1
    story $system '{"banana": 1}'
    advises "an entry for $system has" run s.json
    grep -qF "\"protocol\": \"$system\"" stderr
  done
  story hashing '{"wait": "1s"}' '"banana": 1'
  advises '{"protocol": "hashing"' run s.json
  test "$(grep -c '"nodes": 4' stderr)" = 1
  advises 'spark has no property "rdd"' run spark/join --set '/properties=["rdd"]'
  advises '3pc has no mutant' run 2pc/short_story --set protocol=3pc --mutant banana
  advises 'ordain fuzz hashing' run ping/happy --mutant dy.write_volatile
}

# A command that misses its subcommand or option learns of the one that does its work.
case_right_command() {
  advises 'only of shrink' run raft --diagram
  advises 'write --seeds 1..20' run raft --seed 1..20
  advises 'not a seed' shrink ping/happy --seed 1..20
  ! grep -- --seeds stderr || fail 'shrink has no such option'
  advises 'ordain explore raft' check raft
  only_lists 'ordain list`' simulate raft
  only_lists 'ordain -h' --banana
}

# Only an action with one value takes a choice of values, but a story's key may be called "any".
case_choice_of_outcomes() {
  story 2pc '{"transaction": {"write": {"x": 1}}, "expect": {"any": ["committed", "aborted"]}}'
  advises '"expect": "any response"' run s.json
  test "$(wc -l <stderr)" = 1
  story 2pc '{"transaction": {"write": {"x": 1}}, "expect": "any response"},
    {"transaction": {"read": ["any"]}, "expect": {"any": null}}'
  exits 0 "$ORDAIN" run s.json --seed 1
}

# A story's error offers only the roles that its system has.
case_offered_roles() {
  for target in worker leadr; do
    story mapreduce '{"submit": "word_count", "text": ["a"]}, {"crash": "'$target'"}'
    advises 'expected a target' run s.json
    ! grep -E '^error.*(leader|follower)' stderr || fail 'a job has no leader'
  done
  story raft '{"crash": "boss"}'
  advises 'leader, follower' run s.json
}

# An error explains the special values and servers that a list of names would not.
case_special_values() {
  advises 'auto samples' run raft --faults all
  advises '--seed random' run raft --seed rand
  advises 'count any controller' run sharding --set groups=3
}

# A job's counters use the singular for one.
case_singular_counters() {
  story mapreduce '{"submit": "word_count", "text": ["a"]}'
  exits 0 "$ORDAIN" run s.json --seed 1 --timeline
  grep -q '1 record, 1 key, 1 line of' stdout
}
