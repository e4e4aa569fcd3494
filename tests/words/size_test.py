#!/usr/bin/env python3
"""Fails if a document, or the manual as a whole, exceeds its size limit."""
import fnmatch
import sys

sys.dont_write_bytecode = True
from words_test import HERE, files  # noqa: E402

MAX_BYTES = 20 * 1024
MAX_MANUAL_BYTES = 256 * 1024
# The changelog, the generated references, the lessons and the labs' handouts. Capital letters mark
# the lesson folder's own documents.
EXEMPT = ['CHANGELOG.md', 'scenarios/REFERENCE.md', 'scenarios/lessons/[a-z]*.md',
          'tools/docs/flags.md', 'tools/labs/*/README.md']


def main():
    sizes = {name: len(text.encode()) for name, text, _ in files(HERE.parent.parent)
             if name.endswith('.md') and not any(fnmatch.fnmatchcase(name, g) for g in EXEMPT)}
    assert 'README.md' in sizes, 'no documents were found'
    too_long = {name: size for name, size in sizes.items() if size > MAX_BYTES}
    for name, size in too_long.items():
        print(f'{name} has {size} bytes, of at most {MAX_BYTES}: leave something out')
    total = sum(size for name, size in sizes.items() if name.startswith('tools/docs/'))
    print(f'the manual has {total} bytes, of at most {MAX_MANUAL_BYTES}')
    return 1 if too_long or total > MAX_MANUAL_BYTES else 0


if __name__ == '__main__':
    sys.exit(main())
