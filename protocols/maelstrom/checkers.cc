#include "protocols/maelstrom/checkers.h"

#include <algorithm>
#include <map>
#include <set>

#include "protocols/maelstrom/datum.h"
#include "sim/base/text.h"
#include "sim/check/named_call.h"
#include "sim/check/workload/workload.h"

namespace ordain::maelstrom {
namespace {

// So many operations of one function without a success are no coincidence.
constexpr uint64_t kTellingAttempts = 10;

std::string quoted_datum(const Datum& value) { return shortened(value.json(), 60); }

const check::NamedCall& call_of(const Recording& recording, size_t operation) {
  return recording.last_record(operation).op.body.as<check::NamedCall>();
}

// Returns a clause about the operation's error, which starts with "; ", or "" if it met none.
std::string failure_example(const Recording& recording, const Settings& settings,
                            size_t operation) {
  const Datum& error = call_of(recording, operation).error;
  if (error.is_nil()) return "";
  const std::string server = server_name(recording, settings, operation);
  const std::string& f = recording.operations()[operation].f;
  if (!error.is_sequence())
    return "; " + server + " did not answer " + f + " within " +
           format_duration(settings.request_timeout());
  const Datum& text = error.items()[1];
  return "; " + server + " answered " + f + " with the error " +
         std::string(error.items()[0].text()) +
         (text.text().empty() ? "" : ", " + quoted_datum(text));
}

std::string lost_element_reason(const Recording& recording, const Settings& settings,
                                size_t witness, size_t read) {
  const check::Operation& shown = recording.operations()[witness];
  const std::vector<Datum>& items = recording.operations()[read].result.items();
  const std::set<Datum> present(items.begin(), items.end());
  const bool was_read = shown.f == "read";
  Datum element = shown.argument;
  for (const Datum& item : was_read ? shown.result.items() : std::vector<Datum>{}) {
    if (!present.contains(item)) element = item;
  }
  return server_name(recording, settings, read) + "'s final read lacks " + quoted_datum(element) +
         ", which " + server_name(recording, settings, witness) +
         (was_read ? " returned at " : " acknowledged at ") + completion_time(recording, witness);
}

// Returns what a finding of sim/check says after its description of the operation.
std::string predicate_of(const check::order::Finding& finding, const Recording& recording) {
  const std::string subject =
      shortened(recording.history().describe(finding.operations.back()), 200);
  return finding.words.starts_with(subject) ? finding.words.substr(subject.size())
                                            : ": " + finding.words;
}

// Returns the judgement of a verdict without a violation.
Judgement unrefuted(const check::order::Verdict& verdict, const Recording& recording,
                    const Settings& settings) {
  Judgement out = check_final_reads_exist(recording, settings);
  if (out.kind != Judgement::Kind::holds || verdict.holds == check::order::Holds::Yes) return out;
  return Judgement::undecided(verdict.findings.front().words);
}

// sim/check takes the last reads for final ones if none is marked, and those may rightly be stale.
bool has_final_read(const Recording& recording) {
  const std::vector<check::Operation>& all = recording.operations();
  return std::any_of(all.begin(), all.end(),
                     [](const check::Operation& op) { return op.is_final; });
}

}  // namespace

std::string server_name(const Recording& recording, const Settings& settings, size_t operation) {
  return settings.roster.name(settings.server_of(recording.client(operation)));
}

std::string completion_time(const Recording& recording, size_t operation) {
  return format_seconds(recording.last_record(operation).time.ns);
}

Judgement check_progress(const Recording& recording, const Settings& settings) {
  struct Tally {
    uint64_t attempts = 0;
    uint64_t successes = 0;
    size_t first = 0;
  };
  const std::vector<check::Operation>& all = recording.operations();
  if (all.empty())
    return Judgement::undecided("no operation was invoked; raise the rate or the time limit");
  std::map<std::string, Tally> tallies;
  uint64_t successes = 0;
  for (size_t i = 0; i < all.size(); ++i) {
    if (all[i].is_final && all[i].f == "assign") continue;  // it asks no server
    Tally& tally = tallies.try_emplace(all[i].f, Tally{.first = i}).first->second;
    const bool succeeded =
        all[i].outcome == check::Outcome::Ok && call_of(recording, i).error.is_nil();
    ++tally.attempts;
    tally.successes += succeeded ? 1 : 0;
    successes += succeeded ? 1 : 0;
  }
  if (successes == 0)
    return Judgement::undecided("no operation succeeded" + failure_example(recording, settings, 0));
  for (const auto& [f, tally] : tallies) {
    if (tally.successes > 0 || tally.attempts < kTellingAttempts || f == "cas") continue;
    return Judgement::undecided("none of " + std::to_string(tally.attempts) + " " + f +
                                " operations succeeded" +
                                failure_example(recording, settings, tally.first));
  }
  return {};
}

Judgement check_availability(const Recording& recording, const Settings& settings) {
  uint64_t ended = 0;
  std::vector<size_t> unsuccessful;
  for (size_t i = 0; i < recording.operations().size(); ++i) {
    const OpPhase phase = recording.last_record(i).op.phase;
    if (phase == OpPhase::invoke) continue;
    ++ended;
    if (phase != OpPhase::ok) unsuccessful.push_back(i);
  }
  const Ratio wanted = settings.availability;
  const uint64_t ok = ended - unsuccessful.size();
  if (ok * wanted.den >= ended * wanted.num) return {};
  const bool total = wanted.num == wanted.den;
  return Judgement::violation(total ? unsuccessful.front() : unsuccessful.back(), "",
                              std::to_string(ok) + " of " + std::to_string(ended) +
                                  " operations succeeded, but " +
                                  (total ? "all" : format_ratio(wanted)) + " must" +
                                  failure_example(recording, settings, unsuccessful.front()));
}

Judgement check_echo(const Recording& recording, const Settings& settings) {
  for (size_t i = 0; i < recording.operations().size(); ++i) {
    const check::Operation& op = recording.operations()[i];
    if (op.outcome != check::Outcome::Ok || *op.result.field("echo") == op.argument) continue;
    return Judgement::violation(i, "",
                                server_name(recording, settings, i) + " echoed " +
                                    quoted_datum(*op.result.field("echo")) + " instead of " +
                                    quoted_datum(op.argument));
  }
  return {};
}

Judgement check_ids(const Recording& recording, const Settings& settings) {
  const auto verdict = check_workload(recording.history(), check::workload::Workload::UniqueIds);
  if (verdict.holds == check::order::Holds::Yes) return {};
  if (verdict.holds == check::order::Holds::Unknown)
    return Judgement::undecided("no id was generated");
  const std::vector<check::Operation>& all = recording.operations();
  size_t first = verdict.findings.front().operations.front();
  size_t second = verdict.findings.front().operations.back();
  if (all[second].complete < all[first].complete) std::swap(first, second);
  return Judgement::violation(second, "",
                              server_name(recording, settings, second) + " generated the id " +
                                  quoted_datum(all[second].result) + ", which " +
                                  server_name(recording, settings, first) + " had generated at " +
                                  completion_time(recording, first));
}

Judgement check_final_reads_exist(const Recording& recording, const Settings& settings) {
  if (!has_final_read(recording)) {
    return Judgement::undecided(
        "the run ended before the final reads, which follow 10s after healing");
  }
  std::set<NodeId> answered;
  for (size_t i = 0; i < recording.operations().size(); ++i) {
    const check::Operation& op = recording.operations()[i];
    const bool is_read = op.is_final && op.f != "assign" && op.outcome == check::Outcome::Ok;
    if (is_read) answered.insert(settings.server_of(recording.client(i)));
  }
  for (uint32_t i = 0; i < std::min(settings.roster.servers, settings.roster.clients); ++i) {
    if (answered.contains(NodeId(i))) continue;
    return Judgement::undecided("no final read at " + settings.roster.name(NodeId(i)) +
                                " succeeded");
  }
  return {};
}

Judgement check_final_sets(const Recording& recording, const Settings& settings) {
  using Known = check::workload::Workload;
  const auto verdict =
      check_workload(recording.history(),
                     settings.workload == Workload::g_set ? Known::SetFull : Known::Broadcast);
  if (verdict.holds != check::order::Holds::No) return unrefuted(verdict, recording, settings);
  const check::order::Finding& found = verdict.findings.front();
  const size_t read = found.operations.back();
  if (found.name != "lost") {
    return Judgement::violation(
        read, found.name,
        server_name(recording, settings, read) + "'s read" + predicate_of(found, recording));
  }
  if (!has_final_read(recording)) return check_final_reads_exist(recording, settings);
  return Judgement::violation(
      read, found.name, lost_element_reason(recording, settings, found.operations.front(), read));
}

Judgement check_final_counts(const Recording& recording, const Settings& settings) {
  if (!has_final_read(recording)) return check_final_reads_exist(recording, settings);
  const auto verdict = check_workload(recording.history(), check::workload::Workload::PnCounter);
  if (verdict.holds != check::order::Holds::No) return unrefuted(verdict, recording, settings);
  const size_t read = verdict.findings.front().operations.back();
  int64_t sum = 0;
  uint64_t indeterminate = 0;
  for (const check::Operation& op : recording.operations()) {
    if (op.f == "add" && op.outcome == check::Outcome::Ok) sum += op.argument.number();
    if (op.f == "add" && op.outcome == check::Outcome::Indeterminate) ++indeterminate;
  }
  std::string reason = server_name(recording, settings, read) + "'s final read returned " +
                       recording.operations()[read].result.edn() +
                       ", but the acknowledged adds sum to " + std::to_string(sum);
  if (indeterminate > 0) {
    reason += ", and no subset of the indeterminate adds (" + std::to_string(indeterminate) +
              ") explains the difference";
  }
  return Judgement::violation(read, "", std::move(reason));
}

}  // namespace ordain::maelstrom
