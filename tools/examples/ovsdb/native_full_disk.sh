#!/usr/bin/env bash
# On a full disk, a follower of OVSDB fails to store an entry, but stores the short record that
# commits it, and then cannot start again. It needs root. Control: the disk has space.
# shellcheck source=tools/examples/native.sh
. "$(dirname "$0")/../native.sh"
begin debian/sid openvswitch-common 4.0.0 openvswitch-switch libxdp1 libbpf1 libc6
make_disk

# serve FOLDER
serve() {
  with-sid ovsdb-server "$1/db" --remote="punix:$work/$1.api" --unixctl=none -vsyslog:off \
    >>server.log 2>&1 &
  server=$!
}
# client COMMAND FOLDER ARGUMENT...
client() { with-sid ovsdb-client --timeout=30 --no-leader-only "$1" "unix:$work/$2.api" "${@:3}"; }

mkdir leader other
with-sid ovsdb-tool create-cluster leader/db "$here/schema.json" "unix:$work/leader.raft"
for name in leader other disk; do
  [ "$name" = leader ] ||
    with-sid ovsdb-tool join-cluster "$name/db" test "unix:$work/"{"$name",leader}.raft
  serve "$name"
  client wait "$name" test connected 2>>server.log
done

[ -n "$control" ] || cat /dev/zero >disk/filler 2>/dev/null || sync -f disk
row="{\"padding\": \"$(printf %90000s '')\"}"
client transact leader "[\"test\", {\"op\": \"insert\", \"table\": \"numbers\", \"row\": $row}]" >id
sleep 3
rm -f disk/filler
stop TERM

serve disk
if client wait disk test connected 2>/dev/null; then
  recovered='a database'
else
  recovered=$(grep -om 1 'advances commit index.*' server.log)
fi
verdict 'a database' "$recovered"
