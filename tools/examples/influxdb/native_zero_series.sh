#!/usr/bin/env bash
# InfluxDB does not sync a new database's series files. A power loss leaves them full of zeros, and
# the next start hangs. It needs root. Control: the script syncs the disk.
# shellcheck source=tools/examples/native.sh
. "$(dirname "$0")/../native.sh"
begin debian influxdb 1.6.7~rc0
make_disk

printf '%s\n' 'reporting-enabled = false' 'bind-address = "127.0.0.1:0"' '[monitor]' \
  'store-enabled = false' '[http]' 'bind-address = "127.0.0.1:0"' 'unix-socket-enabled = true' \
  'bind-socket = "socket"' '[meta]' 'dir = "disk/meta"' '[data]' 'dir = "disk/data"' \
  'wal-dir = "disk/wal"' >influxdb.conf
post() { curl -sSf --noproxy '*' --unix-socket socket "http://localhost/$1?db=test" "${@:2}"; }
serve() {
  influxd -config influxdb.conf >server.log 2>&1 &
  server=$!
  post ping --retry 20 --retry-delay 1 --retry-all-errors 2>/dev/null
}

serve
post query -d 'q=CREATE DATABASE test' >/dev/null
post write -d 'points value="first" 1'
[ -z "$control" ] || sync -f disk
lose_power

if serve; then
  recovered=$(post query -d 'q=SELECT value FROM points' | grep -o first)
else
  recovered="a hang at $(tail -n 1 server.log | grep -o 'Open store')"
fi
verdict first "$recovered"
