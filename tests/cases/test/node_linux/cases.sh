# shellcheck shell=bash
. "$CASES/prelude.sh"

# A node can use Python's multiprocessing, which needs /dev/shm.
case_thread_pool() {
  exits 0 "$ORDAIN" test -w echo --node-count 1 --time-limit 2 --no-shrink --no-store \
    --bin /usr/bin/python3 echo.py thread_pool
}

# A blocking write to a pipe writes all its bytes.
case_blocking_write() {
  /usr/bin/python3 echo.py large_write </dev/null
  exits 0 "$ORDAIN" test -w echo --node-count 1 --time-limit 2 --no-shrink --no-store \
    --bin /usr/bin/python3 echo.py large_write
}

# select() leaves the remaining virtual time in its timeout.
case_select_time_left() {
  cc -w -pthread heartbeat.c -o heartbeat
  ./heartbeat /bin/true
  exits 0 "$ORDAIN" test -w echo --node-count 1 --time-limit 2 --no-shrink --no-store \
    --bin heartbeat /usr/bin/python3 echo.py plain
}

# A file that a native run has left in the host's /tmp does not make a correct node fail.
case_private_tmp() {
  left=$(mktemp /tmp/node-state.XXXXXX)
  trap 'rm -f "$left"' EXIT
  exits 0 "$ORDAIN" test -w echo --node-count 1 --time-limit 2 --no-shrink --no-store \
    --env "STATE=${left#/tmp/}.absent" --bin /usr/bin/python3 echo.py fresh_state
  exits 0 "$ORDAIN" test -w echo --node-count 1 --time-limit 2 --no-shrink --no-store \
    --env "STATE=${left#/tmp/}" --bin /usr/bin/python3 echo.py fresh_state
  [[ -e $left ]]
}

# A server finds its own child in /proc.
case_child_in_proc() {
  exits 0 "$ORDAIN" test --cluster cluster.json --var mode=watches_child --no-shrink --jobs 1 \
    --format json
}

# A server can create a POSIX semaphore in its own /dev/shm.
case_posix_semaphore() {
  exits 0 "$ORDAIN" test --cluster cluster.json --var mode=semaphore --no-shrink --jobs 1 \
    --format json
}

# A server can read /sys/devices/system/cpu/possible.
case_processor_list() {
  exits 0 "$ORDAIN" test --cluster cluster.json --var mode=counts_processors --no-shrink --jobs 1 \
    --format json
}

# A server can write a file with io_setup, io_submit and io_getevents.
case_kernel_aio() {
  exits 0 "$ORDAIN" test --cluster cluster.json --var mode=kernel_aio --no-shrink --jobs 1 \
    --format json
}

# A loop that doubles its work until a microsecond has passed ends, as in the start-up of .NET.
case_calibration_loop() { # cpu=20
  python=$(python3 -c "import sys; print(sys.executable)")
  node() {
    "$ORDAIN" test --no-store --no-shrink -w echo --node-count 1 --time-limit 2 \
      --bin "$python" -- -SB "$@"
  }
  exits 0 node start_up.py control
  exits 0 node start_up.py calibrates
}

# A node may listen on a Unix socket in its own folder.
case_local_socket() {
  python=$(python3 -c "import sys; print(sys.executable)")
  node() {
    "$ORDAIN" test --no-store --no-shrink -w echo --node-count 1 --time-limit 2 \
      --bin "$python" -- -SB "$@"
  }
  exits 0 node start_up.py control
  exits 0 node start_up.py local-socket
}

# A server can read a file in the host's /tmp that only its configuration names.
case_tmp_in_configuration() {
  key=$(mktemp /tmp/node-key.XXXXXX)
  trap 'rm -f "$key"' EXIT
  exits 0 "$ORDAIN" test --cluster configured.json --var "key=$key" --no-shrink --no-store
}
