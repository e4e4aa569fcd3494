// Prints the account of a story for every front end: as a reason, in rows, and as JSON.
#pragma once

#include "sim/core/story_account.h"

namespace ordain {

class JsonWriter;

enum class AccountOf : uint8_t { run, campaign };

// Returns "line 2 was not exercised" or the like, or "". Random and placed faults often keep an
// entry from happening, so it takes most disturbed runs, unless the entry is required.
std::string account_gaps(const StoryAccount& account);
// Names those of the entries that no run has exercised, with the reason for the first. Returns ""
// if there are none.
std::string idle_entries(const StoryAccount& account, const std::vector<uint32_t>& entries);
// Returns why a required expectation leaves the result undecided, or "".
std::string unexercised_requirements(const StoryAccount& account);

struct AccountRow {
  std::string label, text;
};
// Leaves out the entries that held in every run.
std::vector<AccountRow> account_rows(const StoryAccount& account, AccountOf scope);

// Writes the member "account".
void write_account(JsonWriter& out, const StoryAccount& account, AccountOf scope);

}  // namespace ordain
