#!/usr/bin/env bash
# A synced disk queue of rsyslog renames its index without syncing the folder, so a power loss drops
# a message. It needs root. Control: the script syncs the folder.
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
