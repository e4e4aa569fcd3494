"""A mock payment provider, with the requests "charge ORDER [IDEMPOTENCY_KEY]" and "list"."""
import contextlib
import socketserver

charges: dict[object, str] = {}  # the orders, by key


class Handler(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        with contextlib.suppress(OSError):
            while (line := self.rfile.readline().decode()).endswith("\n"):
                verb, *words = line.split()
                if verb == "charge":
                    charges.setdefault(words[1] if words[1:] else object(), words[0])
                response = "ok" if verb == "charge" else " ".join(charges.values())
                self.wfile.write(f"{response}\n".encode())


socketserver.ThreadingTCPServer(("0.0.0.0", 7000), Handler).serve_forever()
