#!/usr/bin/env python3
"""Guards the library's boundary: programs written for an earlier release keep compiling, and the
public headers stay documented and sufficient."""
import hashlib
import re
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
PUBLIC = ROOT / "tools/library/ordain"
TEMPLATE = ROOT / "tools/library/new/template"


def includes_quirks(name):
    text = (PUBLIC / name).read_text()
    nested = re.findall(r"(?m)^#include <ordain/(.*)>", text)
    return '#include "sim/base/quirks.h"' in text or any(map(includes_quirks, nested))


class EarlierRelease(unittest.TestCase):
    def test_its_programs_are_unchanged(self):
        """Other tests compile and run these files, so an edit could hide a break.
        Put new tests into new files, and filter outdated ones by name in CMake."""
        for line in (HERE / "sources.sha256").read_text().splitlines():
            digest, path = line.split()
            self.assertEqual(hashlib.sha256((ROOT / path).read_bytes()).hexdigest(), digest, path)

    def test_its_public_headers_still_expose_the_quirks(self):
        names = ("adapter api compare explore fuzz gtest history kv load main protocol replay run "
                 "script sweep version").split()
        self.assertEqual([name for name in names if not includes_quirks(name + ".h")], [])

    def test_its_headers_exist(self):
        """CMakeLists.txt also compiles the installed ones together."""
        headers = (HERE / "headers.txt").read_text().split()
        self.assertEqual([path for path in headers if not (ROOT / path).is_file()], [])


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
