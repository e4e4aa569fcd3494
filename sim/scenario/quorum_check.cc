#include "sim/scenario/quorum_check.h"

#include <stdexcept>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/check/by_node.h"

namespace ordain::detail {
namespace {

// The encoding of NodeBits itself ignores the renaming of symmetry reduction.
void encode_renamed(Encoder& out, NodeBits nodes) {
  NodeBits renamed;
  nodes.for_each([&](NodeId id) { renamed.add(NodeId(static_cast<uint32_t>(out.number_of(id)))); });
  out.word(renamed.bits);
}

std::string required_quorum_text(const RequiredQuorum& quorum) {
  const std::string among = quorum.among.empty() ? "no nodes" : names_of(quorum.among);
  if (quorum.size != quorum.among.count()) return std::to_string(quorum.size) + " of " + among;
  return quorum.size == 1 ? among : "all of " + among;
}

}  // namespace

void QuorumSupport::encode(Encoder& out) const {
  encode_renamed(out, supporters);
  out.word(quorum.has_value());
  if (!quorum) return;
  out.word(quorum->size);
  encode_renamed(out, quorum->among);
}

std::string shortfall_text(const std::vector<const FactType*>& supports, NodeBits supporters,
                           NodeBits byzantine, const RequiredQuorum& quorum) {
  std::vector<std::string> facts;
  facts.reserve(supports.size());
  for (const FactType* type : supports) facts.emplace_back(type->name);
  const NodeBits faulty = byzantine & quorum.among;
  const NodeBits honest{supporters.bits & quorum.among.bits & ~faulty.bits};
  std::string out = "that needs " + join(facts, " or ") + " from " + required_quorum_text(quorum);
  out += honest.empty() ? ", and none has reported it"
                        : ", and only " + names_of(honest) +
                              (honest.count() == 1 ? " has" : " have") + " reported it";
  if (faulty.empty()) return out;
  return out + " (apart from the Byzantine " + names_of(faulty) + ")";
}

RequiredQuorum majority_among(const std::string& check,
                              const std::vector<const std::string_view*>& types,
                              const ClusterPlan& plan) {
  if (types.empty() && plan.kinds.size() <= 1)
    return {plan.servers / 2 + 1, NodeBits::first(plan.servers)};
  if (types.empty()) {
    throw InputError(check, Problem{"", "this quorum check does not say which kinds of server vote",
                                    "", "write add_quorum_check(...).among<Server>()"});
  }
  NodeBits voters;
  for (const std::string_view* type : types) {
    try {
      for (const NodeId server : servers_of_type(plan.kinds, *type)) voters.add(server);
    } catch (const std::invalid_argument& error) {
      throw InputError(check, Problem{"", error.what(), "", ""});
    }
  }
  return RequiredQuorum::majority_of(voters);
}

void require_same_fact(const std::string& check, const FactType& quorum, const FactType& subject) {
  if (&quorum == &subject) return;
  const std::string fact(quorum.name);
  throw InputError(check, Problem{"",
                                  "the quorum is read from the fact " + fact +
                                      ", but its subject from " + std::string(subject.name),
                                  "", "give of() a field of " + fact + " as its second argument"});
}

}  // namespace ordain::detail
