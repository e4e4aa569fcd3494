# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# Each download of the explorer passes with the same digest. A continued run names no rules.
case_playgrounds() {
  while read -r file digest _; do
    exits 0 "$ORDAIN" run "playground/$file" --quiet --format json
    holds "r['digest'] == '$digest'"
    [[ $file == *continued* ]] || holds "r['old_rules'] == '0.12'"
  done <playground/links.txt
}

# The resume file of a system's three swarms keeps its runs.
case_system_campaign() { # slow
  exits 0 "$ORDAIN" fuzz paxos --time 1s --jobs 1 --resume system.resume --format json
  holds "r['resumed_runs'] == 18 and len(r['scenarios']) == 3"
}

# An older campaign keeps its runs, and this engine adds the others.
case_continued_campaign() { # slow
  cp "$SCENARIOS/../tests/released/0.12/quirks/no_echoes_or_readers.resume" old.resume
  exits 0 "$ORDAIN" fuzz paxos --runs 48 --resume old.resume --format json
  holds "r['resumed_runs'] == 18 and r['scenarios'][0]['runs'] == 48"
}

# A story's resume file has no account, so its counts of expectations go into the new one.
case_story_campaign() {
  exits 0 "$ORDAIN" fuzz 2pc/blocked --nemesis auto --runs 12 --resume story.resume --format json
  holds "r['resumed_runs'] == 8"
  holds '[e["entry"] for e in r["scenarios"][0]["account"]
    if e["outcomes"][0]["runs"] > 4] == [0, 2, 3, 5, 6]'
}

# The repro of a job replays. Its workers share files, and its .env has a value of two lines.
case_job() { # slow
  replays job_repro.json --cluster job
}

# The saved feedback replays. Grading again keeps the gradebook with its typed mark.
case_grades() { # slow
  replays grades/hw1_blue_node/feedback/2-durable.json --driver lab/driver.py \
    --bin /usr/bin/python3 grades/hw1_blue_node/node.py
  grades_again --gradebook roster.csv --out grades --jobs 1
  cmp grades/gradebook.csv "$released/grades/gradebook.csv"
}
