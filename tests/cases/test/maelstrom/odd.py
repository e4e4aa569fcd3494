"""A node for several workloads that keeps its state to itself. The argument selects a variant."""
import json
import random
import sys
import time
from wire import Node

variant, values, started = sys.argv[1], {}, time.monotonic()
EXTRA_KEYS = {"null-id": {"id": None}, "integer-id": {"id": 7}, "unknown-key": {"hops": 1}}


class Odd(Node):
    def send(self, dest, **body):
        is_late = time.monotonic() - started > 3 and self.me == self.everyone[-1]
        if is_late and variant in ("hangs", "omits-" + body["type"]):
            return
        message = {"src": self.me, "dest": dest, "body": body, **EXTRA_KEYS.get(variant, {})}
        print(json.dumps(message) + "\n" * (variant == "empty-line"), flush=True)

    def on_init(self, request, body):
        random.seed(time.time_ns() // 1000)
        time.sleep(6 if variant == "slow" else 0)
        super().on_init(request, body)

    def on_echo(self, request, body):
        self.reply(request, echo=body["echo"])

    def on_generate(self, request, body):
        self.reply(request, id=random.getrandbits(60))

    def on_add(self, request, body):
        values[body["element"]] = True
        self.reply(request)

    def on_read(self, request, body):
        key, kind = body.get("key"), body["type"]
        if key is None:
            return self.reply(request, value=list(values))
        if self.me != self.everyone[0]:
            return self.reply(request, type="error", code=11)
        if kind == "read":
            return self.reply(request, value=values.get(key))
        if kind == "cas" and (values.get(key) != body["from"] or variant == "cas-differs"):
            return self.reply(request, type="error", code=22)
        values[key] = body["to" if kind == "cas" else "value"]
        self.reply(request)

    on_write = on_cas = on_read


Odd().run()
