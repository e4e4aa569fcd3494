// Random histories, legal and not, in random shapes: the shape changes no verdict. A legal one is
// never accused, and an illegal one never passes.
#include <gtest/gtest.h>

#include "sim/base/error.h"
#include "sim/check/verdict/check_judgement.h"
#include "tests/property/history_shapes.h"
#include "tests/support/samples.h"

namespace ordain::check {
namespace {

using testing::Draws;
using testing::Telling;
using verdict::Answer;

History small_history(Draws& draws) {
  testing::Shape shape;
  shape.operations = 3 + static_cast<uint32_t>(draws.below(4));
  shape.clients = 2 + static_cast<uint32_t>(draws.below(2));
  shape.values = static_cast<uint32_t>(draws.below(4));
  shape.crash_one_in = static_cast<uint32_t>(draws.below(2) * 5);
  History history = testing::random_history(shape, draws);
  for (uint64_t i = draws.below(3); i > 0; --i) testing::mutate(history, draws);
  return history;
}

// Two registers under one roof: their events interleaved, each in its own order.
History merged(const History& a, const History& b, Draws& draws) {
  std::vector<std::vector<uint32_t>> places(2);
  for (uint32_t position = 0; position < a.events + b.events; ++position) {
    const bool second =
        places[0].size() == a.events || (places[1].size() < b.events && draws.one_in(2));
    places[second ? 1 : 0].push_back(position);
  }
  History out;
  out.events = a.events + b.events;
  for (const History* part : {&a, &b}) {
    const std::vector<uint32_t>& place = places[part == &b ? 1 : 0];
    for (Operation op : part->operations) {
      op.invoke = place[op.invoke];
      if (op.complete != Operation::kNever) op.complete = place[op.complete];
      op.key = part == &b ? 8 : 7;
      op.process += part == &b ? 100 : 0;
      out.operations.push_back(std::move(op));
    }
  }
  std::sort(out.operations.begin(), out.operations.end(),
            [](const Operation& x, const Operation& y) { return x.invoke < y.invoke; });
  return out;
}

// What registers that began with `initial` would have told.
void begin_with(History& history, const Value& initial) {
  for (Operation& op : history.operations)
    if (op.f == "read" && op.outcome == Outcome::Ok && op.result.is_nil()) op.result = initial;
}

struct Case {
  Telling telling;
  History history;
  bool legal = true;       // as far as it is told
  bool happened = false;   // whether it was legal before a read of nil lost its meaning
  bool refutable = false;  // it is illegal whichever value a register began with
};

bool is_legal_from_a_value_read(const History& history) {
  return std::any_of(
      history.operations.begin(), history.operations.end(), [&](const Operation& op) {
        const Value& value = op.argument.items().empty() ? op.result : op.argument.items()[0];
        return testing::brute_force_linearizable(history, Model::Register, value);
      });
}

Case random_case(const Value& initial, Draws& draws) {
  Case out;
  out.telling = testing::random_telling(draws);
  out.happened = true;
  Telling exactly = out.telling;
  exactly.exact = true;
  std::vector<History> parts = {small_history(draws)};
  if (out.telling.keys != testing::Keys::None) parts.push_back(small_history(draws));
  for (History& part : parts) {
    begin_with(part, initial);
    part = testing::as_told(std::move(part), exactly);
    out.happened &= testing::brute_force_linearizable(part, Model::Register, initial);
    part = testing::as_told(std::move(part), out.telling);
    const bool legal = testing::brute_force_linearizable(part, Model::Register, initial);
    out.legal &= legal;
    out.refutable |= !legal && !is_legal_from_a_value_read(part);
  }
  out.history = parts.size() == 1 ? parts[0] : merged(parts[0], parts[1], draws);
  return out;
}

verdict::CheckRequest request_of(const std::string& text) {
  verdict::CheckRequest request;
  request.text = text;
  request.format = detect_format("", text);
  return request;
}

// Transactions that read and write two registers; in some a read found what another write gave.
History small_transactions(Draws& draws) {
  testing::Shape shape;
  shape.model = Model::MultiRegister;
  shape.operations = 3 + static_cast<uint32_t>(draws.below(4));
  shape.values = 0;
  shape.crash_one_in = static_cast<uint32_t>(draws.below(2) * 5);
  History history = testing::random_history(shape, draws);
  // Values are unique, so any other that was written, or nil, is another read.
  Operation& op = history.operations[draws.below(history.operations.size())];
  std::vector<Value> parts = op.result.items();
  for (Value& part : parts) {
    const bool reads = part.items()[0].text() == "r";
    const auto other = static_cast<int64_t>(draws.below(4));
    if (reads)
      part = Value::vector({part.items()[0], part.items()[1], other == 0 ? Value() : other});
  }
  if (op.outcome == Outcome::Ok && draws.one_in(2)) op.result = Value::vector(std::move(parts));
  return history;
}

Case random_transactions(Draws& draws) {
  Case out;
  out.telling = testing::random_telling(draws);
  out.history = small_transactions(draws);
  out.legal = out.happened =
      testing::brute_force_linearizable(out.history, Model::MultiRegister, Value());
  for (Operation& op : out.history.operations) op.key = 7;
  return out;
}

struct Count {
  int legal = 0, held = 0, illegal = 0, refuted = 0, refutable = 0;
};

template <class Next>
Count judge_all(int cases, uint64_t key, Next next) {
  Draws draws(key);
  Count count;
  for (int i = 0; i < cases; ++i) {
    const Case one = next(draws);
    const std::string text = testing::tell(one.history, one.telling, draws);
    Answer answer = Answer::Unknown;
    try {
      answer = verdict::judge(request_of(text)).answer;
    } catch (const InputError& error) {
      ADD_FAILURE() << testing::name_of(one.telling) << " is refused: " << error.what() << "\n"
                    << text;
      return count;
    }
    count.legal += one.happened ? 1 : 0;
    count.held += one.happened && answer == Answer::Holds ? 1 : 0;
    count.illegal += one.legal ? 0 : 1;
    count.refutable += one.refutable ? 1 : 0;
    count.refuted += !one.legal && answer == Answer::Violated ? 1 : 0;
    const bool accused = one.legal && answer == Answer::Violated;
    // What touches in time may have overlapped.
    const bool passes = !one.happened && answer == Answer::Holds && !one.telling.coarse;
    if (accused || passes) {
      ADD_FAILURE() << testing::name_of(one.telling) << ": a " << (accused ? "legal" : "illegal")
                    << " history " << (accused ? "is accused" : "passes") << "\n"
                    << text;
      return count;
    }
  }
  return count;
}

TEST(CheckShapes, NoShapeChangesAVerdict) {
  const int cases = test::sample(800, 4000);
  const Count count =
      judge_all(cases, 11, [](Draws& draws) { return random_case(Value(), draws); });
  EXPECT_GT(count.legal, cases / 4);
  EXPECT_GT(count.illegal, cases / 4);
  EXPECT_GT(count.refutable, cases / 8);
  // The others had nothing to judge, or their shape leaves open what decides them.
  EXPECT_GT(count.held, count.legal * 7 / 10);
  EXPECT_GT(count.refuted, count.refutable * 8 / 10);
}

TEST(CheckShapes, RegistersThatBeganWithAnotherValueAreNotAccused) {
  const int cases = test::sample(750, 1500);
  const Count count = judge_all(cases, 12, [](Draws& draws) { return random_case(77, draws); });
  EXPECT_GT(count.legal, cases * 4 / 15);
  EXPECT_GT(count.refuted, count.illegal * 7 / 10);
}

TEST(CheckShapes, NoShapeChangesAVerdictOfTransactions) {
  const int cases = test::sample(400, 2000);
  const Count count = judge_all(cases, 13, random_transactions);
  EXPECT_GT(count.legal, cases / 5);
  EXPECT_GT(count.illegal, cases * 3 / 20);
  EXPECT_GT(count.held, count.legal * 7 / 10);
  EXPECT_GT(count.refuted, count.illegal * 7 / 10);
}

}  // namespace
}  // namespace ordain::check
