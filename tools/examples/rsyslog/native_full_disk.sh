#!/usr/bin/env bash
# On a full disk, a synced disk queue of rsyslog renames an empty file over its index, and the next
# start sets the backlog aside. It needs root. Control: the disk has space.
# shellcheck source=tools/examples/rsyslog/synced_queue.sh
. "$(dirname "$0")/synced_queue.sh"

serve 100000000
logger -u socket 1
await grep 1 delivered
logger -u socket 2
await grep 'iQueueSize:2:1:2:' disk/queue.qi
for part in {1..5}; do # one file can leave a few blocks free
  [ -n "$control" ] || dd if=/dev/zero bs=4096 of="disk/filler$part" 2>/dev/null || sync -f disk
done
logger -u socket 3
await sh -c '! grep iQueueSize:2:1:2: disk/queue.qi'
stop KILL
rm -f disk/filler*

serve 0
logger -u socket 4
await grep 4 delivered
verdict "1 2 3 4" "$(sort -u delivered | xargs)"
