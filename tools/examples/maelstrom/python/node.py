"""A base class for nodes that speak Maelstrom's protocol on standard input and output."""
import asyncio
import itertools
import json
import sys
from collections.abc import Coroutine
from typing import Any

Body = dict[str, Any]

# Error codes. After TIMEOUT the request may or may not take effect; after the others it does not.
TIMEOUT, NOT_SUPPORTED, UNAVAILABLE, NO_SUCH_KEY, PRECONDITION_FAILED = 0, 10, 11, 20, 22


class Error(Exception):
    """An error reply. A handler raises it to send one, and `call` raises it on receiving one."""

    def __init__(self, code: int, text: str) -> None:
        super().__init__(text)
        self.code = code


class Node:
    """Passes a request of type X to the method `on_X`, and replies `X_ok` with its result."""

    def __init__(self) -> None:
        self.id = ""
        self.node_ids: list[str] = []
        self._msg_ids = itertools.count(1)
        self._replies: dict[int, asyncio.Future[Body]] = {}
        self._tasks = asyncio.TaskGroup()

    async def on_init(self, src: str, body: Body) -> None:
        self.id, self.node_ids = body["node_id"], body["node_ids"]

    def log(self, text: str) -> None:
        print(text, file=sys.stderr)

    def send(self, dest: str, body: Body) -> None:
        print(json.dumps({"src": self.id, "dest": dest, "body": body}), flush=True)

    async def call(self, dest: str, body: Body, timeout: float = 1.0) -> Body:
        """Sends a request and returns its reply."""
        msg_id = next(self._msg_ids)
        self._replies[msg_id] = asyncio.get_running_loop().create_future()
        self.send(dest, {**body, "msg_id": msg_id})
        try:
            reply = await asyncio.wait_for(self._replies[msg_id], timeout)
        except TimeoutError:
            raise Error(TIMEOUT, f"no reply from {dest}") from None
        finally:
            del self._replies[msg_id]
        if reply["type"] == "error":
            raise Error(reply["code"], reply.get("text", ""))
        return reply

    def spawn(self, work: Coroutine[Any, Any, None]) -> None:
        """Runs `work` in the background. An exception in it ends the program."""
        self._tasks.create_task(work)

    def run(self) -> None:
        asyncio.run(self._serve())

    async def _serve(self) -> None:
        lines = asyncio.StreamReader(limit=2**26)
        await asyncio.get_running_loop().connect_read_pipe(
            lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
        async with self._tasks:
            async for line in lines:
                message = json.loads(line)
                body = message["body"]
                if "in_reply_to" not in body:
                    self.spawn(self._handle(message["src"], body))
                elif (reply := self._replies.get(body["in_reply_to"])) and not reply.done():
                    reply.set_result(body)
            sys.exit()

    async def _handle(self, src: str, body: Body) -> None:
        try:
            handler = getattr(self, "on_" + body["type"], None)
            if handler is None:
                raise Error(NOT_SUPPORTED, "unknown type " + body["type"])
            reply = {"type": body["type"] + "_ok", **(await handler(src, body) or {})}
        except Error as error:
            reply = {"type": "error", "code": error.code, "text": str(error)}
        if "msg_id" in body:
            self.send(src, {**reply, "in_reply_to": body["msg_id"]})
