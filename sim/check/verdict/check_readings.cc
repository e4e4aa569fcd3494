// A record may leave open in which order its events happened, whether its values hold keys, and
// what its objects held at first. The likeliest reading is judged. Where it is refuted and another
// would hold, the verdict is neither: it is unknown, with the option that settles it. So is a
// pass that ignores a part of the record.
#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/check/declared_model.h"
#include "sim/check/verdict/check_initial_state.h"
#include "sim/check/verdict/check_judgement.h"
#include "sim/check/verdict/check_recording.h"
#include "sim/check/verdict/history_verdict.h"
#include "sim/check/verdict/no_model.h"
#include "sim/check/verdict/odd_values.h"
#include "sim/check/verdict/unwritten_value.h"

namespace ordain::check::verdict::readings {
namespace {

constexpr const char* kWithNumbers =
    "numbers and strings with the same digits treated as equal (record them with one type)";

// Every choice made so far, also with one thing changed.
template <class Change>
void vary(std::vector<Choice>& choices, const char* differs, Change change) {
  for (size_t i = 0, count = choices.size(); i < count; ++i) {
    Choice choice = choices[i];
    change(choice.reading);
    choice.differs.emplace_back(differs);
    choices.push_back(std::move(choice));
  }
}

bool reads_nil(const History& history) {
  return std::any_of(history.operations.begin(), history.operations.end(), [](const auto& op) {
    return op.f == "read" && op.outcome == check::Outcome::Ok && op.result.is_nil();
  });
}

std::vector<Choice> choices(const Reading& first, const Reading& other) {
  std::vector<Choice> out = {{first, {}}};
  if (other.order != Reading::Order::Recognised)
    vary(out,
         other.order == Reading::Order::File ? "--order file, not time" : "--order time, not file",
         [&](Reading& reading) { reading.order = other.order; });
  if (other.keys != Reading::Keys::Recognised)
    vary(out, "--keys pairs, not none", [&](Reading& reading) { reading.keys = other.keys; });
  return out;
}

// Returns whether the history holds in another reading: with another initial state, or with numbers
// and texts that are spelt alike taken for one value.
bool holds_otherwise(const CheckRequest& request, const Judgement& refuted, const History& history,
                     Choice& choice) {
  if (!choice.differs.empty() && holds(request, history)) return true;
  const Unwritten unwritten = unwritten_value(history);
  if ((unwritten.spelt_alike || mixes_numbers_and_strings(history)) &&
      holds(request, with_numbers(history))) {
    choice.differs.emplace_back(kWithNumbers);
    choice.has_option = false;
    return true;
  }
  if (unwritten.spelt_alike) return false;
  return holds_from_other_state(request, refuted, history,
                                unwritten.value ? unwritten.value : unwritten.early, choice);
}

// Many indeterminate transfers can exhaust the search for a bank's linearization. Returns whether
// a read with a wrong total refutes the history nevertheless.
bool refute_by_totals(CheckRequest request, Judgement& out) {
  if (out.state_model != check::Model::Bank || out.property != "linearizable") return false;
  request.property = "workload";
  request.model = "bank";
  std::optional<Judgement> totals = try_reading(request, out.history);
  if (!totals || totals->answer != Answer::Violated) {
    out.history.notes.emplace_back("--property workload checks the totals alone, without a search");
    return false;
  }
  out.answer = Answer::Violated;
  out.verdict = "not_linearizable";
  out.anomalies = std::move(totals->anomalies);
  return true;
}

// Judges the likeliest reading. Values that fit no model may be pairs [key value].
Judgement judge_likeliest(const CheckRequest& request, History history) {
  if (!history.doubts.empty()) {
    Judgement out;
    out.verdict = "unknown";
    out.operations = history.operations.size();
    undecided(out, join(history.doubts, "\n"));
    out.history = std::move(history);
    return out;
  }
  const bool may_have_keys = history.other.keys == Reading::Keys::Pairs;
  const bool mixes = mixes_numbers_and_strings(history);
  History copy = mixes ? history : History();
  try {
    return judge_as_read(request, std::move(history));
  } catch (const InputError& error) {
    if (auto out = mixes ? try_reading(request, with_numbers(std::move(copy))) : std::nullopt;
        out && out->answer == Answer::Holds) {
      undecided(*out, std::string("the history fits its model only with ") + kWithNumbers);
      return std::move(*out);
    }
    if (!may_have_keys || error.problems().front().line == 0) throw;
    std::vector<Problem> problems = error.problems();
    problems.front().suggestion = "if each value is a pair [key value], use --keys pairs";
    throw InputError(error.source(), std::move(problems));
  }
}

void try_other_readings(const CheckRequest& request, const Reading& reading, Judgement& first) {
  for (Choice& choice : choices(reading, first.history.other)) {
    try {
      const bool same = choice.differs.empty();
      const History history = same ? first.history : read(request, choice.reading);
      if (!holds_otherwise(request, first, history, choice)) continue;
    } catch (const InputError&) {  // it cannot be read so
      continue;
    }
    if (choice.can_be_checked) return hangs_on(first, choice.differs, choice.has_option);
    return undecided(
        first,
        "0 is read before it is written, so it may be the initial value, and this property needs "
        "writes that differ from that value; use " +
            initial_option(first.history, {}) + " if the registers were initially empty");
  }
}

// Says which assumptions a violation makes that an option can change.
void note_assumptions(const CheckRequest& request, Judgement& out) {
  std::vector<std::string>& notes = out.history.notes;
  if (out.model == "counter")
    notes.emplace_back("reads must be up to date; --model pn-counter checks only the final reads");
  if (out.state_model == check::Model::Counter && !request.initial && out.history.initials.empty())
    notes.emplace_back("the counter starts at 0; --initial gives another value");
  if (out.model == "bank" && out.property != "workload" && !request.negative_balances) {
    CheckRequest overdrafts = request;
    overdrafts.negative_balances = true;
    if (!is_violated(overdrafts, out.history))
      notes.emplace_back("a transfer cannot overdraw an account; --negative-balances allows that");
  }
  note_unadded_elements(request, out);
}

// The stricter reading of nil comes first: what holds then holds in any case.
Reading first_reading(Reading reading) {
  if (reading.nil == Reading::Nil::Recognised) reading.nil = Reading::Nil::Observed;
  return reading;
}

// Applies the entry :ordain/result of a test that did not pass, as after a crash.
Judgement with_test_result(Judgement out, const Value& result) {
  const Value *property = result.field("violated"), *reason = result.field("reason");
  if (reason == nullptr || out.answer == Answer::Violated) return out;
  const std::string why(reason->text());
  if (property != nullptr) {
    out.answer = Answer::Violated;
    out.verdict = "test_failed";
    out.anomalies = {{std::string(property->text()), {}, why}};
  } else if (out.answer == Answer::Holds || out.operations == 0) {
    undecided(out, "the test that recorded this history was undecided: " + why);
  }
  return out;
}

// Only the test could run the assertions or the command that decide such a history.
Judgement without_model(History history, const Value& result) {
  Judgement out;
  out.verdict = "unknown";
  out.operations = history.operations.size();
  out.history = std::move(history);
  undecided(out, "no model fits these operations, so only `ordain test` can check them");
  return with_test_result(std::move(out), result);
}

Judgement judge_saved_test(const CheckRequest& request, History history) {
  const Value* saved = history.test.field("result");
  const Value result = saved != nullptr ? *saved : Value();
  const TestPlan plan = plan_of(history);
  const bool is_guessed = plan.model.empty() && plan.workload.empty();
  const bool has_mixed_keys = history.test.field("keys") != nullptr &&
                              request.reading.keys == Reading::Keys::Recognised &&
                              !history.operations.empty() && history.operations[0].key.is_nil();
  if (plan.model == kNoModel || (is_guessed && has_mixed_keys))
    return without_model(std::move(history), result);
  if (saved == nullptr && !is_guessed) return judge_test(request, std::move(history));
  try {
    Judgement out = judge_test(request, history);
    if (saved == nullptr) return out;
    const bool has_failed = result.field("violated") != nullptr;
    // A guess must not turn an undecided test into a failure, but a larger budget may.
    if (is_guessed && plan.property.empty() && request.model.empty() && request.property.empty() &&
        !has_failed && out.answer == Answer::Violated &&
        judge_test(TestRule::consistency, history).kind == Ruling::Kind::violated) {
      undecided(out,
                "the test was undecided, and its history violates a model that is only inferred; "
                "if that model applies, name it with --model or --property");
    }
    // The request's options may overturn a result that came from the test's own checker.
    const bool is_overturned = out.answer == Answer::Holds &&
                               judge_test(TestRule::consistency, history).kind ==
                                   (has_failed ? Ruling::Kind::violated : Ruling::Kind::undecided);
    return is_overturned ? out : with_test_result(std::move(out), result);
  } catch (const InputError& error) {  // a malformed operation may have failed the test
    const Value* property = result.field("violated");
    if (property != nullptr && property->text() == "well_formed")
      return with_test_result({}, result);
    if (!is_guessed || error.problems().front().line == 0) throw;
    return without_model(std::move(history), result);
  }
}

// A completion may add what the invocation left open, such as the results of reads.
bool completes_part(const Value& invoked, const Value& completed) {
  const std::vector<Value>&asked = invoked.items(), &done = completed.items();
  if (asked.size() != 3 || done.size() != 3) return true;  // it is no micro-operation
  const bool is_read = asked[0].is_text() && asked[0].text() == "r";
  return asked[0] == done[0] && asked[1] == done[1] &&
         (is_read || asked[2].is_nil() || asked[2] == done[2]);
}

// The checkers see only the completion's parts, so they cannot miss those that it has dropped.
void doubt_changed_parts(Judgement& out) {
  for (const check::Operation& op : out.history.operations) {
    if (op.outcome != check::Outcome::Ok || op.f != "txn" || op.argument.items().empty() ||
        op.result.kind() != Value::Kind::Vector)
      continue;
    const std::vector<Value>&asked = op.argument.items(), &done = op.result.items();
    if (std::equal(asked.begin(), asked.end(), done.begin(), done.end(), completes_part)) continue;
    return undecided(out, "the history is malformed: a transaction was invoked as " +
                              op.argument.edn() + ", but completed as " + op.result.edn() +
                              "; only the results of its reads may differ");
  }
}

}  // namespace

Judgement judge_every_reading(const CheckRequest& request, History history) {
  Reading reading = first_reading(request.reading);
  const bool nil_is_open =
      request.reading.nil == Reading::Nil::Recognised && !history.test.is_map();
  Judgement first = judge_likeliest(request, std::move(history));
  if (is_polled_model(first.model) && first.history.test.is_map()) return first;
  if (first.answer == Answer::Unknown && refute_by_totals(request, first)) return first;
  if (first.answer == Answer::Holds) {
    check_repeated_elements(first);
    if (first.answer == Answer::Violated) return first;
  }
  if (first.answer == Answer::Holds) doubt_changed_parts(first);
  if (first.answer == Answer::Holds) doubt_responses(request, first);
  if (first.answer == Answer::Holds && first.observed == 0)
    undecided(first, "nothing to check: " + std::to_string(first.completed) + " of " +
                         std::to_string(first.operations) +
                         (first.operations == 1 ? " operation" : " operations") +
                         " completed, and none returned a value that it observed");
  doubt_opening_balances(request, first);
  if (first.answer != Answer::Violated || request.format == check::Format::PlumeText) return first;
  if (first.history.eventual && request.property.empty() && first.property == "linearizable") {
    undecided(first,
              "not linearizable, but the history says that its store is only eventually "
              "consistent: --property linearizable shows the violation");
    return first;
  }
  const bool doubt_nil = nil_is_open && reads_nil(first.history);
  if (doubt_nil) reading.nil = Reading::Nil::Recognised;
  if (doubt_nil && first.history.other.nil == Reading::Nil::Unrecorded) {
    // What is refuted either way is explained by what no reading doubts.
    first = judge_as_read(request, read(request, reading));
    if (first.answer == Answer::Holds) hangs_on(first, {"--nil unrecorded, not observed"});
    doubt_opening_balances(request, first);
    if (first.answer != Answer::Violated) return first;
  }
  doubt_levels(request, first);
  if (first.answer == Answer::Violated) try_other_readings(request, reading, first);
  if (first.answer == Answer::Violated) doubt_lock_names(request, reading, first);
  if (first.answer == Answer::Violated) doubt_updates(request, reading, first);
  if (first.answer == Answer::Violated) note_assumptions(request, first);
  return first;
}

}  // namespace ordain::check::verdict::readings

ordain::check::verdict::Judgement ordain::check::verdict::judge(const CheckRequest& request) {
  History history = readings::read(request, readings::first_reading(request.reading));
  if (follows_test_plan(request, history))
    return readings::judge_saved_test(request, std::move(history));
  return readings::judge_every_reading(request, std::move(history));
}
