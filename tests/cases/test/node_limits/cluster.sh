#!/bin/sh
# Prints a cluster file whose server has 70 children. The arguments are its limits and the role's.
cat <<END
{"limits": {$1}, "time_limit": "1s",
 "servers": {"db": {"limits": {$2},
   "command": ["sh", "-c", "for i in \$(seq 70); do sleep 999 & done; wait"]}},
 "clients": {"command": ["true"]}}
END
