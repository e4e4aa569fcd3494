# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# A full temporary folder is named, and is neither a violation nor a lost point.
case_full_disk_blames_program() { # slow
  journal='open("journal", "ab", 0).write(bytes(4096))'
  small_disk size=8m
  node 0 pass "$journal"
  small_disk size=8k
  node 3 pass "$journal"; says TMPDIR
  not_graded pass "$journal"
  node 3 'assert open("f", "wb", 0).write(bytes(99999)) == 99999'; says TMPDIR
  node 3 'import mmap; f = open("f", "w+b"); f.truncate(99999); mmap.mmap(f.fileno(), 0).write(bytes(99999))'
  says TMPDIR
  small_disk nr_inodes=20
  node 3 'for i in range(30): os.mkdir(str(i))'; says TMPDIR
}

# A limit of the host is named, and is no verdict.
case_host_limits() { # slow
  flags=(--no-store)
  limited '-v 600000'
  node 0
  node 3 'bytes(700 << 20)'; says 'ulimit -v'
  not_graded 'bytes(700 << 20)'
  node 1 'bytes(1 << 60)'
  limited '-d 300000'
  node 3 'bytes(400 << 20)'; says 'ulimit -d'
  limited '-f 16'
  node 3 pass 'open("f", "ab", 0).write(bytes(4096))'; says 'ulimit -f'
  limited '-n 100'
  node 3 '[os.pipe() for _ in range(99)]'; says 'ulimit -n'
  limited '-s 1024'
  node 3 'sys.setrecursionlimit(99999); json.loads("[" * 20000 + "]" * 20000)'; says 'ulimit -s'
  limited '-t 1'
  node 3 'sum(range(1 << 60))'; says 'ulimit -t'
}

# A limit that the program sets for itself applies as on Linux.
case_own_limits() {
  node 1 'from resource import *; setrlimit(RLIMIT_AS, (1 << 28,) * 2); bytes(1 << 29)'
  says MemoryError
  node 1 'from resource import *; setrlimit(RLIMIT_FSIZE, (5, 5))' \
    'open("f", "ab", 0).write(bytes(9))'
  says 'File too large'
  node 1 'open("/dev/full", "wb", 0).write(b"x")'
}

# The crash of a child violates no_crash, but its exit or a signal from its parent does not.
case_worker_aborts() { # slow
  node 1 'os.fork() or os.abort()'; says 'child process \(python3\) that was killed by SIGABRT'
  exits 1 "$ORDAIN" test --cluster cluster.json --no-shrink --var 'code=os.fork() or os.abort()'
  says SIGABRT
  node 0 'import time; os.fork() or os._exit(3); os.kill(os.fork() or time.sleep(9), 6)'
  flags=(--env ORDAIN_CHILD_CRASHES=allow)
  node 0 'os.fork() or os.abort()'
}

# The same seed gives the same digest when the runner refuses a call on a pipe.
case_refusal_in_digest() {
  flags=(--format json)
  code='import ctypes; ctypes.CDLL(None).fchmod(1, 0o600)'
  node 0 "$code"
  first=$(value 'r["digest"]')
  node 0 "$code"
  holds "r['digest'] == '$first'"
}

# A node that ends after a refused call or a hidden path is undecided, with the name and its log.
case_refused_call() { # slow
  node 4 'call(400)'; says 'refused system call 400.*OSError'
  grep -rq OSError store --include '*.log'
  node 4 'call(425)'; says 'refused io_uring_setup'
  node 4 'import time; refused(); time.sleep(1); os.abort()'
  node 4 'refused()' 'call(400)'
  node 4 pass 'os.path.exists("/sys/class/dmi/id") or os.abort()'; says /sys/class/dmi/id
  exits 4 "$ORDAIN" test --cluster cluster.json --var 'code=call(400)'; says 'system call 400'
  not_graded 'call(400)'
}

# A refusal that the node has survived, or a runtime's usual probe, does not hide a crash.
case_harmless_refusal() { # slow
  node 1 'refused()' 'os.abort()'
  node 1 'refused(); input(); 1 / 0'
  node 1 pass 'refused(); assert count < 3'
  node 1 'refused(PERF_EVENT_OPEN); [os.stat(".") for _ in range(60)]; os.abort()'
  node 1 'os.path.exists("/sys/fs/cgroup/cpu.max"); 1 / 0'
}

