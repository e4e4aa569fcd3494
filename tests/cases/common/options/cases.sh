# shellcheck shell=bash
. "$CASES/prelude.sh"

# The printed command carries both options, and --jobs does not change the result.
case_mutant_and_faults() {
  seeds() {
    exits 1 "$ORDAIN" run plain.json --mutant no_uptodate --faults partition --seeds 1..8 "$@"
  }
  for jobs in 1 3; do
    seeds --format json -j $jobs
    sed 's/"wall_ms".*//' stdout >$jobs.json
  done
  cmp 1.json 3.json
  seeds -j 2 --until-failure
  grep -q ' 1 failed' stdout
  again=$(sed -n 's/^reproduce  ordain //p' stdout)
  read -ra argv <<<"$again"
  exits 1 "$ORDAIN" "${argv[@]}" -q
  grep -q "$(grep -oE '[0-9a-f]{32}' stdout)" 1.json
  exits 1 "$ORDAIN" "${argv[@]}" --state n1
  exits 0 "$ORDAIN" validate plain.json --faults partition --mutant rf.revote \
    --mutant no_uptodate --print
  grep -q '"partition"' stdout
  grep -q '"rf.revote", "rf.no_uptodate"' stdout
  [[ $(grep -cE 'crash|pause|loss|fifo' stdout) == 0 ]]
  exits 0 "$ORDAIN" validate plain.json --faults auto --print
  grep -q crash stdout
  exits 0 "$ORDAIN" validate "$SCENARIOS/groups/swarm.json" --mutant revote --print
  grep -q rf.revote stdout
}

# A wrong mutant or fault gives an error, and a mutant that is not detected gives a warning.
case_no_silent_option() {
  says() {
    exits "$1" "$ORDAIN" run plain.json --seed 1 -q "${@:3}"
    tr -s ' \n' ' ' <stderr | grep -q -- "$2"
  }
  says 2 'mean "no_uptodate"' --mutant no_uptodat
  says 2 no_op --mutant fig8
  says 0 'not detected' --mutant amnesia_restart
  says 2 'mean "partition"' --faults partiton
  exits 0 "$ORDAIN" run plain.json --seed 1 --time 1h --runs 2 -j 2 --until-failure -q
  [[ ! -s stderr ]]
  exits 0 "$ORDAIN" run plain.json --seed 1 --time 1ns
  grep -q ' 1 passed' stdout
}

# A value that is none of an option's choices gets the nearest one.
case_mistyped_choice() {
  exits 2 "$ORDAIN" run plain.json --format jsn
  grep -qF 'did you mean "json"' stderr
  exits 2 "$ORDAIN" fuzz plain.json --format text --color=nevr
  grep -qF 'did you mean "never"' stderr
}

# Each row has the option that its command would ignore, or that is malformed, and then the command.
case_ignored_options() {
  mkdir two
  for name in a b; do exits 0 "$ORDAIN" run ping/corrupted -q --save-repro two/$name.json; done
  # shellcheck disable=SC2034 # the rows use it
  echo=(-w echo --bin /bin/false)
  while read -r option line; do
    eval "exits 2 \"\$ORDAIN\" $line" </dev/null
    grep -qF -- "error: $option: " stderr || fail "$line: $(cat stderr)"
  done <<'ROWS'
--nemesis run plain.json --faults pause --nemesis pause
--trace-clocks run plain.json --trace-clocks
--trace-clocks run plain.json --trace t.mmd --trace-clocks
--trace run plain.json --trace t.html --trace-nodes n1
--trace-nodes run plain.json --html t.html --trace-nodes n1
--trace-window test "${echo[@]}" --trace-window 1..9
--trace-format replay two/a.json --trace-format ndjson
--trace-types live plain.json --trace-types send
--html run plain.json --html t.html --trace t.mmd
--why run plain.json --why --state n1
--verify run plain.json --verify --state n1
--timeline run plain.json --timeline --quiet
--outage run plain.json --outage 100 --runs 2
--jobs run plain.json -j 2
--until-failure run plain.json --until-failure
--until-failure run plain.json --until-failure --format csv
--time run plain.json --time 1s --sweep nodes=3,5
--junit run plain.json --junit j.xml --compare raft,paxos
--why run plain.json --why --compare raft,paxos
--history run plain.json --history h.edn --runs 2
--report run plain.json --report r.html --seeds 1..2
--timeline run plain.json plain.json --timeline
--verbose replay two/a.json --verbose --state n1
--strict replay two/a.json --strict --state n1
--timeline replay two/a.json --timeline --debug n1
--state replay two --state n1
--shrink-time fuzz plain.json --no-shrink --shrink-time 1s
--shrink-replays merge two --no-shrink --shrink-replays 9
--out fuzz plain.json --shard 0/2 --report r/ --out o
--until-failure test "${echo[@]}" --until-failure
--store test "${echo[@]}" --store s --no-store
--date test "${echo[@]}" --date now
--rate test --rate 5 -- true
--depth explore raft/put_crash_get --depth 2
--runs explore raft --runs 2
--port serve --write site --port 0
--lang lab list --lang go
--time-limit lab new raft --time-limit 1m
--time fuzz plain.json --time soon
--time shrink two/a.json --time ''
--junit run plain.json --junit ''
--depth explore raft --depth ''
ROWS
}

