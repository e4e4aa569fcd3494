#!/usr/bin/env python3
"""Checks that the public headers are documented, and suffice for a new project."""
import re
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
PUBLIC = ROOT / "tools/library/ordain"
TEMPLATE = ROOT / "tools/library/new/template"


class PublicHeaders(unittest.TestCase):
    def test_are_all_documented(self):
        names = [path.name for path in PUBLIC.rglob("*") if path.is_file()]
        manual = (ROOT / "tools/docs/cpp-api.md").read_text()
        self.assertEqual([name for name in names if f"/ordain/{name})" not in manual], [])

    def test_suffice_for_the_project_template(self):
        sources = [*TEMPLATE.glob("src/*"), *TEMPLATE.glob("tests/*")]
        self.assertGreater(len(sources), 4)
        for source in sources:
            for form, name in re.findall(r'#include (["<])(.*)[">]', source.read_text()):
                if form == '"':
                    allowed = (source.parent / name).resolve() in sources
                else:  # a standard header has no extension
                    allowed = "." not in name or (PUBLIC.parent / name).parent == PUBLIC
                self.assertTrue(allowed, f"{source} includes {name}")


if __name__ == "__main__":
    unittest.main()
