#include "sim/check/conclusion/account_text.h"

#include <algorithm>

#include "sim/base/json_writer.h"
#include "sim/base/text.h"

namespace ordain {
namespace account_text {
namespace {

using enum EntryOutcome;

const char* predicate_of(EntryOutcome outcome) {
  return outcome == in_part ? "exercised only in part" : "not exercised";
}

bool has_notable_gap(const EntryAccount& entry) {
  uint64_t disturbed = 0;
  for (const EntryRuns& one : entry.outcomes) {
    if (!one.is_gap() || !one.is_listed()) continue;
    if (entry.is_required || one.runs > one.disturbed) return true;
    disturbed += one.disturbed;
  }
  return 2 * disturbed > entry.total(&EntryRuns::disturbed);
}

// A place suffices unless several entries share a line. Saved runs of engine 0.12 have no place.
const std::string& short_name(const std::vector<EntryAccount>& entries, size_t i) {
  const std::string& place = entries[i].place;
  const bool is_shared = (i > 0 && entries[i - 1].place == place) ||
                         (i + 1 < entries.size() && entries[i + 1].place == place);
  return is_shared || place.empty() ? entries[i].label : place;
}

// Returns "line 2 and line 5 were ".
std::string subject_of(std::vector<std::string> names) {
  constexpr size_t kMostNamed = 4;
  if (names.size() == 1) return names.front() + " was ";
  const std::string last = names.size() > kMostNamed
                               ? std::to_string(names.size() - kMostNamed + 1) + " more entries"
                               : names.back();
  names.resize(std::min(names.size(), kMostNamed) - 1);
  return join(names, ", ") + " and " + last + " were ";
}

void add_clauses(const StoryAccount& account, EntryOutcome outcome, std::vector<std::string>& out) {
  std::vector<std::string> always, sometimes;
  for (size_t i = 0; i < account.entries.size(); ++i) {
    const EntryAccount& entry = account.entries[i];
    const EntryRuns* found = entry.find(outcome);
    if (found == nullptr || !found->is_listed()) continue;
    if (found->is_gap() && !has_notable_gap(entry)) continue;
    (entry.outcomes.size() == 1 ? always : sometimes).push_back(short_name(account.entries, i));
  }
  if (!always.empty()) out.push_back(subject_of(always) + predicate_of(outcome));
  if (!sometimes.empty())
    out.push_back(subject_of(sometimes) + predicate_of(outcome) + " in some runs");
}

void add_rows(const EntryAccount& entry, const EntryRuns& one, AccountOf scope,
              std::vector<AccountRow>& out) {
  if (one.outcome == failed) return;  // the violation has its own rows
  const EntryEvidence& example = one.example;
  std::string text = entry.label;
  if (one.is_gap()) text += std::string(" was ") + predicate_of(one.outcome);
  const uint64_t runs = one.runs - one.unlisted;
  if (scope == AccountOf::campaign)
    text += " in " + std::to_string(runs) + (runs == 1 ? " run" : " runs");
  if (scope == AccountOf::run) {
    text += ": " + example.reason;
  } else if (!one.is_gap()) {
    uint64_t met = 0;
    for (const EntryRuns& other : entry.outcomes) met += other.outcome <= in_part ? other.runs : 0;
    text += "; it held in " + std::to_string(met);
  } else {
    text += (runs > 1 ? "; in the first, " : ": ") + example.reason;
  }
  out.push_back({one.is_gap() ? "entry" : "excused", text});
  if (!one.is_gap() && !example.faults.empty())
    out.push_back({"excused", "first broken by: " + join(example.faults, "; ")});
}

void write_runs(JsonWriter& out, const EntryRuns& one, AccountOf scope) {
  const EntryEvidence& example = one.example;
  out.field("outcome", one.outcome);
  if (scope == AccountOf::campaign) out.field("runs", one.runs);
  if (!example.reason.empty()) out.field("reason", example.reason);
  if (!example.servers.empty()) out.field("servers", example.servers);
  if (example.from) out.field("from_ns", example.from->ns);
  if (example.until) out.field("until_ns", example.until->ns);
  if (example.messages) out.field("messages", *example.messages);
  if (!example.faults.empty()) out.field("faults", example.faults);
}

}  // namespace
}  // namespace account_text

std::string account_gaps(const StoryAccount& account) {
  std::vector<std::string> clauses;
  account_text::add_clauses(account, EntryOutcome::not_exercised, clauses);
  account_text::add_clauses(account, EntryOutcome::in_part, clauses);
  return join(clauses, "; ");
}

std::string idle_entries(const StoryAccount& account, const std::vector<uint32_t>& entries) {
  std::string out;
  std::vector<std::string> others;
  for (const uint32_t i : entries) {
    if (i >= account.entries.size()) continue;
    const EntryAccount& entry = account.entries[i];
    const EntryRuns* idle = entry.find(EntryOutcome::not_exercised);
    if (idle == nullptr || entry.outcomes.size() > 1) continue;
    if (!out.empty()) {
      others.push_back(account_text::short_name(account.entries, i));
      continue;
    }
    out = entry.label + " was not exercised" + (idle->runs > 1 ? " in any run: " : ": ") +
          idle->example.reason + "; correct or remove it";
  }
  if (!others.empty()) out += "; " + account_text::subject_of(others) + "not exercised either";
  return out;
}

std::string unexercised_requirements(const StoryAccount& account) {
  for (const EntryAccount& entry : account.entries) {
    const EntryRuns* idle = entry.find(EntryOutcome::not_exercised);
    if (!entry.is_required || idle == nullptr) continue;
    const std::string text = "the required expectation of " + entry.label + " was not exercised";
    if (entry.outcomes.size() == 1) return text + (idle->runs > 1 ? " in any run" : "");
    if (idle->disturbed > 0 && idle->disturbed == entry.total(&EntryRuns::disturbed))
      return text + " in any disturbed run";
  }
  return "";
}

std::vector<AccountRow> account_rows(const StoryAccount& account, AccountOf scope) {
  std::vector<AccountRow> out;
  std::vector<std::string> rare;  // the entries whose gaps share one row
  for (size_t i = 0; i < account.entries.size(); ++i) {
    const EntryAccount& entry = account.entries[i];
    bool has_rare_gap = false;
    for (const EntryRuns& one : entry.outcomes) {
      if (!one.is_listed()) continue;
      if (one.is_gap() && !account_text::has_notable_gap(entry)) {
        has_rare_gap = true;
      } else {
        account_text::add_rows(entry, one, scope, out);
      }
    }
    if (has_rare_gap) rare.push_back(account_text::short_name(account.entries, i));
    if (entry.ignored_event.empty()) continue;
    const char* when = scope == AccountOf::campaign ? "in at least one run, " : "";
    out.push_back({"ignored", when + entry.ignored_event});
  }
  if (!rare.empty()) {
    out.push_back(
        {"entry", account_text::subject_of(rare) + "not fully exercised in some disturbed runs"});
  }
  std::stable_sort(out.begin(), out.end(),
                   [](const AccountRow& a, const AccountRow& b) { return a.label < b.label; });
  return out;
}

void write_account(JsonWriter& out, const StoryAccount& account, AccountOf scope) {
  out.key("account");
  out.begin_array();
  for (uint64_t i = 0; i < account.entries.size(); ++i) {
    const EntryAccount& entry = account.entries[i];
    if (entry.outcomes.empty()) continue;  // saved runs of engine 0.12 have only expectations
    out.begin_object();
    out.field("entry", i);
    out.field("text", entry.label);
    if (scope == AccountOf::run) {
      account_text::write_runs(out, entry.outcomes.front(), scope);
    } else {
      out.key("outcomes");
      out.begin_array();
      for (const EntryRuns& one : entry.outcomes) {
        out.begin_object();
        account_text::write_runs(out, one, scope);
        out.end_object();
      }
      out.end_array();
    }
    out.end_object();
  }
  out.end_array();
}

}  // namespace ordain
