# shellcheck shell=bash
# shellcheck disable=SC2031  # in_each_release calls each `check` in its subshell
. "$CASES/prelude.sh"
. ./setup.sh

# Each seed token shows its violation, in a run with the same digest.
case_tokens() { # slow
  check() {
    while read -r token digest property scenario; do
      read -ra argv <<<"$scenario"
      exits 1 "$ORDAIN" run "${argv[@]}" --seed "$token" --quiet --format json
      holds "r['digest'] == '$digest' and r['violations'][0]['property'] == '$property'"
    done <tokens.txt
  }
  in_each_release check
}

# The stories and the explorer's downloads pass, and keep their digests under the release's rules.
case_stories() {
  check() {
    while read -r digest story; do
      wanted=0
      [[ $story != *sharded_timeouts* ]] || wanted=4 # none of its operations succeeds in time
      exits "$wanted" "$ORDAIN" run "$story" --quiet
      exits "$wanted" "$ORDAIN" run "$story" --quiet --set "/fault_semantics=\"$engine\""
      grep -q "$digest" stdout
    done <stories.txt
  }
  in_each_release check 0.11
}

# The resume file and the shard reports keep their runs and their failure.
case_campaign_files() { # slow
  check() {
    exits 1 "$ORDAIN" fuzz campaign.json --seed 1 --runs 24 --no-shrink --resume campaign.resume \
      --format json
    holds "r['runs'] == r['resumed_runs'] == 24 and len(r['failures']) == 1"
    cmp campaign.resume "$released/campaign.resume"
    exits 1 "$ORDAIN" merge shards --no-shrink --format json
    holds "r['runs'] == 160 and len(r['failures']) == 1"
    for f in ordain-failures/*.json; do exits 0 "$ORDAIN" replay "$f" --quiet --strict; done
  }
  in_each_release check
}

# A program's resume file keeps its runs and its failure, or Ordain names a system file that has
# changed.
case_program_campaign() {
  check() {
    exits 1,2 "$ORDAIN" fuzz program_campaign.json --seed 1 --runs 4 --no-shrink \
      --resume program_campaign.resume --format json "${bin[@]}"
    cmp program_campaign.resume "$released/program_campaign.resume"
    or_refused 'changed.* /(usr|etc|lib)/'
    holds "r['runs'] == r['resumed_runs'] == 4 and len(r['failures']) == 1"
  }
  in_each_release check
}

# A program's shard reports keep their runs and their failure, or Ordain names a system file that
# has changed.
case_program_shards() {
  check() {
    exits 1,2 "$ORDAIN" merge program_shards --no-shrink --format json "${bin[@]}"
    or_refused 'changed.* /(usr|etc|lib)/'
    holds "r['runs'] == 4 and len(r['failures']) == 1"
  }
  in_each_release check
}

# The results folder keeps its verdict, and replays.
case_results() {
  check() {
    exits 1 "$ORDAIN" check results
    replays results "${bin[@]}"
  }
  in_each_release check
}

# The live recording replays.
case_recording() {
  check() {
    exits 0 "$ORDAIN" replay recording --strict
    grep -q 'n3: ' stdout
  }
  in_each_release check
}
