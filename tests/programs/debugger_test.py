#!/usr/bin/env python3
"""Drives gdb to the handlers of a user's C++ nodes.

    debugger_test.py PROGRAM [TEST...]

PROGRAM is debugger/debugged_nodes.cpp, linked with the simulator alone.
"""
import json
import os
import pty
import re
import shlex
import signal
import sys
import tempfile
import time
import unittest
from pathlib import Path

from running import ordain

PROGRAM = os.path.abspath(sys.argv.pop(1))
# The disk holds each fact back while two more pings arrive.
SCENARIO = {"protocol": "pings", "nodes": 3, "duration": "1s", "disk": {"latency": "25ms"},
            "network": {"delay": "1ms"}}
IN_PING = r"Temporary breakpoint [\d.]+, pings::Server::on \("


def output(*words, status=0, **options):
    done = ordain(PROGRAM, *words, statuses=[status], timeout=200, **options)
    return " ".join((done.stdout + done.stderr).replace("\\\n", "").split())


def gdb(*commands):
    return ["--debugger", "gdb -nx -batch" + "".join(f" -ex '{one}'" for one in commands)]


def debug(node, *words, then=("p *this",), **options):
    return output("replay", "repro.json", "--debug", node, *words, *gdb(*then), **options)


def state(name, sent=0, received=0):
    return f"$1 = {{name = {name}, sent = {sent}, received = {received}}}"


def event(pattern):
    """Returns the number of the repro's first event that matches."""
    events = ordain(PROGRAM, "replay", "repro.json", "--verbose").stdout
    return re.search(rf"^ *(\d+) .*{pattern}", events, re.M)[1]


def program_of(process):
    return Path(f"/proc/{process}/comm").read_text().strip()


class Handlers(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        os.chdir(folder.name)

    def write(self, does="miscount", **more):
        with open("pings.json", "w") as file:
            json.dump(SCENARIO | {"config": {"does": does}} | more, file)

    def save(self, does="miscount", **more):
        self.write(does, **more)
        output("run", "pings.json", "--save-repro", "repro.json", status=1)

    def test_the_printed_command_reaches_the_violating_step(self):
        self.write()
        report = output("fuzz", "pings.json", "--runs", 1, status=1)
        command = re.search(r" debug \S+ (replay \S+ --debug n2 --at \d+)", report)[1]
        session = output(*shlex.split(command), *gdb("p *this"))
        self.assertRegex(session, IN_PING)
        self.assertIn(state(2, received=4), session)

    def test_each_step_has_its_event(self):
        self.save()
        output("shrink", "repro.json", "--out", "repro.json")
        steps = output("replay", "repro.json", "--verbose")
        events = re.findall(r"n2 receives Ping from n1: number=\d+ \(event (\d+)\)", steps)
        self.assertIn(state(2, received=2), debug("n2", "--at", events[2]))

    def test_a_delayed_effect_leads_to_its_own_handler(self):
        self.save()
        self.assertLess(int(event("n2.*Ping.*number=6")), int(event("n2.*ounted.*number=0")))
        self.assertIn(state(2, received=4), debug("n2"))
        self.assertIn(state(2, received=1), debug("n2", "--at", event("n2.*ounted.*number=2")))

    def test_a_send_leads_to_its_timer(self):
        self.save()
        session = debug("n1", "--at", event("Ping.*number=3"))
        self.assertRegex(session, r"before Server::on_timer\(tick\).*, pings::Server::on_timer \(")
        self.assertIn(state(1, sent=2), session)

    def test_another_nodes_event_or_a_time_leads_to_the_last_handler(self):
        self.save()
        self.assertIn(state(3, received=2), debug("n3", "--at", event("Ping.*number=4")))
        self.assertIn(state(3, received=2), debug("n3", "--at", "35ms"))

    def test_start_and_recovery(self):
        self.save(faults=[{"at": "15ms", "crash": "n3", "for": "10ms"}])
        session = debug("n3", "--at", 0)
        self.assertRegex(session, r"n3 at event 2, .*, pings::Server::on_start \(")
        self.assertIn(state(3), session)
        session = debug("n3", "--at", "25ms", then=("continue", "p *this"))
        self.assertRegex(session, r", pings::Server::recover \(.*, pings::Server::on_start \(")
        self.assertIn(state(3), session)

    def test_a_crash_stops_in_the_debugger(self):
        for does, cause in [("crash", "SIGSEGV"), ("assertion", "SIGABRT")]:
            self.save(does)
            session = debug("n2", then=("p *this", "continue", "backtrace"))
            self.assertIn("n2 crashes or hangs in Server::on(Ping)", session)
            self.assertIn(state(2, received=4), session)
            self.assertRegex(session, f"received signal {cause}.* pings::Server::on ")

    def test_a_hang_stops_before_its_loop_and_ctrl_c_interrupts_it(self):
        self.write("spin", limits={"handler_time": "200ms"})
        report = output("fuzz", "pings.json", "--runs", 1, status=1)
        os.rename(re.search(r" reproduce \S+ replay (\S+)", report)[1], "repro.json")
        self.assertIn("a time may never come", debug("n2", "--at", "1s", status=2))
        child, terminal = pty.fork()
        if child == 0:
            signal.alarm(60)  # the session's end also ends every wait below
            os.execv(PROGRAM, [PROGRAM, "replay", "repro.json", "--debug", "n2",
                               "--debugger", "gdb -nx -iex 'set style enabled off'"])
        for awaited, keys in [("(gdb) ", b"p *this\n"), (state(2, received=4), b"continue\n"),
                              ("Continuing.", b"\x03"), ("SIGINT", b"set confirm off\nquit\n")]:
            seen = b""
            while awaited.encode() not in seen:
                seen += os.read(terminal, 9999)
            # gdb prints its message before it passes the terminal on.
            while keys == b"\x03" and program_of(os.tcgetpgrp(terminal)) == "gdb":
                time.sleep(0.02)
            os.write(terminal, keys)
        self.assertEqual(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]), 0)

    def test_the_run_continues_to_its_end(self):
        self.save()
        session = debug("n2", "--at", 0, then=("continue", "continue"))
        self.assertRegex(session, "handler_has_returned.*exited normally")


if __name__ == "__main__":
    unittest.main()
