# A flaky test: it reads a file that a background process writes after a random delay.
delay=$(($(od -An -N1 -tu1 /dev/urandom) % 4))
(sleep $delay && echo ready >state.txt) &
sleep 2.5
[ "$(cat state.txt)" = "${EXPECTED-}" ] || { echo 'the state is not ready' && exit 3; }
