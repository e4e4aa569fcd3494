# An update reads its register in one critical section, and stores it in another.
#   cluster: --cluster registers.json --nemesis stall
import registers
from registers import lock, values


def handle(request):
    with lock:
        old = values.get(request.key, "0")
        new, response = request.apply(old)
    if new == old:
        return response
    with lock:
        if registers.FIXED:
            new, response = request.apply(values.get(request.key, "0"))
        values[request.key] = new
    return response


registers.serve(handle)
