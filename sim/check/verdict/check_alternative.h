// Checks a history under an alternative reading, and withdraws a verdict that depends on one.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/check/verdict/check_judgement.h"

namespace ordain::check::verdict::readings {

using check::History;
using check::Reading;

// One way to read a record, and how it differs from the likeliest: "--order file, not --order
// time".
struct Choice {
  Reading reading;
  std::vector<std::string> differs;
  bool can_be_checked = true;
  bool has_option = true;  // an option selects the last difference
};

History read(const CheckRequest& request, const Reading& reading);

// Returns the verdict on another reading of the record; nullopt if that reading makes no sense.
std::optional<Judgement> try_reading(CheckRequest request, History history);

bool holds(const CheckRequest& request, History history);

bool is_violated(const CheckRequest& request, History history);

void undecided(Judgement& out, std::string why);

void hangs_on(Judgement& out, const std::vector<std::string>& differs, bool has_option = true);

// Returns a value as the user writes it: in a shell, or in a cluster file.
std::string as_argument(const History& history, const check::Value& value);
// Returns the option that gives this initial state: "--initial 0".
std::string initial_option(const History& history, const check::Value& state, bool by_key = false);

// Checks the likeliest reading of the request's record, and then those that the record leaves open.
Judgement judge_every_reading(const CheckRequest& request, History history);

}  // namespace ordain::check::verdict::readings
