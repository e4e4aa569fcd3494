#include "protocols/pbft/certificates.h"

namespace ordain::bundled_pbft {
namespace {

// Returns the signers of the prepares or commits that match a pre-prepare (4.2).
template <class Vote>
NodeBits matching_signers(const std::vector<Signed<Vote>>& votes, const PrePrepare& proposal,
                          const Config& config) {
  const uint64_t digest = proposal.digest();
  NodeBits signers;
  for (const Signed<Vote>& vote : votes) {
    if (vote->view != proposal.view || vote->sequence != proposal.sequence) continue;
    if (vote->digest != digest && !config.broken(Mutant::ignores_digest)) continue;
    if (vote.is_valid()) signers.add(vote.signer());
  }
  return signers;
}

// Each of these mutants is content with f + 1 replicas, which only proves that one is honest.
bool is_quorum(NodeBits signers, Mutant too_small, const Replica::Ctx& ctx) {
  if (ctx.config().broken(too_small)) return signers.count() > max_faulty(ctx.servers());
  return signers.count() >= quorum(ctx);
}

}  // namespace

NodeId primary_of(uint64_t view, const Replica::Ctx& ctx) {
  return NodeId(static_cast<uint32_t>(view % ctx.servers()));
}

uint32_t quorum(const Replica::Ctx& ctx) {
  if (ctx.config().broken(Mutant::quorum_2f_plus_1)) return 2 * max_faulty(ctx.servers()) + 1;
  return quorum_size(ctx.servers());
}

// The pre-prepare is the primary's vote, so 2f backups suffice.
NodeBits signers_of(const PreparedCertificate& certificate, const Config& config) {
  NodeBits signers =
      matching_signers(certificate.prepares, certificate.pre_prepare.value(), config);
  signers.add(certificate.pre_prepare.signer());
  return signers;
}

NodeBits signers_of(const CommitCertificate& certificate, const Config& config) {
  return matching_signers(certificate.commits, certificate.pre_prepare, config);
}

bool is_valid(const Request& request, const Replica::Ctx& ctx) {
  return kv::is_authentic(request, ctx.servers()) || ctx.config().broken(Mutant::unsigned_request);
}

bool is_valid(const Signed<PrePrepare>& message, const Replica::Ctx& ctx) {
  const PrePrepare& proposal = *message;
  if (!message.is_signed_by(primary_of(proposal.view, ctx))) return false;
  return !proposal.request || is_valid(*proposal.request, ctx);
}

// The predicate prepared(m, v, n, i).
bool is_valid(const PreparedCertificate& certificate, const Replica::Ctx& ctx) {
  return is_quorum(signers_of(certificate, ctx.config()), Mutant::small_prepare_quorum, ctx) &&
         is_valid(certificate.pre_prepare, ctx);
}

bool is_valid(const CommitCertificate& certificate, const Replica::Ctx& ctx) {
  return is_quorum(signers_of(certificate, ctx.config()), Mutant::small_commit_quorum, ctx);
}

bool is_valid(const StableCheckpoint& checkpoint, const Replica::Ctx& ctx) {
  NodeBits signers;
  for (const Signed<Checkpoint>& vote : checkpoint.proof) {
    if (!vote.is_valid() || vote->sequence != checkpoint.sequence) return false;
    if (vote->digest != checkpoint.proof.front()->digest) return false;
    signers.add(vote.signer());
  }
  return checkpoint.sequence == 0 || signers.count() >= quorum(ctx);
}

bool is_valid(const Signed<ViewChange>& message, const Replica::Ctx& ctx) {
  const ViewChange& change = *message;
  if (!message.is_valid() || !is_valid(change.checkpoint, ctx)) return false;
  for (const PreparedCertificate& certificate : change.prepared) {
    const PrePrepare& proposal = certificate.pre_prepare.value();
    if (proposal.sequence > change.checkpoint.sequence + ctx.config().window()) return false;
    if (ctx.config().broken(Mutant::unchecked_certificate)) continue;
    if (proposal.view >= change.view || !is_valid(certificate, ctx)) return false;
  }
  return true;
}

bool is_view_quorum(const std::vector<Signed<ViewChange>>& messages, uint64_t view,
                    const Replica::Ctx& ctx) {
  NodeBits signers;
  for (const Signed<ViewChange>& message : messages) {
    if (message->view != view || !is_valid(message, ctx)) return false;
    signers.add(message.signer());
  }
  return is_quorum(signers, Mutant::small_view_quorum, ctx);
}

}  // namespace ordain::bundled_pbft
