# shellcheck shell=bash
# Configures and builds the preset $preset. The caller sets $root and defines say() and need().

library_needs=(cmake ninja-build boost nlohmann-json3-dev libcli11-dev libxxhash-dev libutfcpp-dev
  libfmt-dev zlib1g-dev libarchive-dev nettle-dev)
tests_need=(libgtest-dev libbenchmark-dev)
# A compiler's heap is large and visited all over: it is faster on huge pages, with a larger cache
# of free blocks, and when it grows in large steps.
malloc=glibc.malloc.hugetlb=1:glibc.malloc.tcache_count=4096:glibc.malloc.top_pad=16777216

# Reads Ninja's output, keeps it in a log and shows how far it is: a line that moves on a terminal, a
# plain line now and then elsewhere, nothing when there was nothing to do.
progress() {
  local line shown=0
  while IFS= read -r line; do
    printf '%s\n' "$line" >&3
    [[ $line =~ ^\[([0-9]+)/([0-9]+)\]\ (Building|Linking) ]] || continue
    if [ -t 2 ]; then
      printf '\rbuilding %s/%s ' "${BASH_REMATCH[1]}" "${BASH_REMATCH[2]}" >&2
      shown=1
    elif ((shown == 0 || SECONDS - shown >= 30)); then
      say "building (${preset:?}): ${BASH_REMATCH[1]} of ${BASH_REMATCH[2]}"
      shown=$((SECONDS > 0 ? SECONDS : 1))
    fi
  done
  if [ -t 2 ] && ((shown)); then printf '\r\033[K' >&2; fi
}

# Installs the library for the source lines of stalls, if possible. conda's compiler would not find it.
want_libdw() {
  [[ $(uname -sm) == 'Linux x86_64' && ${CXX:-} != *conda* ]] || return 0
  (need libdw-dev) || say "continuing; reports will name the function of a stall, but not its line"
}

# Installs a compiler and the libraries. A build does without Clang if apt has none.
need_toolchain() {
  if [[ $preset =~ ^(quick|first|release|first-fuzz)$ && -z ${CXX:-} ]] && { available clang || may_install; }; then
    local compiler=(clang)
    available clang || compiler+=(lld) # it links faster, but is no reason to ask for root
    ! (need "${compiler[@]}" "${library_needs[@]}") || return 0
    say "trying GCC instead of Clang"
  fi
  need g++ "${library_needs[@]}"
}

has_tests() { grep -qs '^ORDAIN_TESTS:.*=ON' "$build/CMakeCache.txt"; }

# configure TARGET...: the quick build gets the tests, and their packages, when they are first built.
configure() {
  local options=()
  if [ "$preset" = quick ] && ! has_tests && [[ $* =~ ^ordain(_simulator)?$ ]]; then
    options=(-DORDAIN_TESTS=OFF)
  elif [[ $preset =~ ^(quick|first|first-fuzz)$ && ! $* =~ ^ordain(_simulator)?$ ]]; then
    options=(-DORDAIN_TESTS=ON)
    has_tests || rm -f "$build/configured"
  fi
  [[ ! -e $build/build.ninja || ${root:?}/CMakePresets.json -nt $build/configured ]] || return 0
  need_toolchain
  [[ ${options[*]-} == *OFF || $preset =~ ^(wasm|package) ]] || need "${tests_need[@]}"
  (cd "$root" && cmake --preset "$preset" ${options[@]+"${options[@]}"}) >"$log" 2>&1 || { cat "$log" >&2; exit 3; }
  touch "$build/configured"
}

# Adds the source files that differ from HEAD to edited.txt. CMake compiles each of those alone, and
# they stay there, since a file that returned would make its unit compile again. The builds
# that are measured or packaged keep their units, because their code depends on them.
list_edited_files() {
  [[ ! $preset =~ ^(release|first-fuzz|package|wasm) && -e $root/.git ]] || return 0
  local list=$build/edited.txt edited all
  local most=32 # so many single files cost about as much as a merged unit when a header changes
  edited=$(git -C "$root" --no-optional-locks status -z --no-renames --untracked-files=all \
    -- '*.cc' 2>/dev/null | tr '\0' '\n' | sed -n 's/^[^D][^D] //p' | sort) || return 0
  [ -n "$edited" ] && (($(wc -l <<<"$edited") <= most)) || return 0
  touch -a "$list"
  all=$(sort -u "$list" - <<<"$edited")
  (($(wc -l <<<"$all") <= most)) || all=$edited
  [ "$all" = "$(<"$list")" ] || echo "$all" >"$list"
}

# announce TARGET...: says what a long build compiles, and roughly how long that takes.
announce() {
  local units what=Ordain seconds=10 jobs # a unit's mean CPU time
  # Ninja's dry run ends at CMake's check for new files, unless it reads a copy of its manifest.
  cp "$build/build.ninja" "$build/dry_run.ninja"
  # A merged unit takes about as long as five others.
  units=$(ninja -C "$build" -f dry_run.ninja -n "$@" 2>/dev/null |
    awk '/Building CXX/ {units += /unity_merged/ ? 5 : 1} END {print units + 0}') || true
  ((units >= 6)) || return 0
  case $* in
    ordain_core) what='the simulator as WebAssembly' ;;
    ordain_simulator) what='the simulator' ;;
    ordain) what='the whole program' ;;
    *tests_*) what='the tests' ;;
  esac
  [[ $preset != release && $preset != package ]] || seconds=25
  jobs=$("$root/tools/setup/jobs")
  say "building $what in build/$preset: about $((units * seconds / jobs / 60 + 1)) min (jobs: $jobs)"
}

# build TARGET...: builds them with $preset, and sets $build to its folder, which it locks meanwhile.
build() {
  build=$root/build/$preset
  if ! grep -qsF "\"$preset\"" "$root"/CMake*Presets.json; then
    say "ORDAIN_PRESET: there is no preset \"$preset\"; use quick or release, or see CMakePresets.json"
    exit 2
  fi
  mkdir -p "$build"
  local log=$build/build.log
  exec 9>"$build/lock"
  if command -v flock >/dev/null; then flock 9; fi
  list_edited_files
  configure "$@"
  [[ -e $build/ordain || $* =~ ^(ordain_simulator|ordain_core|build.ninja)$ ]] || want_libdw
  announce "$@"
  if ! GLIBC_TUNABLES=$malloc ninja -C "$build" -j "$("$root/tools/setup/jobs")" "$@" 2>&1 | progress 3>"$log"; then
    grep -vE '^\[[0-9]+/[0-9]+\] |^ninja: Entering|^-- ' "$log" >&2 || true
    say "the build failed; the full output is in ${log#"$root"/}"
    exit 3
  fi
  exec 9>&-
}
