"""Charges the orders of the queue. An order stays there until the worker acknowledges it."""
import contextlib
import socket
import sys
import time

from ordain_client import Indeterminate, Lines, Rejected
from ordain_common import Resp

BUG = sys.argv[1]


def charge_next(queue: Resp, payments: Lines) -> None:
    order = queue.call("BLMOVE orders orders LEFT LEFT 1")  # waits for one, and leaves it in place
    if not order:
        return
    if BUG == "early_ack":
        queue.call(f"LREM orders 1 {order}")
    key = "" if BUG == "no_idempotency_key" else f"order-{order}"
    payments.call(f"charge {order} {key}")
    if BUG != "early_ack":
        queue.call(f"LREM orders 1 {order}")


socket.setdefaulttimeout(2)
while True:
    try:
        with (contextlib.closing(Resp("queue1:6379")) as to_queue,
              contextlib.closing(Lines("payments1", 7000)) as to_payments):
            while True:
                charge_next(to_queue, to_payments)
    except (OSError, Indeterminate, Rejected) as error:
        print("reconnecting:", error)
        time.sleep(0.2)
