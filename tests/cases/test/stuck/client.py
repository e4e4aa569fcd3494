"""Submits jobs, and waits until all are done. The argument names its behaviour."""
import sys

from ordain_client import Indeterminate, Lines, Rejected, Workload, always


class Client(Workload):
    def ask(self, request):
        if "no_reconnect" in sys.argv and self.has_failed:
            raise ConnectionError("the connection is closed")
        self.has_failed = True
        answer = int(Lines(self.server, 7000).call(request))
        self.has_failed = False
        if answer == -2:
            raise Rejected("not now")
        always(answer >= 0, "the broker answers with a number")
        return answer

    def await_jobs(self):
        if (left := self.ask("count")) > 0 or "miscounts" in sys.argv:
            raise Indeterminate(f"unfinished jobs: {left}")

    def step(self):
        self.perform("submit", lambda: self.ask("submit"))

    def final(self):
        self.perform("await-jobs", self.await_jobs, read_only=True)


Client.has_failed = False
Client(["broker1"], pause=0.2).run()
