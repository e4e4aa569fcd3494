# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh
python=(--bin /usr/bin/python3 --arg -S --arg)

# repeats REPORT: the campaign has the runs and counts of the release's report, and each of its
# single runs still passes. A later release may add scenarios.
repeats() {
  local saved="json.load(open('$1'))"
  holds "all(r[key] == ${saved}[key] for key in ('runs', 'first_seed', 'events', 'counts_by_type'))"
  holds "all(run in r['single_runs'] for run in ${saved}['single_runs'])"
}

# The resume file of a system's whole campaign keeps its runs, which include a drawn story.
case_system_campaign() {
  exits 0 "$ORDAIN" fuzz paxos --seed random --runs 3 --jobs 1 --resume system.resume --format json
  holds "r['resumed_runs'] == 7 and r['scenarios'][4]['name'] == 'paxos_actions'"
  repeats system_report.json
}

# The shard reports of a system's whole campaign keep their runs, and `merge` adds the single runs.
case_system_shards() {
  exits 0 "$ORDAIN" merge system_shards --format json
  repeats system_shards_report.json
}

# A livelock's repro is given up at the same event.
case_livelock() { # slow cpu=30
  exits 0 "$ORDAIN" replay livelock.json --strict --quiet
}

# A lesson with `rules` and `link_order` is still valid, and its rule is still checked.
case_lesson() {
  exits 0 "$ORDAIN" validate lessons/retries.md
  sed -i 's/{"fact": "sent"}/{"event": "pause"}/' lessons/retries.md
  exits 2 "$ORDAIN" validate lessons/retries.md
  grep -q 'this rule never fires' stderr
}

# A lone command's results keep their verdict, and replay with the command's variable.
case_lone_command() {
  cd command || exit
  exits 1 "$ORDAIN" check results
  replays results -- EXPECTED=never sh test.sh
  needs_system_of_release
  replays results -- EXPECTED=ready sh test.sh
}

# A failure that depends on the clocks of two processes recurs, and only with a clock for each.
case_clock_of_each_process() {
  needs_system_of_release
  cd quirks/unrelated_processes || exit
  cc main.c -o main
  replays repro.json -- ./main
  exits 1 "$ORDAIN" replay repro.json --lenient --set fault_semantics=0.15 -- ./main
  grep -q 'did not reproduce' stdout
}

# A command's repro keeps its date, without which the command passes.
case_date() {
  cd command || exit
  replays date.json -- sh date.sh
  sed -i 's/, "date": "2030-01-31"//' date.json
  exits 0 "$ORDAIN" replay date.json --quiet --expect-pass -- sh date.sh
}

# A command's repro keeps its variables.
case_only_path_inherited() {
  needs_runner
  cd quirks/only_path_inherited || exit
  mkdir -p "$PWD/home/".{local/lib,cargo}
  HOME=$PWD/home PYTHONPATH=. exits 0 "$ORDAIN" replay repro.json --lenient -- sh test.sh
  grep -q 'only the user base' stdout
}

