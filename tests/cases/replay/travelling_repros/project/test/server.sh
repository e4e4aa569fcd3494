#!/bin/bash
# Logs each path that a program can learn, and then fails.
set -e
echo "$0" "$@"
cat paths /proc/$$/comm "${0%/*}/../shared.txt" "${0%/*/*}/shared.txt"
mydb
"$1/readlink" /proc/self/exe
"$1/grep" -o -m1 '/.*grep' /proc/self/maps
cd -P "${0%/*}"
# shellcheck disable=SC2094  # it only reads
realpath server.sh /proc/self/fd/3 3<server.sh
stat -c %Y server.sh
ls
echo PANIC
exec sleep 1000
