// Tables and numbers as jobs read them.
#include <gtest/gtest.h>

#include "protocols/mapreduce/job/number.h"
#include "protocols/mapreduce/job/table.h"

namespace ordain::mapreduce {
namespace {

// Returns the records as output files show them, or the error.
std::string table_records(const std::string& name, const std::string& text,
                          const TableFormat& format = {}, bool by_fields = true) {
  try {
    const JobFiles read = read_tables({{{name, 0}, Bytes(text)}}, {{"in", by_fields}}, format, {});
    return std::string(output_text(read.files[0].text, read.tables).view());
  } catch (const InputError& error) {
    return "error " + error.problems().front().text();
  }
}

void expect_records_start(const std::string& actual, const std::string& start) {
  EXPECT_EQ(actual.substr(0, start.size()), start);
}

TEST(JobTables, UsualSpellingsGiveTheSameRecords) {
  for (const char* text :
       {"who,paid\nada,3.5\nbob,-2\n", "a,b\rada,3.5\rbob,-2\r", "name,amount\r\nada,3.5\r\nbob,-2",
        "\ufeffName;Amount\nada;3,5\nbob;-2\n", "name\tamount\nada\t3.5\n\nbob\t-2\n",
        "name | amount\nada | 3.5\nbob | -2\n", "sep=:\na:b\nada:3.5\nbob:-2\n",
        "\"name\", \"amount\"\n\"ada\", \"3.5\"\n  \n\"bob\", \"-2\"\n",
        "name,amount,\nada,3.5,\nbob,-2,\n,,\n",
        "# Exported today, by me\na,b\nada,3.5\nbob,-2\n"}) {
    for (const char* name : {"a.csv", "a.txt"}) {
      EXPECT_EQ(table_records(name, text), "ada 3.5\nbob -2\n") << name << ": " << text;
    }
  }
}

TEST(JobTables, QuotedFieldsStayWhole) {
  TableFormat format;
  format.header = false;
  EXPECT_EQ(table_records("a.csv", "1,\"a, \"\"b\"\"\nc\",,x\n", format),
            "1 \"a, \"\"b\"\"\\nc\" \"\" x\n");
  EXPECT_EQ(table_records("a.tsv", "1\t\"5 inch\n2\t\"a\" b\n", format),
            "1 \"\"\"5 inch\"\n2 \"\"\"a\"\" b\"\n");
  EXPECT_EQ(table_records("a.txt", "Ada King\t3\nBob\t4\n", format), "\"Ada King\" 3\nBob 4\n");
}

TEST(JobTables, OtherTextIsLeftAsItIs) {
  for (const std::string text : {"bob 1,200\nbob 5\n", "home\tnews help\nnews\thome\n",
                                 "a\t\t1\nb\t\t2\n", "\"a b\" c\n# d\n", "name amount\nada 1\n"})
    EXPECT_EQ(table_records("a.txt", text), text);
  EXPECT_EQ(table_records("a.csv", "yes,no\nwell,then\n", {}, false), "yes,no\nwell,then\n");
  EXPECT_EQ(table_records("a.csv", "ada 3\nbob 4\n"), "ada 3\nbob 4\n");
}

TEST(JobTables, AmbiguityIsAnErrorWithItsLineAndSetting) {
  expect_records_start(table_records("a.csv", "1,a;b\n2,c;d\n"),
                       "error /separator: a.csv, line 1:");
  expect_records_start(table_records("a.csv", "a,1\nb,2\nc,\"3\n"),
                       "error /separator: a.csv, line 3:");
  expect_records_start(table_records("a.csv", "name,2023\nada,1\n"),
                       "error /header: a.csv, line 1:");
  expect_records_start(table_records("a.csv", "name,amount\nada,1\nbob,1,200\n"),
                       "error /header: a.csv, line 3:");
  expect_records_start(table_records("a.csv", "Report,\n,\nname,amount\nada,1\n"),
                       "error /skip: a.csv, line 1:");
  expect_records_start(table_records("a.csv", "name,amount\n"), "error /header: a.csv has no rows");
}

TEST(JobTables, TheWordsOfTheFirstRowDecideNothing) {
  for (const std::string header : {"name,city\n", "pilot,airport\n", "Cy,Bern\n"})
    EXPECT_EQ(table_records("a.csv", header + "Ada,Oslo\n"), "Ada Oslo\n");
}

TEST(JobTables, ADoubtIsRefused) {
  expect_records_start(table_records("a.txt", "ada,King\nbob,Ray\n"), "error /header");
  expect_records_start(table_records("a.csv", "ada,King\nada,Ray\n"), "error /header");
  expect_records_start(table_records("a.txt", "a b,1\nc d,2\n"), "error /separator");
  expect_records_start(table_records("a.csv", "x,y\na,1\nTotal,1\n"),
                       "error /total: a.csv, line 3");
  expect_records_start(table_records("a.csv", ",paid,\nname,early,late\na,1,2\n"), "error /skip");
}

TEST(JobTables, SettingsReplaceDetection) {
  TableFormat format;
  format.separator = "pipe";
  format.skip = 1;
  format.decimal = DecimalMark::comma;
  format.columns = {"WHO", "1"};
  EXPECT_EQ(table_records("a.txt", "Title\n2024|who\n1.200,5|a,b\n", format), "a,b 1200.5\n");
  format.columns = {"whom"};
  expect_records_start(table_records("a.txt", "Title\nx|who\n1|a\n", format), "error /columns");
}

TEST(JobTables, OutputIsValidUtf8) {
  EXPECT_EQ(output_text(Bytes("a\xc3 b\n"), false).view(), "a\ufffd b\n");
}

TEST(JobNumbers, SumsAreExact) {
  EXPECT_EQ(add_numbers("3.50", "4.25"), "7.75");
  EXPECT_EQ(add_numbers("10", "-13"), "-3");
  EXPECT_EQ(add_numbers("-.5", "+5e-1"), "0");
  EXPECT_EQ(add_numbers("1E3", "-1e-05"), "999.99999");
  EXPECT_EQ(add_numbers("18446744073709551615", "1"), "18446744073709551616");
  for (const char* text :
       {"", "-", "1,200", "n/a", "1e", "0x10", "1 2", "1e9999", "1e-9999", "--1"})
    EXPECT_FALSE(Number::parse(text)) << text;
}

TEST(JobNumbers, AgreeWithIntegerArithmetic) {
  const auto hundredths = [](int value) {
    return Number::parse(std::to_string(value) + "e-2").value_or(Number{});
  };
  for (int a = -1100; a <= 1100; a += 55) {
    for (int b = -1001; b <= 1001; b += 77) {
      ASSERT_EQ((hundredths(a) + hundredths(b)).text(), hundredths(a + b).text());
      ASSERT_EQ(hundredths(a) < hundredths(b), a < b);
    }
  }
}

}  // namespace
}  // namespace ordain::mapreduce
