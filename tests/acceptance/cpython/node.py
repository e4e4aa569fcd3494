"""Runs one module of CPython's tests, from the test with a given index, and logs each result."""
import importlib
import os
import re
import sys
import time
import unittest

# These set the clock or the host's name, resolve names, or use other kinds of socket.
LEFT_OUT = re.compile(
    "settime|hostname|host_resolution|addrinfo|nameinfo|idna|fqdn|"
    "CANTest|ISOTP|J1939|RDSTest|VSOCK|QIPCRTR|Bluetooth|TIPCT|CryptoAPI|SCTP|UDPLITE", re.I)


def report(outcome, test, detail=""):
    os.write(log, f"\n@{outcome} {test} {ascii(detail)[1:-1][-300:]}\n".encode())
    sleep(0.001)  # a step that exceeds a limit loses most of its log


class Result(unittest.TestResult):
    def startTest(self, test):
        report("started", test.id(), str(names.index(test.id())))

    def addSuccess(self, test, *_):
        report("passed", test.id())

    def addSkip(self, test, reason):
        report("skipped", test.id().split()[0], reason)

    def addError(self, test, error):
        report("failed", test.id().replace(" ", ""), f"{error[0].__name__}: {error[1]}")

    def addSubTest(self, test, subtest, error):
        if error:
            self.addError(test, error)

    addFailure, addExpectedFailure = addError, addSuccess


def flatten(suite):
    for test in suite:
        yield from flatten(test) if isinstance(test, unittest.TestSuite) else [test]


if __name__ == "__main__":
    if os.getcwd() != "/ordain-node":
        sys.exit("These tests must run only under the runner; use check.py.")
    log, sleep = os.dup(2), time.sleep
    os.dup2(2, 1)
    importlib.import_module("test.support").use_resources = []  # in particular, no network
    module, first, only = sys.argv[1:]
    loaded = unittest.defaultTestLoader.loadTestsFromName("test." + module)
    tests = [test for test in flatten(loaded)
             if re.search(only, test.id()) and not LEFT_OUT.search(test.id())]
    names = [test.id() for test in tests]
    unittest.TestSuite(tests[int(first):]).run(Result())
    report("finished", module)
    os.execv("/bin/sleep", ["sleep", "infinity"])  # Ordain would rerun a server that exits
