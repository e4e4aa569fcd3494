# shellcheck shell=bash disable=SC2034  # the scripts use control and package
# Functions for the scripts */native_*.sh, each of which shows one bug without Ordain.
#
# Usage: SCRIPT [--control] [VERSION]
#   --control  changes one setting or step, so that the bug should not appear
#   VERSION    selects another version of the package
# The status is 1 if the bug was reproduced, 0 if it was not, and 2 after an error.
set -euo pipefail
shopt -s inherit_errexit
PATH=$PATH:/usr/sbin:/sbin
script=$(realpath "$0") arguments=("$@") control='' version='' status=2
here=${script%/*} work=${ORDAIN_NATIVE_WORK:-}
trap 'finish' EXIT

finish() {
  if [ "$status" = 2 ]; then
    [ ! -s "$work/server.log" ] || tail -n 10 "$work/server.log"
    echo "error: the script stopped before its result"
  fi >&2
  exit "$status"
}

fail() { echo "error: $*" >&2 && exit 2; }

for argument; do
  case $argument in
    --control) control=yes ;;
    [0-9]*) version=$argument ;;
    *) trap - EXIT && fail "the usage is ${0##*/} [--control] [VERSION]" ;;
  esac
done

# fetch SOURCE PACKAGE...: unpacks packages into a cache, and adds them to the search paths.
# Sets `package` to the folder with the first one's bin and lib, and `found` to its version.
fetch() {
  local tool=$here/../../programs/clusters/fetch_packages.sh name=${2%%=*} description key value
  local cache=${XDG_CACHE_HOME:-$HOME/.cache}/ordain/native/${1//\//-}-${2//[=:]/-}
  if [ ! -e "$cache/complete" ] || ! (cd "$cache" && sh "$tool" check "$@" >/dev/null); then
    echo "fetching $2 from $1"
    rm -rf "$cache" && mkdir -p "$cache"
    (cd "$cache" && sh "$tool" fetch "$@" >fetch.log 2>&1 && touch complete) ||
      fail "the download failed: $(tail -n 5 "$cache/fetch.log")"
  fi
  description=$(cd "$cache" && sh "$tool" check "$@")
  package=/usr found=unknown
  while read -r key value; do
    case $key in
      *PATH) export "$key=$value${!key:+:${!key}}" ;;
      "$name") package=$value ;;
      "$name=") found=$value ;;
    esac
  done <<<"$description"
}

# begin SOURCE NAME TESTED_VERSION [DEPENDENCY...]: fetches the package, and runs the script again
# in an empty folder, with its own network, mounts and processes. The kernel ends those with it.
# Debian keeps only the latest version in each suite, so only conda-forge's packages are pinned.
begin() {
  [ "$1" != conda-forge ] || version=${version:-$3}
  fetch "$1" "$2${version:+=$version}" "${@:4}"
  if [ -n "$work" ]; then
    ip link set lo up
    mount -t tmpfs none /run # hides the sockets of the system's services
    cd "$work"
    return
  fi
  echo "testing $2 $found${control:+, as a control}"
  [[ $found == "$3" || $found == "$3"[-+]* ]] || echo "note: this script was tested with $3"
  local unshare=(unshare --net --mount --pid --mount-proc --kill-child) result=0
  [ "$EUID" = 0 ] || unshare+=(--map-root-user)
  "${unshare[@]}" true || fail "this user cannot create namespaces; try as root"
  work=$(mktemp -d -p /var/tmp)
  trap 'rm -rf "$work"' EXIT
  ORDAIN_NATIVE_WORK=$work "${unshare[@]}" bash "$script" "${arguments[@]}" || result=$?
  exit "$result"
}

# await COMMAND...: repeats the command until it succeeds.
await() {
  local deadline=$((SECONDS + 60))
  until "$@" >/dev/null 2>&1; do
    ((SECONDS < deadline)) || fail "this did not succeed within 60 s: $*"
    sleep 0.05
  done
}

# start PORT COMMAND...: starts the server, and waits until it listens. Fails if it exits first.
start() {
  port=$1
  "${@:2}" >>"$work/server.log" 2>&1 &
  server=$!
  await is_listening_or_gone
  kill -0 "$server" 2>/dev/null
}

is_listening_or_gone() { (: <>"/dev/tcp/127.0.0.1/$port") || ! kill -0 "$server"; }

# stop KILL|TERM
stop() { kill -s "$1" "$server" && { wait "$server" || true; }; } 2>/dev/null

# request LINE: sends the line to the server, and prints one line of its response.
request() { { echo "$1" >&3 && timeout 30 head -n 1 <&3; } 3<>"/dev/tcp/127.0.0.1/$port"; }

# make_disk [xfs]: mounts a new image, by default ext4 with 32 MiB, on the folder `disk`.
# shellcheck disable=SC2120
make_disk() {
  if [ "${1:-}" = xfs ]; then
    truncate -s 300M image
    mkfs.xfs -q image
  else
    truncate -s 32M image
    mkfs.ext4 -q -b 4096 -m 0 -E lazy_itable_init=0,lazy_journal_init=0 image
  fi
  mkdir disk
  mount -o loop image disk || fail "a loop device needs root"
}

# Replaces the disk with a copy of its mounted image, which has only what the kernel has written.
lose_power() {
  cp image copy
  [ -z "${server:-}" ] || stop KILL
  umount disk
  mv copy image
  mount -o loop image disk
}

# verdict ACKNOWLEDGED RECOVERED: ends the script. The bug is reproduced if the two differ.
verdict() {
  printf 'acknowledged  %s\nrecovered     %s\n' "$1" "${2:-nothing}"
  if [ "$1" = "$2" ]; then status=0 && echo "not reproduced"; else status=1 && echo reproduced; fi
  exit
}
