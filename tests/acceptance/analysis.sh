#!/usr/bin/env bash
# The static checks that are too slow for CI.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

# objects_in FOLDER PATTERN: prints that build's object files whose paths match.
objects_in() { ninja -C "$1" -t targets all | cut -d: -f1 | grep '\.o$' | grep -E "$2" | sort; }

headers_alone() {
  local objects
  mapfile -t objects < <(objects_in "build/$ORDAIN_PRESET" '/headers_alone\.dir/' | share_of_lines)
  [ ${#objects[@]} -gt 0 ] && ./dev build "${objects[@]}" && echo "${#objects[@]} headers"
}

# CMake delays a test's object files until the programs that it uses are linked, so one of them
# would cost a whole build of Ordain. These checks link nothing, and need not wait.
without_programs() {
  sed -i -E '/^build cmake_object_order_depends_target_/{
    :again
    s/ (ordain|ordain_lib|tests\/consumer\/visits)( |$)/\2/
    t again
  }' "$1/build.ninja"
}

# compile FOLDER: builds the object files on standard input.
compile() {
  local objects
  mapfile -t objects
  [ ${#objects[@]} -gt 0 ] && without_programs "$1" &&
    ninja -C "$1" -j "$(tools/setup/jobs)" -k 0 --quiet "${objects[@]}" && echo "${#objects[@]} units"
}

# An edited file leaves its unit, so it must not rely on the other files of that unit.
sources_alone() {
  cmake --preset quick -B "$work/alone" -DCMAKE_UNITY_BUILD=OFF --log-level=WARNING >/dev/null &&
    objects_in "$work/alone" '^(tests/)?CMakeFiles/' | share_of_lines | compile "$work/alone"
}

# CI compiles the tests with Clang. All of them are tried, since few units have many files each.
tests_with_gcc() {
  CXX=g++ cmake --preset release -B "$work/gcc" --log-level=WARNING >/dev/null &&
    objects_in "$work/gcc" '^tests/.*(tests_|visits|fuzz_|_unoptimised|_mutants)[^/]*\.dir/' |
    compile "$work/gcc"
}

# CI optimises the product with GCC, but `./dev build` prefers Clang.
optimised_with_clang() {
  CXX=clang++ cmake --preset first-fuzz -B "$work/clang" --log-level=WARNING >/dev/null &&
    ninja -C "$work/clang" -j "$(tools/setup/jobs)" --quiet ordain &&
    ORDAIN_OTHER_BUILDS=$work/clang/ordain ./dev test determinism -R OtherCompilers
}

line "lint with Clang's static analyzer" ./dev lint --deep --part "$part"
line 'each header compiles alone' headers_alone
line 'each source file compiles alone' sources_alone
line 'GCC compiles the tests' tests_with_gcc
full_line "Clang's optimised program has the digest of every scenario" optimised_with_clang

# compiles_with COMPILER: builds the whole program, which must give the README's digest.
compiles_with() {
  local folder=build/compilers/${1##*/}
  CXX=$1 cmake -G Ninja -B "$folder" -DCMAKE_BUILD_TYPE=Quick -DORDAIN_TESTS=OFF -DORDAIN_BENCH=OFF &&
    cmake --build "$folder" --target ordain -j "$(tools/setup/jobs)" &&
    "$folder/ordain" run raft --seed 7 --quiet | grep -F "$(grep -m1 -oE '\b[0-9a-f]{32}\b' README.md)"
}
for compiler in ${ORDAIN_COMPILERS:-}; do
  line "$compiler compiles Ordain" compiles_with "$compiler"
done
[ -n "${ORDAIN_COMPILERS:-}" ] || left_out 'newer compilers' 'list them in ORDAIN_COMPILERS'
