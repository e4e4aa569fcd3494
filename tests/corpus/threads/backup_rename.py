# A writer moves the old file to a backup first, and a reader without a lock then finds no file.
#   cluster: --cluster registers.json --nemesis stall
import os
import threading

import registers

writing = threading.Lock()


def load(key):
    try:
        with open(key) as file:
            return file.read()
    except FileNotFoundError:
        return "0"


def handle(request):
    if request.verb == "get":
        return request.apply(load(request.key))[1]
    with writing:
        value, response = request.apply(load(request.key))
        with open("draft", "w") as file:
            file.write(value)
        if not registers.FIXED and os.path.exists(request.key):
            os.replace(request.key, "backup")
        os.replace("draft", request.key)
    return response


registers.serve(handle)
