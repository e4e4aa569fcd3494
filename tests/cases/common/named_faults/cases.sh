# shellcheck shell=bash
. "$CASES/prelude.sh"

warns() { tr -s ' \n' ' ' <stderr | grep -qE -- "$1" || fail "no /$1/ in: $(cat stderr)"; }
has_only() { holds "{k for k, n in r['faults'].items() if n} - {'restart'} == set('$*'.split())"; }

# A run has the named faults and no others, although its seed samples others without the option.
case_exact() {
  exits 0 "$ORDAIN" run raft --seed 7 --faults partition,kill --trace t.ndjson --format json
  has_only partition kill
  holds 'all(e["time_ns"] < 6e9 for e in trace("t.ndjson") if e["kind"] == "crash")'
  [[ ! -s stderr ]]
  exits 0 "$ORDAIN" run 2pc --seed 1 --faults none --format json
  has_only
}

# Without a token or a resume file, --nemesis is refused with the words that give its faults.
case_nemesis_is_refused() {
  local verb
  for verb in run fuzz shrink validate; do
    exits 2 "$ORDAIN" "$verb" "$SCENARIOS/raft/swarm.json" --nemesis kill,process-kill,delay
    warns 'use --faults crash,kill,link,hold'
    exits 0 "$ORDAIN" "$verb" --help
    ! grep nemesis stdout || fail "the help of $verb has two vocabularies"
  done
  exits 2 "$ORDAIN" fuzz raft --nemesis partition --resume new.resume
  warns 'use --faults partition'
  [[ ! -e new.resume ]]
  exits 2 "$ORDAIN" run raft --nemesis banana
  warns 'use --faults'
  ! grep power-loss stderr || fail "it offers a word of --nemesis"
}

# Written faults stay, but the crashes that Ordain adds to a job over the user's file do not.
case_written_faults_stay() {
  exits 0 "$ORDAIN" run raft/leader_crash --faults none --loss 5% --format json
  has_only crash loss
  echo 'a b a' >small.txt
  exits 0 "$ORDAIN" run spark --input small.txt --faults pause --format json
  has_only pause
}

# A short story gets each fault, with every seed. Only `fuzz` adds undisturbed runs, and a token
# repeats their failures.
case_short_story() {
  exits 0 "$ORDAIN" fuzz 2pc/short_story --faults partition,pause,duplicate --runs 20 --jobs 1
  [[ ! -s stderr ]]
  grep -q 'had no random faults' <(tr -s ' \n' ' ' <stdout)
  exits 0 "$ORDAIN" run raft/put_crash_get --faults pause --seed 2 --format json
  holds 'r["faults"]["pause"] > 0'
  echo '{"protocol": "raft", "nodes": 3, "events": [{"get": "x", "expect": 1}]}' >wrong.json
  exits 1 "$ORDAIN" fuzz wrong.json --faults pause --runs 4 --jobs 1 --no-shrink
  exits 1 "$ORDAIN" run wrong.json --faults pause --seed "$(grep -oP -m1 '^seed +\K\S+' stdout)"
}

# A fault that cannot take effect does not pass, and one that needs another names it.
case_reasons() {
  exits 2 "$ORDAIN" run raft --nodes 1 --faults partition
  warns 'needs two servers'
  exits 4 "$ORDAIN" run raft --set max_down=0 --faults crash --duration 1s --format json
  holds '"max_down" in r["reasons"][0]["text"]'
  exits 0 "$ORDAIN" run raft --faults bitflip
  warns 'also injected crash, shutdown: bitflip needs'
}

# 3PC fails under partitions, with a warning. The printed command and the repro repeat the failure.
case_textbook_experiment() { # slow cpu=60
  exits 1 "$ORDAIN" fuzz 3pc --faults partition --until-failure --jobs 1 --out found
  warns 'does not claim to tolerate'
  seed=$(grep -oP -m1 '^seed +\K\S+' stdout)
  exits 1 "$ORDAIN" run 3pc --faults partition --seed "$seed"
  for repro in found/*.json; do exits 0 "$ORDAIN" replay "$repro" --strict; done
}

# One warning names all faults that the protocol does not tolerate. Deadlines get one too.
case_intolerance() {
  exits 0,1 "$ORDAIN" run 3pc --faults loss,crash,pause --duration 1s --format json
  warns 'does not claim to tolerate loss, pause here'
  exits 0,1 "$ORDAIN" run raft/swarm_availability --faults crash --duration 1s --format json
  warns 'has deadlines'
}

# A report has the option's words, and names no rule that the user did not write.
case_words_of_reports() {
  exits 0 "$ORDAIN" run ping/happy --faults drop --loss 20% --seed 1
  grep -qE '^faults +[0-9]+ lost messages$' stdout
  exits 0 "$ORDAIN" run raft --faults none --duration 2s \
    --set 'faults=[{"at": "1s", "kill": "all", "for": "500ms"}]'
  grep -q 'servers are killed together' stdout
  exits 0 "$ORDAIN" fuzz raft/swarm --faults crash,pause --duration 2s --runs 4 --format json
  holds 'not r["scenarios"][0]["faults_without_effect"]'
}

# Several kinds together leave a story's operations room to succeed.
case_room_for_progress() {
  exits 0 "$ORDAIN" fuzz raft/put_crash_get --faults crash,partition,loss --runs 40 --jobs 1 \
    --format json
  holds 'r["scenarios"][0]["operations"]["ok"] >= 64' # four fifths
}

# A saved run keeps its faults and its servers.
case_saved_run() {
  exits 0 "$ORDAIN" run raft --faults crash,delay,loss --save-repro saved.json
  exits 0 "$ORDAIN" replay saved.json --strict
}

# Each word of a story is accepted, or its error names what to write.
case_words() {
  exits 2 "$ORDAIN" run raft --faults heal
  warns 'use partition'
  exits 2 "$ORDAIN" run raft --faults crahs
  warns 'did you mean "crash"'
  exits 2 "$ORDAIN" test -w echo --bin /bin/true --faults partition pause
  warns 'write --faults partition,pause'
  exits 2 "$ORDAIN" run raft --faults loss=10%
  warns 'use --loss'
  exits 2 "$ORDAIN" run raft --faults none,crash
  exits 2 "$ORDAIN" run raft --faults crash --nemesis pause
  exits 2 "$ORDAIN" run raft --nemesis crash
  warns 'use --faults crash'
  exits 2 "$ORDAIN" run raft --set '/swarm={"base": "default", "only": ["crahs"]}'
  warns 'did you mean "crash"'
}

# A program's kill keeps unsynced writes, as a story's does, and its crash loses them.
case_programs() { # slow cpu=60
  nodes=$SCENARIOS/../tools/examples/maelstrom/python
  counter=(test -w g-counter --node-count 1 --time-limit 5 --seed 3 --no-shrink --no-store
    --bin "$nodes/durable_counter_no_fsync.py")
  exits 1 "$ORDAIN" "${counter[@]}" --faults crash
  exits 0 "$ORDAIN" "${counter[@]}" --faults kill
  exits 0 "$ORDAIN" test -w broadcast --node-count 3 --time-limit 4 --seed 1 --no-store \
    --bin "$nodes/broadcast.py" --faults hold,link,slow,drop,duplicate,delay
  [[ ! -s stderr ]]
}
