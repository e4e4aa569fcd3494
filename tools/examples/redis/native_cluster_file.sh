#!/usr/bin/env bash
# Redis renames an unsynced file over nodes.conf. A power loss on XFS leaves that file empty, and
# the node starts with a new identity.
# Control: CLUSTER SAVECONFIG syncs the file.
# shellcheck source=tools/examples/native.sh
. "$(dirname "$0")/../native.sh"
fetch debian xfsprogs
begin conda-forge redis-server 8.8.0

serve() {
  : >server.log
  redis-server --port 0 --unixsocket "$work/socket" --bind 127.0.0.1 --dir disk \
    --cluster-enabled yes >>server.log 2>&1 &
  server=$!
  await grep 'Ready to accept' server.log
}
cluster() { redis-cli -e -s socket cluster "$@"; }

make_disk xfs
serve
cluster addslots 1 >/dev/null
[ -z "$control" ] || cluster saveconfig >/dev/null
acknowledged=$(cluster myid)
touch disk/other && sync disk/other
lose_power

serve
recovered=$(cluster myid)
verdict "$acknowledged" "$recovered"
