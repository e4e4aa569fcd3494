#!/usr/bin/env bash
# After a restart, a disk-assisted queue of rsyslog looks empty at the end of each saved file, and a
# clean stop there deletes all unread files. Control: the classic engine of the disk queue.
# shellcheck source=tools/examples/native.sh
. "$(dirname "$0")/../native.sh"
begin debian/sid rsyslog 8.2610.0 rsyslog-relp librelp0 libestr0 libfastjson4 libyaml-0-2 libc6

# start_rsyslog DELAY: the queue's consumer waits so many microseconds after each two messages.
# The default timeout of a stop, 1500 ms, would race with the end of such a wait.
start_rsyslog() {
  cat >rsyslog.conf <<END
global(workDirectory="$PWD" processInternalMessages="on" net.enableDNS="off")
module(load="imrelp")
input(type="imrelp" port="2514" ruleset="queued")
template(name="raw" type="string" string="%rawmsg%\n")
action(type="omfile" file="/dev/null")
ruleset(name="queued" queue.type="LinkedList" queue.filename="queue" queue.saveOnShutdown="on"
        queue.maxFileSize="2k" queue.dequeueBatchSize="2" queue.dequeueSlowdown="$1"
        queue.timeoutShutdown="1250" ${control:+queue.diskQueueType=\"disk\"}) {
  action(type="omfile" file="$PWD/delivered" template="raw")
}
END
  start 2514 with-sid rsyslogd -n -i NONE -f "$PWD/rsyslog.conf" -M "$package"/lib/*-gnu/rsyslog
}

for trial in {1..4}; do # the second stop can miss the end of a file
  mkdir "$work/$trial" && cd "$work/$trial"
  start_rsyslog 500000
  exec 4<>/dev/tcp/127.0.0.1/2514
  printf '1 open 30 relp_version=0\ncommands=syslog\n' >&4
  for number in {10..59}; do echo "$((number - 8)) syslog 2 $number" >&4; done
  timeout 30 grep -cm 51 '200 OK' <&4 | grep -qx 51 # the session and 50 messages are acknowledged
  exec 4>&-
  stop TERM # saves the backlog in files of seven messages

  last=$(($(wc -l <delivered) + 16)) # the last message of the first file
  start_rsyslog 500000
  await grep -x "$last" delivered
  stop TERM
  start_rsyslog 0
  await sh -c 'grep -x 59 delivered || ! find . | grep -E "[.]seg$|queue[.]0"' # no backlog is left
  stop TERM
  recovered=$(sort -u delivered | wc -l)
  ((recovered == 50)) || break
done
verdict "50 messages" "$recovered messages"
