#include "tests/tidy/families.h"

#include <gtest/gtest.h>

#include "tests/support/paths.h"

namespace ordain::tidy {
namespace {

// Checks three families: b includes a, and c includes b and has `code`.
std::vector<Finding> with_declarations(const std::string& lines, const std::string& code = "") {
  return check_family_dependencies(
      {"CMakeLists.txt", lines},
      {{"protocols/a/registration.cc", "out.name = \"alpha\";\n"},
       {"protocols/b/x.h", "#include \"protocols/a/x.h\"\n#include \"protocols/kv/x.h\"\n"},
       {"protocols/c/x.h", "#include \"protocols/b/x.h\"\n" + code},
       {"protocols/d/registration.cc", "out.name = \"delta\";\n"}});
}

constexpr const char* kChain = "ordain_family(b protocols_a)\nordain_family(c protocols_b)\n";

TEST(Families, MayUseWhatTheyDependOn) {
  EXPECT_EQ(report(with_declarations(kChain, "registry.find(\"alpha\");\n")), "");
  EXPECT_EQ(report(with_declarations(kChain, "// registry.find(\"delta\")\n")), "");
}

TEST(Families, MayNotUseOthers) {
  for (const char* code : {"#include \"protocols/d/x.h\"\n", "*registry.find(\"delta\");\n"}) {
    const std::vector<Finding> findings = with_declarations(kChain, code);
    ASSERT_EQ(findings.size(), 1u) << code;
    EXPECT_EQ(findings[0].path, "protocols/c/x.h");
    EXPECT_EQ(findings[0].line, 2);
    EXPECT_TRUE(findings[0].what.starts_with("uses d,"));
  }
}

TEST(Families, DeclareNoUnusedDependencyAndNoCycle) {
  const std::string chain = kChain;
  const std::string unused = report(with_declarations(chain + "ordain_family(d protocols_a)\n"));
  EXPECT_NE(unused.find("d does not use a"), std::string::npos);
  const std::string cycle = report(with_declarations(chain + "ordain_family(a protocols_c)\n"));
  EXPECT_NE(cycle.find("b is in a cycle"), std::string::npos);
}

TEST(Families, OfTheTreeAreAsDeclared) {
  const std::string root = test::source_dir();
  EXPECT_EQ(report(check_family_dependencies(read_file(root, "CMakeLists.txt"),
                                             read_folder(root, "protocols"))),
            "");
}

}  // namespace
}  // namespace ordain::tidy
