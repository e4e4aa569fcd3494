// Checks the conditions of atomic commitment (Bernstein, Hadzilacos and Goodman, section 7.3) on
// the facts of all servers.
#pragma once

#include <map>
#include <set>

#include "protocols/maelstrom/breach.h"
#include "protocols/maelstrom/facts.h"
#include "protocols/maelstrom/message.h"
#include "sim/check/hears.h"

namespace ordain::maelstrom {

class CommitLedger {
 public:
  static std::vector<PropertyText> properties();
  static std::vector<const FactType*> facts() { return commit_facts(); }

  explicit CommitLedger(Roster roster) : roster_(std::move(roster)) {}
  Breach hear(const Fact& fact, NodeId node);
  // The crash may have lost the report of a durable decision, so the server reports anew what it
  // is uncertain about.
  void crash(NodeId node);
  void heal() {}
  std::string pending(std::string_view goal) const;
  GoalSubject pending_subject() const;

 private:
  struct Transaction {
    NodeBits participants;
    std::map<NodeId, Vote> votes;  // yes, if the server ever said so
    std::map<NodeId, Outcome> outcomes;
  };
  Breach decide(const Decided& decided, NodeId node);

  std::map<Txn, Transaction> transactions_;
  std::set<std::pair<NodeId, Txn>> uncertain_;
  Roster roster_;
};

}  // namespace ordain::maelstrom
