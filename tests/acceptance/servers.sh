#!/usr/bin/env bash
# Real servers: etcd is deterministic and correct, and known bugs are found and shrunk.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

servers() { tests/servers/check.py "$ordain" "$1" --share "$part"; }

line 'etcd with partitions, kills and power losses: 10 repeats have one digest' servers etcd_repeats
line 'etcd passes 50 seeds' servers etcd_passes
line 'a stale etcd read is found in 20 seeds, and shrinks to 2 faults' servers etcd_stale_read
line 'one story passes on the bundled Raft and on etcd' servers etcd_story
line 'a lost Redis write is found in 20 seeds, and shrinks to 2 faults' servers redis_lost_write
line 'Redis loses nothing without faults' servers redis_without_faults
line "the Asio example's bug is found in 20 seeds, and shrinks to 2 faults" servers asio_bug
line 'the fixed Asio example passes 50 seeds' servers asio_fixed
line 'NATS JetStream keeps its messages in partitions' servers nats_passes
line "each of the shop's four bugs is found in 20 runs" servers shop_bugs
line 'the correct shop passes 100 seeds' servers shop_passes
full_line 'Spark recomputes what a kill in a shuffle has lost, and the run repeats' servers spark
for name in etcd redis sqlite; do
  line "a repro of $name has the same digest for another user" servers "${name}_travels"
done
