# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# The report has the line of a crash. The debugger runs once, and changes no digest.
case_null_pointer() { # slow
  mkdir bin
  printf '#!/bin/sh\necho "call$DEBUGINFOD_URLS" >>%s\nexec %s "$@"\n' "$PWD/calls" \
    "$(command -v gdb)" >bin/gdb
  chmod +x bin/gdb
  printf 'set auto-load safe-path /\nshell touch %s\n' "$PWD/loaded" | tee .gdbinit >node-gdb.gdb
  HOME=$PWD DEBUGINFOD_URLS=file://$PWD PATH=$PWD/bin:$PATH tested 1 null --save-repro repro.json
  shows 'the null pointer'; says '--debug n0'
  [[ $(<calls) == call && ! -e loaded ]]
  exits 0 env PATH=/nonexistent "$ORDAIN" replay repro.json --format json --bin ./node null
  holds '"stacks" not in r'
  replayed 0 null --format json
  holds 'r["stacks"][0]["frames"][0].startswith("count_request at node.c:")'
  python3 terminal.py "$ORDAIN" replay repro.json --debug n0 --bin ./node null
}

# The report of an endless loop or recursion has a short stack.
case_loops() { # slow
  tested 4 spin; says 'count_request at node.c'
  tested 4 flood; says 'count_request at node.c'
  tested 1 recursion --runs 2 --no-shrink --format json
  holds '[len(s["frames"]) for s in r["stacks"]] == [21]'
}

# The debugger finds the handler of the wrong reply, or of the chosen event.
case_moments() { # slow
  gdb=(--debug n0 --debugger 'gdb -batch -ex "print requests"')
  tested 1 wrong --no-shrink --save-repro repro.json
  replayed 0 wrong "${gdb[@]}"
  shows 'the reply'; says '\$1 = 3'
  replayed 0 wrong --verbose
  replayed 0 wrong "${gdb[@]}" --at "$(event 'request 2')"; says 'fprintf.* answer .*\$1 = 2'
}

# The debugger finds the write of a server's wrong reply.
case_server() { # slow
  exits 1 "$ORDAIN" test --cluster cluster.json --faults-from boot --no-shrink \
    --save-repro repro.json
  exits 0 "$ORDAIN" replay repro.json --cluster cluster.json --debug db1 \
    --debugger 'gdb -batch -ex "print requests"'
  shows 'the packet'; says '\$1 = 3'
}

# The node and the debugger end with Ordain, however that ends.
case_no_process_stays() {
  tested 1 wrong --no-shrink --save-repro repro.json
  replayed 0 wrong --debug n0 --debugger 'sleep 99 & echo {pid} $! >ids'
  all_end ids
  replayed 130 wrong --debug n0 --debugger 'sleep 99 & echo {pid} $! $$ >ids; kill $PPID; wait'
  all_end ids
  TMPDIR=$PWD replayed 137 wrong --debug n0 \
    --debugger 'echo {pid} $$ >ids; kill -9 $PPID; exec sleep 99'
  all_end ids
}

# A missing debugger, node, event or program is a usage error.
case_errors() { # slow
  tested 0 correct --nemesis power-loss --nemesis-interval 1 --save-repro repro.json
  replayed 0 correct --verbose
  down=$(event 'crash|power|kill')
  replayed 2 correct --debug n0 --at "$down"; says "n0 is down at event $down"
  replayed 0 correct --debug n0 --at $((down - 1)) --debugger true
  replayed 2 correct --debug n0 --at 999999; says 'no event 999999'
  replayed 2 correct --debug n7; says 'no node "n7"; n0'
  replayed 2 correct --debug c1; says 'c1 runs no program'
  replayed 2 correct --debug n0 --debugger missing-debugger; says 'was not found'
  replayed 2 correct --debug n0 --debugger false; says 'exited with status 1'
  replayed 2 correct --at 1; says '--state or --debug'
  exits 2 env PATH=/nonexistent "$ORDAIN" replay repro.json --debug n0 --bin ./node
  says 'no debugger is installed'
}

# The command of a counterexample opens a bundled node, even in a build without line numbers. If the
# compiler has inlined the handler, gdb stops at its end, and never in a later one.
case_bundled_node() { # slow
  exits 0 "$ORDAIN" run mutants/raft/no_uptodate --save-repro bug.json
  exits 0 "$ORDAIN" shrink bug.json --out small.json
  read -ra words < <(sed -n 's/^debug *[^ ]* //p' stdout)
  exits 0 "$ORDAIN" "${words[@]}" --debugger 'gdb -nx -batch'
  says 'stopped n1 at event [0-9]+, [0-9.]+s, before Server::on\(RequestVoteReply\)'
  says 'Temporary breakpoint [0-9.]+, .*(Server::on|handler_has_returned)'
}

# Any other debugger gets a C++ node's stopped process, which ends with Ordain.
case_bundled_process() {
  debugged() { exits "$1" "$ORDAIN" replay "$SCENARIOS/ping/happy.json" --debug "${@:2}"; }
  debugged 0 n1 --debugger 'echo {pid} >ids; ps -o stat= -p {pid}'; says ' T'
  all_end ids
  debugged 137 n1 --debugger 'echo {pid} $$ >ids; kill -9 $PPID; exec sleep 99'
  all_end ids
  debugged 2 n77 --debugger true; says 'no node "n77"; n1'
  debugged 2 n1 --at 99999999 --debugger true; says 'no event 99999999'
  debugged 2 n1 --debugger missing-debugger; says 'was not found'
  debugged 2 n1 --debugger false; says 'exited with status 1'
  exits 2 env PATH=/nonexistent "$ORDAIN" replay "$SCENARIOS/ping/happy.json" --debug n1
  says 'gdb is not installed'
}
