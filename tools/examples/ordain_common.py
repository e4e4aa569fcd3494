"""Complete clients for common systems: HttpStore, RespStore, Store and Jobs.

Keep a copy of this file and of ordain_client.py beside your client. The reference is workloads.md
in Ordain's manual.
"""
from __future__ import annotations

import abc
import functools
import json
import re
import select
import socket
import time
from collections.abc import Callable, Collection, Sequence
from typing import Any

from ordain_client import (Indeterminate, Register, Rejected, Workload, _completion, _condition,
                           _input_line, _nothing, _number, _Probe, _require)

_MOST_REDIRECTS = 5
_RECORDED_CHARACTERS = 100  # of a response
_RETRIED_KEYS = 4  # of those whose writes have failed
_WORDS_OF_ERRORS = r"(?i)error|fail|false|\bno.{0,6}leader|redirect|time.{0,2}out"
# With these errors, Redis refuses a command before it executes it. ERR promises nothing.
_REDIS_REFUSALS = {"ASK", "CLUSTERDOWN", "LOADING", "MASTERDOWN", "MISCONF", "MOVED", "NOAUTH",
                   "NOREPLICAS", "OOM", "READONLY", "WRONGTYPE"}


class _NotFound(Indeterminate):
    """The status is 404."""


def _record_response(text: str) -> None:
    _completion["response"] = text[:_RECORDED_CHARACTERS].strip()


def http(server: str, request: str, rejected: Collection[int] = ()) -> Any:
    """Sends "METHOD PATH [BODY]", and returns the response's body as parsed JSON or else as text.

    Follows redirects. Raises Rejected if the connection is refused or the status is in `rejected`,
    and Indeterminate for any other status outside 200 to 299.
    """
    return _call_http(server, request, rejected, needs_body=True)[1]


def _call_http(server: str, request: str, rejected: Collection[int],
               needs_body: bool) -> tuple[int, Any]:
    from urllib.parse import urljoin  # other clients need not wait for this import

    _require(bool(re.match(r"[A-Z]+ /", request)), 'a request is "METHOD /PATH [BODY]"', request)
    method, path, *body = request.split(" ", 2)
    url = (server if "//" in server else f"http://{server}").rstrip("/") + path
    for redirects in range(_MOST_REDIRECTS + 1):
        _completion.pop("response", None)
        try:
            response, is_framed, text = _exchange(method, url, "".join(body))
        except Rejected as error:
            if redirects > 0:  # the first server has seen the request
                raise Indeterminate(error) from error
            raise
        if response.status not in (301, 302, 307, 308) or "Location" not in response.headers:
            break
        url = urljoin(url, response.headers["Location"])
    _record_response(f"{response.status} {text}")
    summary = f"{method} {url} returned {response.status} {text}".strip()
    if response.status in rejected:
        raise Rejected(summary)
    if response.status // 100 != 2:
        raise (_NotFound if response.status == 404 else Indeterminate)(summary)
    try:
        return response.status, json.loads(text)
    except ValueError:
        # Without a length, a server that is killed after the headers seems to send an empty body.
        if not is_framed and (text.startswith(("{", "[")) or needs_body and not text):
            raise Indeterminate(f"{summary}, and the body may be incomplete") from None
    return response.status, text


def _exchange(method: str, url: str, body: str) -> tuple[Any, bool, str]:
    """Each request has its own connection, so that a refusal proves that nothing was sent."""
    from http.client import HTTPConnection
    from urllib.parse import urlsplit

    parts = urlsplit(url)
    if parts.scheme != "http" or not parts.netloc:  # also a redirect to an unknown leader
        raise Rejected(f"{url} is no URL of plain HTTP")
    connection = HTTPConnection(parts.netloc)
    try:
        try:
            connection.connect()
        except ConnectionRefusedError as error:
            raise Rejected(f"{parts.netloc} refused the connection") from error
        kind = ("application/json" if body.startswith(("{", "[", '"')) else
                "application/x-www-form-urlencoded" if re.match(r"\w+=", body) else "text/plain")
        connection.request(method, parts._replace(scheme="", netloc="").geturl(),
                           body.encode() or None, {"Content-Type": kind} if body else {})
        response = connection.getresponse()
        is_framed = response.length is not None or bool(response.chunked)
        return response, is_framed, response.read().decode(errors="replace").strip()
    finally:
        connection.close()


