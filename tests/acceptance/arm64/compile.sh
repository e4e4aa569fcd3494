#!/usr/bin/env bash
# Compiles the runner's files for arm64. Its common files are only parsed, which finds any register
# or system call that only x86-64 has.
set -euo pipefail
shopt -s extglob
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."

# as_one_unit MODE FILE...
as_one_unit() {
  printf '#include "%s"\n' "${@:2}" |
    aarch64-linux-gnu-g++ -std=c++20 -fsigned-char -Wall -Wextra -Wpedantic -Wshadow -Werror \
      -Wno-psabi -Wno-subobject-linkage -I. -isystem build/deps/usr/include "$1" -x c++ - -o /dev/null
}

as_one_unit -c tools/programs/runner/processor/arm64/*.cc
as_one_unit -fsyntax-only tools/programs/runner/*.cc \
  tools/programs/runner/!(network|processor|transport)/!(debug_info).cc
