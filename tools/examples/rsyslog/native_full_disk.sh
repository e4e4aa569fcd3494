#!/usr/bin/env bash
# On a full disk, a synced disk queue of rsyslog renames an empty file over its index, and the next
# start sets the backlog aside. It needs root. Control: the disk has space.
# shellcheck source=tools/examples/native.sh
. "$(dirname "$0")/../native.sh"
begin debian/sid rsyslog 8.2610.0 rsyslog-relp librelp0 libestr0 libfastjson4 libyaml-0-2 libc6
make_disk

# serve DELAY: the queue's consumer waits so many microseconds after each message.
serve() {
  cat >rsyslog.conf <<END
global(workDirectory="$PWD/disk" processInternalMessages="on" net.enableDNS="off")
module(load="imuxsock" sysSock.use="off")
input(type="imuxsock" socket="$PWD/socket" ruleset="queued")
template(name="text" type="string" string="%msg%\n")
action(type="omfile" file="/dev/null")
ruleset(name="queued" queue.type="Disk" queue.filename="queue" queue.syncQueueFiles="on"
        queue.checkpointInterval="1" queue.dequeueBatchSize="1" queue.dequeueSlowdown="$1") {
  action(type="omfile" file="$PWD/delivered" template="text")
}
END
  rm -f socket
  with-sid rsyslogd -n -i NONE -f "$PWD/rsyslog.conf" -M "$package"/lib/*-gnu/rsyslog \
    >>server.log 2>&1 &
  server=$!
  await test -S socket
}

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
