"""The helper library for a lab's driver: the teacher's program, which tests the servers.

Ordain supplies this module and ordain_lab to the driver. Runs share one started process, so use
`random` only from `start` on.
"""
from __future__ import annotations

import random
import sys

from ordain_lab import NOT_SUPPORTED, Message, Node

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

    Subject = tuple[str, str | int]  # a field's name and value, such as ("key", "k7")

_ORDAIN = "c0"


class Malformed(Exception):
    """Ends a handler, and fails the rule `well_formed` with this sentence."""


class ServerMessage(Message):
    """A message from a student's server. Reading a missing field raises Malformed."""

    def __getitem__(self, field: str) -> Any:
        if field not in self.body:
            raise Malformed(f'{self.src} sent {self.type} without the field "{field}"')
        return self.body[field]

    def field(self, name: str, kind: type | tuple[type, ...]) -> Any:
        """Returns a field, which must have this type."""
        if not isinstance(self[name], kind):
            kinds = kind if isinstance(kind, tuple) else (kind,)
            raise Malformed(f'{self.src} sent {self.type}, whose "{name}" is not of the type '
                            + " or ".join(each.__name__ for each in kinds))
        return self[name]


def _check_names(value: object, known: list[str], place: str) -> None:
    """Exits if an object, or one in a list, has a key that `known` lacks."""
    if isinstance(value, list):
        for index, item in enumerate(value):
            _check_names(item, known, f"{place}/{index}")
    elif isinstance(value, dict):
        names = sorted({path.partition(".")[0] for path in known})
        for name, item in value.items():
            if name not in names:
                from difflib import get_close_matches  # too slow to import in every run
                close = get_close_matches(name, names, 1)
                sys.exit(f"{place}/{name} is not among the driver's parameter_names"
                         + (f'; did you mean "{close[0]}"?' if close else f": {names}"))
            if inner := [path.partition(".")[2] for path in known if path.startswith(name + ".")]:
                _check_names(item, inner, f"{place}/{name}")


class Driver(Node):
    """The node "driver". Its `node_ids` are the servers."""

    seed: int  # differs from run to run, and has seeded `random`
    parameters: dict[str, Any]  # from the scenario's "config"
    # The allowed parameters, with spaces between them. "jobs.maps" is a key of the objects in jobs.
    parameter_names = ""

    def crashed(self, server: str) -> None:
        """Runs at the instant of each crash. The server's last messages may still arrive."""

    def healed(self) -> None:
        """Runs once, when the faults have ended."""

    def fail(self, rule: str, text: str, subject: Subject | None = None) -> None:
        """Violates one of the driver's rules. The run ends after the handler has returned.
        The feedback shows the facts and messages that contain the subject."""
        self._name_subject(subject)
        self.report("driver_rejects", {"rule": rule, "text": text})

    def waiting_for(self, text: str, subject: Subject | None = None) -> None:
        """Names what is missing, in case the driver never finishes."""
        self._name_subject(subject)
        self.report("driver_waits", {"text": text})

    def heal(self) -> None:
        """Ends the faults before the scenario's duration has passed."""
        self.report("driver_heals", {})

    def finish(self) -> None:
        """Ends the faults, and then the run as soon as no other property is pending."""
        self.report("driver_finished", {})

    def answer(self, action: Message, status: str = "ok", value: object = None) -> None:
        """Ends a story's action, which has arrived at the method `action_NAME`."""
        self.reply(action, "result", {"status": status, "value": value})

    def request(self, dest: str, kind: str, body: dict[str, Any] | None,
                callback: Callable[[ServerMessage], None], timeout: float = 1.0) -> None:
        """Like `rpc`, but sends the request again after each timeout. The callback gets the
        server's errors too, except NOT_SUPPORTED, which fails the rule `well_formed`."""
        def take(reply: Message) -> None:
            if not isinstance(reply, ServerMessage):
                self.request(dest, kind, body, callback, timeout)
            elif reply.type == "error" and reply.body.get("code") == NOT_SUPPORTED:
                raise Malformed(f"{dest} has no handler for {kind}")
            else:
                callback(reply)

        self.rpc(dest, kind, body, take, timeout)

    def run(self) -> None:
        # A timer may raise it too. No input is lost, because Ordain writes one line at a time.
        while True:
            try:
                return super().run()
            except Malformed as error:
                self.fail("well_formed", str(error))

    def _name_subject(self, subject: Subject | None) -> None:
        if subject:
            self.report("driver_subject", {"field": subject[0], "value": subject[1]})

    def _dispatch(self, message: Message) -> None:
        if message.src in self.node_ids:
            self._dispatch_from_server(ServerMessage(message.src, message.body))
        elif message.src != _ORDAIN:
            getattr(self, "action_" + message.type)(message)
        elif message.type == "crashed":
            self.crashed(message["server"])
        elif message.type == "healed":
            self.healed()
        else:
            self.seed, self.parameters = message["seed"], message["parameters"]
            _check_names(self.parameters, self.parameter_names.split(), "/config/parameters")
            random.seed(self.seed)
            super()._dispatch(message)

    def _dispatch_from_server(self, message: ServerMessage) -> None:
        if "in_reply_to" in message.body:
            self._finish_rpc(message.field("in_reply_to", int), message)
        elif handler := getattr(self, "on_" + message.type, None):
            handler(message)
        else:
            raise Malformed(f"{message.src} sent {message.type}, which the driver does not expect")
