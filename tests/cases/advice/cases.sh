# shellcheck shell=bash
. "$CASES/prelude.sh"

advises() {
  exits 2 "$ORDAIN" "${@:2}"
  grep -qF -- "$1" stderr || fail "${*:2}: $(cat stderr)"
}

only_lists() {
  advises "$@"
  ! grep -E 'did you mean|; write |; move it ' stderr || fail "${*:2} gets a guess"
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

# Another word, or a value that does not fit, gets the valid options and no guess.
case_no_guessed_option() {
  only_lists '--runs N' fuzz ping/happy --iterations 50
  only_lists 'for example' run ping/happy --step
  only_lists '--seed N' run ping/happy --sed banana
  only_lists '--nodes N' run ping/happy -n 3
  only_lists heartbeat run raft/put_crash_get --set hartbeat=true
  advises word_count run mapreduce/word_count --job count
  advises '"--seed"' run ping/happy --sed 1 --save-repr r.json
  grep -qF '"--save-repro"' stderr
  test ! -e r.json
  advises '"--seed"' test -w echo --bin /bin/false --sed 1
  advises '--set loss=5%' test -w echo --bin /bin/false --loss 5%
  only_lists --faults test -w echo --bin /bin/false --banana
  test ! -e store
  advises '--set vnodes=8' run hashing --vnodes 8
  advises 'ordain run ping/happy --seed 7' ping/happy --seed 7
}

# A key gets advice only if that removes its error, also beside other errors.
case_no_guessed_key() {
  story paxos '{"propose": "a", "node": "n1"}' '"checks": []'
  only_lists 'keys: to' run s.json
  grep -q properties stderr
  story paxos '{"expect": {"chosen": "a"}}'
  only_lists 'keys: fact' run s.json
  story 2pc '{"vote": "n2"}'
  only_lists '{"vote_no": "n2"}' fuzz s.json
  story hashing '{"putt": {"x": 1}}, {"join": "n5"}' '"vnodes": 8'
  advises 'move it into "config"' validate s.json
  grep -q 'did you mean "put"' stderr
  grep -q '"nodes": 5' stderr
}

# An error in a condition or a fault says what to write instead.
case_conditions() {
  story raft '{"expect": {"fact": "elected", "term": 1}}'
  advises 'move it into "where"' run s.json
  for text in '"fact": "elected", "where": {"term": ">=1"}' '"state": {"current_term": ">=1"}'; do
    story raft "{\"expect\": {$text}}"
    advises '{">=": VALUE}' run s.json
  done
  story raft '{"expect": {"state": {"current_term": {"same": false}}}}'
  advises 'takes only true' run s.json
  story raft '{"crash": "n1", "required": true}'
  advises 'move "required"' run s.json
  story pbft '{"crash": "primary"}, {"expect": {"fact": "elected"}}'
  only_lists '"leader" has reported "became_primary"' run s.json
}

# The story below a file's errors passes, and loads with each of the other entries.
case_examples_are_valid() { # slow
  for system in raft paxos 2pc 3pc hashing sharding mapreduce spark pbft; do
    story $system '{"banana": 1}'
    exits 2 "$ORDAIN" run s.json
    sed -n '/^{/,/^}/p' stderr >shown.json
    grep '^  {' stderr >entries
    exits 0 "$ORDAIN" run shown.json --seed 1
    while read -r entry; do
      exits 0 "$ORDAIN" validate shown.json --nodes 4 --set "/events/-=$entry"
    done <entries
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
