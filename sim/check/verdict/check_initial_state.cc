#include "sim/check/verdict/check_initial_state.h"

#include <algorithm>
#include <map>

#include "sim/base/text.h"
#include "sim/check/model/bank.h"
#include "sim/check/model/initial.h"

namespace ordain::check::verdict::readings {
namespace {

// Returns the initial states that the first observations suggest, unless the state is given.
std::vector<check::InitialGuess> initial_guesses(const CheckRequest& request,
                                                 const Judgement& refuted, const History& history,
                                                 const std::optional<check::Value>& unwritten,
                                                 const std::vector<check::Value>& keys) {
  std::vector<check::InitialGuess> guesses;
  if (request.initial || history.initial_is_known) return guesses;
  if (refuted.state_model)
    guesses = check::guess_initial_states(history, *refuted.state_model, keys);
  const auto is_unwritten = [&](const check::InitialGuess& guess) {
    return guess.state == unwritten;
  };
  const bool registers = !refuted.state_model || check::is_made_of_registers(*refuted.state_model);
  if (unwritten && registers && std::none_of(guesses.begin(), guesses.end(), is_unwritten))
    guesses.insert(guesses.begin(), {*unwritten});
  return guesses;
}

History starting_from(History history, const check::InitialGuess& guess) {
  const std::vector<check::Value>& entries = guess.state.items();
  if (guess.by_key) {
    for (size_t i = 0; i < entries.size(); i += 2) history.initials[entries[i]] = entries[i + 1];
  } else {
    history.initial = guess.state;
    history.initial_is_known = true;
  }
  return history;
}

// Returns the option for the guess and the default that it replaces: "--initial 0, not nil".
std::string against_default(const check::InitialGuess& guess, const Judgement& refuted) {
  const std::string option = initial_option(refuted.history, guess.state, guess.by_key);
  if (refuted.state_model == check::Model::Counter) return option + ", not 0";
  const bool empty = is_collection(refuted.state_model) || refuted.model == "list-append";
  return option + (empty ? ", not empty" : ", not nil");
}

}  // namespace

bool holds_from_other_state(const CheckRequest& request, const Judgement& refuted,
                            const History& history, const std::optional<check::Value>& unwritten,
                            Choice& choice) {
  for (const check::InitialGuess& guess : initial_guesses(
           request, refuted, history, unwritten,
           choice.differs.empty() ? refuted.refuted_keys : std::vector<check::Value>{})) {
    const std::optional<Judgement> other = try_reading(request, starting_from(history, guess));
    // Some checkers cannot tell an initial value from a later write of it. 0 is the usual one.
    const bool unchecked = !other && guess.state == check::Value(0) && guess.state == unwritten;
    if (unchecked) choice.can_be_checked = false;
    if (!unchecked && (!other || other->answer != Answer::Holds)) continue;
    choice.differs.push_back(against_default(guess, refuted));
    return true;
  }
  return false;
}

void doubt_levels(const CheckRequest& request, Judgement& out) {
  if (out.levels.empty()) return;
  const Unwritten unwritten = unwritten_value(out.history);
  // A value that appears only after a write is no sign of an initial state, except the usual 0.
  const bool garbage = unwritten.value && unwritten.only_late && unwritten.value != check::Value(0);
  if (unwritten.spelt_alike || garbage) return;
  for (const check::InitialGuess& guess :
       initial_guesses(request, out, out.history, unwritten.value, {})) {
    std::optional<Judgement> other = try_reading(request, starting_from(out.history, guess));
    if (!other || other->levels.size() != out.levels.size()) continue;
    bool depends = false;
    for (size_t i = 0; i < out.levels.size(); ++i)
      depends |=
          out.levels[i].second == Answer::Violated && other->levels[i].second != Answer::Violated;
    if (!depends && guess.state == unwritten.value)
      out.history.notes.push_back("nothing writes " + as_argument(out.history, guess.state) +
                                  "; if it is the initial value, use " +
                                  initial_option(out.history, guess.state, guess.by_key));
    if (!depends) continue;
    if (other->answer == Answer::Holds && other->anomalies.empty())
      return hangs_on(out, {against_default(guess, out)});
    for (size_t i = 0; i < out.levels.size(); ++i)
      if (out.levels[i].second != other->levels[i].second) out.levels[i].second = Answer::Unknown;
    if (other->answer != Answer::Violated) out.answer = Answer::Unknown;
    out.anomalies = std::move(other->anomalies);
    out.findings = std::move(other->findings);
    out.anomalies.insert(
        out.anomalies.begin(),
        {"undecided",
         {},
         "the unknown levels depend on the initial state, and the first reads suggest " +
             against_default(guess, out) + "\nThe anomalies below assume that state; " +
             initial_option(out.history, {}) + " shows those of an empty one."});
    return;
  }
}

void doubt_opening_balances(const CheckRequest& request, Judgement& out) {
  if (out.state_model != check::Model::Bank || out.property == "workload" || request.initial)
    return;
  std::map<check::Value, std::vector<uint32_t>> banks;
  for (uint32_t i = 0; i < out.history.operations.size(); ++i)
    if (out.history.operations[i].outcome != check::Outcome::Failed)
      banks[out.history.operations[i].key].push_back(i);
  std::vector<check::Value> estimates;
  for (const auto& [key, operations] : banks) {
    using Source = check::Opening::Source;
    const check::Opening opening = check::estimate_opening(out.history, operations);
    const bool known = out.history.given_initial(key) || opening.source == Source::Read;
    const bool refuted =
        std::find(out.refuted_keys.begin(), out.refuted_keys.end(), key) != out.refuted_keys.end();
    if (refuted && (known || opening.source == Source::Derived)) return;
    if (!known) estimates.insert(estimates.end(), {key, opening.balances});
  }
  if (estimates.empty() || out.answer == Answer::Unknown) return;
  const bool keyed = estimates.size() > 2 || !estimates.front().is_nil();
  std::string why = std::string(
                        "the opening balances are not known, since no read precedes the transfers: "
                        "give them with ") +
                    out.history.option("initial") +
                    (keyed ? " or " + out.history.option("initial-by-key") : "");
  if (out.answer == Answer::Holds)
    return undecided(
        out, why + "; the history holds with " +
                 as_argument(out.history, keyed ? check::Value::map(estimates) : estimates.back()));
  CheckRequest totals = request;
  totals.property = "workload";
  totals.model = "bank";
  std::optional<Judgement> weaker = try_reading(totals, out.history);
  if (!weaker || weaker->answer != Answer::Violated) return undecided(out, why);
  out.explanation.reset();
  out.anomalies = std::move(weaker->anomalies);
}

void note_unadded_elements(const CheckRequest& request, Judgement& out) {
  if (!is_collection(out.state_model) || request.initial) return;
  History rest = out.history;
  std::vector<check::Value> entries;
  for (auto& [key, elements] : remove_unadded_elements(rest)) {
    if (out.state_model == check::Model::Stack) std::reverse(elements.begin(), elements.end());
    entries.insert(entries.end(), {key, check::Value::vector(std::move(elements))});
  }
  if (entries.empty() || is_violated(request, std::move(rest))) return;
  const bool keyed = entries.size() > 2 || !entries.front().is_nil();
  out.history.notes.push_back(
      "the violation involves only elements that no operation adds; if they were present "
      "initially, use " +
      initial_option(out.history, keyed ? check::Value::map(entries) : entries.back(), keyed));
}

}  // namespace ordain::check::verdict::readings
