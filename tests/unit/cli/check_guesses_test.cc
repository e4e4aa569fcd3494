// What `ordain check` answers where a record leaves something open, and for each workload.
#include <gtest/gtest.h>

#include "sim/base/error.h"
#include "sim/check/import/edn.h"
#include "sim/check/model/initial.h"
#include "sim/check/verdict/check_judgement.h"

namespace ordain::check::verdict {
namespace {

using check::Reading;
using check::Responses;
using check::Value;

Value edn_value(const std::string& text) {
  check::FormReader reader("", "test", check::FormReader::Dialect::Edn);
  reader.go_on(text, 1);
  return reader.next().value().value;
}

std::string event(const char* type, const std::string& f, const std::string& value, int process) {
  return "{:process " + std::to_string(process) + " :type :" + type + " :f :" + f + " :value " +
         value + "}\n";
}

// A complete operation. Further fields may follow the name: "read :key 1".
std::string call(const std::string& f, const std::string& argument, const std::string& result) {
  return event("invoke", f, argument, 0) + event("ok", f, result, 0);
}
std::string update(const std::string& f, const std::string& argument) {
  return call(f, argument, argument);
}
std::string reads(const std::string& result) { return call("read", "nil", result); }
std::string final_read(const std::string& result) {
  return call("read :final? true", "nil", result);
}
std::string timeout(const std::string& f, const std::string& argument) {
  return event("invoke", f, argument, 9) + event("info", f, argument, 9);
}
std::string pay(const std::string& amount) {
  return update("transfer", "{:from 0 :to 1 :amount " + amount + "}");
}

class Checked {
 public:
  explicit Checked(std::string text) {
    request_.format = check::detect_format("", text);
    request_.text = std::move(text);
  }

  template <class Member, class Setting>
  Checked with(Member CheckRequest::*member, const Setting& setting) const {
    Checked out = *this;
    out.request_.*member = setting;
    return out;
  }
  Checked initial(const std::string& text) const {
    return with(&CheckRequest::initial, edn_value(text));
  }
  Checked workload() const { return with(&CheckRequest::property, "workload"); }
  Checked model(const char* name) const { return with(&CheckRequest::model, name); }
  Checked reading(const Reading& how) const { return with(&CheckRequest::reading, how); }

  // Succeeds if the answer, or "refused", is `wanted` and its explanation contains `words`.
  ::testing::AssertionResult is(const std::string& wanted, const char* words = "") const {
    std::string answer = "refused", said;
    try {
      const Judgement judgement = judge(request_);
      answer = name_of(judgement.answer);
      for (const std::string& note : judgement.history.notes) said += note + "\n";
      for (const Anomaly& anomaly : judgement.anomalies)
        said += anomaly.name + ": " + anomaly.explanation + "\n";
    } catch (const InputError& error) {
      said = error.what();
    }
    if (answer == wanted && said.find(words) != std::string::npos)
      return ::testing::AssertionSuccess();
    return ::testing::AssertionFailure() << answer << "\n" << said;
  }

