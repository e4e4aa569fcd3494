# shellcheck shell=bash
# Each case starts with this file, and works in a copy of the release's files.
engine=0.14/more
. "$CASES/released/engine_0_8/setup.sh"
export XDG_CACHE_HOME=$PWD/cache

# A lone command's run depends on the system calls of its shell, its libraries and its compiler.
needs_system_of_release() {
  [[ $(uname -m) == x86_64 && $(getconf GNU_LIBC_VERSION) == 'glibc 2.36' ]] || exit 0
}
