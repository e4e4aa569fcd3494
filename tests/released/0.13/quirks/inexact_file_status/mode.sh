touch key
chmod 400 key
[ "$(stat -c %a key)" = 400 ]
