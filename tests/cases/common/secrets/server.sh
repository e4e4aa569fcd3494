#!/bin/sh
# A Maelstrom node or a server that fails after a restart, if it has got its variables.
[ ! -e data ] || [ -z "$ONE" ] || [ -z "$TWO" ] || { echo PANIC >&2; exit 1; }
echo started >data
sync data .
[ "${1-}" != server ] || exec sleep 1000
exec sed -uE 's/"src"/"was_src"/; s/"dest"/"src"/; s/"was_src"/"dest"/
              s/"msg_id"/"in_reply_to"/; s/("type": ?"[a-z]+)/\1_ok/'
