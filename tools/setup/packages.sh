# shellcheck shell=bash
# Finds what ./dev needs and installs what is missing. It never removes or downgrades a package.
# The caller sets $root and defines say().

deps=${root:?}/build/deps # packages that are unpacked instead of installed
chart_js=share/javascript/chart.js/chart.min.js

# Runs the preprocessor on standard input, with the prefixes that CMake will search.
preprocess() {
  local prefix prefixes flags=()
  IFS=: read -ra prefixes <<<"$deps/usr:${CMAKE_PREFIX_PATH:-}:${CONDA_PREFIX:-}:${Boost_ROOT:-}:${BOOST_ROOT:-}:/opt/homebrew"
  for prefix in "${prefixes[@]}"; do
    if [ -n "$prefix" ] && [ -d "$prefix/include" ]; then flags+=(-isystem "$prefix/include"); fi
  done
  "${CXX:-$(command -v c++ || echo clang++)}" -std=c++20 ${flags[@]+"${flags[@]}"} -E -x c++ - &>/dev/null
}
has_header() { printf '#if !__has_include(<%s>)\n#error\n#endif\n' "$1" | preprocess; }

# at_least MINIMUM VERSION
at_least() { [ "$(printf '%s\n' "$1" "$2" | sort -V | head -n 1)" = "$1" ]; }

has_wasm_file() { [ -f "$(clang++ --target=wasm32-wasi "$1" 2>/dev/null)" ]; }

may_install() { [ -z "${ORDAIN_NO_INSTALL:-}" ] && command -v apt-get >/dev/null; }

# available NAME: whether it is there in a sufficient version, wherever it came from.
available() {
  case $1 in
    g++) # where apt can install GCC, the Clang of the quick build does not stand in for it
      [ -n "${CXX:-}" ] || command -v g++ >/dev/null || ! may_install || return
      printf '#if defined(__clang__) ? __clang_major__ < 14 : __GNUC__ < 12\n#error\n#endif\n' | preprocess
      ;;
    cmake) at_least 3.25 "$(cmake --version 2>/dev/null | sed -n '1s/^cmake version //p')" ;;
    nodejs) at_least 18.19 "$(node --version 2>/dev/null | tr -d v)" ;;
    boost) printf '#include <boost/version.hpp>\n#if BOOST_VERSION < 108100\n#error\n#endif\n' | preprocess ;;
    nlohmann-json3-dev) has_header nlohmann/json.hpp ;;
    libcli11-dev) has_header CLI/CLI.hpp ;;
    libxxhash-dev) has_header xxhash.h ;;
    libfmt-dev) has_header fmt/format.h ;;
    libutfcpp-dev) has_header utf8.h || has_header utf8cpp/utf8.h ;;
    zlib1g-dev) has_header zlib.h ;;
    libarchive-dev) has_header archive.h ;;
    nettle-dev) # only Debian's static libarchive needs it
      has_header nettle/aes.h || [[ -n ${CONDA_PREFIX:-} ]] || ! may_install
      ;;
    libraft-dev) has_header raft.h ;;
    libdw-dev) has_header elfutils/libdw.h ;;
    libxapian-dev) has_header xapian.h ;;
    libgtest-dev) has_header gtest/gtest.h ;;
    libbenchmark-dev) has_header benchmark/benchmark.h ;;
    libclang-rt-dev) compgen -G "$(clang++ -print-resource-dir 2>/dev/null)/lib/*/libclang_rt.asan*" >/dev/null ;;
    libclang-rt-dev-wasm32) has_wasm_file -print-libgcc-file-name ;;
    wasi-libc) has_wasm_file -print-file-name=libc.a || [ -e /usr/lib/wasm32-wasi/libc.a ] ;;
    libc++-dev-wasm32) echo '#include <version>' | clang++ --target=wasm32-wasi -E -x c++ - &>/dev/null ;;
    chromium) chromium --version &>/dev/null ;;
    ninja-build) command -v ninja >/dev/null ;;
    clang) at_least 14 "$(clang++ -dumpversion 2>/dev/null)" ;;
    lld) command -v wasm-ld >/dev/null ;;
    llvm) command -v llvm-ar >/dev/null ;;
    python3-jsonschema) python3 -c 'import jsonschema' 2>/dev/null || /usr/bin/python3 -c 'import jsonschema' 2>/dev/null ;;
    libjs-chart.js) [ -e "${ORDAIN_CHART_JS:-/usr/$chart_js}" ] || [ -e "$deps/usr/$chart_js" ] ;;
    libpython3*-testsuite) /usr/bin/python3 -c 'import test.test_select' 2>/dev/null ;;
    default-jdk-headless) command -v javac >/dev/null ;;
    golang-go) command -v go >/dev/null ;;
    g++-aarch64-linux-gnu) command -v aarch64-linux-gnu-g++ >/dev/null ;;
    qemu-system-arm) command -v qemu-system-aarch64 >/dev/null ;;
    procps) command -v ps >/dev/null ;;
    iproute2) command -v ip >/dev/null ;;
    xfsprogs) PATH=$PATH:/usr/sbin:/sbin command -v mkfs.xfs >/dev/null ;;
    xz-utils) command -v xz >/dev/null ;;
    dpkg-dev) command -v dpkg-shlibdeps >/dev/null ;;
    *) command -v "$1" >/dev/null ;;
  esac
}