# No subcommand writes the HTML of --report into a file that is named for another format.
case_report_is_html() {
  exits 0 "$ORDAIN" run ping/corrupted -q --save-repro r.json
  exits 0 "$ORDAIN" fuzz ping/happy --runs 1 --shard 0/1 --report shards/
  for line in 'run ping/happy' 'run ping/happy --sweep nodes=2,3' 'replay r.json' 'shrink r.json' \
    'test -w echo --bin /bin/false' 'fuzz ping/happy' 'merge shards' 'explore raft' \
    'live ping/happy' "check $SCENARIOS/../tests/histories/holds_independent.edn"; do
    read -ra argv <<<"$line"
    exits 2 "$ORDAIN" "${argv[@]}" --report x.xml
    grep -q 'no HTML file.*--junit' stderr || fail "$line: $(cat stderr)"
    test ! -e x.xml
  done
}

# Maelstrom's options are accepted even where they change nothing.
case_options_of_maelstrom() {
  exits 1 "$ORDAIN" test -w echo --bin /bin/false --no-shrink --no-store --nemesis-interval 5 \
    --no-ssh --password '' --topology line
}

# A campaign with an HTML report saves its failures and exits with 1, and their folder replays.
case_fuzz_report_is_a_page() {
  campaign() {
    "$ORDAIN" fuzz plain.json --faults auto --seeds 1..30 --until-failure --no-shrink "$@"
  }
  exits 1 campaign --mutant no_uptodate --report page.html
  grep -q 'class=bad>FAILED' page.html
  grep -q 'ordain replay ordain-failures' page.html
  exits 1 campaign --mutant amnesia_restart --shard 0/1 --report shard.bin
  exits 1 "$ORDAIN" merge shard.bin --no-shrink --report merged.html
  grep -q 'class=bad>FAILED' merged.html
  exits 0 "$ORDAIN" replay ordain-failures
  (($(grep -c ^REPRODUCED stdout) >= 2))
  exits 1 "$ORDAIN" replay ordain-failures --expect-pass
  local repros=(ordain-failures/*.json)
  grep -qx "total  *${#repros[@]} repros: 0 passed, ${#repros[@]} failed" stdout
  exits 2 "$ORDAIN" replay ordain-failures --state n1
  sed -i 's/"rf.no_uptodate"//' ordain-failures/*
  exits 1 "$ORDAIN" replay ordain-failures
  mkdir empty
  exits 2 "$ORDAIN" replay empty --expect-pass
}

# A folder's replay includes a compressed repro, and those of its subfolders.
case_replay_whole_folder() {
  mkdir -p saved/more saved/notes
  exits 0 "$ORDAIN" run mutants/raft/no_uptodate --save-repro saved/more/bug.json --quiet
  exits 0 "$ORDAIN" run ping/happy --seed 1 --save-repro saved/fixed.json --quiet
  echo '{' >saved/notes/damaged.json
  ln -s .. saved/notes/loop
  exits 1 "$ORDAIN" replay saved --expect-pass
  grep -q '2 repros: 1 passed, 1 failed' stdout
  gzip <saved/more/bug.json >saved/bug.json.gz
  exits 1 "$ORDAIN" replay saved --expect-pass
  grep -q '3 repros: 1 passed, 2 failed' stdout
  head -c 900 saved/more/bug.json >saved/notes/cut.json
  exits 2 "$ORDAIN" replay saved --expect-pass
}

# The results folder of a failed test replays.
case_replay_results_folder() {
  python=$(python3 -c "import sys; print(sys.executable)")
  exits 1 "$ORDAIN" test -w echo --node-count 1 --time-limit 2 --time 1h --until-failure \
    --no-shrink --bin "$python" wrong_echo.py
  exits 0 "$ORDAIN" replay store --bin "$python" wrong_echo.py
  grep -q '^REPRODUCED.*echo_matches' stdout
  rm -r store/latest/*echo_matches*
  exits 2 "$ORDAIN" replay store/latest
  grep -q 'no repro' stderr
}

# An override of a choice that the run never makes leaves the run unchanged, at any time scale.
case_unused_override() {
  exits 0 "$ORDAIN" run slow.json --seed 3 --format json
  digest=$(value 'r["digest"]')
  exits 0 "$ORDAIN" run slow.json --seed 3 --format json --set '/overrides/n1>n2#999999 drop=0'
  holds "r['digest'] == '$digest'"
}

# The override from the manual applies to a seed of `raft` that has both of its nodes.
case_override_in_a_swarm() {
  exits 0 "$ORDAIN" run raft/leader_crash --seed 2 --set '/overrides/n1>n2#17 drop=1'
  exits 0 "$ORDAIN" run raft --seed 2 --set '/overrides/n1>n2#17 drop=1'
}

# `--faults kill` loses no unsynced write of a C++ protocol, as the action `kill` loses none.
case_process_kill_keeps_writes() { # slow
  exits 1 "$ORDAIN" fuzz commit.json --mutant prepare_not_forced --faults crash --runs 100 \
    --jobs 1 --no-shrink
  exits 0 "$ORDAIN" fuzz commit.json --mutant prepare_not_forced --faults kill --runs 100 \
    --jobs 1 --no-shrink
}

# An error names the option that gave the value, and --set carries no other option.
case_options_are_values() {
  exits 2 "$ORDAIN" run plain.json --set=--mutant=no_uptodate
  exits 2 "$ORDAIN" run plain.json --set /nodes=3 --sweep /duration=soon
  grep -q -- "--sweep /duration=soon:" stderr
  exits 2 "$ORDAIN" run plain.json --faults disk-full
  grep -q /disk/capacity stderr
  exits 1 "$ORDAIN" test -w echo --nemesis loss --no-shrink --save-scenario s.json --bin /bin/false
  grep -q 'loss.: .5%' s.json
}

# --nodes, --loss, --delay and named keys hold for every seed of a swarm, and the printed command
# has them.
case_option_for_nodes() {
  for seed in 1 2 3; do
    for swarm in raft raft/default_swarm; do
      exits 0,4 "$ORDAIN" run $swarm --seed $seed --nodes 2 --loss 3% --delay 7ms --duration 200ms \
        --set heartbeat=21ms --set liveness=false --save-repro r.json
      grep -q -- 'reproduce' stdout
      mv r.json stdout
      holds "(r['nodes'], r['duration'], r['config']['heartbeat']) == (2, '200ms', '21ms')"
      holds "r['network'] == {'loss': '3%', 'delay': '7ms'}
        and not {'loss', 'delay'} & set(r.get('swarm', {}))"
    done
  done
  exits 0 "$ORDAIN" run plain.json --seed 1 --nodes 2 --set heartbeat=21ms --duration 1s
  grep -q -- '--set heartbeat=21ms --nodes 2 --duration 1s' stdout
  exits 2 "$ORDAIN" run raft --nodes many
  grep -q -- '--nodes many' stderr
  exits 2 "$ORDAIN" validate raft --set /nodes=7
  grep -q -- '--set nodes=7' stderr
}

# A system's name works with a size that its swarm does not allow for, and a ring uses all servers.
case_any_size_of_a_system() {
  exits 0 "$ORDAIN" validate paxos --nodes 3 --print
  holds "r['nodes'] == 3"
  exits 0 "$ORDAIN" validate hashing --nodes 7 --print
  holds "r['nodes'] == 7 and 'members' not in r.get('config', {})"
}

# --set finds a key by its name, and refuses an unknown or ambiguous one.
case_keys_by_name() {
  exits 0 "$ORDAIN" validate plain.json --print --set keys=2 --set clients=4 \
    --set snapshot.every=9 --set latency=3ms --set clients.reads=90% --set torn=5%
  holds "r['clients'] == {'count': 4, 'keys': 2, 'reads': '90%'}
    and r['config'] == {'snapshot': {'every': 9}}"
  holds "r['network'] == {'delay': '3ms'} and r['disk'] == {'torn': '5%'}"
  exits 0 "$ORDAIN" validate plain.json --print --set q2=3 --set protocol=paxos
  holds "r['config'] == {'q2': 3}"
  exits 2 "$ORDAIN" validate plain.json --set hartbeat=1ms
  grep -q '"heartbeat"' stderr
  exits 2 "$ORDAIN" validate plain.json --set reads=90%
  grep -q clients.reads stderr
  exits 2 "$ORDAIN" validate plain.json --set '/swarm/config={"nodes": [3, 4]}'
  exits 0 "$ORDAIN" run plain.json --seed 1 --duration 1s --sweep nodes=1,2 --format json
  holds "len({p['first_digest'] for p in r['points']}) == 2"
}

# An unknown key gets one form that works, in a short error.
case_one_right_form() {
  says() {
    local form=$1
    shift
    exits 2 "$ORDAIN" "$@"
    tr -s ' \n' ' ' <stderr | grep -qF -- "$form" || fail "$*: $(cat stderr)"
    (($(grep ^error stderr | wc -c) < 300)) || fail "$*: $(cat stderr)"
  }
  says '{"isolate": "leader"}' run plain.json \
    --set 'faults.-={"at":"1s","type":"partition","target":"leader"}'
  says '"duration"' run plain.json --set /duraton=1s
}

# A job system counts the words of a file, and prints the most frequent ones.
case_word_count_of_my_file() {
  echo 'to be or not to be to' >book.txt
  for command in 'mapreduce --input book.txt' 'mapreduce --input text=book.txt --faults none' \
    'spark --input book.txt --nodes 3'; do
    read -ra argv <<<"$command"
    exits 0 "$ORDAIN" run "${argv[@]}"
    test "$(grep -A4 '^results' stdout | tail -n 4 | xargs)" = 'to 3 be 2 not 1 or 1'
  done
  exits 0 "$ORDAIN" run mapreduce/word_count --set 'inputs.novel={"text": "a"}' --input book.txt
  grep -q ' to 3$' stdout
  exits 2 "$ORDAIN" run plain.json --input book.txt
  grep -q mapreduce stderr
}

# The reference, the schema and the list of settings have nested keys, each once.
case_nested_keys_in_reference() {
  exits 0 "$ORDAIN" list raft settings
  for key in snapshot.chunk membership.catch_up; do
    grep -q "^$key" stdout
    grep -q "^| .${key#*.}. |" "$SCENARIOS/REFERENCE.md"
  done
  grep -q partition.one_way.from "$SCENARIOS/REFERENCE.md"
  test -z "$(grep '^| `' "$SCENARIOS/REFERENCE.md" | sort | uniq -d)"
  test "$(grep -c '"catch_up": {' "$SCENARIOS/scenario.schema.json")" = 1
}

# The first comes after the report, and the second from a lower layer.
case_warnings_reach_json() {
  exits 0 "$ORDAIN" run raft/put_crash_get --seed 1 --mutant revote --format json
  holds '["was not detected" in w for w in r["warnings"]] == [True]'
  [[ $(grep -c '^warning: .*was not detected' stderr) == 1 ]]
  exits 0 "$ORDAIN" run raft --seed 1 --set heartbeat=120ms --duration 1s --state n1 --format json
  holds '"does not fit" in r["warnings"][0]'
  exits 0 "$ORDAIN" run plain.json --seed 1 --format json
  holds '"warnings" not in r'
}
