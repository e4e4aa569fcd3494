#!/usr/bin/env bash
# A synced disk queue of rsyslog renames its index without syncing the folder, so a power loss drops
# a message. It needs root. Control: the script syncs the folder.
# shellcheck source=tools/examples/rsyslog/synced_queue.sh
. "$(dirname "$0")/synced_queue.sh"

serve 100000000
logger -u socket 1
await grep 1 delivered # the consumer also saves the index, so it must not come last
for number in 2 3; do logger -u socket "$number"; done
await grep 'iQueueSize:2:1:3:' disk/queue.qi # RELP acknowledges a message at this point
sleep 1
[ -z "$control" ] || sync disk
lose_power

serve 0
await grep 2 delivered
stop TERM # otherwise its read buffer can supply message 3 in place of message 4
serve 0
logger -u socket 4
await grep 4 delivered
verdict "1 2 3 4" "$(sort -u delivered | xargs)"
