# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh
python=(--bin /usr/bin/python3 --arg -S --arg)

# A lone command's results keep their failure, also with its Procfile. Its repros depend on the
# system calls of the shell, so they must fail as saved only on the release's system.
case_lone_command() {
  cd command || exit
  replays ../command_results -- EXPECTED=never sh test.sh
  [[ $(uname -m) == x86_64 && $(getconf GNU_LIBC_VERSION) == 'glibc 2.36' ]] || exit 0
  replays ../command_results -- EXPECTED=ready sh test.sh
  replays ../command_results --cluster .
  replays ../command_stalls.json -- sh stalled.sh
}

# The repro of `--faults crash` replays. Its cluster file supplies the Procfile's only server.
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

# The skeleton's feedback replays. With the release's library, a solution passes the lab's first
# test, and its first story with two seeds.
case_lab() {
  unpack_labs
  replays feedback/1-progress.json "${python[@]}" at-most-once/node.py
  solves at-most-once python
  cp "$root/tests/labs/at-most-once/python/node.py" at-most-once
  exits 0 "$ORDAIN" run at-most-once/stories/first.json --seeds 1..2 --jobs 1 --quiet \
    "${python[@]}" at-most-once/node.py
}

# The resume file of a story under `--faults` keeps its runs, its failures and its account.
case_story_campaign() {
  exits 1 "$ORDAIN" fuzz stories/required.json --faults crash,partition --seed 1 --runs 8 \
    --no-shrink --resume story.resume --format json
  holds "r['resumed_runs'] == 8 and len(r['failures']) == 3"
  holds "{sum(o['runs'] for o in e['outcomes']) for e in r['scenarios'][0]['account']} == {8}"
  cmp story.resume "$released/story.resume"
}

# The resume file of a system's four swarms keeps its runs.
case_system_campaign() {
  exits 0 "$ORDAIN" fuzz paxos --time 100ms --jobs 1 --resume system.resume --format json
  holds "r['resumed_runs'] == 11 and len(r['scenarios']) == 4"
}

# An older campaign keeps its runs, and this engine adds the others.
case_continued_campaign() { # slow
  exits 0 "$ORDAIN" fuzz paxos --resume quirks/no_swarm_variants.resume --format json
  holds "r['resumed_runs'] == 11 and r['runs'] > 1000"
}

# A saved pass is undecided if its cluster began to work only after the time limit.
case_late_cluster() {
  needs_runner
  cd quirks/late_clusters_pass || exit
  exits 4 "$ORDAIN" run repro.json --cluster .
  grep -q 'only after the time limit' <(tr -s ' \n' ' ' <stdout)
}
