// Histories in the shapes that other tools write, each with the answer that its name begins with.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/error.h"
#include "sim/check/verdict/check_isolation.h"
#include "sim/check/verdict/check_judgement.h"
#include "tests/support/paths.h"
#include "tools/files/read_file.h"

namespace ordain::check::verdict {
namespace {

namespace fs = std::filesystem;

CheckRequest request_of(const std::string& name, const std::string& text) {
  CheckRequest request;
  request.path = name;
  request.text = text;
  request.format = check::detect_format(name, text);
  return request;
}

struct Answered {
  std::string answer;  // holds, violated, unknown, refused
  std::string words;
};

Answered answer_to(const CheckRequest& request) {
  try {
    const Judgement judgement = judge(request);
    std::string words;
    for (const std::string& note : judgement.history.notes) words += note + "\n";
    for (const Anomaly& anomaly : judgement.anomalies) words += anomaly.explanation + "\n";
    return {name_of(judgement.answer), words};
  } catch (const InputError& error) {
    return {"refused", error.what()};
  }
}

std::vector<std::string> recorded() {
  std::vector<std::string> names;
  for (const auto& entry : fs::directory_iterator(test::source_dir() + "/tests/histories"))
    if (entry.path().extension() != ".md") names.push_back(entry.path().filename().string());
  std::sort(names.begin(), names.end());
  return names;
}

TEST(CheckShapes, EveryRecordedShapeHasTheAnswerOfItsName) {
  const std::vector<std::string> names = recorded();
  EXPECT_GE(names.size(), 48U);
  for (const std::string& name : names) {
    const std::string text = read_file(test::source_dir() + "/tests/histories/" + name, 1'000'000);
    const Answered got = answer_to(request_of(name, text));
    EXPECT_EQ(got.answer, name.substr(0, name.find('_'))) << name << "\n" << got.words;
  }
}

TEST(CheckShapes, EveryIsolationPropertyGivesBothVerdicts) {
  const auto history = [](const std::string& list) {
    return "{:process 0 :type :invoke :f :txn :value [[:append 0 1]]}"
           "{:process 0 :type :ok :f :txn :value [[:append 0 1]]}"
           "{:process 1 :type :invoke :f :txn :value [[:r 0 nil]]}"
           "{:process 1 :type :ok :f :txn :value [[:r 0 " +
           list + "]]}";
  };
  for (const std::string& property : isolation_properties()) {
    for (const auto& [list, answer] : {std::pair{"[1]", "holds"}, {"[1 1]", "violated"}}) {
      CheckRequest request = request_of("h.edn", history(list));
      request.property = property;
      EXPECT_EQ(answer_to(request).answer, answer) << property;
    }
  }
}

struct Said {
  const char* about;
  std::string text;
  const char* answer;
  const char* words;  // a part of what is said
};

TEST(CheckShapes, SaysWhatToDoAboutWhatItCannotJudge) {
  const std::string write =
      "{:type :invoke :process 0 :f :write :value 1}\n"
      "{:type :ok :process 0 :f :write :value 1}\n";
  const Said table[] = {
      {"an old unreadable object", "{:type :info :process :nemesis :error #<Foo x>}", "refused",
       "put it in quotes"},
      {"a nameless operation", "{:type :invoke :process 0 :value 1}", "refused", "read, write"},
      {"an empty file", "", "unknown", "0 of 0 operations completed"},
      {"a client that acts after an unknown outcome",
       "{:type :invoke :process 0 :f :write :value 7}{:type :info :process 0 :f :write :value 7}" +
           write + "{:type :invoke :process 0 :f :read}{:type :ok :process 0 :f :read :value 7}",
       "holds", ""},
      {"registers that begin with 0", "{:type :ok :process 1 :f :read :value 0}" + write, "unknown",
       "--initial 0, not nil"},
      {"an acknowledged write that is not there",
       write + "{:type :invoke :process 1 :f :read}{:type :ok :process 1 :f :read :value nil}",
       "unknown", "--nil unrecorded, not observed"},
      {"times that are no whole numbers, where order hangs on them",
       "{:type :invoke :process 0 :f :read :time 1.5}{:type :ok :process 0 :f :read :time 2.5}"
       "{:type :invoke :process 1 :f :read :time 1.5}{:type :ok :process 1 :f :read :time 2.5}",
       "refused", "--order file"},
      {"operations of two clients within one tick of the clock",
       "{:type :invoke :process 0 :f :write :value 1 :time 5}{:type :ok :process 0 :f :write :time "
       "5}"
       "{:type :invoke :process 1 :f :write :value 2 :time 5}{:type :ok :process 1 :f :write :time "
       "6}"
       "{:type :invoke :process 0 :f :read :time 6}{:type :ok :process 0 :f :read :value 1 :time "
       "6}",
       "unknown", "--order time, not file"},
      {"an index that is missing",
       "{:type :invoke :process 0 :f :read :index 2}{:type :ok :process 0 :f :read :index 1}"
       "{:type :invoke :process 0 :f :read}",
       "refused", "--order file"},
  };
  for (const Said& row : table) {
    const Answered got = answer_to(request_of("h", row.text));
    EXPECT_EQ(got.answer, row.answer) << row.about << "\n" << got.words;
    EXPECT_NE(got.words.find(row.words), std::string::npos) << row.about << "\n" << got.words;
  }
}

TEST(CheckShapes, WhatTheUserSaysOfTheRecordIsBelieved) {
  // By the file the read is stale, by its times it is not.
  const std::string text =
      "{:type :invoke :process 0 :f :write :value 1 :time 1}{:type :ok :process 0 :f :write :time "
      "2}"
      "{:type :invoke :process 0 :f :write :value 2 :time 9}{:type :ok :process 0 :f :write :time "
      "10}"
      "{:type :invoke :process 1 :f :read :time 3}{:type :ok :process 1 :f :read :value 1 :time 4}";
  CheckRequest request = request_of("h", text);
  EXPECT_EQ(answer_to(request).answer, "holds");
  request.reading.order = check::Reading::Order::File;
  EXPECT_EQ(answer_to(request).answer, "violated");

  const std::string pairs =
      "{:type :invoke :process 0 :f :write :value [0 1]}{:type :ok :process 0 :f :write :value [0 "
      "1]}"
      "{:type :invoke :process 0 :f :write :value [1 1]}{:type :ok :process 0 :f :write :value [1 "
      "1]}"
      "{:type :invoke :process 0 :f :read}{:type :ok :process 0 :f :read :value [0 1]}";
  request = request_of("h", pairs);
  EXPECT_EQ(answer_to(request).answer, "unknown");
  request.reading.keys = check::Reading::Keys::Pairs;
  EXPECT_EQ(answer_to(request).answer, "holds");
  request.reading.keys = check::Reading::Keys::None;
  EXPECT_EQ(answer_to(request).answer, "violated");
}

}  // namespace
}  // namespace ordain::check::verdict
