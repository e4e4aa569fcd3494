#!/bin/sh
# Creates, changes and removes files in the folder $1, and prints the result.
set -e
mkdir -p "$1/data"
cd "$1"
echo new >data/next
mv data/next data/state
echo '# more' >>cluster.json
rm old.txt
rm -f absent
echo found ./* with "$(cat data/state)" and "$(tail -n 1 cluster.json)" in "$(cd data && pwd -P)"
sleep 9
