# shellcheck shell=bash
for ((i = 0; ; ++i)); do
  ((i % 2)) && operation='"read"' || operation='"write", "value": 1'
  echo '{"type": "invoke", "f": '"$operation}"
  if read -rt 0.5; then break; fi
  echo '{"type": "ok", "value": 1}'
done
