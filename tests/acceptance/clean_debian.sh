#!/usr/bin/env bash
# clean_debian.sh PACKAGE.deb: installs it on a Debian 12 with nothing else, runs it outside of any
# source tree, and builds the project that comes with it. Needs root; the pristine system is kept in
# $FRESH_BASE, or beside temporary files. This machine's settings of apt are used.
# clean_debian.sh FOLDER COMMAND...: copies the folder to that system's root, and runs the command.
set -euo pipefail
[ -n "${CLEAN_NAMESPACE:-}" ] || CLEAN_NAMESPACE=1 exec unshare --mount --propagation private "$0" "$@"
base=${FRESH_BASE:-$(dirname "$(mktemp -u)")/fresh-base}
exec 9>"$base.lock" # two checks may start at once
flock 9
if [ ! -e "$base/ready" ]; then
  command -v debootstrap >/dev/null || apt-get install -y debootstrap >/dev/null
  debootstrap --variant=minbase --include=ca-certificates,git bookworm "$base" >/dev/null
  cp -r /etc/apt/. "$base/etc/apt/"
  rm -f "$base"/etc/apt/apt.conf.d/*{packagekit,appstream,postgresql}*  # which call what is not there
  cp -r /usr/share/keyrings/. "$base/usr/share/keyrings/"
  cp -r /etc/ssl/certs "$base/etc/ssl/"
  touch "$base/ready"
fi
exec 9>&-
root=$(mktemp -d)
trap 'umount -l "$root/proc"; umount -R -l "$root/dev"; rm -rf --one-file-system "$root"' EXIT
cp -a "$base/." "$root/"
cp /etc/resolv.conf /etc/hosts "$root/etc/"
mount -t proc proc "$root/proc"
mount --rbind /dev "$root/dev"
if [ -d "$1" ]; then
  cp -a "$1" "$root/" && chroot "$root" "${@:2}"
  exit
fi
cp "$1" "$root/ordain.deb"
chroot "$root" /bin/bash -euo pipefail <<'INSIDE'
export DEBIAN_FRONTEND=noninteractive
quietly() { "$@" </dev/null >/log 2>&1 || { tail -n 40 /log; exit 1; }; }
quietly apt-get update
quietly apt-get install -y --no-install-recommends /ordain.deb
cd /tmp
ordain --version
ordain run raft --seed 7 --quiet
ordain list scenarios --format json | grep -c '"path"' | sed 's/$/ scenarios/'
[ ! -e /usr/share/ordain/page ] || ordain serve --write site
quietly apt-get install -y --no-install-recommends g++ cmake make libboost1.81-dev zlib1g-dev \
  libarchive-dev libgtest-dev python3
cd /usr/share/doc/ordain/tests/consumer # its tests name the package's examples by relative paths
quietly cmake -B build -D CMAKE_BUILD_TYPE=Release
quietly cmake --build build -j2
quietly ctest --test-dir build --output-on-failure
tail -n 3 /log
status=0
build/visits fuzz crashes.json --set '/mutants=["visits.forgets"]' --until-failure --quiet || status=$?
[ $status = 1 ]
echo 'the project has found its planted bug'
INSIDE
