# shellcheck shell=bash
# Usage: server.sh NAME FILE. Goes through FILE's lines "NODE TEXT", one a second, and logs its own.
while read -r node text <&3; do
  read -rt 1
  [[ $node != "$1" ]] || echo "$text"
done 3<"$2"
read -r
