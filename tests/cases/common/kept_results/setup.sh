# shellcheck shell=bash
node=(--bin /usr/bin/python3 --arg=-S node.py)
echo_flags=(-w echo --node-count 1 --time-limit 2)

echo_test() { "$ORDAIN" test "${echo_flags[@]}" "${node[@]}" "$@"; }
break_node() { sed -i 's/return text/return "wrong"/' reply.py; }
says() { cat stdout stderr | tr -s '\n ' ' ' | grep -E -- "$1" >/dev/null || fail "no /$1/"; }

# await COMMAND...: waits until the command succeeds. The case's time limit ends the wait.
await() { until "$@" 2>/dev/null; do sleep 0.02; done; }

# interrupt PID: sends SIGINT, and requires status 130.
interrupt() {
  local ended=0
  kill -INT "$1"
  wait "$1" || ended=$?
  ((ended == 130)) || fail "status $ended after an interrupt"
}
