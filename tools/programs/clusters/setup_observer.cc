#include "tools/programs/clusters/setup_observer.h"

#include <algorithm>
#include <utility>

#include "protocols/cluster/judge_history.h"
#include "protocols/cluster/layout.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/base/text_encoding.h"
#include "sim/check/named_call.h"
#include "sim/check/sanitizer_violation.h"
#include "sim/core/frame.h"
#include "sim/core/output.h"
#include "sim/core/socket_use.h"
#include "sim/explore/campaign/run_summary.h"
#include "sim/program/stderr_tail.h"
#include "sim/run/signature.h"

namespace ordain::programs {
namespace {

NodeSetup setup_of_sockets(const std::string& node, const api::RunOutcome& run) {
  const SocketUse& use = *run.sockets.at(node);
  // Groups::is_server() would leave out the servers that get no faults.
  NodeSetup out{node, use.address < cluster::kSetupAddress};
  std::map<std::pair<bool, uint16_t>, bool> is_reachable;  // on any of the port's addresses
  for (const SocketUse::Port& port : use.listening) {
    is_reachable[{port.is_udp, port.number}] |=
        port.address != SocketUse::kLoopback || use.shares_loopback;
  }
  for (const auto& [port, is_open] : is_reachable) {
    out.listening.push_back({port.second, port.first ? "udp" : "tcp", !is_open});
  }
  for (const auto& [port, has_accepted] : use.destinations) {
    if (has_accepted) continue;
    std::string host = port.address == SocketUse::kLoopback ? "localhost" : "an idle host";
    for (const auto& [name, other] : run.sockets) {
      if (other->address == port.address) host = name;
    }
    out.refused.push_back({std::move(host), port.number});
  }
  out.unresolved.assign(use.unknown_names.begin(), use.unknown_names.end());
  return out;
}

bool has_setup_problem(const NodeSetup& node) {
  return node.isolated || !node.refused.empty() || !node.unresolved.empty() ||
         !node.first_exception.empty() || !node.client_errors.empty();
}

std::string exception_type(const std::string& text) { return text.substr(0, text.find(": ")); }

bool is_qualified_name(const std::string& text) {
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  return !text.empty() && (is_letter(text.front()) || text.front() == '_') &&
         text.find_first_of(" :()^~") == text.npos;
}

}  // namespace

// Python prints the stack before the exception, and other runtimes print it afterwards.
void LoggedExceptions::take(const std::string& line) {
  constexpr size_t kLongestQuote = 300;
  if (line.empty()) return;
  const size_t indent = line.find_first_not_of(" \t");
  const std::string previous = std::exchange(last_error_, {});
  const auto quoted = [&] { return shortened(without_colours(line), kLongestQuote); };
  if (line.ends_with("Traceback (most recent call last):")) {
    is_in_traceback_ = true;
  } else if (is_in_traceback_) {
    // Other threads may log between the lines of a stack.
    is_in_traceback_ = indent != 0 || !is_qualified_name(exception_type(quoted()));
    if (!is_in_traceback_) add(quoted());
  } else if (!previous.empty() && indent > 0 && indent != line.npos &&
             line.compare(indent, 3, "at ") == 0) {
    add(previous);
  } else if (hosting::names_an_error(line)) {
    last_error_ = quoted();
    if (first_error_.empty()) first_error_ = last_error_;
  } else if (previous == first_error_ && hosting::continues_error(previous, line)) {
    first_error_ += ' ' + quoted();
  }
}

void LoggedExceptions::add(std::string text) {
  constexpr size_t kMostTypes = 3;
  const auto has_same_type = [&](const std::string& known) {
    return failure_signature(exception_type(known)) == failure_signature(exception_type(text));
  };
  if (with_stack_.size() < kMostTypes &&
      std::none_of(with_stack_.begin(), with_stack_.end(), has_same_type))
    with_stack_.push_back(std::move(text));
}

std::vector<std::string> LoggedExceptions::texts() const {
  return with_stack_.empty() && !first_error_.empty() ? std::vector{first_error_} : with_stack_;
}

void SetupObserver::take(const TraceEvent& event, const Names& names) {
  if (!names.groups().is_cluster_file()) return;
  has_fault_ = has_fault_ || (event.note != nullptr && !event.note->is_exit);
  if (event.kind == EventKind::operation) errors_.take(event.op);
  if (event.kind == EventKind::operation && event.op.phase == OpPhase::ok) {
    has_success_ = has_success_ || !check::named_call(event.op)->is_final;
  } else if (event.kind == EventKind::log && !(has_fault_ && has_success_)) {
    const auto& line = event.payload.as<LogLine>();
    if (line.remark == Remark::none) exceptions_[event.node].take(line.text);
  } else if (event.kind == EventKind::deliver && event.payload.is<cluster::Frame>()) {
    if (carries_data(event.payload.as<cluster::Frame>().packet))
      data_links_.emplace(event.node, event.peer);
  }
}

SetupFindings SetupObserver::finish(const api::RunOutcome& run,
                                    const api::SavedFailure& saved) const {
  if (run.result.verdict == Verdict::pass) return {};
  const Violation* violation = run.violation();
  if (violation != nullptr && is_sanitizer_report(*violation)) return {};
  const bool needs_faults = had_faults(summarize(run.scenario, run.result)) &&
                            !(saved.shrunk && saved.shrunk->faults == 0);
  const bool is_job = run.names.groups().clients().empty();  // it has succeeded without faults
  if (needs_faults && (has_success_ || is_job)) return {};
  std::map<NodeId, NodeSetup> nodes;
  std::set<NodeId> servers, with_peers;
  SetupFindings out;
  for (const auto& [name, use] : run.sockets) {
    const NodeId node = run.names.groups().find(name).value();
    nodes[node] = setup_of_sockets(name, run);
    if (nodes[node].is_server) servers.insert(node);
    out.has_procfile_rules = use->shares_loopback;
  }
  for (const auto& [to, from] : data_links_) {
    if (servers.contains(to) && servers.contains(from)) with_peers.insert({to, from});
  }
  for (auto& [node, setup] : nodes) {
    setup.isolated = setup.is_server && servers.size() > 1 && !with_peers.contains(node);
    setup.client_errors = errors_.texts(setup.node);
    if (exceptions_.contains(node)) setup.other_exceptions = exceptions_.at(node).texts();
    if (std::vector<std::string>& all = setup.other_exceptions; !all.empty()) {
      setup.first_exception = all.front();
      all.erase(all.begin());
    }
    out.nodes.push_back(std::move(setup));
  }
  const bool has_wrong_result =
      has_success_ && violation != nullptr && violation->property == cluster::kConsistent;
  if ((is_job || has_wrong_result) &&
      std::none_of(out.nodes.begin(), out.nodes.end(), has_setup_problem))
    return {};
  if (violation == nullptr) return out;
  out.has_early_exit = !has_success_ && violation->property == "no_crash";
  const std::vector<NodeId> clients = run.names.groups().clients();
  if (is_listed(violation->property, {"no_crash", "well_formed"}) &&
      std::count(clients.begin(), clients.end(), violation->node) > 0)
    out.failed_client = run.names.node(violation->node);
  return out;
}

}  // namespace ordain::programs
