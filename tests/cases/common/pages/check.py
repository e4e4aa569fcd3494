"""Requires that each page is small, links only to existing files, and has no injected element."""
import sys
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote


class Checker(HTMLParser):
    def handle_starttag(self, tag, attributes):
        values = dict(attributes)
        assert "src" not in values, (page, tag)
        assert tag != "a" or (page.parent / unquote(values["href"])).is_file(), (page, values)


for page in map(Path, sys.argv[1:]):
    text = page.read_text(encoding="utf-8")
    assert page.stat().st_size < 2_000_000 and not set(text) & set("\uffff\x1b"), page
    Checker().feed(text)
