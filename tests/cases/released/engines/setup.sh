# shellcheck shell=bash disable=SC2034
# These cases open the files that have the same names and results in several releases.
bin=(--bin /usr/bin/python3 programs/node.py)
fail() { echo "engine $engine: $*" >&2 && exit 1; }

# in_each_release FUNCTION [FIRST]: calls the function in a subshell, in a copy of the files of each
# release from FIRST on.
in_each_release() {
  trap - ERR # the subshell's message must be the last line
  for engine in 0.10 0.11 0.12 0.13 0.14; do
    if [[ $engine < ${2-} ]]; then continue; fi
    mkdir "$engine"
    (
      trap 'fail "failed: $BASH_COMMAND"' ERR
      cd "$engine" || exit
      . "$CASES/released/engine_0_8/setup.sh"
      # From 0.13 on, the program ran with -S, so that Python read none of the site's files.
      [[ $engine == 0.1[012] ]] || bin=(--bin /usr/bin/python3 --arg -S --arg programs/node.py)
      "$1"
    )
  done
}
