"""Runs Ordain for the test scripts, and measures what it costs.

Each folder of scripts has a symbolic link to this file. It must not interpret reports, because the
oracles that import it have to stay independent of each other.
"""
import json
import os
import re
import subprocess
import sys
import textwrap

SKIPPED = 77  # the exit status by which CTest knows a skipped test


class Unexpected(AssertionError):
    pass


class Run(subprocess.CompletedProcess):
    """A finished command. Its costs include those of the processes that it waited for."""

    def __init__(self, process, stdout, stderr):
        super().__init__(process.args, process.returncode, stdout, stderr)
        if usages := process.usages:
            self.cpu_seconds = sum(each.ru_utime + each.ru_stime for each in usages)
            self.peak_bytes = max(each.ru_maxrss for each in usages) * 1024
            self.context_switches = sum(each.ru_nvcsw + each.ru_nivcsw for each in usages)

    @property
    def report(self):
        return json.loads(self.stdout)


class MeasuredProcess(subprocess.Popen):
    def __init__(self, command, with_orphans, **options):
        self.with_orphans, self.usages = with_orphans, []
        super().__init__(command, **options)

    def wait(self, timeout=None):
        while timeout is None and (self.returncode is None or self.with_orphans):
            try:
                process, status, usage = os.wait4(-1 if self.with_orphans else self.pid, 0)
            except ChildProcessError:
                break
            self.usages.append(usage)
            if process == self.pid:
                self.returncode = os.waitstatus_to_exitcode(status)
        return super().wait(timeout)


def skip(reason):
    print("skipped:", reason)
    sys.exit(SKIPPED)


def require_one_screen(messages):
    """Requires that a single error fills at most 24 lines of 80 columns, with all that follows it.

    Ordain wraps only for a terminal, and then indents by the width of "error: ".
    """
    starts = list(re.finditer(r"^(error: |(?=\S+:\d+:\d+: ))", messages, re.MULTILINE))
    if len(starts) != 1:
        return
    error = messages[starts[0].end():]
    rows = sum(len(textwrap.wrap(line, 73)) or 1 for line in error.splitlines())
    if rows > 24:
        raise Unexpected(f"an error fills {rows} lines:\n{error}")


def ordain(*words, statuses=None, skip=None, with_orphans=False, input=None, timeout=None,
           **options):
    """Runs a command to its end, and captures its output as text unless `options` redirect it.

    If Ordain cannot run programs on this machine, any `skip` is called with its message. An exit
    status outside `statuses` raises Unexpected, and so does an error that overflows a screen.
    `with_orphans` also waits for all other children of this script, and adds their costs. A command
    with a `timeout` is not measured.
    """
    command = [str(word) for word in words]
    pipes = {"stdin": None if input is None else subprocess.PIPE,
             "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
    with MeasuredProcess(command, with_orphans, encoding="utf-8", **pipes | options) as process:
        try:
            stdout, stderr = process.communicate(input, timeout)
        except BaseException:
            process.kill()
            raise
    messages = (stdout if stderr is None else stderr) or ""
    if skip and "programs cannot run here" in messages:
        skip(messages.strip())
    if statuses is not None and process.returncode not in statuses:
        raise Unexpected(f"status {process.returncode}, not one of {list(statuses)}: "
                         f"{' '.join(command)}\n{stdout or ''}{stderr or ''}")
    if process.returncode == 2:
        require_one_screen(messages)
    return Run(process, stdout, stderr)


def paired(measure, subjects, rounds, pick):
    """Returns for each subject the figure that `pick` selects from its rounds of `measure`.

    The subjects take turns, so that a change of the machine's speed affects them all.
    """
    figures = [[measure(subject) for subject in subjects] for _ in range(rounds)]
    return [pick(each) for each in zip(*figures)]
