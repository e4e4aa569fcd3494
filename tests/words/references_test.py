#!/usr/bin/env python3
"""references_test.py ORDAIN: compares the program's texts with the files that they name, and the
manual's tables with the program's own."""
import json
import re
import sys
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
import prose  # noqa: E402
from words_test import HERE, files, outputs  # noqa: E402

ROOT = HERE.parents[1]
PATH = re.compile(r'(?<![\w/.-])((?:tools|scenarios|protocols|sim|tests)/[\w./*-]*[\w*])(#[\w-]+)?')
# `ordain new` names the files of the project that it writes.
OTHER_ROOTS = {'tools/cli/verb_new.cc': ROOT / 'tools/library/new/template'}


def anchors(page):
    return {'#' + re.sub(r'[^\w -]', '', heading).lower().replace(' ', '-')
            for heading in re.findall(r'(?m)^#+ (.*)', page.read_text())}


def dead_paths(text, root=ROOT):
    def exists(path):  # a scenario's name needs no extension
        return any(root.glob(path)) or (root / f'{path}.json').exists()

    return [path + anchor for path, anchor in PATH.findall(text)
            if not exists(path) or anchor and anchor not in anchors(root / path)]


def page(name):
    return (ROOT / 'tools/docs' / name).read_text()


def first_column(name, header):
    """Returns the quoted names in the first column of the page's table with this header."""
    rows = page(name).split(f'\n| {header} |')[1].split('\n\n')[0].splitlines()[2:]
    return [word for row in rows for word in re.findall(r'`"?([^`"]+)"?`', row.split('|')[1])]


class References(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.printed = {command: text for command, text, _ in outputs(PROGRAM, ROOT)}

    def test_a_dead_file_or_heading_is_noticed(self):
        dead = ['tools/docs/gone.md', 'tools/docs/cli.md#gone', 'scenarios/gone/*.json']
        alive = ['tools/docs/cli.md#json-output', 'scenarios/raft/*.json']
        self.assertEqual(dead_paths('. See '.join(alive + dead)), dead)

    def test_printed_paths_exist(self):
        scripts = [(str(path), path.read_text(), prose.shell)
                   for path in ROOT.glob('tools/setup/*.sh')]
        texts = [(name, piece) for name, text, extract in [*files(ROOT), *scripts]
                 if not name.endswith('.md') for _, piece in extract(text)]
        texts += [(name, text.replace(f'{ROOT}/', '')) for name, text in self.printed.items()]
        self.assertTrue(any('tools/docs/' in text for _, text in texts))
        self.assertEqual([(name, path) for name, text in texts
                          for path in dead_paths(text, OTHER_ROOTS.get(name, ROOT))], [])

    def test_the_manual_lists_each_fault(self):
        self.assertCountEqual(first_column('scenarios.md', 'Action'),
                              re.findall(r'(?m)^\w+', self.printed['ordain list faults --long']))

    def test_the_manual_lists_each_lab(self):
        self.assertCountEqual(first_column('teaching.md', 'Lab'),
                              [lab.parent.name for lab in ROOT.glob('tools/labs/*/lab.json')])

    def test_the_manual_lists_each_version_of_the_rules(self):
        schema = json.loads((ROOT / 'scenarios/scenario.schema.json').read_text())
        self.assertCountEqual(first_column('compatibility.md', 'Value'),
                              schema['properties']['fault_semantics']['enum'])

    def test_the_manual_lists_each_engine(self):
        header = (ROOT / 'sim/run/engine_version.h').read_text()
        engines = {re.search(r'kEngineVersion = "(.*)"', header)[1],
                   *(folder.name for folder in ROOT.glob('tests/released/[0-9]*'))}
        releases = page('compatibility.md') + (ROOT / 'CHANGELOG.md').read_text()
        listed = re.findall(r'(?m)^The engine is (\d+\.\d+)', releases)
        self.assertEqual(set(listed), engines)


if __name__ == '__main__':
    PROGRAM = Path(sys.argv.pop(1)).resolve()
    unittest.main()
