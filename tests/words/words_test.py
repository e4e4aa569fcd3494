#!/usr/bin/env python3
"""Fails if text that users read has a term of terms.txt.

usage: words_test.py [--program ORDAIN] [--self-test] [PATH_PREFIX...]
"""
import argparse
import bisect
import fnmatch
import itertools
import os
import pathlib
import re
import sys
import tempfile

sys.dont_write_bytecode = True
import prose  # noqa: E402
import running  # noqa: E402

HERE = pathlib.Path(__file__).resolve().parent
# The first pattern that matches a file's path decides how the file is read.
SOURCES = [
    ('tests/golden/*.txt', prose.plain),
    ('tests/released/*', None),
    ('tests/cases/*/*', None),
    ('*.md', prose.markdown),
    ('tests/*', None),
    ('*.test.ts', None),
    ('scenarios/*.schema.json', prose.json_values),
    ('scenarios/*.json', prose.about),
    ('tools/explorer/web/src/*.ts', prose.script),
    ('tools/explorer/web/*.svelte', prose.markup),
    ('tools/explorer/web/*.html', prose.markup),
    ('*.cc', prose.cpp),
    ('*.h', prose.cpp),
    ('dev', prose.shell),
    ('tools/setup/*.sh', prose.shell),
    ('tools/completion/*', prose.shell),
    ('CMakeLists.txt', prose.shell),
    ('CMakePresets.json', prose.json_values),
]
# For the self-test: a file of each kind. Only TERM, which is on line 2, is text for users.
SAMPLES = {
    'tests/golden/a/b.txt': '$ ordain run\nits TERM\n',
    'tools/docs/a.md': '`story`, --story, [a](story.md), story/a, the_story\nits TERM.\n',
    'tools/docs/b.md': '```text\nits TERM\n```\n```cpp\nint story;  // a story\n```\n',
    'scenarios/lessons/a.md': '```json predict\n{"story": 1, "why": "its TERM"}\n```\n',
    'scenarios/regressions/a.json': '{"name": "a story",\n"about": "its TERM"}',
    'scenarios/a.schema.json': '{"story": {"enum": ["story"],\n"description": "its TERM"}}',
    'tools/explorer/web/src/a.ts': "f('story'); // 'a story'\nf(`${story} ${g(`its TERM`)}`);",
    'tools/explorer/web/src/A.svelte': '<p class="a story" on:x={() => story}>{story}\nTERM</p>',
    'tools/explorer/web/src/B.svelte': '<!-- a story -->\n<p title="its TERM {story}"></p>',
    'tools/explorer/web/src/C.svelte': "<script>let story;\nf('its TERM');</script>",
    'sim/a.cc': 'f(story, \'"\', "story");  // "a story"\nf("its " "TERM");',
    'dev': '# "a story"\nsay "$story: its TERM"\n',
}


def rows(name):
    lines = (HERE / name).read_text().splitlines()
    return [line.split(' :: ') for line in lines if line and not line.startswith('#')]


def compile_term(pattern):
    pattern = re.sub(r'\bN\b', r'[nc]\\d+', pattern)
    pattern = re.sub(r'\\S', r'(?:(?!\\0)\\S)', pattern)  # a NUL ends each piece of text
    spaces = r'\(\?<[!=][^)]*\)|\[[^]]*\]|( )'  # but not in a look-behind or a class
    pattern = re.sub(spaces, lambda m: r'(?:\s+)' if m[1] else m[0], pattern)
    return re.compile(rf'(?:{pattern})(?![\w/]|\.\w)')


TERMS = [(row[0], compile_term(row[1]), row[2]) for row in rows('terms.txt') if len(row) == 3]


def matches(text):
    """Yields each term in the text with its standard term. Flags and paths are not terms."""
    text = text.lower()
    for _, pattern, standard in TERMS:
        for match in pattern.finditer(text):
            if not re.search(r'(\w|[/.#$]|--)\Z', text[max(0, match.start() - 2):match.start()]):
                yield match, standard


