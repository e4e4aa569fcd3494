"""Runs the command on a terminal, and presses Ctrl-C at gdb's prompt. The session must go on."""
import os
import pty
import sys

child, terminal = pty.fork()
if child == 0:
    os.execv(sys.argv[1], sys.argv[1:])
for awaited, keys in [(b"(gdb) ", b"\x03"), (b"Quit", b"print requests * 1111\n"),
                      (b"3333", b"set confirm off\nquit\n")]:
    seen = b""
    while awaited not in seen:
        seen += os.read(terminal, 9999)
    os.write(terminal, keys)
sys.exit(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))
