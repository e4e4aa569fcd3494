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
