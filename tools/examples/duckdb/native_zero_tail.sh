#!/usr/bin/env bash
# After another program's sync, a power loss leaves zeros at the end of the log, and DuckDB cannot
# open the database. strace kills it between an append and its sync. It needs root.
# Control: no other program syncs.
# shellcheck source=tools/examples/native.sh
. "$(dirname "$0")/../native.sh"
begin conda-forge duckdb-cli 1.5.1
make_disk

duckdb disk/db 'create table t (value int)'
{ strace -f -o calls -P "$work/disk/db.wal" -e inject=fsync,fdatasync:error=EIO:signal=KILL:when=2 \
  duckdb disk/db 'set threads = 1; insert into t values (1); insert into t values (2)' ||
  true; } 2>>server.log
[ -n "$control" ] || { touch disk/other && sync disk/other; }
lose_power

recovered=$(duckdb -list -noheader disk/db 'select min(value) from t' 2>>server.log ||
  grep -o 'Corrupt WAL file' server.log)
verdict 1 "$recovered"
