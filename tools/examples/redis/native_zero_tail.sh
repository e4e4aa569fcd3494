#!/usr/bin/env bash
# After another program's sync, a power loss leaves zeros at the end of the log, and Redis cannot
# start. strace kills the server between an append and its sync.
# Control: aof-load-corrupt-tail-max-size lets Redis remove the zeros.
# shellcheck source=tools/examples/native.sh
. "$(dirname "$0")/../native.sh"
begin conda-forge redis-server 8.8.0

# serve [WRAPPER...]
serve() {
  : >server.log
  "$@" redis-server --port 0 --unixsocket "$work/socket" --dir disk --appendonly yes \
    --appendfsync always ${control:+--aof-load-corrupt-tail-max-size 4096} >>server.log 2>&1 &
  await grep -E 'Ready to accept|Bad file format' server.log
}

make_disk
serve strace -o calls -P "$work/disk/appendonlydir/appendonly.aof.1.incr.aof" \
  -e inject=fdatasync:error=EIO:signal=KILL:when=2
redis-cli -e -s socket set first value >/dev/null
{ redis-cli -s socket set second value || wait; } &>/dev/null
touch disk/other && sync disk/other
lose_power

serve
recovered=$(grep -o 'Bad file format' server.log || redis-cli -e -s socket get first)
verdict value "$recovered"