# Prints the version that apt would install, without its epoch; nothing if there is no such package.
candidate() { LC_ALL=C apt-cache policy "$1" | sed -nE 's/^ *Candidate: ([0-9]+:)?([0-9].*)/\2/p'; }

# package_of NAME: prints apt's package for it; fails if apt has none that is new enough.
package_of() {
  local version
  case $1 in
    boost) # the system's default version if that will do, as others depend on it
      for version in $(candidate libboost-dev | cut -d. -f1,2) $(apt-cache pkgnames libboost1. |
        sed -nE 's/^libboost(1\.[0-9]+)-dev$/\1/p' | sort -V); do
        if at_least 1.81 "$version"; then echo "libboost$version-dev" && return; fi
      done
      return 1
      ;;
    g++) at_least 12 "$(candidate g++)" || return ;;
    clang) at_least 14 "$(candidate clang)" || return ;;
    cmake) at_least 3.25 "$(candidate cmake)" || return ;;
    nodejs) at_least 18.19 "$(candidate nodejs)" || return ;;
    libclang-rt-dev* | libc++-dev*) # older systems have these only with Clang's version in the name
      version=$(candidate clang | cut -d. -f1)
      [ -n "$(candidate "$1")" ] || set -- "${1/-dev/-$version-dev}"
      ;;
  esac
  [ -n "$(candidate "$1")" ] && echo "$1"
}

as_root() {
  local log sudo=()
  [ "$(id -u)" -eq 0 ] || sudo=(sudo)
  log=$(${sudo[@]+"${sudo[@]}"} env DEBIAN_FRONTEND=noninteractive "$@" 2>&1 </dev/null) && return
  say "$log"
  say "installing failed"
  exit 3
}

# Prints the installed packages that installing these would remove.
removed_by() {
  { LC_ALL=C apt-get install --simulate --no-install-recommends "$@" 2>/dev/null || true; } |
    sed -nE 's/^Remv ([^ ]+).*/\1/p' | paste -sd' ' -
}

unpack() {
  mkdir -p "$deps"
  (cd "$deps" && apt-get download -qq "$1" 2>/dev/null && dpkg -x "$1"_*.deb . && rm "$1"_*.deb)
}

unpack_headers() {
  say "$1 conflicts with installed packages: unpacking its headers into ${deps#"$root"/} instead"
  unpack "$1" && return
  say "downloading $1 failed"
  exit 3
}

# Unpacks Chart.js, which `--report` copies into its page. Unlike installing, that needs no root.
unpack_chart_js() {
  ! available libjs-chart.js || return 0
  may_install || return 1
  say "unpacking libjs-chart.js into ${deps#"$root"/}"
  unpack libjs-chart.js
}

# need NAME...: installs those that are not available. A name is Debian's, or "boost".
need() {
  local name package missing=() packages=()
  if [ -n "${CXX:-}" ] && ! command -v "$CXX" >/dev/null; then
    say "CXX is \"$CXX\", but there is no such program. Unset it, or name one compiler."
    exit 2
  fi
  for name in "$@"; do available "$name" || missing+=("$name"); done
  [ ${#missing[@]} -gt 0 ] || return 0
  if ! may_install; then
    say "missing or too old: ${missing[*]} (Debian's names)"
    say "The oldest usable versions are GCC 12 or Clang 14, CMake 3.25, Boost 1.81 and Node 18.19."
    say "Install them, or use the conda environment or the tarball: see tools/docs/installing.md"
    exit 2
  fi
  as_root apt-get update
  for name in "${missing[@]}"; do
    if ! package=$(package_of "$name"); then
      say "this system's packages have no $name that is new enough."
      say "Use the conda environment or the tarball instead: see tools/docs/installing.md"
      exit 2
    fi
    packages+=("$package")
  done
  install_packages "${packages[@]}"
}

install_packages() {
  local package removed packages=()
  for package in "$@"; do
    if [[ $package == libboost* && -n $(removed_by "$package") ]]; then
      unpack_headers "$package"
    else
      packages+=("$package")
    fi
  done
  [ ${#packages[@]} -gt 0 ] || return 0
  removed=$(removed_by "${packages[@]}")
  if [ -n "$removed" ]; then
    say "installing ${packages[*]} would remove: $removed"
    say "Nothing was changed. Use the conda environment instead: see tools/docs/installing.md"
    exit 2
  fi
  say "installing with apt-get: ${packages[*]}"
  as_root apt-get install -y --no-remove --no-install-recommends "${packages[@]}"
}

# need_example FILE: provides what a shipped cluster file needs beside its "packages", which Ordain
# fetches. It ignores any other file.
need_example() {
  case $(readlink -f -- "$1")/ in # --cluster also takes the folder
    "$root"/tools/examples/asio/*)
      [ ! -d "$deps/usr/include" ] ||
        export CPLUS_INCLUDE_PATH=$deps/usr/include${CPLUS_INCLUDE_PATH:+:$CPLUS_INCLUDE_PATH}
      ;;
    "$root"/tools/examples/*) ;;
    *) return 0 ;;
  esac
  CXX='' PATH=/usr/sbin:/usr/bin:/sbin:/bin need python3 # the clients run with the system's Python
}
