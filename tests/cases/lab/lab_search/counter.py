"""A counter on one server. The argument selects a bug."""
import sys

from ordain_lab import UNAVAILABLE, Node

MODE = sys.argv[1]


class Counter(Node):
    def start(self):
        self.is_stuck = MODE == "stuck" and self.load("number", 0) > 0

    def on_generate(self, request):
        if self.is_stuck:
            return None
        if MODE == "refuses":
            return self.reply_error(request, UNAVAILABLE, "no")
        number = self.load("number", 0) + 1
        if MODE == "early":
            self.reply(request, "generate_ok", {"id": number})
        self.save("number", number)
        wrong = {"skips": 2 * number, "swaps": (number - 1 ^ 1) + 1, "text": str(number)}
        if MODE != "forgets" or number % 3:
            self.reply(request, "generate_ok", {"id": wrong.get(MODE, number)})


Counter().run()
