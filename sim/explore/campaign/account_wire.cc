#include "sim/explore/campaign/account_wire.h"

#include "sim/core/story_account.h"
#include "sim/scenario/fault_reader.h"

namespace ordain {
namespace {

constexpr uint64_t kAbsentEvidence = UINT64_MAX;

// Placed faults are not written, because the search names them in its own process.
void write_entry_runs(WireWriter& out, const EntryRuns& one) {
  const EntryEvidence& example = one.example;
  out.number(static_cast<uint64_t>(one.outcome));
  for (const uint64_t n : {one.runs, one.disturbed, one.unlisted, example.seed}) out.number(n);
  out.text(example.reason);
  out.list(example.servers, [&](const std::string& name) { out.text(name); });
  for (const std::optional<Time>& time : {example.from, example.until})
    out.number(time ? static_cast<uint64_t>(time->ns) : kAbsentEvidence);
  out.number(example.messages.value_or(kAbsentEvidence));
}

EntryRuns read_entry_runs(WireReader& in) {
  const uint64_t outcome = in.number();
  if (outcome > static_cast<uint64_t>(EntryOutcome::failed))
    throw std::out_of_range("an entry has an unknown outcome");
  EntryRuns out{static_cast<EntryOutcome>(outcome)};
  EntryEvidence& example = out.example;
  for (uint64_t* n : {&out.runs, &out.disturbed, &out.unlisted, &example.seed}) *n = in.number();
  example.reason = in.text();
  in.list([&] { example.servers.push_back(in.text()); });
  for (std::optional<Time>* time : {&example.from, &example.until}) {
    if (const uint64_t ns = in.number(); ns != kAbsentEvidence)
      *time = Time{static_cast<int64_t>(ns)};
  }
  if (const uint64_t n = in.number(); n != kAbsentEvidence) example.messages = n;
  return out;
}

StoryAccount account_of_checks(const StoryEvidence& story) {
  StoryAccount out;
  for (const auto& [index, check] : story.checks) {
    if (index >= kMaxFaults) throw std::out_of_range("a story has too many entries");
    out.entries.resize(index + 1);
    EntryAccount& entry = out.entries.back();
    entry = {.label = check.label, .ignored_event = check.ignored_event};
    for (const auto& [outcome, runs] :
         {std::pair{EntryOutcome::held, check.held}, {EntryOutcome::excused, check.excused}}) {
      if (runs == 0) continue;
      entry.outcomes.push_back({.outcome = outcome, .runs = runs, .example = {kAbsentEvidence}});
    }
  }
  return out;
}

}  // namespace

void write_story_account(WireWriter& out, const StoryEvidence& story) {
  if (!story.account) return out.number(0);
  out.list(story.account->entries, [&](const EntryAccount& entry) {
    out.text(entry.place);
    out.text(entry.label);
    out.number(entry.is_required ? 1 : 0);
    out.list(entry.outcomes, [&](const EntryRuns& one) { write_entry_runs(out, one); });
    out.text(entry.ignored_event);
  });
}

void read_story_account(WireReader& in, StoryEvidence& story) {
  StoryAccount out;
  if (in.at_end()) {
    out = account_of_checks(story);
  } else {
    in.list([&] {
      EntryAccount entry{in.text(), in.text(), in.number() != 0};
      in.list([&] { entry.outcomes.push_back(read_entry_runs(in)); });
      entry.ignored_event = in.text();
      out.entries.push_back(std::move(entry));
    });
  }
  if (!out.entries.empty()) story.account = std::make_shared<StoryAccount>(std::move(out));
}

}  // namespace ordain
