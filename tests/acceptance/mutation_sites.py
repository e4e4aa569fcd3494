"""Finds the places in a protocol's handlers that can be mutated, and puts mutants behind a switch.

A handler is a function with a parameter `ctx`, or another method of its class in the same file.
This reads text in the project's format, and does not look for statements inside lambdas.
"""

import hashlib
import re
from collections import Counter, namedtuple

# `new` replaces text[start:end], which is a statement if `kind` is "drop", and else a condition.
Site = namedtuple("Site", "path start end kind new")

FUNCTION = re.compile(r"^(?!namespace|struct|class)(\w[^;{}=(]*)(\([^;{}]*\)(?: const)?) \{", re.M)
NO_HANDLER = re.compile(r"\b(Encoder|JsonWriter|LivenessCheck|Names)\b|^std::string")
OBSERVATION = re.compile(r"(return )?(SIM_\w+|ctx\.(fact\w*|operation))\(")
EFFECT = re.compile(r"return;|continue;|(\+\+|--)\w|\*?[\w:]+(\.|->|\[|\(|\+\+|--| [-+|&^]?=\s)")
SHIFTED = {"<": "<=", "<=": "<", ">": ">=", ">=": ">"}


def without_text(source):
    """Blanks comments and literals, and keeps all offsets."""
    return re.sub(r"""//.*|/\*.*?\*/|"(\\.|[^"\\\n])*"|(?<!\w)'(\\.|[^'])'""",
                  lambda found: " " * len(found[0]), source)


class Handler:
    def __init__(self, path, source, code, head):
        self.path, self.source, self.code = path, source, code
        self.result = head[1].split()[0]
        self.switches = [r"[\w.()]*\b(broken|has)\((Mutant|quirk)::"]
        self.sites = []
        self.statement(head.end() - 1)

    def match(self, pattern, at):
        return re.compile(pattern).match(self.code, at)

    def find(self, wanted, at):
        """Returns the offset of the first wanted character outside of brackets."""
        depth = 0
        while depth > 0 or self.code[at] not in wanted:
            depth += (self.code[at] in "([{") - (self.code[at] in ")]}")
            at += 1
        return at

    def has_switch(self, start, end, before=""):
        return re.search(before + f"({'|'.join(self.switches)})", self.code[start:end])

    def add(self, start, end, kind, new):
        if not self.has_switch(start, end):
            self.sites.append(Site(self.path, start, end, kind, new))

    def comparisons(self, start, end):
        for found in re.compile(r"(?<= )[<>]=?(?=\s)").finditer(self.code, start, end):
            self.add(start, end, "shift", self.source[start:found.start()] + SHIFTED[found[0]]
                     + self.source[found.end():end])

    def statement(self, at):
        """Adds the sites of the statement at this offset, and returns its end."""
        at = self.match(r"(\s|case [\w:]+:\s|default:|do\b|try\b)*", at).end()
        if self.code[at] == "{":
            at += 1
            while not (closing := self.match(r"\s*\}", at)):
                at = self.statement(at)
            return closing.end()
        if head := self.match(r"(if|if constexpr|for|while|switch|catch) \(", at):
            return self.branch(head[1], head.end())
        end = self.find(";", at)
        if flag := self.match(r"(?:const )?bool (\w+) =\s+", at):
            self.comparisons(flag.end(), end)
            if self.match(self.switches[0] + r"\w+\)(;| &&)", flag.end()):
                self.switches.append(rf"\b{flag[1]}\b")
        elif self.match(OBSERVATION, at):
            pass
        elif self.match(EFFECT, at):
            self.add(at, end + 1, "drop", ";")
        elif (word := self.match("return ", at)) and self.result == "void":
            self.add(at, end + 1, "drop", "return;")
        elif word and self.result == "bool":
            self.comparisons(word.end(), end)
        return end + 1

    def branch(self, keyword, start):
        close, known = self.find(")", start), len(self.sites)
        if (first := self.find(";)", start)) < close:
            start = first + 2
        stop = self.find(";)", min(start, close))
        if keyword in ("if", "for", "while") and not re.search(r" [=:]\s", self.code[start:stop]):
            self.comparisons(start, stop)
            if keyword == "if":
                self.add(start, stop, "negate", f"!({self.source[start:stop]})")
        end = self.statement(close + 1)
        is_off = self.has_switch(start, stop, r"(^|\s)") and "||" not in self.code[start:stop]
        body = self.code[close + 1:end].lstrip("{ \n")
        if is_off or (OBSERVATION.match(body) and body.count(";") == 1):
            del self.sites[known:]
        otherwise = self.match(r"\s*else\b", end)
        return self.statement(otherwise.end()) if otherwise else end


def sites_of(path):
    source = path.read_text()
    code = without_text(source)
    heads = [head for head in FUNCTION.finditer(code) if not NO_HANDLER.search(head[0])]

    def owner(head):
        return head[1].split()[-1].split("::")[0]

    owners = {owner(head) for head in heads if re.search(r" ctx\b", head[2])}
    return [site for head in heads if owner(head) in owners
            for site in Handler(path, source, code, head).sites]


def texts_of(site: Site) -> tuple[str, str]:
    """Returns the original text and its replacement, each on one line."""
    old = site.path.read_text()[site.start:site.end]
    return " ".join(old.split()), " ".join(site.new.split())


def in_drawn_order(sites: list[Site], seed: str) -> list[Site]:
    """Orders the sites by a hash of their text, so that edits elsewhere do not change a draw."""
    seen: Counter[tuple[str, ...]] = Counter()
    ranks = {}
    for site in sites:
        text = (site.path.parent.name, site.path.name, *texts_of(site))
        seen[text] += 1  # tells equal statements in a file apart
        ranks[site] = hashlib.sha256(repr((seed, text, seen[text])).encode()).digest()
    return sorted(sites, key=ranks.__getitem__)


def rewritten(path, sites):
    """Returns the file's text, in which mechanical_mutant(i) selects the change sites[i]."""
    source = path.read_text()
    for start, end in sorted({site[1:3] for site in sites if site.path == path}, reverse=True):
        text = source[start:end]
        for number, site in enumerate(sites):
            if site[:3] == (path, start, end):
                switch = f"mechanical_mutant({number})"
                text = (f"{{ if ({switch}) {site.new} else {text} }}" if site.kind == "drop" else
                        f"({switch} ? !!({site.new}) : !!({text}))")
        source = source[:start] + text + source[end:]
    return source
