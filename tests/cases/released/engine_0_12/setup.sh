# shellcheck shell=bash
# Each case starts with this file, and works in a copy of the release's files.
engine=0.12
. "$CASES/released/engine_0_8/setup.sh"
export XDG_CACHE_HOME=$PWD/cache
