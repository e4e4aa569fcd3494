#!/usr/bin/env python3
"""A lab node that logs every kind of random number, at import and in each incarnation."""
import os
import random
import secrets
import time
import uuid

from ordain_lab import Node


def samples():
    random.seed()
    return [random.uniform(0, 1), random.randint(0, 999), random.Random().random(),
            random.sample(range(9), 3), os.urandom(3).hex(), secrets.token_hex(3),
            uuid.uuid4().hex[:6]]


print("numbers:", random.random(), samples())


class Samples(Node):
    def start(self):
        print("numbers:", samples(), [time.time_ns() % 100_000 for _ in range(16)])
        print("order:", "".join(set("abcdefghijklmnop")))

    def on_generate(self, request):
        self.reply(request, "generate_ok", {"id": uuid.uuid4().hex})


Samples().run()
