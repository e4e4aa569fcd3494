"""Lists the declarations of C++ headers that a program can use, with Universal Ctags.

A line has the qualified name, and the types of a function or field. It has no file, parameter name
or default value, so that an edit that breaks no caller keeps it.
"""
import json
import re
import shutil
import subprocess
import tempfile
from collections.abc import Collection, Iterable, Iterator
from pathlib import Path
from typing import Any

Tag = dict[str, Any]

PUBLIC = "tools/library/ordain"
CTAGS_OPTIONS = [
    "--options=NONE", "--language-force=C++", "--output-format=json", "--sort=no", "-f", "-",
    "--kinds-C++=cdefgmnpstuvxN", "--fields=NFKaiSst", "--fields-C++=+{template}{properties}",
    "-DBOOST_DEFINE_ENUM_CLASS(name,...)=enum class name {__VA_ARGS__};",
    "-DBOOST_DEFINE_FIXED_ENUM_CLASS(name,base,...)=enum class name {__VA_ARGS__};",
    "-IBOOST_DESCRIBE_CLASS+,BOOST_DESCRIBE_STRUCT+,BOOST_DESCRIBE_NESTED_ENUM+",
]
BRACES = r"\{(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*\}"
# Ctags 5.9 skips the declarations on the left, so it gets those on the right.
SIMPLER_FORMS = [
    (rf"\bconcept\s+(\w+)\s*=(?:[^;{{]|{BRACES})*;", r"bool \1;"),
    (rf"(>\s+\w+|\sk[A-Z]\w*){BRACES};", r"\1;"),  # std::function<void()> stop{};
    (rf"(=\s[^;{{}}]*[\w>]){BRACES}", r"\1()"),  # most = ~uint64_t{0};
    (r"=\s+[\w:]+<[^;(){}]*>\(\)(?=[,)])", "= {}"),  # void f(Map m = std::map<int, int>());
    (r"friend\s+(?!class|struct)", ""),
    (r"using namespace (?:\w+::)*(\w+);", r"bool using_namespace_\1;"),
]
TYPES = {"class", "struct", "union", "enum"}
FUNDAMENTAL = {"void", "bool", "char", "short", "int", "long", "signed", "unsigned", "float",
               "double", "auto", "const", "volatile"}
# These words are followed by a type, and not by a parameter's name.
BEFORE_TYPE = {"const", "volatile", "struct", "class", "enum", "typename"}
SPECIFIERS = {"constexpr", "consteval", "inline", "static", "virtual", "explicit", "friend",
              "mutable", "extern", "typename", "struct", "class", "enum", "noexcept"}
COMMENT_OR_LITERAL = re.compile(r"""//.*|("(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])')""")
TOKEN = re.compile(r"\w+|::|\.\.\.|->|&&|\S")
UNNAMED = "(unnamed)"


def reached(root: Path, headers: Iterable[str]) -> set[str]:
    """Returns these headers, and those of the tree that they include, directly or not."""
    found = set(headers)
    unread = list(found)
    while unread:
        text = (root / unread.pop()).read_text(encoding="utf-8")
        for public, own in re.findall(r'(?m)^#include (?:<ordain/(.+?)>|"(.+?)")', text):
            if (path := own or f"{PUBLIC}/{public}") not in found:
                found.add(path)
                unread.append(path)
    return found


def read_tags(root: Path, headers: Collection[str]) -> list[Tag]:
    program = shutil.which("ctags-universal") or "ctags"  # Debian's `ctags` may be that of Emacs
    with tempfile.TemporaryDirectory() as folder:
        for header in headers:
            text = (root / header).read_text(encoding="utf-8")
            text = COMMENT_OR_LITERAL.sub(lambda found: '""' if found[1] else "", text)
            for form, simpler in SIMPLER_FORMS:
                text = re.sub(form, simpler, text)
            Path(folder, header).parent.mkdir(parents=True, exist_ok=True)
            Path(folder, header).write_text(text, encoding="utf-8")
        output = subprocess.check_output([program, "--quiet", *CTAGS_OPTIONS, *sorted(headers)],
                                         cwd=folder, encoding="utf-8")
    # The names of unnamed types depend on their place.
    return [json.loads(line) for line in re.sub(r"__anon\w+", UNNAMED, output).splitlines()]


def split_list(tokens: list[str]) -> tuple[list[tuple[list[str], bool]], list[str]]:
    """Splits the bracketed list at the start. Returns its items, each without its default and with
    whether it has one, and the tokens after the list."""
    items: list[tuple[list[str], bool]] = []
    item: list[str] = []
    brackets = tokens[:1]
    has_default = False
    for at, token in enumerate(tokens[1:], 2):
        if token in ("(", "[", "{", "<"):
            brackets.append(token)
        elif token in (")", "]", "}"):
            while brackets.pop() == "<":  # that was an operator
                pass
        elif token == ">" and brackets[-1] == "<":
            brackets.pop()
        if not brackets or (token == "," and len(brackets) == 1):
            items += [(item, has_default)] if item else []
            item, has_default = [], False
            if not brackets:
                return items, tokens[at:]
        elif has_default or (token == "=" and len(brackets) == 1):
            has_default = True
        else:
            item.append(token)
    raise ValueError(f"cannot read the list {' '.join(tokens)}")


