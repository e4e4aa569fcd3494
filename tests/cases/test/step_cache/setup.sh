# shellcheck shell=bash
node=(--bin /usr/bin/python3 --arg -S --arg node.py)

# lost_gossip STATUS FLAGS...: tests the node under partitions.
lost_gossip() {
  exits "$1" "$ORDAIN" test -w broadcast --node-count 2 --time-limit 4 --rate 5 --no-store \
    --nemesis partition --nemesis-interval 1 "${node[@]}" "${@:2}"
}
