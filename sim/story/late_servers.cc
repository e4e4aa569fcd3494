#include "sim/story/late_servers.h"

#include "sim/base/assert.h"
#include "sim/base/strings.h"
#include "sim/fault/message_fault.h"

namespace ordain {
namespace {

size_t index_of_ref(const std::vector<ServerRef>& refs, NodeId placeholder) {
  const auto ref = std::find_if(refs.begin(), refs.end(), [&](const ServerRef& one) {
    return one.placeholder == placeholder;
  });
  SIM_ASSERT(ref != refs.end());
  return ref - refs.begin();
}

}  // namespace

std::vector<NodeId> Binding::servers(NodeId node) const {
  return is_placeholder(node) ? servers_[index_of_ref(refs_, node)] : std::vector{node};
}

NodeId Binding::one(NodeId node) {
  const std::vector<NodeId> all = servers(node);
  if (all.size() > 1)
    refuse('"' + refs_[index_of_ref(refs_, node)].text + "\" must be a single node here");
  return all.front();
}

void Binding::splice(std::vector<NodeId>& list) const {
  std::vector<NodeId> out;
  for (const NodeId item : list) {
    for (const NodeId node : servers(item)) {
      if (node == item || (!is_listed(node, list) && !is_listed(node, out))) out.push_back(node);
    }
  }
  list = std::move(out);
}

void Binding::refuse(Problem problem) {
  if (!problem_) problem_ = std::move(problem);
}

std::string Binding::explanation() const {
  if (!problem_) return "";
  std::string out;
  for (size_t i = 0; i < refs_.size(); ++i)
    out += '"' + refs_[i].text + "\" was " + short_node_list(servers_[i], nodes_) + "; ";
  return out + problem_->message;
}

}  // namespace ordain
