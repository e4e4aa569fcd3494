#!/usr/bin/env bash
# The tests that CI leaves out.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

line 'the tests of tests/long.txt' ./dev test long
line 'the long tests of commands' \
  env ORDAIN_THOROUGH=1 ./dev test servers -R '^servers\.(command|differences)$'
