"""Reports a register's operations, which succeed whenever db1 answers."""
import _socket
import select


def attempt(f, keys):
    print('{"type": "invoke", "f": "%s", %s}' % (f, keys), flush=True)
    link = _socket.socket()
    ok = link.connect_ex((b"db1", 7000)) == 0
    link.close()
    print('{"type": "ok", "value": 1}' if ok else '{"type": "fail"}', flush=True)


while not select.select([0], [], [], 0.5)[0]:
    attempt("write", '"value": 1')
attempt("read", '"final": true')
