#!/usr/bin/env bash
# Starts the servers without Ordain, on a copy of the data that a crash has left, and runs COMMAND
# (by default a shell) beside them. They have a private network, and end when the command does.
#
#   [CRASH=crash-1.tar] bash start.sh [COMMAND...]
set -euo pipefail

# link PATH TARGET: the servers' commands and files use PATH. Change TARGET on another machine.
# use_project FOLDER: each server starts in a copy of FOLDER, and all share localhost.
# add_name NAME ADDRESS: another name of a server.
# start NAME ADDRESS PORT USER [VARIABLE=VALUE...] PROGRAM [ARGUMENT...]
servers() {
  : SERVERS
}

if [[ ${1-} != --inside ]]; then
  here=$(dirname "$0")
  DATA=$(mktemp -d)
  export DATA PATH=$PATH:/usr/sbin:/sbin
  last=$(cd "$here" && printf '%s\n' crash-*.tar | sort -V | tail -n 1)
  tar -xpf "$here/${CRASH:-$last}" -C "$DATA" --no-same-owner --warning=no-timestamp \
    --warning=no-unknown-keyword
  echo "The data and the logs are in $DATA" >&2
  exec unshare --map-root-user --mount --net --pid --fork --kill-child --mount-proc \
    bash "$0" --inside "${@:-bash}"
fi
shift

# A root folder in memory takes the links, so nothing changes on this machine.
root=$(mktemp -d -p "$DATA")
mount -t tmpfs root "$root"
mkdir "$root"/{.host,ordain-node,run}
for path in /*; do
  [[ -d $path && ! -e $root$path ]] || continue
  mkdir "$root$path"
  mount --rbind "$path" "$root$path"
done
pivot_root "$root" "$root/.host"
for path in /var /data; do
  mkdir -p "$path" "/.read-only$path"
  mount --rbind -o ro "$path" "/.read-only$path"
done
echo '127.0.0.1 localhost' >/run/hosts
mount --bind /run/hosts /etc/hosts
ip link set lo up
ip link add bridge0 up type bridge
ip address add 10.0.1.1/16 dev bridge0

link() {
  [[ -e /.host$2 ]] || echo "warning: $2 is missing; correct its line in $0" >&2
  mkdir -p "$(dirname "$1")"
  ln -sfn "/.host$2" "$1"
}

project=
use_project() {
  project=/.host$1
  [[ ! -f $project/.env ]] || read_dot_env "$project/.env"
}

add_name() { [[ $stage != connect ]] || echo "$2 $1" >>/run/hosts; }

# The variables of the project's file .env, which may have secrets.
declare -A dot_env

# shellcheck disable=SC2034 # `servers` uses dot_env
read_dot_env() {
  local LC_ALL=C text name value blanks='[[:blank:]]*' line=$'[^\n]*'
  local start="^$blanks(export[[:blank:]]+)?([[:alnum:]_.]+)$blanks=" end="$blanks(#$line)?"$'\n'
  local single="'([^']*)'" double='"(([^"\]|\\.)*)"' quote="[\"']"
  text=$(sed '1s/^\xEF\xBB\xBF//; s/\r$//; s/\r/\n/g' "$1")$'\n'
  while [[ $text ]]; do
    if [[ $text =~ $start$blanks$single$end ]]; then
      dot_env[${BASH_REMATCH[2]}]=${BASH_REMATCH[3]}
      text=${text:${#BASH_REMATCH[0]}-1}
    elif [[ $text =~ $start$blanks$double$end ]]; then
      name=${BASH_REMATCH[2]} text=${text:${#BASH_REMATCH[0]}-1}
      value=$(printf '%s.' "${BASH_REMATCH[3]}" | sed -zE 's/\\\\/\x00/g; s/\\\n//g
        s/\\n/\n/g; s/\\r/\r/g; s/\\t/\t/g; s/\\(["`$])/\1/g; s/\x00/\\/g')
      dot_env[$name]=${value%.}
    elif [[ ! $text =~ $start$blanks$quote && $text =~ $start($line) ]]; then
      name=${BASH_REMATCH[2]} value=${BASH_REMATCH[3]%%[[:blank:]]#*}
      [[ $value =~ ^$blanks(.*[^[:blank:]])? ]]
      dot_env[$name]=${BASH_REMATCH[1]}
    fi
    text=${text#*$'\n'}
  done
}

# link_host_files FOLDER PATH: adds read-only links to the host's files below /PATH that the server
# has neither changed nor removed.
link_host_files() {
  local entry path
  for entry in "/.read-only/$2"/{*,.[!.]*}; do
    path=$2/${entry##*/}
    if [[ -L $1/.ordain-$path ]] || grep -qsxF "./.ordain-$path" "$1/.ordain-removed"; then
      continue
    elif [[ -e $1/.ordain-$path ]]; then
      [[ ! -d $1/.ordain-$path ]] || link_host_files "$1" "$path"
    elif [[ -L $entry ]]; then
      cp -P "$entry" "$1/.ordain-$path"
    elif [[ -e $entry ]]; then
      ln -s "$entry" "$1/.ordain-$path"
    fi
  done
}

