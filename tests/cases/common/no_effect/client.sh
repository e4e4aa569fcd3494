#!/bin/sh
# Reports each triple F KEY VALUE in its argument as a successful operation.
set -f
# shellcheck disable=SC2086
set -- $1
while [ $# -ge 3 ]; do
  echo "{\"type\": \"invoke\", \"f\": \"$1\", \"key\": \"$2\", \"value\": $3}"
  sleep 0.1
  echo "{\"type\": \"ok\", \"value\": $3}"
  shift 3
done
