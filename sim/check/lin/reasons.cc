#include "sim/check/lin/reasons.h"

#include <algorithm>
#include <optional>

#include "sim/base/text.h"

namespace ordain::check::lin {
namespace {

constexpr size_t kMostOpen = 6;  // open operations that are spoken of one by one

std::string name(const History& history, uint32_t i) {
  const uint32_t line = history.operations[i].line;
  return shortened(history.describe(i), 200) +
         (line == 0 ? "" : " (line " + std::to_string(line) + ")");
}

// What the operation would do in this state; `said` is what it answered, where that is known.
std::string effect(const Spec& spec, const Value& state, const Operation& op,
                   const std::optional<Value>& said) {
  const std::optional<Step> step = spec.apply(state, {op.f, op.key, op.argument});
  if (!step) return "is impossible here";
  if (said && *said != step->response)
    return "would return " + shortened(step->response.edn(), 200) + ", not " +
           shortened(said->edn(), 200);
  if (step->state == state) return "would not change the state";
  return "would set the state to " + shortened(step->state.edn(), 200);
}

}  // namespace

std::vector<std::string> reasons(const History& history, const Spec& spec, const Explanation& e) {
  const Operation& failing = history.operations[e.failing];
  std::optional<Value> said;
  if (!failing.result_unknown)
    said = spec.recorded({failing.f, failing.key, failing.argument}, failing.result);
  std::vector<std::string> words = {name(history, e.failing) + " cannot be linearized."};
  if (e.proof) words.push_back(e.proof->words);
  if (!e.placed.empty())
    words.push_back("The longest partial linearization has " + std::to_string(e.placed.size()) +
                    (e.placed.size() == 1 ? " operation" : " operations") +
                    " and ends in the state " + shortened(e.state.edn(), 200) +
                    "; in that state, the operation " + effect(spec, e.state, failing, said) + ".");
  if (e.proof) return words;
  // The last ones invoked are nearest to the failure.
  const size_t shown = std::min(e.open.size(), kMostOpen);
  for (size_t i = e.open.size() - shown; i < e.open.size(); ++i) {
    const Operation& open = history.operations[e.open[i]];
    words.push_back("The concurrent operation " + name(history, e.open[i]) + " " +
                    effect(spec, e.state, open, std::nullopt) + ".");
  }
  if (shown < e.open.size())
    words.push_back(std::to_string(e.open.size() - shown) + " more operations were concurrent.");
  words.push_back(
      "The search tried every order of the earlier and concurrent operations, and none allows this "
      "result.");
  return words;
}

}  // namespace ordain::check::lin
