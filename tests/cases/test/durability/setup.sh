# shellcheck shell=bash
# counter STATUS STORAGE FLAGS...: tests counter.py as a Maelstrom node under power losses.
counter() {
  exits "$1" "$ORDAIN" test -w g-counter --node-count 1 --time-limit 8 --rate 10 --no-shrink \
    --nemesis power-loss --nemesis-interval 1 --set /disk/latency=100ms --no-store "${@:3}" \
    --bin /usr/bin/python3 -- -BS "$PWD/counter.py" "$2"
}

# set_node STATUS WAY FLAGS...: tests set_node.c as a Maelstrom node.
set_node() {
  [ -x set_node ] || cc -w set_node.c -o set_node
  exits "$1" "$ORDAIN" test -w g-set --node-count 1 --time-limit 5 --rate 20 --jobs 1 "${@:3}" \
    --bin set_node "$2"
}