def is_parameter_name(before: str, token: str, after: str) -> bool:
    follows_type = before in ("*", "&", "&&", ">", "...") or (
        before.isidentifier() and before not in BEFORE_TYPE)
    return (follows_type and token.isidentifier() and token not in FUNDAMENTAL
            and after in ("", ",", ")", "["))


def spell_type(tokens: list[str], placeholders: list[str]) -> str:
    """Spells a type without qualifiers and parameter names, and numbers a template's parameters."""
    text = " ".join(tokens)
    text = re.sub(r"\[ \[ .*? \] \] ?", "", text)
    padded = ["", *text.split(), ""]
    words = [f"${placeholders.index(token) + 1}" if token in placeholders and before != "::"
             else token for before, token, after in zip(padded, padded[1:], padded[2:])
             if token not in SPECIFIERS and not is_parameter_name(before, token, after)]
    text = re.sub(r"\bdetail(?: :: \w+)+", "detail", " ".join(words))
    text = re.sub(r"(?<![\w$])(?::: )?(?:[a-z]\w* :: )+", "", text)  # namespaces are in lower case
    return re.sub(r"(?<![\w,]) | (?![\w$])", "", text)


def spell_parameter(tokens: list[str], placeholders: list[str]) -> str:
    text = spell_type(tokens, placeholders)
    return text if text.endswith(("&", "*", "]", "...")) else text.removeprefix("const ")


def template_parameters(tag: Tag) -> list[str]:
    items = split_list(TOKEN.findall(tag["template"]))[0] if "template" in tag else []
    return [item[-1] for item, _ in items]


def declared_type(tag: Tag, placeholders: list[str]) -> str:
    text = tag.get("typeref", "").partition(":")[2]
    # Ctags cannot tell where a constraint ends and the type begins.
    return "" if "requires" in text else spell_type(TOKEN.findall(text), placeholders)


def function_lines(name: str, tag: Tag, placeholders: list[str]) -> Iterator[str]:
    """Yields a line for each number of arguments that a call can have."""
    parameters, rest = split_list(TOKEN.findall(tag["signature"]))
    types = [spell_parameter(tokens, placeholders) for tokens, _ in parameters]
    ending = " const" * ("const" in rest[:1])
    if result := declared_type(tag, placeholders):
        ending += f" -> {result}"
    for count in range(sum(not has_default for _, has_default in parameters), len(types) + 1):
        yield f"{name}({', '.join(types[:count])}){ending}"


def lines_of(name: str, tag: Tag, placeholders: list[str]) -> Iterator[str]:
    if tag["kind"] in ("function", "prototype"):
        if "delete" not in tag.get("properties", "") and not tag["name"].startswith("~"):
            yield from function_lines(name, tag, placeholders)
    elif tag["kind"] == "member" and "static" not in tag.get("properties", ""):
        yield f"{name}: {declared_type(tag, placeholders)}"
    elif tag["kind"] != "namespace":
        # A constant, an alias and a base have no type here, because many are lists that grow.
        yield name
        for base, _ in split_list(TOKEN.findall(f"({tag.get('inherits') or ''})"))[0]:
            base = base[:base.index("<")] if "<" in base else base
            if "detail" not in base and tag["kind"] != "enum":
                yield f"{name} is a {spell_type(base, placeholders)}"


def declarations(root: Path, headers: Iterable[str]) -> dict[str, set[str]]:
    """Returns the lines of each header, without what is private, local or in `detail`."""
    lines: dict[str, set[str]] = {header: set() for header in headers}
    scopes: dict[str, list[str]] = {"": []}  # the visible ones, with their templates' parameters
    types = set()
    for tag in read_tags(root, lines):
        scope = tag.get("scope", "")
        if scope not in scopes or tag.get("access") == "private":
            continue
        if tag["name"] == "detail" or tag["name"].startswith("ORDAIN_DETAIL_"):
            continue
        if scope in types and "access" not in tag and tag["kind"] != "enumerator":
            continue  # it defines a member outside its class
        placeholders = scopes[scope] + template_parameters(tag)
        name = f"{scope}::{tag['name']}".removeprefix("::")
        if tag["kind"] in TYPES:
            types.add(name)
        if tag["kind"] in TYPES or tag["kind"] == "namespace":
            scopes[name] = placeholders
        if tag["name"] != UNNAMED:
            name = re.sub(r"operator (?=\W)", "operator", name)
            lines[tag["path"]].update(lines_of(name, tag, placeholders))
    return lines
