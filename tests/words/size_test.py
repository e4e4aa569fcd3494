#!/usr/bin/env python3
"""Fails if the hand-edited documents together exceed their size limit."""
import fnmatch
import sys

sys.dont_write_bytecode = True
from words_test import HERE, files  # noqa: E402

MAX_BYTES = 280_000
# The generated reference, the lessons and the labs' handouts. Capital letters mark the lesson
# folder's own documents.
EXEMPT = ['scenarios/REFERENCE.md', 'scenarios/lessons/[a-z]*.md', 'tools/labs/*/README.md']


def main():
    sizes = {name: len(text.encode()) for name, text, _ in files(HERE.parent.parent)
             if name.endswith('.md') and not any(fnmatch.fnmatchcase(name, g) for g in EXEMPT)}
    assert 'README.md' in sizes, 'no documents were found'
    total = sum(sizes.values())
    print(f'{len(sizes)} documents have {total} bytes; the limit is {MAX_BYTES}')
    return 1 if total > MAX_BYTES else 0


if __name__ == '__main__':
    sys.exit(main())
