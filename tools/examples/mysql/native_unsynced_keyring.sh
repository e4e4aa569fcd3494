#!/usr/bin/env bash
# MySQL never syncs its keyring, so a power loss after a rotation of the master key loses that key.
# Another sync can save it, so there are 3 trials. It needs root. Control: the script syncs it.
# shellcheck source=tools/examples/native.sh
. "$(dirname "$0")/../native.sh"
fetch debian xfsprogs
fetch debian python3-pymysql
begin conda-forge mysql-server 9.6.0
make_disk xfs

ln -s "$package/bin/mysqld" "$package"/lib/plugin/component_*.so .
echo '{"components": "file://component_keyring_file"}' >mysqld.my
echo "{\"path\": \"$work/disk/keys\", \"read_only\": false}" >component_keyring_file.cnf
mysqld=("$work/mysqld" --no-defaults --user=root --basedir="$package" --datadir="$work/disk/data"
  --plugin_dir="$work" --socket="$work/socket" --skip_networking --loose_mysqlx=0 --skip_log_bin
  --innodb_redo_log_capacity=8M --performance_schema=0)
# sql STATEMENT...: prints the first row of the last one.
sql() {
  /usr/bin/python3 -c "import pymysql, sys
cursor = pymysql.connect(unix_socket='socket', user='root', autocommit=True).cursor()
for statement in sys.argv[1:]: cursor.execute(statement)
print(*cursor.fetchone() or [], end='')" "$@"
}
lost_key="can't be decrypted|Encryption information in the redo log of space [0-9]+ is invalid"
serve() {
  : >server.log
  "${mysqld[@]}" >>server.log 2>&1 &
  server=$!
  await grep -E "ready for connections|$lost_key" server.log
}

"${mysqld[@]}" --initialize-insecure >>server.log 2>&1
serve
sql 'create database test' "create table test.t (n int) encryption 'Y'" 'insert test.t values (1)'
for _ in {1..3}; do
  sync -f disk
  sql 'alter instance rotate innodb master key' 'insert test.t values (2)'
  stop KILL && server=
  [ -z "$control" ] || sync disk/keys
  lose_power
  serve
  recovered=$(grep -Eom 1 "$lost_key" server.log || sql 'select min(n) from test.t')
  [ "$recovered" = 1 ] || break
done
verdict 1 "$recovered"
