# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# A token accepts other spellings of its scenario's values, but no other values.
case_token_spelling() {
  read -r token digest _ < <(grep overrides.json tokens.txt)
  exits 1 "$ORDAIN" run overrides.json --seed "$token" --duration 2000ms --format json
  holds "r['digest'] == '$digest'"
  exits 2 "$ORDAIN" run overrides.json --seed "$token" --duration 3s
}

# A repro finds its large input by the saved path, and refuses a changed one.
case_hashed_input() {
  printf 'a%0998d\n' {1..70} >large.txt
  exits 0 "$ORDAIN" replay hashed_input.json --quiet --strict
  printf 'b%0998d\n' {1..70} >large.txt
  exits 2 "$ORDAIN" replay hashed_input.json --quiet
}

# The Procfile passes with the release's client modules, and with the current ones.
case_procfile() { # slow
  passes() {
    exits 0 "$ORDAIN" test --cluster procfile/Procfile --concurrency 1 --time-limit 1 --no-store
  }
  passes
  cp "$root"/tools/examples/ordain_{client,common}.py procfile
  if ! diff -rq procfile "$released/procfile"; then passes; fi
}

# The repros of power losses on ext4 and XFS replay. The corrected server is undecided, because it
# has other events and the release kept no unshrunk run.
case_power_losses() { # slow
  for f in power_losses/*.json; do
    replays "$f" --cluster procfile --var "mode=$(mode_of "$f")"
  done
  exits 4 "$ORDAIN" replay power_losses/repro.rename.xfs.json --expect-pass \
    --cluster procfile --var mode=correct
  grep -q 'saved schedule passes' stdout
}

# A lab accepts its folder of grades, and the saved feedback replays. Grading afresh gives the same
# marks to a student and a team.
case_roster() { # slow
  replays grades/hw1_team2_node/feedback/2-durable.json --driver lab/driver.py \
    --bin /usr/bin/python3 grades/hw1_team2_node/node.py
  for out in grades fresh; do
    grades_again --gradebook roster.csv --out $out --jobs 1
    cmp $out/gradebook.csv "$released/grades/gradebook.csv"
  done
}

# Grading a new submission replaces the marks and files that the release wrote, and keeps only an
# edited file as a backup.
case_stamps() { # slow
  needs_runner
  cp submissions/hw1_{s1,team2}_node.py
  echo 'A comment.' >>grades/hw1_team2_node/feedback.txt
  grades_again --gradebook roster.csv --out grades --jobs 1
  grep -q '^s3,103,team2,7.50' grades/gradebook.csv
  [[ $(find grades -name '*~') == grades/hw1_team2_node/feedback.txt.~1~ ]]
}
