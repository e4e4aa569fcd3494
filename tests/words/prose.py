"""Extracts the text that users read from each kind of source, as (offset, text) pairs."""
import re

STRING = r'"(?:[^"\\\n]|\\.)*"'
COMMENT = r'//[^\n]*|/\*[\s\S]*?\*/'
CPP = re.compile(rf'''{COMMENT}|#include[^\n]*|'(?:\\.|[^'\\])'|R"(\w*)\(([\s\S]*?)\)\1"'''
                 rf'|({STRING}(?:\s*{STRING})*)')
SCRIPT = re.compile(rf'''{COMMENT}|(?<=[(=,:] )/(?:\\.|[^/\n])+/|(?<=\()/(?:\\.|[^/\n])+/'''
                    rf'''|({STRING}|'(?:[^'\\\n]|\\.)*')|[`{{}}]''')
TEMPLATE = re.compile(r'((?:[^`\\$]|\\.|\$(?!\{))*)(`|\$\{|\Z)', re.S)
MARKUP = re.compile(r'<!--.*?-->|<style.*?</style>|<script[^>]*>(.*?)</script>'
                    r'|(<[\w/])|(\{/?)|([^<{]+)', re.S)
TAG = re.compile(r'([\w:-]+)="([^"]*)"|[{>]')
FENCED = re.compile(r'^```(\w*)[^\n]*\n(.*?)^```', re.S | re.M)
NAME = re.compile(r'`[^`\s]+`|"\w+"|\[(\w+)\]\(\1\)|\]\([^)]*\)')
LABELS = ('title', 'label', 'aria-label', 'placeholder', 'alt', 'text', 'hint')


def blank(match):
    return re.sub(r'[^\n]', ' ', match[0])


def literal(offset, text):
    """Yields a string literal unless it is a key or a name: one word that is not capitalized."""
    if re.search(r'\s', text) or re.fullmatch(r'[A-Z][a-z]+\W?', text):
        yield offset, re.sub(r'\\"\w+\\"', blank, text).replace('\\n', '  ')


def plain(text):
    yield 0, text


def cpp(text):
    for match in CPP.finditer(text):
        if match[2]:
            yield from literal(match.start(2), match[2])
        elif match[3]:
            yield from literal(match.start(3), re.sub(r'(?<!\\)"(\s*)"', r'\1', match[3][1:-1]))


def json_values(text):
    for match in re.finditer(rf'({STRING})(\s*:)?', text):
        if not match[2]:
            yield from literal(match.start(), match[1][1:-1])


def about(text):
    for match in re.finditer(rf'"about"\s*:\s*({STRING})', text):
        yield match.start(1), match[1][1:-1]


def script(text, at=0, nested=False):
    """Yields the literals of TypeScript. If nested, stops at the closing brace. Returns the end."""
    depth = 0
    while match := SCRIPT.search(text, at):
        at = match.end()
        if match[1] and not text.endswith(('from ', 'import ', 'class='), 0, match.start()):
            yield from literal(match.start(), match[1][1:-1])
        elif match[0] == '`':
            while part := TEMPLATE.match(text, at):
                yield from literal(at, part[1])
                at = part.end()
                if part[2] != '${':
                    break
                at = yield from script(text, at, True)
        depth += {'{': 1, '}': -1}.get(match[0], 0)
        if nested and depth < 0:
            return at
    return len(text)


def tag(text, at):
    """Yields the labels and literals in the attributes of a tag. Returns its end."""
    while (match := TAG.search(text, at)) and match[0] != '>':
        at = match.end()
        if match[0] == '{':
            at = yield from script(text, at, True)
        elif match[1] in LABELS:
            yield from shifted(match.start(2), markup(match[2]))
    return match.end() if match else len(text)


def markup(text):
    at = 0
    while match := MARKUP.search(text, at):
        at = match.end()
        if match[1]:
            yield from shifted(match.start(1), script(match[1]))
        elif match[2]:
            at = yield from tag(text, at)
        elif match[3]:
            at = yield from script(text, at, True)
        elif match[4] and match[4].strip():
            yield at - len(match[4].lstrip()), match[4].strip()


def shifted(offset, pieces):
    return ((offset + at, text) for at, text in pieces)


def markdown(text):
    """Yields prose and quoted output, and the strings of quoted code; no names or link targets."""
    for match in FENCED.finditer(text):
        extract = {'cpp': cpp, 'json': json_values}.get(match[1], plain)
        yield from shifted(match.start(2), extract(match[2]))
    yield 0, NAME.sub(lambda match: '_' * len(match[0]), FENCED.sub(blank, text))


def shell(text):
    for match in re.finditer(rf"(?<!\S)#[^\n]*|<<'?(\w+)'?\n(.*?)\n\1|({STRING})", text, re.S):
        if match[2]:
            yield match.start(2), match[2]
        elif match[3]:
            yield from literal(match.start(), re.sub(r'\$\{?\w+', blank, match[3][1:-1]))
