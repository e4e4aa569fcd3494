"""Runs a command, and interrupts it after its first line, unless it has ended by then."""
import signal
import subprocess
import sys

with subprocess.Popen(sys.argv[1:], stdout=subprocess.PIPE, text=True) as process:
    verdict = process.stdout.readline()
    process.send_signal(signal.SIGINT)
    print(verdict + process.stdout.read())
sys.exit(process.returncode not in (1, 130))
