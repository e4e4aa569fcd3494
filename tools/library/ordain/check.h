// Checks a history of operations, recorded by any system, for linearizability, a weaker consistency
// model, a workload's invariant or transaction isolation.
#pragma once

#include <ordain/control.h>

#include <optional>
#include <string>

#include "sim/check/verdict/check_judgement.h"

namespace ordain::api {

// The history's text and format, and the options of `ordain check`: property, model, initial state
// and budgets. An empty property or model is inferred from the operations.
using check::verdict::CheckRequest;
// `answer` is Holds, Violated or Unknown, and `anomalies` explain the latter two.
using check::verdict::Answer;
using check::verdict::Judgement;

// Returns `options` with the history in the file `path`, which may be compressed with gzip. The
// format is detected unless it is given. Throws InputError.
CheckRequest load_history(const std::string& path, CheckRequest options = {},
                          std::optional<check::Format> format = std::nullopt);

// Parses and checks the request's text. The answer is Unknown if a budget is exhausted, if no
// operation observed anything, or if the record is ambiguous and its readings disagree. Throws
// InputError for text that is not a history.
Judgement check(const CheckRequest& request);

// Checks a history that is already parsed and so has only one reading.
Judgement check(const CheckRequest& options, check::History history);

constexpr Status status_of(Answer answer) {
  if (answer == Answer::Unknown) return Status::undecided;
  return answer == Answer::Holds ? Status::passed : Status::failed;
}

}  // namespace ordain::api