# Each repro of a command with two flaky tests keeps its test, and thus its fingerprint.
case_failing_tests() {
  needs_runner
  needs_system_of_release
  cd command || exit
  for saved in opens:5ae077607a006ea0 closes:aa8a7753ef4fd1ee; do
    repro=tests/command-exits_with_0-${saved#*:}.json
    exits 0 "$ORDAIN" replay "$repro" --lenient --format json -- sh tap.sh
    holds "r['violations'][0]['fingerprint'] == '${saved#*:}'"
    grep -q "not ok . - ${saved%:*}" stdout
  done
}

# The repro of `--faults switch` loses its update, and does so only with its switches.
case_switch() {
  needs_system_of_release
  cd command || exit
  cc -g -pthread deposit.c -o deposit
  replays switch.json -- ./deposit
  sed -i 's/{"at": "0s", "switch": "all"}//' switch.json
  exits 0 "$ORDAIN" replay switch.json --quiet --expect-pass -- ./deposit
}

# In a repro, a switch still holds its thread while another passes thousands of sites.
case_long_hold() {
  needs_system_of_release
  cd quirks/spins_outlast_holds || exit
  cc -O1 -pthread withdrawal.c -o withdrawal
  exits 0 "$ORDAIN" replay repro.json --lenient --quiet -- ./withdrawal
}

# The repro of `--faults crash` replays with the release's client module.
case_cluster() {
  replays cluster_repro.json --cluster cluster
}

# The feedback on missed bounds replays, and grading again gives the same marks.
case_bounds() {
  for f in feedback/{2-progress,3-limits}.json; do
    replays "$f" "${python[@]}" programs/node.py
  done
  exits 1 "$ORDAIN" grade lab --jobs 1 --format json "${python[@]}" programs/node.py
  holds "r['score'] == 1"
}

# The skeleton's feedback replays. With the release's library, a solution passes the first test.
case_lab() {
  unpack_labs
  replays feedback/1-progress.json "${python[@]}" at-most-once/node.py
  solves at-most-once python
}

# A workload's repro keeps its operations after healing, and the servers that it reads.
case_workloads() {
  for saved in first_workloads:110 clients_read_one_server:196; do
    exits 0 "$ORDAIN" replay "quirks/${saved%:*}/repro.json" --lenient --format json \
      "${python[@]}" programs/node.py
    holds "r['events'] == ${saved#*:}"
  done
}

# A token of `--faults auto` keeps its run, although the node stores its state.
case_auto_without_kills() {
  cd quirks/auto_ignores_files || exit
  read -r token events <token.txt
  exits 1 "$ORDAIN" test -w lin-kv --node-count 2 --time-limit 2 --rate 1.5 --faults auto \
    --seed "$token" --no-shrink --format json "${python[@]}" node.py --arg syncs
  holds "r['events'] == $events"
}

# With a token or a resume file, `--nemesis kill` still cuts the power. In a repro, a killed node
# gets the topology again.
case_kills() {
  cd quirks/kills_unlike_maelstrom || exit
  read -r token digest <token.txt
  exits 1 "$ORDAIN" run raft.json --mutant rf.vote_volatile --nemesis kill --seed "$token" \
    --format json
  holds "r['digest'] == '$digest'"
  exits 0 "$ORDAIN" fuzz raft.json --nemesis kill --runs 3 --jobs 1 --resume kill.resume \
    --format json
  holds "r['resumed_runs'] == 2"
  exits 0 "$ORDAIN" replay repro.json --lenient --quiet "${python[@]}" node.py
}

# A token, a resume file and a report open although their command is refused today.
case_refused_today() {
  cd refused || exit
  sales=(rdd/sales --input sales=s.csv)
  exits 2 "$ORDAIN" fuzz "${sales[@]}" --runs 2 --resume new.resume
  exits 1 "$ORDAIN" run "${sales[@]}" --mutant rd.append_shuffle --faults auto \
    --seed 6-hzha60wg7ap --format json
  holds "r['digest'] == 'b1c65a5eab93a80eb36f10b594db2cb8'"
  exits 0 "$ORDAIN" merge table.shard
  exits 0 "$ORDAIN" fuzz "${sales[@]}" --runs 3 --jobs 1 --resume table.resume --format json
  holds "r['resumed_runs'] == 2 and r['runs'] == 3"
  exits 2 "$ORDAIN" fuzz "${sales[@]}" --runs 3 --resume loss.resume
  exits 2 "$ORDAIN" fuzz swarm.json --set /network/loss=0% --runs 2 --resume new.resume
  exits 0 "$ORDAIN" fuzz swarm.json --set /network/loss=0% --runs 3 --jobs 1 --resume loss.resume \
    --format json
  holds "r['resumed_runs'] == 2"
}
