// Programs as they stand in a scenario, on one machine: each transformation and each action.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "protocols/mapreduce/job/records.h"
#include "protocols/mapreduce/job/sequential.h"
#include "protocols/mapreduce/jobs/all.h"
#include "protocols/rdd/functions/all.h"
#include "protocols/rdd/functions/numbers.h"
#include "protocols/rdd/program/generate.h"
#include "protocols/rdd/program/parse.h"
#include "protocols/rdd/program/serial.h"

namespace ordain::rdd {
namespace {

using Lines = std::vector<std::string>;

ProgramInputs inputs_of(const std::vector<std::string>& texts, uint64_t block = 1000) {
  ProgramInputs out;
  for (const std::string& text : texts) {
    const std::string name(1, static_cast<char>('a' + out.names.size()));
    out.files.push_back({{name, static_cast<uint32_t>(out.names.size())}, Bytes(text)});
    out.names.push_back(name);
  }
  out.block = block;
  return out;
}

const Lines kPageRank{
    "links = text().map(pair).group_by_key().persist()", "ranks = links.map_values(rank_one)",
    "repeat 3:",
    "  ranks = links.join(ranks).flat_map(contributions).reduce_by_key(sum).map_values(damped)",
    "ranks.sort_by_key().collect()"};

// The last result, an element after the other: "key=value", or "key" alone.
std::string results_of(const Lines& program, const std::vector<std::string>& texts,
                       uint32_t partitions = 1, uint64_t block = 1000) {
  const Program parsed =
      parse_program(program, inputs_of(texts, block), partitions, shipped_functions());
  std::string out;
  for_each_element(run_serially(parsed).last.view(), [&](const Element& element) {
    out.append(out.empty() ? "" : ", ").append(element.key);
    if (!element.value.empty()) out.append("=").append(element.value);
  });
  return out;
}

std::string refusal_of(const Lines& program) {
  try {
    parse_program(program, inputs_of({"x\n"}), 1, shipped_functions());
  } catch (const InputError& error) {
    return error.problems().front().text();
  }
  return "";
}

TEST(RddTransformations, EachElementOnItsOwn) {
  EXPECT_EQ(results_of({"text().flat_map(words).collect()"}, {"a b\n\nc\n"}), "a, b, c");
  EXPECT_EQ(results_of({"text().filter(contains b).collect()"}, {"ab\ncd\nb\n"}), "ab, b");
  EXPECT_EQ(results_of({"text().map(pair).collect()"}, {"a b c\nd\n"}), "a=b c, d");
  EXPECT_EQ(results_of({"text().map(pair).map_values(numbers).collect()"}, {"a 1.5\nb -2\n"}),
            "a=1500000, b=-2000000");
}

TEST(RddTransformations, ThoseOfOneKeyTogether) {
  const std::string text = "a 2\nb 3\na 1\n";
  EXPECT_EQ(results_of({"text().map(pair).reduce_by_key(sum).collect()"}, {text}), "a=3, b=3");
  EXPECT_EQ(results_of({"text().map(pair).group_by_key().collect()"}, {text}), "a=1 2, b=3");
  EXPECT_EQ(results_of({"text().distinct().collect()"}, {"a\nb\na\n"}), "a, b");
}

TEST(RddTransformations, OfTwoDatasets) {
  const std::vector<std::string> texts{"k 1\nl 2\nk 3\n", "k x\nm y\n"};
  const Lines both{"a = text(a).map(pair)", "b = text(b).map(pair)"};
  const auto with = [&](const std::string& last) {
    Lines out = both;
    out.push_back(last);
    return results_of(out, texts);
  };
  EXPECT_EQ(with("a.join(b).collect()"), "k=1 x, k=3 x");
  EXPECT_EQ(with("a.cogroup(b).collect()"), "k=1 3 | x, l=2 | , m= | y");
  EXPECT_EQ(with("a.union(b).collect()"), "k=1, l=2, k=3, k=x, m=y");
}

TEST(RddTransformations, SortingByLettersAndByNumbers) {
  const std::string text = "10\n9\n100\n";
  EXPECT_EQ(results_of({"text().sort_by_key().collect()"}, {text}), "10, 100, 9");
  EXPECT_EQ(results_of({"text().sort_by_key(numbers).collect()"}, {text}), "9, 10, 100");
  EXPECT_EQ(results_of({"text().sort_by_key(largest).take(2)"}, {text}), "100, 10");
}

TEST(RddTransformations, ASampleIsTheSameEachTimeAndNeitherAllNorNothing) {
  std::string text;
  for (int i = 0; i < 1000; ++i) text += std::to_string(i) + "\n";
  const std::string count = results_of({"text().sample(30%).count()"}, {text});
  EXPECT_EQ(count, results_of({"text().sample(30%).count()"}, {text}, 3, 100));
  EXPECT_GT(number_of(count), 230u);
  EXPECT_LT(number_of(count), 370u);
}

TEST(RddActions, EachGivesItsOwn) {
  const std::string text = "3\n5\n4\n";
  EXPECT_EQ(results_of({"text().count()"}, {text}), "3");
  EXPECT_EQ(results_of({"text().reduce(sum)"}, {text}), "12");
  EXPECT_EQ(results_of({"text().reduce(largest)"}, {text}), "5");
  EXPECT_EQ(results_of({"text().take(2)"}, {text}), "3, 5");
  EXPECT_EQ(results_of({"text().reduce(sum)"}, {""}), "");
}

// However it is divided: partitions, blocks and shuffles are nobody's business.
TEST(RddPrograms, NoResultDependsOnHowDataIsDivided) {
  const std::string text = "a b c\nb a\nc a d\nd a\ne a b\n";
  const std::string expected = results_of(kPageRank, {text});
  EXPECT_EQ(expected.substr(0, 2), "a=");
  for (uint32_t partitions = 1; partitions < 6; ++partitions) {
    for (const uint64_t block : {1, 7, 1000})
      EXPECT_EQ(results_of(kPageRank, {text}, partitions, block), expected) << partitions;
  }
}

TEST(RddPrograms, PageRankGivesWhatMapReduceGives) {
  const std::string text = "a b c\nb a\nc a d\ne a b\n";
  mapreduce::Plan plan;
  plan.program = mapreduce::page_rank("3");
  plan.files = {{{"links", 0}, Bytes(text)}};
  std::string theirs;
  const mapreduce::Reference reference = run_sequentially(plan);
  mapreduce::Records lines(reference.outputs.front());
  for (std::string_view line; lines.next(line);) {
    const std::string_view page = mapreduce::take_word(line), rank = mapreduce::take_word(line);
    theirs.append(theirs.empty() ? "" : ", ").append(page).append("=").append(rank);
  }
  EXPECT_EQ(results_of(kPageRank, {text}), theirs);
}

TEST(RddPrograms, AJoinOfWhatIsDividedAlikeIsNarrow) {
  const Program program =
      parse_program({"links = text().map(pair).group_by_key()", "ones = links.map_values(rank_one)",
                     "links.join(ones).count()", "text().map(pair).join(ones).count()"},
                    inputs_of({"a b\n"}), 3, shipped_functions());
  const auto wide = [&](const Dataset& dataset) {
    return std::count_if(dataset.parents.begin(), dataset.parents.end(),
                         [](const Dependency& parent) { return parent.wide(); });
  };
  std::vector<int64_t> joins;
  for (const Dataset& dataset : program.datasets) {
    if (dataset.operation == Operation::join) joins.push_back(wide(dataset));
  }
  EXPECT_EQ(joins, (std::vector<int64_t>{0, 1}));
}

TEST(RddPrograms, WhatIsWrongIsSaidWithItsLine) {
  const std::string refusal = refusal_of({"text().count()", "text().flat_mop(words).count()"});
  EXPECT_EQ(refusal.substr(0, 2), "/1");
  EXPECT_NE(refusal.find("did you mean \"flat_map\"?"), std::string::npos) << refusal;
  EXPECT_NE(refusal_of({"text().map(wrds).count()"}).find("did you mean \"words\"?"),
            std::string::npos);
  EXPECT_NE(refusal_of({"lines = text()", "lnes.count()"}).find("did you mean \"lines\"?"),
            std::string::npos);
  EXPECT_NE(refusal_of({"lines = text()"}).find("has no action"), std::string::npos);
  EXPECT_NE(refusal_of({"text().map(words)"}).find("never used"), std::string::npos);
  EXPECT_NE(refusal_of({"repeat x:", "  text().count()"}).find("rounds"), std::string::npos);
  EXPECT_NE(refusal_of({"repeat 1500:", "  text().count()"}).find("1000"), std::string::npos);
  EXPECT_NE(refusal_of({"text(b).count()"}).find("no input \"b\""), std::string::npos);
}

TEST(RddPrograms, OneThatIsTooLargeIsRefusedWithTheLimit) {
  const auto repeated = [](const std::string& times, const std::string& line) {
    return refusal_of({"a = text()", "repeat " + times + ":", "  repeat " + times + ":",
                       "    " + line, "a.count()"});
  };
  EXPECT_NE(repeated("6", "a = a.union(a)").find("too many partitions"), std::string::npos);
  EXPECT_NE(repeated("101", "a = a.map(key)").find("too many datasets"), std::string::npos);
  EXPECT_NE(repeated("101", "a.count()").find("too many actions"), std::string::npos);
  EXPECT_NE(repeated("1000", "b = a").find("too long"), std::string::npos);
  EXPECT_NE(
      refusal_of({"a = text()", "repeat 14:", "  a = a.union(a)", "repeat 100:", "  a.count()"})
          .find("too many tasks"),
      std::string::npos);
  Lines nested;
  while (nested.size() < 20) nested.push_back(std::string(2 * nested.size(), ' ') + "repeat 1:");
  EXPECT_NE(refusal_of(nested).find("nested too deeply"), std::string::npos);
}

TEST(RddPrograms, TheLongestLineageIsEvaluated) {
  EXPECT_EQ(
      results_of({"a = text()", "repeat 99:", "  repeat 100:", "    a = a.map(key)", "a.collect()"},
                 {"x\n"}),
      "x");
}

TEST(RddPrograms, DataThatGrowsWithoutBoundIsAnError) {
  Program program =
      parse_program({"a = text().map(pair)", "repeat 40:", "  a = a.join(a)", "a.count()"},
                    inputs_of({"k 1\nk 2\n"}), 1, shipped_functions());
  program.most_bytes = 10'000;
  EXPECT_THROW(run_serially(program), TooMuchData);
}

TEST(RddPrograms, JobsDoNotOverlapACheckpointThatARollbackCouldChange) {
  const Program program = parse_program(
      {"a = text().distinct().repartition()", "a.count()", "b = a.checkpoint()", "b.count()"},
      inputs_of({"x\n"}), 2, shipped_functions());
  EXPECT_EQ(program.actions[1].after, std::vector<uint32_t>{0});
  EXPECT_EQ(program.actions[2].after, std::vector<uint32_t>{1});
}

TEST(RddActions, TakeGivesTheSmallestElementsUnlessTheProgramDefinesAnOrder) {
  const std::string text = "3\n5\n1\n4\n";
  EXPECT_EQ(results_of({"text().distinct().take(2)"}, {text}, 3, 2), "1, 3");
  EXPECT_EQ(results_of({"text().distinct().repartition().sort_by_key(largest).take(2)"}, {text}, 3),
            "5, 4");
}

const Lines kOddValues{"",
                       " ",
                       "-",
                       "a",
                       "b",
                       "0",
                       "00",
                       "-.",
                       "1 2 3",
                       "-9223372036854775808",
                       "9223372036854775807 9223372036854775807 4611686018427387904",
                       "99999999999999999999999"};

// Shows the most with sanitizers.
TEST(RddFunctions, AcceptElementsOfAnyShape) {
  for (const auto& [name, function] : shipped_functions().of_elements) {
    for (const std::string& key : kOddValues) {
      for (const std::string& value : kOddValues) {
        Elements variable, first, second;
        variable.emit(value);
        function({key, value}, {"", {}}, first);
        function({key, value}, {"", {""}}, second);
        EXPECT_NO_THROW(function({key, value}, {value, {variable.text()}}, first)) << name;
      }
    }
  }
}

TEST(RddFunctions, CombineValuesOfAnyShapeInAnyOrder) {
  for (const auto& entry : shipped_functions().of_values) {
    const auto of = [&](std::string into, const std::string& value) {
      entry.second(into, value);
      return into;
    };
    for (const std::string& a : kOddValues) {
      for (const std::string& b : kOddValues) {
        for (const std::string& c : kOddValues)
          ASSERT_EQ(of(of(a, b), c), of(of(c, b), a)) << entry.first;
      }
    }
  }
}

TEST(RddGenerator, UsesEveryOperationAndNoResultDependsOnHowDataIsDivided) {
  const std::vector<std::string> texts{"ba de\nde ba ba\n\nla 7\n", "1 2.5\n-1 3\nba 12\n"};
  std::set<Operation> operations;
  std::set<ActionKind> actions;
  std::set<Level> levels;
  for (uint64_t seed = 1; seed <= 300; ++seed) {
    const Lines lines = generate_program(seed);
    const Program divided = parse_program(lines, inputs_of(texts, 5), 3, shipped_functions());
    const Reference whole =
        run_serially(parse_program(lines, inputs_of(texts), 1, shipped_functions()));
    const Reference parts = run_serially(divided);
    EXPECT_EQ(parts.accumulators, whole.accumulators) << seed;
    for (uint32_t action = 0; action < divided.actions.size(); ++action) {
      EXPECT_TRUE(may_be(divided, action, parts.results[action], whole)) << seed;
      actions.insert(divided.actions[action].kind);
    }
    for (const Dataset& dataset : divided.datasets) {
      operations.insert(dataset.operation);
      levels.insert(dataset.level);
    }
  }
  EXPECT_EQ(operations.size(), static_cast<size_t>(Operation::sort_by_key) + 1);
  EXPECT_EQ(actions.size(), static_cast<size_t>(ActionKind::checkpoint) + 1);
  EXPECT_EQ(levels.size(), static_cast<size_t>(Level::replicated) + 1);
}

// Saved repros contain only the seed.
TEST(RddGenerator, ASeedKeepsItsProgram) {
  EXPECT_EQ(generate_program(625'672'743),
            (Lines{"d0 = text().map(numbers).persist(memory_and_disk)",
                   "d1 = d0.repartition().group_by_key().persist(memory_and_disk)",
                   "v0 = d1.count()", "d1.collect()"}));
}

TEST(RddNumbers, SigmoidInMillionths) {
  EXPECT_EQ(sigmoid(0), 500'000);
  EXPECT_EQ(sigmoid(kOne), 731'058);
  EXPECT_EQ(sigmoid(-kOne), 268'942);
  EXPECT_EQ(sigmoid(5 * kOne), 993'307);
  EXPECT_EQ(sigmoid(1000 * kOne), kOne);
  for (int64_t x = -20 * kOne; x < 20 * kOne; x += kOne / 10)
    EXPECT_LE(sigmoid(x), sigmoid(x + kOne / 10)) << x;
}

}  // namespace
}  // namespace ordain::rdd
