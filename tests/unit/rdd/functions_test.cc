// Numbers and fields in RDD programs, and the manual's table of functions.
#include <gtest/gtest.h>

#include <fstream>
#include <set>

#include "protocols/rdd/prepare.h"
#include "tests/support/paths.h"

namespace ordain::rdd {
namespace {

// Returns the last result as "key=value, key", followed by the warnings; or the error.
std::string outcome_of(const std::vector<std::string>& program, const std::string& text) {
  Config config;
  config.functions = std::make_shared<const Functions>(shipped_functions());
  config.program = program;
  try {
    prepare(config, {{"in"}, {{{"in.txt", 0}, Bytes(text)}}});
  } catch (const InputError& error) {
    return "error " + error.problems().front().message;
  }
  std::string out;
  for_each_element(config.expected->last.view(), [&](const Element& element) {
    out.append(out.empty() ? "" : ", ").append(element.key);
    if (!element.value.empty()) out.append("=").append(element.value);
  });
  for (const Problem& warning : config.data_warnings) out += "; warning " + warning.message;
  if (!config.omission.empty()) out += "; omits " + config.omission;
  return out;
}

TEST(RddDecimals, AreSummedComparedAndAveraged) {
  const std::string text = "a 3.50\nb 1e3\n\na -4.25 \na 10\n";
  const auto by_key = [&](const std::string& step) {
    return outcome_of({"text().map(pair)." + step + ".collect()"}, text);
  };
  EXPECT_EQ(by_key("reduce_by_key(sum)"), "a=9.25, b=1000");
  EXPECT_EQ(by_key("reduce_by_key(add)"), "a=9.25, b=1000");
  EXPECT_EQ(by_key("reduce_by_key(largest)"), "a=10, b=1000");
  EXPECT_EQ(by_key("reduce_by_key(smallest)"), "a=-4.25, b=1000");
  EXPECT_EQ(by_key("group_by_key().map_values(average)"), "a=3.083333, b=1000");
  EXPECT_EQ(by_key("group_by_key().map_values(mean)"), "a=3.083333, b=1000");
  EXPECT_EQ(by_key("group_by_key().map(mean)"), "a=3.083333, b=1000");
  EXPECT_EQ(outcome_of({"text().map(numbers).map(decimals).collect()"}, "x,y\n1e-05,-2.50\n"),
            "0.00001 -2.5");
  EXPECT_EQ(outcome_of({"text().reduce(largest)"}, "2024-01-05\n2024-02-01\n"), "2024-02-01");
}

TEST(RddDecimals, AreSorted) {
  const std::string text = "1.5\n-1\n10\n-1.5\n1\n0\n-10\n1.25\n2\n-.5\n9.5\n1.55\n";
  EXPECT_EQ(outcome_of({"text().sort_by_key(numbers).collect()"}, text),
            "-10, -1.5, -1, -.5, 0, 1, 1.25, 1.5, 1.55, 2, 9.5, 10");
  EXPECT_EQ(outcome_of({"text().sort_by_key(largest).collect()"}, text),
            "10, 9.5, 2, 1.55, 1.5, 1.25, 1, 0, -.5, -1, -1.5, -10");
}

TEST(RddDecimals, NoFunctionReadsABadOneAsZero) {
  for (const std::string step :
       {"reduce(sum)", "reduce(add)", "reduce(largest)", "reduce(smallest)", "map(numbers).count()",
        "map(average).count()", "sort_by_key(numbers).count()", "map(gradient w).count()",
        "map(nearest w).count()", "map(damped).count()", "collect().then(minus w)",
        "map(swap).map(mean).count()"}) {
    for (const std::string bad : {"n/a", "1,200", "1e99", "3x"}) {
      const std::string outcome =
          outcome_of({"w = value(1)", "text()." + step}, "1\n2\n" + bad + "\n4\n");
      EXPECT_EQ(outcome.substr(0, 21), "error in.txt, line 3:") << step << " of " << bad;
    }
  }
  EXPECT_EQ(outcome_of({"w = value(0.5)", "text().map(gradient w).count()"}, "1 2\n").substr(0, 5),
            "error");
}

TEST(RddFunctions, ReportInputToWhichTheyCannotApply) {
  const auto count = [](const std::string& step) {
    return outcome_of({"text()." + step + ".count()"}, "a 1\nb 2\n");
  };
  for (const char* step :
       {"map(mean)", "flat_map(mean)", "map_values(mean)", "map_values(words)"}) {
    EXPECT_TRUE(count(step).ends_with("it applies to no element of its input")) << count(step);
  }
  EXPECT_EQ(count("map(value)"), "2; warning value: all its results are empty");
  EXPECT_EQ(count("map(pair).map(mean)"), "2; warning mean: all its results are empty");
  for (const char* step : {"filter(contains z).map(mean)", "map(contains z)",
                           "filter(has_number 1)", "map(pair).map_values(contains z)"}) {
    EXPECT_EQ(count(step), "0") << step;
  }
}

TEST(RddFunctions, DropNoFieldThatHasDigits) {
  EXPECT_EQ(outcome_of({"text().filter(has_number 2).collect()"}, "a 1\nb n/a\nc (4.25)\n"),
            "error in.txt, line 3: has_number 2: \"(4.25)\" is not a number");
}

TEST(RddFields, AreChosenByNumber) {
  EXPECT_EQ(outcome_of({"text().map(pair 2).collect()"}, "a b c\n"), "b=a c");
  EXPECT_EQ(outcome_of({"text().map(pair 3 1).collect()"}, "a b c\n"), "c=a");
  EXPECT_TRUE(outcome_of({"text().map(field 2).collect()"}, "a b\nc\n")
                  .starts_with("b; omits in.txt, line 2: field 2: \"c\" has only 1 field"));
  EXPECT_EQ(outcome_of({"text().filter(field 2).map(field 2).collect()"}, "a b\nc\n"), "b");
}

TEST(RddManual, ListsEachFunctionWithItsArguments) {
  const Functions& functions = shipped_functions();
  std::set<std::string> shipped, documented;
  const auto add_usage = [&](const std::string& name) {
    shipped.insert(usage_text(name, functions.usage.at(name).takes));
  };
  for (const auto& entry : functions.of_elements) add_usage(entry.first);
  for (const auto& entry : functions.of_values) add_usage(entry.first);
  std::ifstream manual(test::source_dir() + "/tools/docs/experiments.md");
  bool in_section = false;
  for (std::string line; std::getline(manual, line);) {
    if (line.starts_with("## ")) in_section = line == "## Functions of RDD programs";
    if (in_section && line.starts_with("| `"))
      documented.insert(line.substr(3, line.find('`', 3) - 3));
  }
  EXPECT_EQ(documented, shipped);
}

}  // namespace
}  // namespace ordain::rdd