 private:
  CheckRequest request_;
};

TEST(CheckGuesses, AFieldThatIsNotReadMakesTheVerdictUnknown) {
  const Checked other(call("write :Payload 1", "nil", "nil") +
                      call("read :Payload 2", "nil", "nil"));
  EXPECT_TRUE(other.is("unknown", "\"Payload\""));
  EXPECT_TRUE(other.reading({.value_field = "Payload"}).is("violated"));
  EXPECT_TRUE(other.reading({.value_field = "payload"}).is("refused", "no event has"));
  const Checked split(update("write", "1") + reads("1") + call("read :output 2", "nil", "nil"));
  EXPECT_TRUE(split.is("unknown", "--value-field"));
  EXPECT_TRUE(split.reading({.value_field = "value,output"}).is("violated"));
  const Checked keys(update("write :k 1", "1") + update("write :k 2", "2") +
                     call("read :k 1", "nil", "1"));
  EXPECT_TRUE(keys.is("unknown", "--key-field"));
  EXPECT_TRUE(keys.reading({.key_field = "k"}).is("holds"));
  EXPECT_TRUE(keys.reading({.key_field = "key"}).is("violated"));
  EXPECT_TRUE(
      Checked(update("write :trace 5", "1") + call("read :trace 6", "nil", "1")).is("holds"));
}

TEST(CheckGuesses, NumbersAreComparedByValue) {
  const char* equal[][2] = {{"1.5", "15e-1"},
                            {"1.50M", "3/2"},
                            {"100", "1.0E2"},
                            {"-0.0", "0"},
                            {"2/6", "1/3"},
                            {"0.05", "5e-2"},
                            {"1e19", "10000000000000000000N"},
                            {"1e99", "10e98"}};
  for (const auto& pair : equal) EXPECT_EQ(edn_value(pair[0]), edn_value(pair[1])) << pair[0];
  const char* different[][2] = {
      {"1.5", "15"}, {"1.5", "-1.5"}, {"0.1", "0.10000000000000000001"}, {"1e99", "1e98"}};
  for (const auto& pair : different) EXPECT_NE(edn_value(pair[0]), edn_value(pair[1])) << pair[0];
}

TEST(CheckGuesses, AnArgumentMayAppearOnlyAtCompletion) {
  EXPECT_TRUE(Checked(call("enqueue", "nil", "3") + call("dequeue", "nil", "3")).is("holds"));
  EXPECT_TRUE(
      Checked(call("write", "[1 nil]", "[1 3]") + call("read", "[1 nil]", "[1 3]")).is("holds"));
  const std::string late = call("write", "nil", "3");
  EXPECT_TRUE(Checked(late + reads("4")).is("violated"));
  EXPECT_TRUE(Checked(late + timeout("write", "nil") + reads("4")).is("unknown", "has no value"));
}

TEST(CheckGuesses, AResponseIsCheckedOrTheVerdictIsUnknown) {
  const auto increments = [](const char* first, const char* second) {
    return Checked(call("incr", "nil", first) + call("incr", "nil", second));
  };
  EXPECT_TRUE(increments("1", "2").is("holds", "after the update"));
  EXPECT_TRUE(increments("0", "1").is("holds", "before the update"));
  EXPECT_TRUE(increments("1", "1").is("unknown", "--responses after"));
  EXPECT_TRUE(increments("8", "9")
                  .with(&CheckRequest::responses, Responses::After)
                  .is("unknown", "--initial 7"));
  const Checked twice = increments("1", "1").with(&CheckRequest::responses, Responses::After);
  EXPECT_TRUE(twice.is("violated"));
  EXPECT_TRUE(twice.workload().is("violated"));
  for (const std::string& text :
       {call("write", "1", "7") + reads("1"), call("append", "1", "5") + reads("[1]"),
        update("write", "1") + call("cas", "[1 2]", "9"),
        call("push", "1", "5") + call("pop", "nil", "1")}) {
    EXPECT_TRUE(Checked(text).is("unknown", "--responses ignored")) << text;
    EXPECT_TRUE(Checked(text).with(&CheckRequest::responses, Responses::Ignored).is("holds"))
        << text;
  }
  EXPECT_TRUE(Checked(call("write", "1", ":ok") + reads("1")).is("holds"));
  EXPECT_TRUE(Checked(update("write", "1") + call("write", "2", "false") + reads("1"))
                  .is("unknown", ":fail"));
}

TEST(CheckGuesses, AnInitialStateThatTheFirstReadsSuggestIsNamed) {
  EXPECT_TRUE(Checked(update("cas", "[4 1]") + update("write", "4") + reads("4"))
                  .is("unknown", "--initial 4"));
  EXPECT_TRUE(Checked(update("write", "1") + reads("4") + update("write", "4")).is("violated"));
  const Checked keys(call("read :key 1", "nil", "5") + call("read :key 2", "nil", "6"));
  EXPECT_TRUE(keys.is("unknown", "--initial-by-key '{1 5 2 6}'"));
  EXPECT_TRUE(keys.with(&CheckRequest::initial_by_key, edn_value("{1 5 2 6}")).is("holds"));
  EXPECT_TRUE(keys.with(&CheckRequest::initial_by_key, edn_value("{3 5}")).is("refused"));
  EXPECT_TRUE(
      Checked(reads("[7]") + update("add", "1") + reads("[1 7]")).is("unknown", "--initial '[7]'"));
  EXPECT_TRUE(Checked(update("add", "1") + reads("8") + update("add", "1") + reads("9"))
                  .is("unknown", "--initial 7"));
  EXPECT_TRUE(Checked(update("add", "1") + reads("8")).is("violated"));
  EXPECT_TRUE(Checked(update("add", "1") + reads("8")).initial("[7]").is("refused", "an integer"));
}

TEST(CheckGuesses, AnInitialValueThatIsAlsoWrittenIsNotAViolationOfAnyProperty) {
  const Checked registers(reads("0") + update("write", "1") + update("write", "0"));
  for (const char* property : {"sequential", "causal", "session"}) {
    const Checked checked = registers.with(&CheckRequest::property, property);
    EXPECT_FALSE(checked.is("violated")) << property;
  }
  const auto transactions = [](const std::string& value) {
    return Checked(update("txn", "[[:r 1 " + value + "]]") +
                   update("txn", "[[:w 1 " + value + "]]"));
  };
  EXPECT_TRUE(transactions("0").is("unknown", "--initial nil"));
  EXPECT_TRUE(transactions("0").initial("nil").is("violated"));
  EXPECT_TRUE(
      transactions("5").with(&CheckRequest::property, "linearizable").is("unknown", "--initial 5"));
}

TEST(CheckGuesses, TheReadingOfNilAppliesToEveryModel) {
  const Reading observed{.nil = Reading::Nil::Observed},
      unrecorded{.nil = Reading::Nil::Unrecorded};
  EXPECT_TRUE(
      Checked(reads("nil") + update("add", "2") + reads("2")).reading(observed).is("holds"));
  EXPECT_TRUE(Checked(update("add", "2") + reads("nil")).reading(observed).is("violated"));
  for (const std::string& text :
       {update("put", "1") + call("get", "nil", "nil") + call("get", "nil", "1"),
        update("push", "1") + update("push", "2") + call("pop", "nil", "nil") +
            call("pop", "nil", "1"),
        update("txn", "[[:w 0 1]]") + update("txn", "[[:r 0 nil]]") +
            call("txn", "[[:r 0 nil]]", "[[:r 0 1]]")}) {
    EXPECT_TRUE(Checked(text).is("violated")) << text;
    EXPECT_TRUE(Checked(text).reading(unrecorded).is("holds")) << text;
  }
}

TEST(CheckGuesses, ABankNeedsItsOpeningBalances) {
  const Checked late(pay("5") + reads("{0 45 1 55}"));
  EXPECT_TRUE(late.is("unknown", "'{0 50 1 50}'"));
  EXPECT_TRUE(late.workload().is("unknown", "--initial 100"));
  EXPECT_TRUE(late.workload().initial("100").is("holds"));
  EXPECT_TRUE(late.workload().initial("101").is("violated", "wrong total"));
  EXPECT_TRUE(late.initial("100").is("refused", "its balances"));
  EXPECT_TRUE(Checked(pay("5")).is("unknown", "--initial"));
  EXPECT_TRUE(
      Checked(pay("5") + reads("{0 45 1 55}") + pay("5") + reads("{0 45 1 55}")).is("violated"));
  const std::string open = timeout("transfer", "{:from 0 :to 1 :amount 5}");
  EXPECT_TRUE(
      Checked(open + reads("{0 45 1 55}") + reads("{0 45 1 50}")).is("violated", "wrong total"));
  EXPECT_TRUE(Checked(reads("[5 0]") + reads("[5 5]") + reads("[5 5]"))
                  .workload()
                  .model("bank")
                  .is("violated", "to 5, not 10"));
}

TEST(CheckGuesses, ABankHasAllItsAccountsAndOverdraftsOnlyByOption) {
  const Checked missing = Checked(reads("{0 9 1 0}") + reads("{0 9}")).workload();
  EXPECT_TRUE(missing.is("unknown", "same accounts"));
  EXPECT_TRUE(missing.initial("{0 9 1 0}").is("violated", "missing account"));
  const Checked overdrawn(reads("{0 1 1 1}") + pay("5") + reads("{0 -4 1 6}"));
  for (const Checked& checked : {overdrawn, overdrawn.workload()}) {
    EXPECT_TRUE(checked.is("violated", "--negative-balances"));
    EXPECT_TRUE(checked.with(&CheckRequest::negative_balances, true).is("holds"));
  }
}

TEST(CheckGuesses, GroupsAreSeparateAndEventsGiveInitialStates) {
  const auto txn = [](const std::string& group, const char* parts) {
    return update("txn :group " + group, parts);
  };
  const std::string written = txn("1", "[[:w 0 1]]");
  EXPECT_TRUE(Checked(written + txn("2", "[[:r 0 nil]]")).is("holds"));
  EXPECT_TRUE(Checked(written + txn("1", "[[:r 0 nil]]")).is("violated"));
  EXPECT_TRUE(Checked(txn("1 :initial 5", "[[:r 0 5]]")).is("holds"));
  const Checked given(call("read :initial 5", "nil", "6"));
  EXPECT_TRUE(given.is("violated"));
  EXPECT_TRUE(given.initial("6").is("holds"));
  EXPECT_TRUE(Checked(call("read :initial 5", "nil", "5") + call("read :initial 6", "nil", "5"))
                  .is("refused", "contradicts"));
  const check::History two =
      check::import_history(txn("1 :initial 5", "[[:r 0 5]]") + txn("2 :initial 6", "[[:r 0 6]]"),
                            "h", check::Format::Edn);
  EXPECT_EQ(check::initial_state_of_transactions(two), edn_value("{[1 0] 5 [2 0] 6}"));
}

TEST(CheckGuesses, ARefusedCasKeepsItsKeyAmongPairs) {
  const std::string cas =
      event("invoke", "cas", "[1 [5 6]]", 0) + event("fail :exact true", "cas", "[1 [5 6]]", 0);
  EXPECT_TRUE(Checked(update("write", "[1 4]") + update("write", "[2 5]") + cas).is("holds"));
  EXPECT_TRUE(Checked(update("write", "[1 5]") + update("write", "[2 4]") + cas).is("violated"));
}

TEST(CheckGuesses, ADamagedTextFileDoesNotChangeTheVerdict) {
  const std::string mark = "\xEF\xBB\xBF";
  const std::string write = "0\t:invoke\t:write\t120\n0\t:ok\t:write\t120\n";
  const std::string read = "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t12";
  EXPECT_TRUE(Checked(write + read).is("unknown", "truncated"));
  EXPECT_TRUE(Checked(write + read + "\n").is("violated"));
  EXPECT_TRUE(Checked(write + read + "\n" + read).is("violated"));
  const std::string stale = "1\t:invoke\t:read\tnil\n1\t:ok\t:read\t120\n";
  EXPECT_TRUE(Checked(mark + write + "0\t:invoke\t:write\t5\n0\t:ok\t:write\t5\n" + mark + stale)
                  .is("violated"));
  EXPECT_TRUE(Checked(mark + update("write", "1") + mark + reads("1")).is("holds"));
}

TEST(CheckWorkloads, AFinalReadIsASumOfTheUpdatesThatMayHaveHappened) {
  const std::string updates =
      update("add", "10") + timeout("add", "4") + timeout("add", "-1") + reads("0");
  for (const char* sum : {"9", "10", "13", "14"})
    EXPECT_TRUE(Checked(updates + final_read(sum)).is("holds")) << sum;
  EXPECT_TRUE(Checked(updates + final_read("12")).is("violated", "impossible sum"));
  EXPECT_TRUE(Checked(updates + final_read("15")).is("violated", "out of bounds"));
  EXPECT_TRUE(
      Checked(updates + timeout("read :final? true", "nil")).is("unknown", "no final read"));
  const std::string other_key = update("add :key 1", "1") + call("read :key 1", "nil", "0");
  EXPECT_TRUE(
      Checked(other_key + updates + final_read("10")).is("unknown", "key 1: no final read"));
  EXPECT_TRUE(Checked(updates + reads("13")).model("pn-counter").is("holds"));
  EXPECT_TRUE(Checked(updates + reads("13")).workload().is("violated", "--model pn-counter"));
  std::string many;
  for (int bit = 1; bit < 40; ++bit) many += timeout("add", std::to_string(int64_t{1} << bit));
  EXPECT_TRUE(Checked(many + final_read("3")).is("unknown", "too many sums"));
}

TEST(CheckWorkloads, ACounterMayShowADecrementThatBeganDuringTheRead) {
  const std::string text =
      event("invoke", "read", "nil", 1) + update("add", "-2") + event("ok", "read", "-2", 1);
  EXPECT_TRUE(Checked(text).workload().is("holds"));
}

TEST(CheckWorkloads, AnElementThatWasSeenMustStay) {
  const std::string sent = update("broadcast", "1") + timeout("broadcast", "2");
  EXPECT_TRUE(Checked(sent + reads("[]") + final_read("[1]")).is("holds"));
  EXPECT_TRUE(Checked(sent + reads("[2]") + final_read("[1]")).is("violated", "lost"));
  EXPECT_TRUE(Checked(sent + reads("[3]") + final_read("[1]")).is("violated", "unexpected"));
  EXPECT_TRUE(Checked(sent + reads("[]") + timeout("read :final? true", "nil")).is("unknown"));
  EXPECT_TRUE(Checked(sent).is("unknown", "never read"));
}

TEST(CheckWorkloads, AQueueLosesAnElementOnlyIfNothingCanHaveTakenIt) {
  const std::string put = update("enqueue", "1") + update("enqueue", "2");
  const auto drain = [](const char* elements) { return call("drain", "nil", elements); };
  EXPECT_TRUE(Checked(put + drain("[2 1 1]")).is("holds", "more often"));
  EXPECT_TRUE(Checked(put + drain("[1 2 3]")).is("violated", "unexpected"));
  EXPECT_TRUE(
      Checked(put + timeout("dequeue", "nil") + drain("[2]")).is("unknown", "may have taken"));
  EXPECT_TRUE(Checked(put + timeout("dequeue", "nil") + drain("[]")).is("violated", "lost"));
  EXPECT_TRUE(Checked(put + call("dequeue", "nil", "1")).workload().is("unknown", ":drain"));
}

TEST(CheckWorkloads, EchoAndKafkaOfOtherToolsAreChecked) {
  EXPECT_TRUE(Checked(call("echo", "1", "{:echo 1}")).is("holds"));
  EXPECT_TRUE(Checked(call("echo", "1", "{:echo 2}")).is("violated", "echoed 2 instead of 1"));
  const std::string send = call("send", "[[:send 1 7]]", "[[:send 1 [0 7]]]");
  const std::string poll = call("poll", "[[:poll]]", "[[:poll {1 [[0 7]]}]]");
  EXPECT_TRUE(Checked(send + poll + update("assign", "[1]") + poll).is("holds"));
  EXPECT_TRUE(Checked(poll + send).is("violated", "no client had sent"));
  EXPECT_TRUE(Checked(send).is("unknown", "no poll returned it"));
  EXPECT_TRUE(Checked(update("send", "[[:send 1 2]]")).is("refused", "[offset message]"));
}

TEST(CheckWorkloads, WhatIsNotSupportedIsRefusedAsSuch) {
  EXPECT_TRUE(
      Checked(update("subscribe", "[1]")).is("refused", "kafka workload, which is not supported"));
  EXPECT_TRUE(Checked(update("txn", "[[:poll]]")).is("refused", "kafka"));
  EXPECT_TRUE(Checked(R"({"call": 1, "return": 2, "input": 3})").is("refused", "not supported"));
  EXPECT_TRUE(Checked(update("rotate", "1")).is("refused", "no model or workload supports"));
  EXPECT_TRUE(Checked(update("broadcast", "1"))
                  .with(&CheckRequest::property, "linearizable")
                  .is("refused", "--property workload"));
}

}  // namespace
}  // namespace ordain::check::verdict
