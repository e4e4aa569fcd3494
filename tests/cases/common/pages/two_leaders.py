"""Requires two leaders at once in a page's timeline."""
import json
import re
import sys

data = re.search(r'id="ordain-run">(.*?)</script>', open(sys.argv[1]).read(), re.S)
run = json.loads(data.group(1))
spans = sorted((span["from"][0], span["to"][0])
               for span in run["spans"] if span["kind"] == "leader")
if not any(later[0] < earlier[1] for earlier, later in zip(spans, spans[1:])):
    sys.exit(f"the leaders never overlap: {spans}")
