echo '{"type": "invoke", "f": "write", "key": 0, "value": 1}'; sleep 0.1; echo '{"type": "ok"}'
read final
echo '{"type": "invoke", "f": "read", "key": 0}'; sleep 0.1; echo '{"type": "ok", "value": 2}'
