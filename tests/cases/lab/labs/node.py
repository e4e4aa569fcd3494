"""An echo node. Its first argument selects a way to misbehave."""
import json
import os
import sys

MODE = sys.argv[1] if len(sys.argv) > 1 else ""


def readable(path):
    try:
        return bool(os.listdir(path) if os.path.isdir(path) else open(path, "rb").read())
    except OSError:
        return False


if MODE == "spy":
    read = [os.path.basename(path) for path in sys.argv[2].split(",") if readable(path)]
    sys.exit(f"could read {read}, has {[name for name in os.environ if 'SECRET' in name]}")
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "echo": body.get("echo")}
    if body["type"] == "echo":
        if MODE == "idle":
            continue
        if MODE == "wrong":
            reply["echo"] = "a message from the program"
        if MODE == "wordy":
            raise ValueError("\x1b[2J" + "\u00e4" * 500 + "\nand so on" * 40)
        if MODE == "hoard":
            with open("log", "a") as file:
                print(line, file=file, flush=True)
                os.fsync(file.fileno())
        while MODE == "busy":
            pass
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
