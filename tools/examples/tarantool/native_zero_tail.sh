#!/usr/bin/env bash
# After another program's sync, a power loss leaves zeros at the end of the log, and Tarantool
# cannot start. It needs root. Control: force_recovery skips the zeros.
# shellcheck source=tools/examples/native.sh
. "$(dirname "$0")/../native.sh"
begin debian tarantool 2.6.0
make_disk

# The default wal_mode does not sync, which stands for the middle of a synced write.
tarantool - >>server.log 2>&1 <<'END' &
box.cfg{work_dir = 'disk'}
box.space._schema:insert{'first', 'value'}
os.execute('sync -f .')
box.space._schema:insert{'second', 'value'}
os.execute('touch other && sync other && touch ../written')
END
server=$!
await test -e written
lose_power

recovered=$(tarantool -e "box.cfg{work_dir = 'disk', ${control:+force_recovery = true}}
  print(box.space._schema:get{'first'}[2]) os.exit()" 2>>server.log ||
  grep -om 1 'invalid magic' server.log)
verdict value "$recovered"
