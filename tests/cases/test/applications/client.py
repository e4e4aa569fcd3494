"""Has operations of its own. The arguments name its habits."""
import sys

from ordain_client import Lines, Register, Workload, always, sometimes

UPDATE, READ = ("add", "get") if "standard" in sys.argv else ("order", "audit")
FINAL_KEY = {"key": "inbox"} if "keyed" in sys.argv else {}


class Client(Workload):
    def ask(self, request):
        return None if Lines("db1", 7000).call(request) == "ok" else False

    def step(self):
        if "mail" in sys.argv:  # no register, despite the names
            self.perform("write", lambda: self.ask("order"), key="inbox", value=1)
            return self.perform("read", lambda: self.ask("order") or 9, key="inbox")
        key = {} if "standard" in sys.argv else {"key": "cart"}
        self.perform(UPDATE, lambda: self.ask("order"), value={"price": 9.5}, **key)

    def final(self):
        self.perform(READ, lambda: self.ask("audit") or 7, read_only=True, **FINAL_KEY)
        sometimes(True, "an audit ends")
        if "lazy" in sys.argv:
            always((paid for paid in [False]), "orders are paid")
        if "silent" not in sys.argv:
            always("unpaid" not in sys.argv, "orders are paid", {(1, 2): {3}})
            always("oversold" not in sys.argv, "the stock suffices")


class Forgetful(Register):
    def read(self, key):
        Lines("db1", 7000).call("read")

    def write(self, key, value):
        Lines("db1", 7000).call("write")

    def final(self):
        sys.exit("the run should have ended by now")


(Forgetful if "register" in sys.argv else Client)(["db1"], pause=0.2, keys=1).run()
