# shellcheck shell=bash disable=SC2034
ids=("$ORDAIN" test -w unique-ids --node-count 2 --time-limit 4 --rate 20 --nemesis power-loss
  --nemesis-interval 1 --set /config/timeout=100ms --no-shrink --no-store --format json)
cluster=("$ORDAIN" test --cluster cluster.json)

digest() { grep -o '"digest":"[^"]*"' stdout; }

# equals_cold STATUS ARGUMENT...: warm and cold restarts give this status and one digest.
equals_cold() {
  local wanted=$1 warm
  shift
  exits "$wanted" "${ids[@]}" "$@"
  warm=$(digest)
  ORDAIN_COLD_RESTARTS=1 exits "$wanted" "${ids[@]}" "$@"
  [ "$warm" = "$(digest)" ] || fail "the digests differ for $*"
}

# starts FILE COMMAND...: prints how often the command's programs open the file.
starts() {
  exits 0 /usr/bin/python3 count_starts.py "$@"
  cat starts
}

# logged WORD: prints the number after the word in the first such line of db1.
logged() { grep -m 1 -oE "$1 [0-9]+" store/latest/node-logs/db1.log; }
