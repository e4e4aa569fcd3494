# shellcheck shell=bash
. "$CASES/prelude.sh"

# The stories of Figures 7 and 8 do not depend on the seed.
case_other_schedules() {
  exits 0 "$ORDAIN" run "$SCENARIOS/raft/figure_7_story.json" --runs 20
  exits 0 "$ORDAIN" run "$SCENARIOS/raft/figure_8_story.json" --runs 20
}

# The story of Figure 8 catches a leader that commits an entry of an earlier term.
case_figure_8_mutant() {
  exits 1 "$ORDAIN" run "$SCENARIOS/raft/figure_8_story.json" --mutant rf.fig8
  grep -q 'commit_own_term is violated' stdout
}
