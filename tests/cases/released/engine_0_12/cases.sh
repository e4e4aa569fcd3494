# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# The repro of a Procfile's job replays with its cluster file.
case_job() { # slow
  replays job_repro.json --cluster job
}

# The repro of a lab's story replays with the skeleton. With the release's library, a solution
# passes the lab's first test and its stories.
case_lab() {
  unpack_labs
  bin=(--bin /usr/bin/python3 at-most-once/node.py)
  replays lab_story_repro.json "${bin[@]}"
  solves at-most-once python
  cp "$root/tests/labs/at-most-once/python/node.py" at-most-once
  for story in at-most-once/stories/{first,server_restart}.json; do
    exits 0 "$ORDAIN" run "$story" --quiet "${bin[@]}"
  done
}

# The token and the campaigns of a bundled playground keep their rules, although its file now names
# later ones. This engine can add the missing shard.
case_bundled_playground() { # slow
  read -r token digest scenario <playground_token.txt
  read -ra argv <<<"$scenario"
  exits 1 "$ORDAIN" run "${argv[@]}" --seed "$token" --quiet --format json
  holds "r['digest'] == '$digest' and r['old_rules'] == '0.12'"
  fuzz=("$ORDAIN" fuzz "${argv[@]}" --seed 2 --runs 8 --jobs 1 --format json)
  exits 1 "${fuzz[@]}" --no-shrink --resume playground.resume
  holds "r['resumed_runs'] == 8"
  exits 0 "$ORDAIN" replay "$(value "r['failures'][0]['repro']")" --strict --quiet --format json
  holds "r['digest'] == '$digest' and r['old_rules'] == '0.12'"
  for shard in 0 1; do exits 0,1 "${fuzz[@]}" --shard $shard/2 --report playground_shards/; done
  exits 1 "$ORDAIN" merge playground_shards --no-shrink --format json
  holds "r['runs'] == 8"
}
