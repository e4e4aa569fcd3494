#include "sim/check/verdict/recording.h"

#include <algorithm>
#include <set>

#include "sim/check/client_processes.h"
#include "sim/check/import/record.h"
#include "sim/check/named_call.h"

namespace ordain::check::verdict {
namespace {

std::map<NodeId, ClientProcesses> processes_of(const std::vector<OpRecord>& records,
                                               uint32_t servers) {
  std::set<NodeId> clients;
  for (const OpRecord& record : records) clients.insert(record.client);
  std::map<NodeId, ClientProcesses> out;
  for (const NodeId client : clients) {
    out.emplace(client, ClientProcesses("c" + std::to_string(client.value - servers + 1),
                                        out.size(), clients.size()));
  }
  return out;
}

Event::Type event_type_of(OpPhase phase) {
  if (phase == OpPhase::invoke) return Event::Type::Invoke;
  if (phase == OpPhase::ok) return Event::Type::Ok;
  return phase == OpPhase::failed ? Event::Type::Fail : Event::Type::Info;
}

}  // namespace

void Recording::add(const OpRecord& record) {
  const std::pair id(record.client, uint64_t{record.op.number});
  if (record.op.phase == OpPhase::invoke) {
    open_[id] = spans_.size();
    spans_.push_back({records_.size(), records_.size()});
  } else {
    spans_[open_.at(id)].last = records_.size();
    open_.erase(id);
  }
  records_.push_back(record);
}

void Recording::add_fault() {
  for (const auto& [id, span] : open_) records_[spans_[span].first].is_between_faults = false;
}

History Recording::history(const TestPlan& plan) const {
  Record all;
  all.test = plan.as_map();
  const auto has_key = [](const OpRecord& record) { return !named_call(record.op)->key.is_nil(); };
  Reading reading;
  if (std::all_of(records_.begin(), records_.end(), has_key)) reading.keys = Reading::Keys::Pairs;
  std::map<NodeId, ClientProcesses> clients = processes_of(records_, plan.servers);
  const auto label = [&](Value value) {
    all.labels.push_back(std::move(value));
    return static_cast<uint32_t>(all.labels.size() - 1);
  };
  std::map<int64_t, std::string> servers;  // of the processes that a story sends anywhere
  for (const OpRecord& record : records_) {
    const NamedCall& call = *named_call(record.op);
    ClientProcesses& processes = clients.at(record.client);
    Event& event = all.events.emplace_back();
    event.type = event_type_of(record.op.phase);
    // A workload's findings name servers and times instead of lines.
    if (plan.workload.empty()) event.line = static_cast<uint32_t>(all.events.size());
    event.process = static_cast<int64_t>(processes.of(record.op));
    if (!plan.workload.empty() && call.thread > 0 && !call.servers.empty())
      servers[event.process] = call.servers.back();
    event.f = call.f;
    event.value = call.history_value();
    event.time = record.time.ns;
    event.is_final = call.is_final;
    event.is_probe = call.is_probe;
    all.called.try_emplace(event.process, processes.client());
    if (!call.error.is_nil()) event.error = label(call.error);
    if (!call.response.empty()) event.response = label(std::string_view(call.response));
  }
  History out = assemble(std::move(all), reading);
  out.servers.insert(servers.begin(), servers.end());
  out.options_are_keys = plan.workload.empty();
  for (const auto& [first, last] : spans_) {
    out.is_between_faults.push_back(records_[first].is_between_faults &&
                                    records_[last].is_between_faults);
  }
  return out;
}

void Recording::report(const Ruling& ruling, std::string_view property, Report& out) const {
  if (ruling.kind == Ruling::Kind::holds) return;
  if (ruling.kind == Ruling::Kind::undecided) {
    for (const VerdictReason& objection : ruling.objections) out.object(objection);
    return out.undecided(
        property, ruling.reason,
        ruling.lacks_results ? UndecidedKind::too_few_results : UndecidedKind::unchecked);
  }
  std::set<size_t> shown;
  for (const uint32_t operation : ruling.operations) {
    shown.insert({spans_[operation].first, spans_[operation].last});
  }
  const OpRecord& at = shown.empty() ? records_.back() : records_[*shown.rbegin()];
  Violation violation{std::string(property), ruling.reason, at.event, at.time, at.client};
  for (const uint32_t operation : ruling.related) {
    shown.insert({spans_[operation].first, spans_[operation].last});
  }
  for (const size_t index : shown) violation.witnesses.push_back(records_[index].event);
  violation.plain_reason = ruling.plain_reason;
  violation.claim = ruling.claim;
  const NamedCall* call = named_call(at.op);
  if (call != nullptr && call->is_answered && !ruling.operations.empty())
    violation.claim.server = call->servers.back();
  out.add(std::move(violation), ruling.signature + (ruling.is_too_high ? ", too high" : ""));
}

}  // namespace ordain::check::verdict
