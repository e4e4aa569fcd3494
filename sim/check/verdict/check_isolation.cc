#include "sim/check/verdict/check_isolation.h"

#include <algorithm>
#include <map>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/check/isolation/check.h"
#include "sim/check/isolation/import.h"
#include "sim/check/model/initial.h"

namespace ordain::check::verdict {
namespace {

using check::isolation::Level;
using check::isolation::Result;
using check::isolation::Transactions;

Answer answer_of(check::isolation::Verdict verdict) {
  switch (verdict) {
    case check::isolation::Verdict::Holds:
      return Answer::Holds;
    case check::isolation::Verdict::Violated:
      return Answer::Violated;
    case check::isolation::Verdict::Unknown:
      break;
  }
  return Answer::Unknown;
}

// The level whose verdict is the answer.
Level asked_for(const CheckRequest& request, const Result& result) {
  const auto named = check::isolation::level_named(request.property);
  const bool strict = result.judged[index_of(Level::StrictSerializable)];
  if (!named) return strict ? Level::StrictSerializable : Level::StrongSessionSerializable;
  if (result.judged[index_of(*named)]) return *named;
  throw InputError(
      request.path,
      Problem{"", "the history has no real-time order, which " + request.property + " requires", "",
              "strong-session-serializable needs only the session order"});
}

void count_observations(const Transactions& transactions, Judgement& out) {
  for (uint32_t t = 0; t < transactions.size(); ++t) {
    if (transactions[t].outcome != check::Outcome::Ok) continue;
    const check::isolation::OpRange ops = transactions.ops(t);
    ++out.completed;
    out.observed +=
        std::any_of(ops.begin(), ops.end(), [](auto& op) { return op.reads(); }) ? 1 : 0;
  }
}

// The checker calls the initial value of every register nil. Puts the given values in its place.
void name_initial_values(const check::Value& initial,
                         std::vector<check::isolation::Finding>& findings) {
  std::map<std::string, std::string> by_key;
  for (size_t i = 0; initial.is_map() && i < initial.items().size(); i += 2)
    by_key.emplace(initial.items()[i].edn(), initial.items()[i + 1].edn());
  const auto rewrite = [&](std::string& text) {
    std::string value = initial.is_map() ? "nil" : initial.edn();
    for (size_t at = text.find(" read "); at != text.npos; at = text.find(" read ", at + 1)) {
      const size_t key = at + 6, equals = text.find(" = ", key);
      if (text.compare(key, 10, "nil before") == 0) {  // of the key that was named last
        text.replace(key, 3, value);
      } else if (equals != text.npos) {
        const auto own = by_key.find(text.substr(key, equals - key));
        if (initial.is_map()) value = own == by_key.end() ? "nil" : own->second;
        if (text.compare(equals, 6, " = nil") == 0) text.replace(equals + 3, 3, value);
      }
    }
  };
  for (check::isolation::Finding& finding : findings) {
    rewrite(finding.explanation);
    for (auto& cycle : finding.cycles)
      for (check::isolation::CycleLink& link : cycle) rewrite(link.why);
  }
}

}  // namespace

std::vector<std::string> isolation_properties() {
  std::vector<std::string> names = {"isolation"};
  for (size_t i = 0; i < check::isolation::kLevels; ++i) {
    names.emplace_back(check::isolation::level_name(static_cast<Level>(i)));
  }
  return names;
}

bool is_isolation_property(const std::string& property) {
  const std::vector<std::string> names = isolation_properties();
  return std::find(names.begin(), names.end(), property) != names.end();
}

Judgement judge_isolation(const CheckRequest& request, check::History history) {
  Judgement out;
  Transactions transactions;
  if (request.format == check::Format::PlumeText) {
    transactions = check::isolation::import_plume(request.text, request.path);
  } else {
    out.history = std::move(history);
    if (request.initial) out.history.initial = *request.initial;
    out.history.initial = check::initial_state_of_transactions(out.history);
    transactions = check::isolation::import_transactions(out.history);
  }
  check::isolation::Options options;
  options.order_steps = request.max_steps;
  options.cycle_steps = std::min(options.cycle_steps, request.max_steps);
  Result result = check::isolation::check_isolation(transactions, options);
  const bool lists = transactions.type == check::isolation::DataType::ListAppend;
  if (!lists) name_initial_values(out.history.initial, result.anomalies);
  out.model = lists ? "list-append" : "rw-register";
  out.operations = result.transactions;
  count_observations(transactions, out);
  out.steps = result.steps;
  for (size_t i = 0; i < check::isolation::kLevels; ++i) {
    if (!result.judged[i]) continue;
    const std::string name(check::isolation::level_name(static_cast<Level>(i)));
    out.levels.emplace_back(name, answer_of(result.levels[i]));
  }
  out.answer = answer_of(result[asked_for(request, result)]);
  for (const check::isolation::Finding& finding : result.anomalies) {
    out.anomalies.push_back({finding.name(), finding.transactions, finding.explanation});
  }
  out.findings = result.anomalies;
  out.transactions = std::move(transactions);
  return out;
}

}  // namespace ordain::check::verdict
