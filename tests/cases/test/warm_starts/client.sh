#!/bin/bash
mkfifo idle
exec 3<>idle
until read -rt 1; do
  echo '{"type": "invoke", "f": "write", "value": 1}'
  read -rt 0.1 -u 3
  echo '{"type": "ok"}'
  echo '{"type": "invoke", "f": "read"}'
  read -rt 0.1 -u 3
  echo '{"type": "ok", "value": 1}'
done
