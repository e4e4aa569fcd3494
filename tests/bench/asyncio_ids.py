"""A node for the workload unique-ids, which handles each request in a task of its own."""
import asyncio
import itertools
import json
import sys

ids = itertools.count()


async def handle(line):
    message = json.loads(line)
    request = message["body"]
    body = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    if request["type"] != "init":
        body["id"] = next(ids)
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)


async def main():
    lines = asyncio.StreamReader()
    await asyncio.get_running_loop().connect_read_pipe(
        lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
    async for line in lines:
        await asyncio.create_task(handle(line))


asyncio.run(main())
