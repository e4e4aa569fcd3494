"""The helper library of Ordain's labs: a Maelstrom node with a single-threaded event loop.

Derive a class from Node, give it a method `on_X(self, message)` for each message type X, and call
its `run()`. Handlers and timers run one at a time, so you need no locks. They must not sleep or
wait. `log` and `print` write lines that Ordain shows in traces.
"""
from __future__ import annotations

import json
import os
import select
import sys
import time

TYPE_CHECKING = False  # importing `typing` would slow down every restart of the node
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

# Error codes. After TIMEOUT the request may or may not take effect; after the others it does not.
TIMEOUT = 0
NOT_SUPPORTED = 10
UNAVAILABLE = 11
ABORTED = 14
NO_SUCH_KEY = 20
PRECONDITION_FAILED = 22
CONFLICT = 30

sys.stdout = sys.stderr  # for `print`, since standard output carries the messages

_encode = json.JSONEncoder(separators=(",", ":")).encode


class Message:
    """A received message. `message["term"]` is short for `message.body["term"]`."""

    def __init__(self, src: str, body: dict[str, Any]) -> None:
        self.src = src
        self.type: str = body["type"]
        self.msg_id: int | None = body.get("msg_id")
        self.body = body

    def __getitem__(self, field: str) -> Any:
        return self.body[field]


class Node:
    """One server. A crash loses all of its state except what it has passed to `save`."""

    def __init__(self) -> None:
        self.id = ""  # such as "n0"; these three are set before `start` is called
        self.node_ids: list[str] = []  # all servers, in the same order on each
        self.peers: list[str] = []  # the other servers
        # A random first id keeps a reply to a request from before a crash from matching a new one.
        self._last_msg_id = int.from_bytes(os.urandom(4), "big") >> 2
        self._callbacks: dict[int, Callable[[Message], None]] = {}
        self._timers: dict[str, tuple[float, Callable[[], None]]] = {}
        self._folder: int | None = None

    def start(self) -> None:
        """Runs at every start and restart, before any handler. Override it."""

    def send(self, dest: str, kind: str, body: dict[str, Any] | None = None) -> None:
        """Sends a message of type `kind`. The network may lose, delay or duplicate it."""
        fields = {**(body or {}), "type": kind}
        _write(1, _encode({"src": self.id, "dest": dest, "body": fields}) + "\n")

    def reply(self, request: Message, kind: str, body: dict[str, Any] | None = None) -> None:
        """Answers `request`, now or later. The answer to an `rpc` goes to its callback, and the
        answer to a `send` goes to the handler for `kind`."""
        if request.msg_id is not None:
            body = {**(body or {}), "in_reply_to": request.msg_id}
        self.send(request.src, kind, body)

    def reply_error(self, request: Message, code: int, text: str) -> None:
        self.reply(request, "error", {"code": code, "text": text})

    def rpc(self, dest: str, kind: str, body: dict[str, Any] | None,
            callback: Callable[[Message], None], timeout: float = 1.0) -> None:
        """Sends a request once, and calls `callback` once: with the first reply, or after
        `timeout` seconds with a message of type "error" whose "code" is TIMEOUT."""
        self._last_msg_id += 1
        msg_id = self._last_msg_id
        self._callbacks[msg_id] = callback
        expired = Message(dest, {"type": "error", "code": TIMEOUT, "text": "no reply"})
        self.set_timer(f"rpc {msg_id}", timeout, lambda: self._finish_rpc(msg_id, expired))
        self.send(dest, kind, {**(body or {}), "msg_id": msg_id})

    def set_timer(self, name: str, seconds: float, callback: Callable[[], None]) -> None:
        """Calls `callback` once, after `seconds`. Replaces the timer of the same name."""
        self._timers[name] = (time.monotonic() + seconds, callback)

    def cancel_timer(self, name: str) -> None:
        self._timers.pop(name, None)

    def save(self, name: str, value: Any) -> None:
        """Replaces the file `name` with `value` as JSON, atomically, and returns when it is
        durable. JSON turns tuples into lists, and the keys of dicts into strings."""
        if self._folder is None:
            self._folder = os.open(".", os.O_RDONLY)
        file = os.open(name + ".new", os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o644)
        _write(file, _encode(value))
        os.fsync(file)
        os.close(file)
        os.rename(name + ".new", name)
        os.fsync(self._folder)

    def load(self, name: str, default: Any = None) -> Any:
        """Returns the value that was last saved as `name`, or `default`."""
        try:
            with open(name, "rb", buffering=0) as file:
                return json.loads(file.read())
        except FileNotFoundError:
            return default

    def log(self, text: str) -> None:
        """Writes a line that Ordain shows in traces."""
        _write(2, text + "\n")

    def report(self, fact: str, fields: dict[str, Any]) -> None:
        """Tells Ordain's checkers a fact, as in `report("elected", {"term": 3})`."""
        self.log("ordain-fact " + _encode({"fact": fact, **fields}))

    def run(self) -> None:
        """Handles messages and timers until standard input ends."""
        unread = b""
        while True:
            wait = self._fire_due_timers()
            if not select.select([0], [], [], wait)[0]:
                continue
            block = os.read(0, 1 << 16)
            if not block:
                return
            *lines, unread = (unread + block).split(b"\n")
            for line in lines:
                envelope = json.loads(line)
                self._dispatch(Message(envelope["src"], envelope["body"]))

    def _fire_due_timers(self) -> float | None:
        """Returns the seconds until the next timer, or None if no timer is set."""
        now = time.monotonic()
        while self._timers:
            name = min(self._timers, key=lambda name: self._timers[name][0])
            deadline, callback = self._timers[name]
            if deadline > now:
                return max(deadline - time.monotonic(), 0)
            del self._timers[name]
            callback()
        return None

    def _dispatch(self, message: Message) -> None:
        if "in_reply_to" in message.body:
            self._finish_rpc(message["in_reply_to"], message)
        elif message.type == "init":
            self.id, self.node_ids = message["node_id"], message["node_ids"]
            self.peers = [node for node in self.node_ids if node != self.id]
            self.start()
            self.reply(message, "init_ok")
        elif handler := getattr(self, "on_" + message.type, None):
            handler(message)
        elif message.msg_id is not None:
            self.reply_error(message, NOT_SUPPORTED, "no handler for " + message.type)
        else:
            sys.exit(f"{message.src} sent {message.type}, but on_{message.type} is not defined")

    def _finish_rpc(self, msg_id: int, reply: Message) -> None:
        if callback := self._callbacks.pop(msg_id, None):
            self.cancel_timer(f"rpc {msg_id}")
            callback(reply)


def _write(descriptor: int, text: str) -> None:
    data = text.encode()
    while data:
        data = data[os.write(descriptor, data):]
