# shellcheck shell=bash
# The set-up of the native scripts that test a synced disk queue.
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
