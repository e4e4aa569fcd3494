#include "tests/tidy/counts.h"

#include <gtest/gtest.h>

#include <set>

#include "tests/support/paths.h"

namespace ordain::tidy {
namespace {

// Returns the names of the counted places, or their paths if they have none.
std::string counted(const std::string& counter, const std::vector<SourceFile>& files) {
  std::string out;
  const CountedPlaces places = count_places(files);
  for (const Finding& place : places.at(counter)) {
    out += (out.empty() ? "" : " ") + (place.what.empty() ? place.path : place.what);
  }
  return out;
}

std::string globals(const std::string& text) {
  return counted("mutable_globals", {{"sim/x.cc", "namespace a {\n" + text + "\n}\n"}});
}

bool is_printing(const std::string& text) {
  return !counted("printing_files", {{"tools/x.cc", "void f() {\n" + text + "\n}\n"}}).empty();
}

TEST(Counts, MutableGlobalsAreFound) {
  for (const char* text : {
           "int x;",
           "namespace {\nstd::atomic<const char*> x = nullptr;\n}",
           "inline thread_local std::map<int, int> x{{1, 2}};",
           "const Registry* x = nullptr;",
           "char x[kSize];",
           "BOOST_DESCRIBE_STRUCT(A, (), (a))\nnamespace {\nint x;\n}",
           "struct sigaction x {};",
           "std::function<void(int)> x = [](int a, int b) { return; };",
           "void (*x)(int, int) = nullptr;",
           "using Hook = void (*)(int);\nHook x;",
           "std::vector<int> x(10);",
           "[[maybe_unused]] alignas(8) int x = 1'000;",
           "extern \"C\" {\nint x;\n}",
           "A::A() : a_{1}, b_{2} {}\nint x;",
           "struct A {\n private:\n  static inline bool x = false;\n};",
           "struct A {\n  static int x;\n};\nint A::x = 0;",
           "T& f() {\n  static T x;\n  return x;\n}",
           "template <class T>\nvoid f() {\n  if (a) {\n  }\n  thread_local T x(seed);\n}",
           "void f() {\n  g([] { static std::mutex x; });\n}",
           "void f() {\n  static auto* const x = new std::vector<const void*>;\n}",
       }) {
    EXPECT_EQ(globals(text), "x") << text;
  }
  EXPECT_EQ(globals("std::atomic<bool> x = f(1, 2), y{false}, *z;"), "x y z");
}

TEST(Counts, ConstantsFunctionsTypesAndLocalsAreNoMutableGlobals) {
  for (const char* text : {
           "constexpr const char* kA = \"int x;\";  // int x;",
           "const char* const kA[] = {\"a\", \"b\"};",
           "const std::vector<int*> kA{a, b};",
           "void (*const kA)(int) = f;",
           "using Rule = std::string(const A&);\nRule a, b;",
           "extern char** environ;",
           "int f(int a, int b = 1);\nstatic std::string g() { return {}; }",
           "bool operator==(const A& a, const A& b);",
           "struct A;\nclass B final : public C {\n  int x = 0;\n  static B make(int a);\n};",
           "enum class A : uint8_t { a, b };\ntemplate <>\nstruct Codec<A> {};",
           "template <class T>\nrequires(!B<T>) struct A {\n  static T make();\n};",
           "using A = int;\nusing b::C;\nusing namespace d;\nnamespace fs = std::filesystem;",
           "template <class T>\nconcept A = requires(T a) { a.b; } && B<T>;",
           "#define A \\\n  int x;\nstatic_assert(a == b);",
           "void f() {\n  int x = static_cast<int>(y);\n  static const auto kA = [] { A a; }();\n}",
       }) {
    EXPECT_EQ(globals(text), "") << text;
  }
}

TEST(Counts, OnlyTheProductIsCounted) {
  const std::string text = "int x;\n";
  EXPECT_EQ(counted("mutable_globals", {{"protocols/a.h", text}, {"tools/cli/a.cc", text}}), "x x");
  EXPECT_EQ(
      counted("mutable_globals",
              {{"tests/a.cc", text}, {"tools/labs/a.cc", text}, {"tools/examples/a.cc", text}}),
      "");
}

TEST(Counts, AFilePrintsIfItWritesToAStandardStream) {
  for (const char* text : {"write_to(options.people(), text);", "cli::write_lines(stderr, a, b);",
                           "std::printf(\"a\");", "std::cerr << a;", "std::fputs(g(a),\n stderr);",
                           "size = ::write(STDOUT_FILENO, a, b);"}) {
    EXPECT_TRUE(is_printing(text)) << text;
  }
  for (const char* text :
       {"void write_to(std::FILE* stream);", "std::fputs(a, file);\nstd::fflush(stdout);",
        "is_terminal(stderr);", "std::snprintf(a, b, \"printf()\");  // puts(a)", "++puts;",
        "dup2(a, STDERR_FILENO);", "value.write_to(out);", "write_lines(value, text);"}) {
    EXPECT_FALSE(is_printing(text)) << text;
  }
}

TEST(Counts, AQuirkIsARowOfATable) {
  const std::string rows =
      "// Quirk a\ninline constexpr Quirk b = f();\ninline constexpr Quirk c =\n    f();\n";
  EXPECT_EQ(counted("quirks", {{"sim/base/quirks/a.h", rows}, {"sim/a.h", "bool has(Quirk d);"}}),
            "b c");
}

TEST(Counts, AHeaderIsReachedOnceThroughAnyChainOfIncludes) {
  const std::vector<SourceFile> files{
      {"tools/library/ordain/a.h", "#include <ordain/b.h>\n#include <map>\n#include \"sim/c.h\"\n"},
      {"tools/library/ordain/b.h", "#include \"sim/c.h\"\n// #include \"sim/e.h\"\n"},
      {"sim/c.h", "#include \"sim/d.h\"\n"},
      {"sim/c.cc", "#include \"sim/e.h\"\n"},
      {"sim/d.h", "#include \"sim/c.h\"\n"},
      {"sim/e.h", "#include <ordain/a.h>\n"}};
  EXPECT_EQ(counted("reached_headers", files), "sim/c.h sim/d.h");
  EXPECT_EQ(counted("public_headers", files), "tools/library/ordain/a.h tools/library/ordain/b.h");
}

std::string against(const std::string& limits) {
  return report(check_counts({{"n", {{"a.cc", 3, "x"}, {"b.cc", 0, ""}}}}, {"counts.txt", limits}));
}

TEST(Counts, ACountEqualsItsLimit) {
  const std::string places = ". The places are:\n  a.cc:x\n  b.cc\n";
  EXPECT_EQ(against("# A comment.\n\nn 2\n"), "");
  EXPECT_EQ(against("n 3\n"), "counts.txt: n is 2, not 3; lower the number" + places);
  EXPECT_EQ(against("n 1\n"),
            "counts.txt: n is 2, not 1; remove the new place, or add the line \"n PLACE REASON\"" +
                places);
  EXPECT_NE(against(""), "");
}

TEST(Counts, AFurtherPlaceNeedsALineWithItsReason) {
  EXPECT_EQ(against("n 1\nn a.cc:x a signal handler reads it\n"), "");
  EXPECT_EQ(against("n 2\nn a.cc:x\n"), "counts.txt:2: a place needs a reason\n");
  EXPECT_EQ(against("n 2\nn c.cc it was needed\n"),
            "counts.txt:2: c.cc is not counted; remove this line\n");
  EXPECT_EQ(against("n 2\nn 1\n"), "counts.txt:2: a second number\n");
  EXPECT_EQ(against("n 2\nm 0\n"), "counts.txt:2: there is no counter m\n");
}

TEST(CountsOfTheTree, EqualTheirLimits) {
  const std::vector<Finding> findings =
      check_counts(count_places(read_cpp(test::source_dir())),
                   read_file(test::source_dir(), "tests/tidy/counts.txt"));
  EXPECT_TRUE(findings.empty()) << report(findings);
}

TEST(CountsOfTheTree, ThePublicHeadersReachNoPartOfTheEngine) {
  // The other headers of sim/run drive a run. These describe one, or its result.
  const std::set<std::string> descriptions{
      "sim/run/engine_version.h", "sim/run/run_spec.h",     "sim/run/run_result.h",
      "sim/run/measure.h",        "sim/run/export/names.h", "sim/run/export/history_format.h"};
  const CountedPlaces places = count_places(read_cpp(test::source_dir()));
  for (const Finding& header : places.at("reached_headers")) {
    EXPECT_TRUE(descriptions.contains(header.path) ||
                !starts_with_any(header.path, {"sim/world/", "sim/run/", "sim/explore/strategy/",
                                               "sim/base/quirks"}))
        << "a public header reaches " << header.path;
  }
}

}  // namespace
}  // namespace ordain::tidy
