# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# The story of each system passes.
case_stories() {
  for story in stories/*.json; do exits 0 "$ORDAIN" run "$story" --runs 20 --quiet; done
}

# Each seed token shows its violation, in a run with the same digest.
case_tokens() {
  while read -r token digest property scenario; do
    read -ra argv <<<"$scenario"
    exits 1 "$ORDAIN" run "${argv[@]}" --seed "$token" --quiet --format json
    holds "r['digest'] == '$digest' and r['violations'][0]['property'] == '$property'"
  done <tokens.txt
}

# Each playground's download passes under the release's rules, with the same digest.
case_playgrounds() {
  while read -r file digest _; do
    exits 0 "$ORDAIN" run "playground/$file" --quiet --format json
    holds "r['digest'] == '$digest' and r['old_rules'] == '0.11'"
  done <playground/links.txt
}

# The repros of a Procfile with a build replay, and the corrected server passes.
case_disks() { # slow
  for f in disk/*.json; do replays "$f" --cluster "procfile/Procfile.$(basename "${f%%.*}")"; done
  exits 0 "$ORDAIN" test --cluster procfile/Procfile --time-limit 2 --no-store
}

# A Procfile's resume file keeps its runs and its failure, or Ordain names a system file or the
# built server as changed.
case_procfile_campaign() { # slow
  exits 1,2 "$ORDAIN" fuzz procfile_campaign.json --cluster procfile/Procfile.zeros --seed 1 \
    --runs 6 --no-shrink --resume procfile_campaign.resume --format json
  cmp procfile_campaign.resume "$released/procfile_campaign.resume"
  or_refused 'changed.*( /(usr|etc|lib)/|server)'
  holds "r['runs'] == r['resumed_runs'] == 6 and len(r['failures']) == 1"
}

# A story's resume file and shard reports keep their runs and their failures.
case_campaign_files() {
  exits 1 "$ORDAIN" fuzz campaign.json --seed 1 --runs 24 --no-shrink --resume campaign.resume \
    --format json
  holds "r['runs'] == r['resumed_runs'] == 24 and len(r['failures']) == 2"
  exits 1 "$ORDAIN" merge shards --no-shrink --format json
  holds "r['runs'] == 160 and len(r['failures']) == 2"
  for f in ordain-failures/*.json; do exits 0 "$ORDAIN" replay "$f" --quiet --strict; done
}

# The live recording replays.
case_recording() {
  exits 0 "$ORDAIN" replay recording --strict
}

# The saved feedback replays. Grading again keeps the gradebook with its typed mark, and a teacher's
# comment.
case_grades() { # slow
  replays grades/hw1_blue_node/feedback/2-durable.json --driver lab/driver.py \
    --bin /usr/bin/python3 grades/hw1_blue_node/node.py
  grades_again --gradebook roster.csv --out grades --jobs 1
  cmp grades/gradebook.csv "$released/grades/gradebook.csv"
  grep -rq 'Comment: save the value' grades
}
