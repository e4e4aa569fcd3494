// The operator's requests as the actions of a story.
#pragma once

#include "protocols/kv/membership.h"
#include "protocols/raft/admin.h"

namespace ordain::raft {

void add_operator_actions(Protocol& protocol);

AdminStep story_step(const kv::MemberRequest& request);

}  // namespace ordain::raft
