#!/usr/bin/env python3
"""Plants changes in small headers, schemas and reports, and checks which ones break a promise."""
import os
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

sys.dont_write_bytecode = True
from input_keys import schema_keys  # noqa: E402
from output_keys import keys_of  # noqa: E402
from promises_test import check_declarations  # noqa: E402

SOURCES = {
    "tests/compat/headers.txt": "sim/old.h\n",
    "tools/library/ordain/a.h": '#include "sim/reached.h"\n#define ORDAIN_A 1\n',
    "sim/old.h": '#include "sim/newer.h"\nnamespace ordain {\nvoid old();\n}\n',
    "sim/newer.h": "namespace ordain {\nvoid internal();\n}\n",
    "sim/reached.h": """namespace ordain {
namespace detail {
struct Hidden { int inside; };
}
enum class Colour { red, green };
BOOST_DEFINE_FIXED_ENUM_CLASS(Timer, uint8_t, work, idle)
struct Options : Base<int> {
  std::optional<uint64_t> seed{};
  std::function<void(const Event& event)> on_event{};
  BOOST_DESCRIBE_CLASS(Options, (), (seed), (), ())
};
template <class T>
class Box {
 public:
  const T& get(int index) const { struct Local { int x; }; return value_; }

 private:
  struct Part { int y; };
  T value_;
};
template <class T>
concept Small = requires(T a) { a.size(); };
using other::Name;
using namespace other;
inline constexpr uint64_t kMost = ~uint64_t{0};
int run(const Options& options, std::map<int, int> limits = std::map<int, int>{{1, 2}});
int run(Colour);
}
""",
}
LINES = """<ordain/a.h>
ORDAIN_A
ordain::Box
ordain::Box::get(int) const -> const $1&
ordain::Colour
ordain::Colour::green
ordain::Colour::red
ordain::Name
ordain::Options
ordain::Options is a Base
ordain::Options::on_event: function<void(const Event&)>
ordain::Options::seed: optional<uint64_t>
ordain::Small
ordain::Timer
ordain::Timer::idle
ordain::Timer::work
ordain::kMost
ordain::run(Colour) -> int
ordain::run(const Options&) -> int
ordain::run(const Options&, map<int, int>) -> int
ordain::using_namespace_other
"""


class Headers(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name)
        self.list = self.root / "public_headers.txt"
        self.list.write_text(LINES)
        (self.root / "old_headers.txt").write_text("ordain::old() -> void\n")

    def after(self, *edits, rewrite=""):
        """Returns the differences after replacing each text in the sources with the next one."""
        sources = SOURCES
        for old, new in zip(edits[::2], edits[1::2]):
            self.assertIn(old, "".join(sources.values()))
            sources = {path: text.replace(old, new) for path, text in sources.items()}
        for path, text in sources.items():
            (self.root / path).parent.mkdir(parents=True, exist_ok=True)
            (self.root / path).write_text(text)
        with mock.patch.dict(os.environ, ORDAIN_REWRITE=rewrite):
            return check_declarations(self.root, self.root)

    def test_harmless_edits_change_no_line(self):
        for edits in [
            (),
            ("options,", "given,", "Event& event", "Event&", "int index", "const int"),
            ("<class T>\nclass", "<typename U> class", "const T&", "const U&"),
            ("int run(Colour);", "[[nodiscard]] inline int\nrun( ordain::Colour c ) { return 1; }"),
            ("int run(Colour);", "", "#define", "namespace ordain { int run(Colour); }\n#define"),
            ("> on_event", ">\n      on_event", "= ~", "=\n    ~", "Small =", "Small\n    ="),
            ("void old();", "", "void internal();", "void old();"),
            ("inside", "a", "value_", "b_", "Local", "C", "int y", "int d", "{1, 2}", "{3, 4}"),
        ]:
            self.assertEqual(self.after(*edits), "", edits)

    def test_a_removal_fails_even_when_rewriting(self):
        for line, *edits in [
            ("ordain::run(Colour) -> int", "int run(Colour);", ""),
            ("ordain::run(Colour) -> int", "int run(Colour);", "",
             "void old();", "void old(); int run(Colour);"),
            ("ordain::run(const Options&) -> int", " = std::map<int, int>{{1, 2}}", ""),
            ("ordain::Options::seed: optional<uint64_t>", "std::optional<uint64_t> seed{};", ""),
            ("ordain::Colour::green", ", green", ""),
            ("ordain::Timer::idle", ", idle", ""),
            ("ordain::Box::get(int) const -> const $1&", "public:", "private:"),
            ("ordain::old() -> void", "void old();", ""),
        ]:
            self.assertIn(f"deleted instead:\n  {line}\n", self.after(*edits, rewrite="1"))
            self.assertEqual(self.list.read_text(), LINES)

    def test_an_addition_fails_until_it_is_listed(self):
        edit = "int run(Colour);", "int run(Colour, bool twice = false);"
        line = "ordain::run(Colour, bool) -> int\n"
        self.assertRegex(self.after(*edit), r"^\S+ lacks .*\n.*ORDAIN_REWRITE=1.*\n.*bool.*\n$")
        self.assertEqual(self.after(*edit, rewrite="1"), "")
        self.assertEqual(self.list.read_text(), "".join(sorted([*LINES.splitlines(True), line])))
        self.assertEqual(self.after(*edit), "")

    def test_a_list_must_be_sorted(self):
        self.list.write_text(LINES + "ORDAIN_A\n")
        self.assertIn("unsorted", self.after())


class Keys(unittest.TestCase):
    def test_of_a_schema_follow_references_and_alternatives(self):
        tree = {"properties": {"parts": {"items": {"$ref": "#/definitions/tree"}}}}
        schema = {
            "properties": {"named": {"additionalProperties": {"$ref": "#/definitions/tree"}}},
            "allOf": [{"if": {"properties": {"protocol": {"const": "a"}}},
                       "then": {"anyOf": [{"type": "string"}, {"properties": {"b": {}}}]}}]}
        self.assertEqual(list(schema_keys(schema, "s", {"tree": tree})),
                         ["s.named", "s.named.*.parts", "s(protocol=a).b"])

    def test_of_a_report_omit_names_and_payloads(self):
        report = {"a": [{"b": 1}, {"payload": {"term": 1}}], "probes": {"elected": {"runs": 1}}}
        self.assertEqual(list(keys_of(report, "r")),
                         ["r.a", "r.a[].b", "r.a[].payload", "r.probes", "r.probes.*.runs"])


if __name__ == "__main__":
    unittest.main()
