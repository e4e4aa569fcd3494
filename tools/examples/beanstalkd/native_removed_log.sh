#!/usr/bin/env bash
# A compaction of beanstalkd removes a log file before it copies that file's last job. strace holds
# the server after the removal, for a kill. Control: it holds the server before the removal.
# shellcheck source=tools/examples/native.sh
. "$(dirname "$0")/../native.sh"
begin debian/trixie beanstalkd 1.13

# serve [WRAPPER...]
serve() {
  rm -f socket
  "$@" beanstalkd -l unix:socket -b . -f 0 -s 8192 >>server.log 2>&1 &
  server=$!
  await client pass
}
client() {
  /usr/bin/python3 -c "import socket
link = socket.socket(socket.AF_UNIX)
link.connect('socket')
def call(line): link.sendall(line.encode() + b'\r\n'); return link.recv(999).decode().split()[-1]
def put(body): return call(f'put 0 0 60 {len(body)}\r\n{body}')
$1"
}

moment='exit'
[ -z "$control" ] || moment=enter
serve strace -D -o calls -e unlink,unlinkat -e "inject=unlink,unlinkat:delay_$moment=5s"
job=$(client 'print(put("job"))')
client 'while True: call("delete " + put(1000 * "x"))' 2>/dev/null &
await grep binlog.1 calls
[ -n "$control" ] || await test ! -e binlog.1
stop KILL

serve
recovered=$(client "print(call('peek $job'))")
verdict job "$recovered"
