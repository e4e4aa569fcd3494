"""Answers each line from a task, which also uses the event loop's thread pool."""
import asyncio
import random
import sys
import uuid


async def reply(loop, line):
    await asyncio.sleep(random.random() / 500)
    name = await loop.run_in_executor(None, uuid.uuid4)
    print(id(line), file=sys.stderr)
    print(name, loop.time(), line, end="", flush=True)


async def main():
    loop, reader, tasks = asyncio.get_running_loop(), asyncio.StreamReader(), []
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), sys.stdin)
    async for line in reader:
        tasks.append(loop.create_task(reply(loop, line.decode())))


asyncio.run(main())
