#include "protocols/raft/properties/admin_completes.h"

#include "protocols/raft/tell.h"

namespace ordain::raft {

AdminCompletes::AdminCompletes(const Setting& setting)
    : schedule_(operator_config(*setting.config, setting.servers, setting.rules)),
      fewest_voters_(setting.config->membership.fewest) {
  for (const NodeId voter : setting.config->membership.voters) voters_.insert(voter);
  if (voters_.empty()) voters_ = ServerSet::first(setting.servers);
}

void AdminCompletes::on(const AdminAsked& /*asked*/, const FactEvent& at, Report& /*report*/) {
  operator_ = at.node;
  ++unfinished_;
}

void AdminCompletes::on(const AdminEnded& ended, const FactEvent& /*at*/, Report& /*report*/) {
  if (!ended.done) return;
  --unfinished_;
  resumed_.reset();
}

void AdminCompletes::on(const AdminResumed& resumed, const FactEvent& /*at*/, Report& /*report*/) {
  resumed_ = resumed;
}

void AdminCompletes::on(const ConfigCommitted& committed, const FactEvent& /*at*/,
                        Report& /*report*/) {
  if (committed.index < voters_index_) return;
  voters_index_ = committed.index;
  voters_ = ServerSet::of_bits(committed.voters);
}

bool AdminCompletes::needs_after_healing(NodeId node, const std::vector<NodeId>& healthy) const {
  return node == operator_ && unfinished_ > 0 && schedule_.resumes_with(healthy);
}

bool AdminCompletes::is_possible(const AdminResumed& request) const {
  const ServerSet named = ServerSet::of_bits(request.servers);
  switch (request.command) {
    case AdminCommand::transfer:
      return voters_.contains(request.server);
    case AdminCommand::add:
      return (voters_ | named).size() >= fewest_voters_;
    case AdminCommand::voters:
      return named.size() >= fewest_voters_;
    default:
      return (voters_ - named).size() >= fewest_voters_;
  }
}

std::string AdminCompletes::pending() const {
  if (!resumed_ || reached()) return "";
  return "the operator's request to " + tell_request(resumed_->command, resumed_->server);
}

std::string AdminCompletes::pending_signature() const {
  return resumed_ && resumed_->command == AdminCommand::transfer ? "transfer" : "membership";
}

}  // namespace ordain::raft
