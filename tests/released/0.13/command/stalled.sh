# This test fails only if its background process is stalled.
(sleep 0.01 && echo ready >state.txt) &
sleep 0.05
[ -s state.txt ]