class Resp:
    """A connection to "HOST[:PORT]" in RESP, the protocol of Redis."""

    def __init__(self, server: str) -> None:
        host, _, port = server.partition(":")
        with socket.create_connection((host, int(port or 6379))) as connection:
            self._stream = connection.makefile("rwb")  # keeps the connection open

    def call(self, command: str) -> Any:
        """Sends the command's words, and returns a text, an int, None or a list of those.

        Raises Rejected for an error that precedes the command's execution, such as READONLY or
        MOVED, and Indeterminate for any other.
        """
        _completion.pop("response", None)
        words = [word.encode() for word in command.split()]
        self._stream.write(b"*%d\r\n" % len(words)
                           + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in words))
        self._stream.flush()
        return self._receive(is_element=False)

    def wait(self, replicas: int) -> None:
        """Raises Indeterminate unless this many replicas get the connection's writes in 500 ms."""
        try:
            if replicas > 0 and self.call(f"WAIT {replicas} 500") < replicas:
                raise Indeterminate("too few replicas have acknowledged the write")
        except Rejected as error:  # it does not undo the writes
            raise Indeterminate(error) from error

    def close(self) -> None:
        self._stream.close()

    def _receive(self, is_element: bool) -> Any:
        line = self._decode(self._stream.readline())
        if not is_element:
            _record_response(line)
        kind, text = line[:1], line[1:]
        if kind == "+":
            return text
        if kind == "-":  # in a list, other commands of a transaction may have been executed
            is_refusal = not is_element and text.partition(" ")[0] in _REDIS_REFUSALS
            raise (Rejected if is_refusal else Indeterminate)(text)
        if not re.fullmatch(r"[:$*]-?\d+", line):
            raise Indeterminate(f"the response {line!r} is not in RESP 2")
        if kind == ":":
            return int(text)
        if (size := int(text)) < 0:
            return None
        if kind == "*":
            return [self._receive(is_element=True) for _ in range(size)]
        text = self._decode(self._stream.read(size + 2), size + 2)
        if not is_element:
            _record_response(f"{line} {text}")
        return text

    def _decode(self, data: bytes, least: int = 0) -> str:
        if len(data) < least or not data.endswith(b"\r\n"):
            raise ConnectionError("the server closed the connection")
        return data[:-2].decode(errors="replace")


class _Polling(Workload):
    """Declares a model, and waits for the servers to catch up until Ordain sends `timeout`."""

    _model = ""
    _functions: Collection[str] = ()  # of the model
    _has_expired = False

    def _attempt(self, action: Callable[[], Any], read_only: bool, fields: dict[str, Any]) -> bool:
        if fields["f"] in self._functions:
            fields = {**fields, "ordain/model": self._model}
        return super()._attempt(action, read_only, fields)

    def _back_off(self, since: float, longest: float) -> None:
        self._disconnect()  # a server may close an idle connection
        pause = min(max((time.monotonic() - since) / 4, 0.5), longest)
        if select.select([0], [], [], pause)[0]:
            self._has_expired |= _input_line() == b"timeout"