def findings(sources):
    """Returns (name, line, term, standard term) for sources given as (name, text, extractor)."""
    pieces = [(name, text, *piece) for name, text, extract in sources for piece in extract(text)]
    starts = list(itertools.accumulate((len(piece[3].lower()) + 1 for piece in pieces), initial=1))
    allowed = rows('allowed.txt')
    found = []
    for match, standard in matches('\0' + '\0'.join(piece[3] for piece in pieces) + '\0'):
        index = bisect.bisect(starts, match.start()) - 1
        name, text, offset, piece = pieces[index]
        at = match.start() - starts[index]
        if not any(place.start() <= at < place.end()
                   for glob, words, _ in allowed if fnmatch.fnmatch(name, glob)
                   for place in re.finditer(words, piece)):
            line = text.count('\n', 0, offset) + piece.count('\n', 0, at) + 1
            found.append((name, line, ' '.join(match[0].split()), standard))
    return sorted(found)


def files(root, prefixes=('',)):
    for folder, folders, names in os.walk(root):
        folders[:] = [f for f in folders if f not in ('build', 'node_modules') and f[0] != '.']
        for path in (pathlib.Path(folder, name) for name in names):
            name = path.relative_to(root).as_posix()
            extract = next((e for glob, e in SOURCES if fnmatch.fnmatchcase(name, glob)), None)
            if extract and name.startswith(prefixes):
                yield name, path.read_text(errors='replace'), extract


def outputs(program, root):
    """Yields the help of each subcommand and each list. files() reads the scenarios."""
    def output(*arguments):
        text = running.ordain(program, *arguments, statuses=[0], cwd=root).stdout
        return ' '.join(['ordain', *arguments]), text, prose.plain

    top = output('--help')
    yield top
    subcommands = re.findall(r'^  ([a-z]+)  ', top[1], re.M)
    assert 'run' in subcommands, 'the help lists no subcommands'
    for subcommand in subcommands:
        yield output(subcommand, '--help')
    for what in 'protocols', 'properties', 'mutants', 'faults', 'workloads', 'strategies':
        yield output('list', what, '--long')


def self_test():
    for example, pattern, _ in TERMS:
        assert pattern in [match.re for match, _ in matches(f'\0{example}\0')], example
    for _, text in (row for row in rows('terms.txt') if len(row) == 2):
        assert not list(matches(text)), list(matches(text))
    with tempfile.TemporaryDirectory() as folder:
        root = pathlib.Path(folder)
        for name, text in {**SAMPLES, 'tests/released/a.md': 'TERM'}.items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(text.replace('TERM', 'patience'))
        found = [finding[:3] for finding in findings(files(root))]
        assert found == [(name, 2, 'patience') for name in sorted(SAMPLES)], found
        program = root / 'program'
        program.write_text('#!/bin/sh\necho "  run  its patience"\n')
        program.chmod(0o755)
        names = {finding[0] for finding in findings(outputs(program, root))}
        assert {'ordain --help', 'ordain run --help', 'ordain list mutants --long'} <= names, names


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument('--program', type=os.path.abspath, help='also check its help and lists')
    parser.add_argument('--self-test', action='store_true', help='check the test itself')
    parser.add_argument('prefixes', nargs='*', default=[''], help='check only these paths')
    options = parser.parse_args()
    if options.self_test:
        return self_test()
    root = HERE.parent.parent
    sources = list(files(root, tuple(options.prefixes)))
    if options.program:
        sources += outputs(options.program, root)
    found = findings(sources)
    for name, line, term, standard in found:
        print(f'{name}:{line}: "{term}": write {standard}')
    print(f'{len(found)} non-standard terms in {len(sources)} sources')
    return 1 if found or not sources else 0


if __name__ == '__main__':
    sys.exit(main())
