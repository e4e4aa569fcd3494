#!/usr/bin/env bash
# The static checks that are too slow for CI.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

line "lint with Clang's static analyzer" ./dev lint --deep
line 'each header compiles alone' ./dev build headers_alone