class Store(_Polling, Register):
    """A Register that fails over by default, and whose replicas may only converge.

    With `eventual`, reads may be stale. In the end, each replica must have every acknowledged key,
    and all must agree on its value. The cluster file then needs no `check`.
    """

    def __init__(self, servers: Sequence[str], *, eventual: bool = False, failover: bool = True,
                 final_servers: Sequence[str] = (), **options: Any) -> None:
        super().__init__(servers, failover=failover, final_servers=final_servers, **options)
        self._eventual = eventual
        self._replicas = list(final_servers or servers)
        if eventual:
            self._final_servers = [self.server]  # one call of final() visits every replica
        self._model = "eventual-kv" if eventual else "cas-register"
        self._functions = "read", "write", "cas", "final-read"
        self._acknowledged: set[int] = set()  # keys
        self._unwritten: list[int] = []

    def step(self) -> None:
        if not self._eventual:
            return super().step()
        # An even key is written once. The clients share an odd key for a moment, so that their
        # writes conflict, and no later write repairs the result.
        value = self.unique()
        if self.random.random() < 0.5:
            key = 2 * value
        else:
            key = int(time.time() / (5 * self._pause)) % 100_000 * 2 + 1
        if self._attempt(lambda: _nothing(self.write(key, value), "write"), False,
                         dict(f="write", key=key, value=value)):
            self._acknowledged.add(key)
        else:
            self._unwritten.append(key)

    def final(self) -> None:
        if not self._eventual:
            return super().final()
        # A replica may learn of earlier writes only with a later one, which is not checked.
        value, self._failover = self.unique(), True
        self.perform("write", lambda: _nothing(self.write(2 * value, value), "write"),
                     key=2 * value, value=value)
        self._failover = False
        keys = self._unsettled("read", sorted(self._acknowledged))
        progress_at, count = time.monotonic(), 1
        while keys and not self._has_expired:  # one key stands for all while nothing changes
            self._back_off(progress_at, longest=60)
            left = self._unsettled("read", keys[:count]) + keys[count:]
            count = 1
            if left != keys:
                keys, progress_at, count = left, time.monotonic(), len(left)
        self._unsettled("final-read", keys)

    def _unsettled(self, f: str, keys: list[int]) -> list[int]:
        """Reads the keys at every replica, and returns those that are worth another read."""
        values: dict[int, set[int | None]] = {key: set() for key in keys}

        def read(key: int) -> Any:
            values[key].add(found := _number(self.read(key), "read"))
            return found

        for replica in self._replicas:
            for key in keys:
                self._move_to(replica)
                self.perform(f, functools.partial(read, key), read_only=True, key=key,
                             value=str(replica), poll=True)
        return [key for key in keys if None in values[key] or len(values[key]) > 1]

    def _final_probes(self, home: str) -> tuple[list[_Probe], list[_Probe]]:
        if not self._eventual:
            return super()._final_probes(home)
        keys = sorted({2 * self.unique(), *self._unwritten[-_RETRIED_KEYS:]})
        return [], [(server, key, functools.partial(self._probe_write, key))
                    for server in self._write_probed or [home] for key in keys]


class HttpStore(Store):
    """Reads and writes with requests such as "GET /kv/{key}" and "PUT /kv/{key} {value}".

    `value` returns the number or None from a read's body, and `ok` whether a write's body
    acknowledges it. A write that gets a status in `rejected` must never take effect.
    """

    def __init__(self, servers: Sequence[str], *, read: str, write: str,
                 value: Callable[[Any], Any] | None = None, ok: Callable[[Any], Any] | None = None,
                 rejected: Collection[int] = (), **options: Any) -> None:
        super().__init__(servers, **options)
        self._requests = _Templates(read, write)
        self._value, self._ok, self._statuses = value, ok, rejected
        self._expects_body = ok is not None  # of a write

    def read(self, key: int) -> int | None:
        try:
            body = http(self.server, self._requests.read(key), self._statuses)
        except _NotFound:
            return None
        try:
            found = self._value(body) if self._value else _field(body, key)
        except (LookupError, TypeError) as error:  # such as a follower's refusal
            raise Indeterminate(f"the response {body!r} has no value ({error!r})") from error
        return _stored_number(found)

    def write(self, key: int, value: int) -> None:
        status, body = _call_http(self.server, self._requests.write(key, value), self._statuses,
                                  self._expects_body)
        self._expects_body |= body != ""
        if status == 202 and not self._eventual:
            raise Indeterminate("the status 202 does not say that the write has taken effect")
        if not (self._ok(body) if self._ok else not _reports_error(body)):
            raise Indeterminate(f"the response {body!r} is no acknowledgement (see the option ok)")


class RespStore(Store):
    """Reads and writes with commands in RESP, by default with GET and SET."""

    def __init__(self, servers: Sequence[str], *, read: str = "GET {key}",
                 write: str = "SET {key} {value}", **options: Any) -> None:
        super().__init__(servers, **options)
        self._commands = _Templates(read, write)

    def connect(self, server: str) -> Resp:
        return Resp(server)

    def read(self, key: int) -> int | None:
        return _stored_number(self.connection.call(self._commands.read(key)))

    def write(self, key: int, value: int) -> None:
        response = self.connection.call(self._commands.write(key, value))
        if response != "OK" and not isinstance(response, int):
            raise Indeterminate(f"the response {response!r} is no acknowledgement")


