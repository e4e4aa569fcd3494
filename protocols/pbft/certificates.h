// What a replica verifies before it believes a message. None of it depends on the replica's state,
// so a message that convinces one honest replica convinces all.
#pragma once

#include "protocols/pbft/replica.h"

namespace ordain::bundled_pbft {

NodeId primary_of(uint64_t view, const Replica::Ctx& ctx);
uint32_t quorum(const Replica::Ctx& ctx);

// These return the replicas whose votes match the certificate's pre-prepare.
NodeBits signers_of(const PreparedCertificate& certificate, const Config& config);
NodeBits signers_of(const CommitCertificate& certificate, const Config& config);

bool is_valid(const Request& request, const Replica::Ctx& ctx);
bool is_valid(const Signed<PrePrepare>& message, const Replica::Ctx& ctx);
bool is_valid(const PreparedCertificate& certificate, const Replica::Ctx& ctx);
bool is_valid(const CommitCertificate& certificate, const Replica::Ctx& ctx);
bool is_valid(const StableCheckpoint& checkpoint, const Replica::Ctx& ctx);
bool is_valid(const Signed<ViewChange>& message, const Replica::Ctx& ctx);
// Returns whether these messages allow `view` to begin.
bool is_view_quorum(const std::vector<Signed<ViewChange>>& messages, uint64_t view,
                    const Replica::Ctx& ctx);

// Returns the message of this signer, or null.
template <class T>
const Signed<T>* vote_of(const std::vector<Signed<T>>& votes, NodeId signer) {
  for (const Signed<T>& vote : votes) {
    if (vote.signer() == signer) return &vote;
  }
  return nullptr;
}

// Keeps one message of each signer, so that a faulty replica cannot fill the log.
template <class T>
void add_vote(std::vector<Signed<T>>& votes, const Signed<T>& vote) {
  for (Signed<T>& known : votes) {
    if (known.signer() != vote.signer()) continue;
    known = vote;
    return;
  }
  votes.push_back(vote);
}

}  // namespace ordain::bundled_pbft
