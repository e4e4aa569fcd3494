# shellcheck shell=bash
export XDG_CACHE_HOME=$TMPDIR/cache PATH=/usr/bin:$PATH
cp "$SCENARIOS/../tools/examples/ordain_client.py" project

# procfile LINE...: writes the project's Procfile, with a client for port 5000.
procfile() { printf '%s\n' "$@" 'client: /usr/bin/python3 -S client.py 5000' >project/Procfile; }
test_project() {
  exits "$1" "$ORDAIN" test --cluster project/Procfile --time-limit 1 --concurrency 1 \
    --no-shrink --no-store "${@:2}"
}
# dated_project KEEP: each build makes another server.
dated_project() {
  sed -i 's|  fsync(log);|& fprintf(stderr, "%ld\\n", DATE);|' project/server.c
  procfile "build: cc -DKEEP=$1 -DDATE=\$(date +%s%N) -o server server.c" 'db: ./server'
}
with_project() { exits "$1" "$ORDAIN" "${@:2}" --cluster project/Procfile; }