class _Templates:
    """Other braces than those of {key} and {value} stay, so that a template can contain JSON."""

    def __init__(self, read: str, write: str) -> None:
        _require("{key}" in read, "`read` must contain {key}", read)
        _require("{key}" in write and "{value}" in write,
                 "`write` must contain {key} and {value}", write)
        self._read, self._write = read, write

    def read(self, key: int) -> str:
        return self._read.replace("{key}", str(key))

    def write(self, key: int, value: int) -> str:
        return self._write.replace("{key}", str(key)).replace("{value}", str(value))


def _reports_error(body: Any) -> bool:
    """Many small servers report errors with the status 200. A wrong True accuses no server."""
    if not isinstance(body, dict):
        return bool(re.search(_WORDS_OF_ERRORS, str(body)))
    return any(item is False if name.lower() in ("ok", "success") else
               bool(item) if name.lower() in ("error", "errors") else
               isinstance(item, str) and _reports_error(item) for name, item in body.items())


def _field(body: Any, key: int) -> Any:
    """Returns the field "value" of an object, or its only field if that is named after the key."""
    if isinstance(body, dict) and not _reports_error(body):
        for name, item in body.items():
            if name.lower() == "value" or len(body) == 1 and name.endswith(str(key)):
                return item
    return body


def _stored_number(found: Any) -> int | None:
    """Written values are positive, so 0 and -1 stand for a missing key."""
    if found is None or found == "":
        return None
    if not re.fullmatch(r"-?[0-9]+", str(found)):
        raise Indeterminate(f"the response {found!r} is no value")
    return int(found) if int(found) > 0 else None


class Jobs(_Polling):
    """Submits jobs, which must all finish. The cluster file needs no `check`."""

    _model = "jobs"
    _functions = "submit", "check-job", "await-new-job", "final-check"

    def __init__(self, servers: Sequence[str], **options: Any) -> None:
        super().__init__(servers, **options)
        self._unfinished: list[int | str] = []  # the one that was checked last is at the end
        self._newest: int | str = ""

    @abc.abstractmethod
    def submit(self) -> int | str:
        """Submits a job, and returns its id."""

    @abc.abstractmethod
    def is_done(self, job: Any) -> bool:
        """Returns whether the job with this id has finished."""

    def step(self) -> None:
        self.perform("submit", self._submit)
        for job in self._unfinished[:2]:  # a system may keep results only for a while
            self._perform_check("check-job", job)

    def final(self) -> None:
        self.perform("submit", self._submit)  # the system must still take work
        began = time.monotonic()
        while self._unfinished:
            is_last = self._has_expired and self._newest not in self._unfinished
            # Results may expire, so one job cannot stand for the others.
            for job in [each for each in self._unfinished if each != self._newest]:
                is_answered = self._perform_check("final-check" if is_last else "check-job", job)
                if is_last and is_answered and job in self._unfinished:
                    self._unfinished.remove(job)
            if self._newest in self._unfinished:
                self._attempt(self._await_new_job, True,
                              dict(f="await-new-job", value=self._newest, final=True, poll=True))
            if self._unfinished:
                self._back_off(began, longest=15)

    def _submit(self) -> int | str:
        job = self.submit()
        _require(type(job) in (int, str), "submit() must return an int or a text", job)
        if job not in self._unfinished:
            self._unfinished.append(job)
        self._newest = job
        return job

    def _perform_check(self, f: str, job: int | str) -> bool:
        self._unfinished.append(job)  # an error must not keep the others from their turns
        self._unfinished.remove(job)
        return self._attempt(lambda: self._state(job), True,
                             dict(f=f, value=job, final=self._is_final, poll=self._is_final))

    def _state(self, job: int | str) -> str:
        try:
            if _condition(self.is_done(job), "is_done") is False:
                return "not done"
        except _NotFound:  # a result may exist only once the job is done
            return "not found"
        if job in self._unfinished:
            self._unfinished.remove(job)
        return "done"

    def _await_new_job(self) -> str:
        """Fails until the job is done, because a system that runs no new job is stuck."""
        if (state := self._state(self._newest)) != "done":
            raise Indeterminate(f"the job is {state}")
        return state

    def _final_probes(self, home: str) -> tuple[list[_Probe], list[_Probe]]:
        def submit() -> bool:
            return self._attempt(self._submit, False, dict(f="submit", final=True, probe=True))

        def check() -> bool:
            return self._attempt(lambda: self._state(self._newest), True,
                                 dict(f="check-job", value=self._newest, final=True, probe=True))

        return [], [(server, None, each) for server in self._probed for each in (submit, check)]
