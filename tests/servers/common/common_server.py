"""A store and a job service, in HTTP and RESP. Usage: common_server.py BEHAVIOUR INDEX"""
import json
import select
import socket
import sys
import time

MODE, INDEX = sys.argv[1], int(sys.argv[2])
IS_REPLICATED = MODE in ("gossips", "keeps_conflicts", "gossips_until_restart")
values = {}  # by key: [time, value]


def store(key, value):
    if MODE != "ignores":
        values[key] = [time.time(), value]
        log.write(json.dumps({key: values[key]}).encode() + b"\n")


def merge(others):
    for key, entry in others.items():
        if key not in values or entry > values[key] and MODE != "keeps_conflicts":
            values[key] = entry


def respond_to_job(method, job):
    """Every tenth job takes 20 s, and has no record until then."""
    if method == "POST":
        job = str(1 if MODE == "same_id" else int(time.time() * 1e6))
        if MODE == "stops" and has_restarted:
            store(job, 9999)
        else:
            store(job, 20 if count % 10 == 1 else 0.3)
        return "202 Accepted", json.dumps({"id": job})
    if job not in values or time.time() < sum(values[job]):
        return "404 Not Found", ""
    return "200 OK", "true"


def respond_to_http(method, path, body):
    key, is_odd = path.split("/")[-1], MODE == "odd"
    if path.startswith("/jobs"):
        return respond_to_job(method, key)
    if path == "/merge":
        return merge(json.loads(body))
    if is_odd and INDEX != 1:
        return f"{303 if count % 2 else 307} Elsewhere\r\nLocation: http://db1:7000{path}", ""
    if is_odd and count % 5 == 0:
        return "200 OK", ["not the leader", '{"success": false}', '{"value": 0, "error": 1}'][
            count // 5 % 3]
    if method == "GET":
        if key not in values:
            return "404 Not Found", ""
        return "200 OK", json.dumps({key if count % 2 else "Value": values[key][1]})
    if MODE == "aborts" and count % 3 == 0:
        return "200 OK", '{"state": "aborted"}'
    if is_odd and count % 7 == 1:
        return "202 Accepted", "queued"
    store(key, json.loads(body)["value"])
    return ("500 Lost leadership", "") if is_odd and count % 3 == 0 else ("200 OK", "stored")


def serve_http(connection, stream, line):
    size = 0
    while (header := stream.readline().strip().lower()):
        size = int(header.split()[1]) if header.startswith(b"content-length") else size
    response = respond_to_http(*line.decode().split()[:2], stream.read(size))
    if response:
        connection.sendall(f"HTTP/1.0 {response[0]}\r\n\r\n".encode())
        if MODE != "odd" or count % 11 or count < 20:  # as if the process were killed here
            connection.sendall(response[1].encode())
    raise ConnectionError


def serve_resp(connection, stream, line):
    _, key, *value = [(stream.readline(), stream.readline())[1].decode().strip()
                      for _ in range(int(line[1:]))]
    if not value:
        text = values.get(key, [0, None])[1]
        return connection.sendall((f"${len(text)}\r\n{text}\r\n" if text else "$-1\r\n").encode())
    if MODE == "odd" and count % 3 == 0:
        return connection.sendall(b"-READONLY a replica\r\n")
    store(key, value[0])
    error = {"odd": b"-ERR timeout\r\n", "false_refusal": b"-READONLY\r\n"}.get(MODE)
    connection.sendall(error if error and count % 3 == 1 else b"+OK\r\n")


def gossip():
    body = json.dumps(values)
    with socket.create_connection((f"db{3 - INDEX}", 7000)) as peer:
        peer.sendall(f"PUT /merge HTTP/1.0\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())


log = open("log", "ab+", buffering=0)
log.seek(0)
for record in log.read().splitlines():
    values.update({} if MODE == "forgets" else json.loads(record))
    IS_REPLICATED &= MODE != "gossips_until_restart"
has_restarted = log.tell() > 0
sockets, count, gossip_at = [socket.create_server(("0.0.0.0", 7000))], 0, time.time() + 15
while True:
    if IS_REPLICATED and time.time() > gossip_at:  # long after the final reads have begun
        gossip_at += 15
        gossip()
    for ready in select.select(sockets, [], [], 1)[0]:
        if ready is sockets[0]:
            sockets.append(ready.accept()[0])
            continue
        try:
            with ready.makefile("rb") as reader:
                if not (first := reader.readline()):
                    raise ConnectionError
                count += 1
                (serve_resp if first.startswith(b"*") else serve_http)(ready, reader, first)
        except OSError:
            sockets.remove(ready)
            ready.close()