# A run that is given up keeps the log of its last step.
case_log_at_limit() {
  node 4 pass 'print("last", "words", file=sys.stderr); os.write(1, bytes(20 << 20))'
  says 'last words'
  grep -rq 'last words' store --include '*.log'
}

# Links to wrappers and class paths work, and an early exit gets a note on the environment.
case_launchers() {
  mkdir bin classes
  printf '#!/bin/sh\ntest -d "$2" && exec /usr/bin/python3 -S "$(dirname "$0")/node.py"\n' >wrapper
  chmod +x wrapper
  ln -s ../wrapper bin/link
  program 0 bin/link -- -cp classes
  node 1 'import missing'; says 'HOME.*--env'
  node 1 pass 'import missing'
  if grep -q HOME stdout; then fail 'a late crash has the note'; fi
}

# std::random_device follows the seed without CPUID traps, and only an affected program is
# blamed.
case_random_device() { # slow
  export ORDAIN_REAL_CPUID=1
  c++ -c random.cpp
  c++ random.o -o dynamic
  c++ -static -s random.o -o stripped
  flags=(--verify)
  for each in dynamic stripped; do
    program 0 "$each" "${python[@]}" 'import hashlib'
    if grep -q CPUID stderr; then fail 'a needless warning'; fi
  done
  [ "$(uname -m)" = x86_64 ] || exit 0
  c++ -DUNASKED -mrdrnd random.cpp -o unasked
  program 3 unasked "${python[@]}"; says 'Likely cause: .*/unasked can take random numbers'
}

# A repro records its processor. On the other one, replay says what to expect, and requires the
# violation but not the digest.
case_other_processor() { # slow
  here=x86-64 other=arm64
  [ "$(uname -m)" = x86_64 ] || here=arm64 other=x86-64
  flags=(--save-repro saved.json)
  bug=(pass 'body["echo"] = 0')
  node 1 "${bug[@]}"
  saved_on() {
    sed -E "s/(.processor.: .)$here/\1$1/; s/(.digest.: .)[0-9a-f]{8}/\100000000/" saved.json \
      >moved.json
  }
  replay() { exits "$1" "$ORDAIN" replay moved.json "${@:2}" --bin "${python[@]}" "${bug[@]}"; }
  saved_on $here
  replay 1
  saved_on vax
  replay 2; says /repro/processor
  saved_on $other
  replay 0; says "saved on $other, and this machine is $here"; says 'digest was not compared'
  replay 1 --strict --format json
  holds "r['saved_on_processor'] == '$other'"
  bug=()
  replay 1
  replay 0 --expect-pass; says 'a new search of'
}

# A node that dies of a refusal without a log line is undecided, but one that has survived it fails.
case_quiet_refusals() { # slow
  node 4 'os.memfd_create("x", os.MFD_ALLOW_SEALING)'; says 'refused memfd_create'
  node 4 'os.memfd_create("doublemapper")'; says 'refused memfd_create'
  node 4 'import fcntl; fcntl.fcntl(os.pipe()[0], fcntl.F_SETPIPE_SZ, 1 << 18)'
  says 'refused fcntl'
  node 4 'os.listxattr(".")'; says 'refused listxattr.*not supported'
  node 4 'os.splice(0, 1, 1)'; says 'refused splice.*Invalid argument'
  node 4 'import ctypes; assert ctypes.CDLL(None).prctl(36, 1) == 0'; says 'refused prctl'
  node 1 'import ctypes; ctypes.CDLL(None).memfd_create(b"x", 2)' '1 / 0'
}

# A child that dies of SIGTRAP violates no_crash.
case_child_traps() { # slow
  node 1 'os.fork() or os.kill(os.getpid(), 5)'; says 'child process.*SIGTRAP'
}

# The control messages of a Unix socket have the node's time and process id.
case_socket_timestamps() {
  node 0 "$(cat timestamps.py)"
}

# A single test and a campaign of one run save the same repro.
case_one_run_saves_the_repro_of_a_campaign() {
  exits 1 "$ORDAIN" test --seed 7 --no-store --out one -- sh -c 'exit 3'
  exits 1 "$ORDAIN" test --seed 7 --runs 1 --jobs 1 --no-store --out many -- sh -c 'exit 3'
  diff one/*.json many/*.json
}