# Adds the project's files that the server has neither changed nor removed.
copy_project() {
  touch "$1/.ordain-removed"
  tar -c -C "$project" --anchored --no-wildcards --exclude=./.git -X "$1/.ordain-removed" . |
    tar -x -C "$1" --skip-old-files --no-same-owner --warning=no-timestamp
}

connect() {
  echo "$2 $1" >>/run/hosts
  if [[ $project ]]; then
    mkdir -p /run/netns
    ln -s /proc/self/ns/net "/run/netns/$1"
    ip address add "$2/16" dev bridge0
    return
  fi
  ip netns add "$1"
  ip link add "to${2##*.}" up master bridge0 type veth peer eth0 netns "$1"
  nsenter --net="/run/netns/$1" sh -c \
    "ip link set lo up && ip link set eth0 up && ip address add $2/16 dev eth0"
}

run() {
  local name=$1 folder=/.host$DATA/$1 id
  id=$(id -u "$4" 2>/dev/null || echo 65534)
  mkdir -p "$folder"/.ordain-{tmp,shm,var,run,data}
  link_host_files "$folder" var
  link_host_files "$folder" data
  [[ ! $project ]] || copy_project "$folder"
  # shellcheck disable=SC2016
  nsenter --net="/run/netns/$name" unshare --mount --uts sh -ec '
    mount --bind "$0" /ordain-node
    for name in tmp var run data; do mount -n --bind "$0/.ordain-$name" "/$name"; done
    mount -n --bind "$0/.ordain-shm" /dev/shm; hostname "${0##*/}"; cd /ordain-node; exec "$@"' \
    "$folder" unshare --map-user="$id" --map-group="$id" \
    env -i PATH="$PATH" HOME=/ordain-node TMPDIR=/tmp USER="$4" LANG=C.UTF-8 TZ=UTC "${@:5}" \
    </dev/null >"$DATA/$name.log" 2>&1 &
  echo $! >"/run/$name.pid"
}

# Waits for the server's port, or for a second if it has none.
await() {
  for _ in {1..300}; do
    if [[ $3 == 0 ]]; then sleep 1; else sleep 0.1; fi
    if ! kill -0 "$(<"/run/$1.pid")" 2>/dev/null; then
      echo "$1 has exited. Its log ends with:" && tail -n 20 "$DATA/$1.log"
      return
    fi
    if [[ $3 == 0 ]] || (: <>"/dev/tcp/$2/$3") 2>/dev/null; then
      echo "$1 is running at $2"
      return
    fi
  done
  echo "$1 does not listen on port $3"
}

start() { "$stage" "$@" >&2; }
for stage in connect run await; do servers; done
"$@"
