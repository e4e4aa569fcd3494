// The reference solution of the Paxos lab in which every server counts the acceptances itself. It
// has no leader, keeps a file for each slot, and uses the longest timeouts that the handout allows.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "ordain_lab.h"

namespace lab {

using Value = std::vector<std::string>;

class Paxos : public Node {
 public:
  Paxos() {
    on("prepare", &Paxos::on_prepare);
    on("accept", &Paxos::on_accept);
    on("accepted", &Paxos::on_accepted);
    on("status", &Paxos::send_chosen);
    on("chosen", [this](const Message& m) { learn(m["values"].get<std::map<int, Value>>()); });
  }

  void start() override { send_status(); }

  // The server promises its own ballot first, so it cannot use that ballot again after a crash.
  void propose(int slot, const Value& value) {
    proposing_ = slot;
    int ballot = std::max(acceptor(slot).at("promised").get<int>(), refused_[slot]) + 1;
    while (node_ids()[ballot % node_ids().size()] != id()) ++ballot;
    const auto promises = std::make_shared<std::vector<Json>>(1, promise(slot, ballot));
    const Json request = {{"slot", slot}, {"ballot", ballot}};
    for (const std::string& peer : peers()) {
      rpc(peer, "prepare", request, [this, slot, ballot, value, promises](const Message& answer) {
        if (answer.type == "refusal") answer["promised"].get_to(refused_[slot]);
        if (answer.type != "promise") return;
        promises->push_back(answer.body);
        if (promises->size() == majority()) send_proposal(slot, ballot, value, *promises);
      });
    }
    set_timer("retry", random_duration(milliseconds(400), milliseconds(500)), [this, slot, value] {
      if (chosen_.count(slot) == 0) propose(slot, value);
    });
  }

  void submit(const std::string& command) {
    pending_.insert(command);
    propose_pending();
  }

 private:
  virtual void decide(int slot, const Value& value) = 0;
  virtual void apply(int slot, const Value& value) = 0;

  size_t majority() const { return node_ids().size() / 2 + 1; }

  // Reports a proposal as a fact, and sends it to every server.
  void announce(const std::string& fact, const std::string& kind, const Json& proposal) {
    report(fact, proposal);
    for (const std::string& node : node_ids()) send(node, kind, proposal);
  }

  // The proposer

  void propose_pending() {
    if ((pending_.empty() && next_ > overdue_) || proposing_ == next_) return;
    propose(next_, Value(pending_.begin(), pending_.end()));
  }

  void send_proposal(int slot, int ballot, const Value& own, const std::vector<Json>& promises) {
    Json highest = {{"accepted", 0}, {"value", own}};
    for (const Json& each : promises) {
      if (each.at("accepted") > highest.at("accepted")) highest = each;
    }
    announce("proposed", "accept",
             {{"slot", slot},
              {"ballot", ballot},
              {"value", highest.at("value")},
              {"prior", highest.at("accepted")}});
  }

  // The acceptor

  Json& acceptor(int slot) {
    Json& state = acceptors_[slot];
    if (state.is_null()) state = load(std::to_string(slot));
    if (state.is_null()) state = {{"promised", 0}, {"accepted", 0}};
    return state;
  }

  Json promise(int slot, int ballot) {
    acceptor(slot)["promised"] = ballot;
    save(std::to_string(slot), acceptor(slot));
    const int prior = acceptor(slot).at("accepted");
    report("promised", {{"first", slot}, {"last", slot}, {"ballot", ballot}, {"prior", prior}});
    return acceptor(slot);
  }

  void on_prepare(const Message& message) {
    const int slot = message["slot"], ballot = message["ballot"];
    if (chosen_.count(slot) > 0) return send_chosen(message);
    if (ballot < acceptor(slot).at("promised")) return reply(message, "refusal", acceptor(slot));
    reply(message, "promise", promise(slot, ballot));
  }

  void on_accept(const Message& message) {
    const int slot = message["slot"], ballot = message["ballot"];
    if (ballot < acceptor(slot).at("promised")) return;
    acceptor(slot) = {{"promised", ballot}, {"accepted", ballot}, {"value", message["value"]}};
    save(std::to_string(slot), acceptor(slot));
    announce("accepted", "accepted", message.body);
  }

  // The learner

  void on_accepted(const Message& message) {
    const int slot = message["slot"], ballot = message["ballot"];
    std::set<std::string>& voters = votes_[{slot, ballot}];
    if (!voters.insert(message.src).second || voters.size() != majority()) return;
    report("chosen", message.body);
    learn({{slot, message["value"].get<Value>()}});
  }

  void learn(const std::map<int, Value>& values) {
    for (const auto& each : values) {
      if (chosen_.insert(each).second) decide(each.first, each.second);
    }
    for (; chosen_.count(next_) > 0; ++next_) {
      apply(next_, chosen_[next_]);
      for (const std::string& command : chosen_[next_]) pending_.erase(command);
    }
    propose_pending();
  }

  // A slot that was in use at the previous check, and is still undecided, has been abandoned.
  void send_status() {
    overdue_ = known_;
    if (!votes_.empty()) known_ = std::max(known_, votes_.rbegin()->first.first);
    if (!chosen_.empty()) known_ = std::max(known_, chosen_.rbegin()->first);
    while (acceptor(known_ + 1).at("accepted") > 0) ++known_;
    propose_pending();
    for (const std::string& peer : peers()) send(peer, "status", {{"slot", next_}});
    set_timer("status", milliseconds(500), [this] { send_status(); });
  }

  void send_chosen(const Message& request) {
    const std::map<int, Value> rest(chosen_.lower_bound(request["slot"].get<int>()), chosen_.end());
    if (!rest.empty()) send(request.src, "chosen", {{"values", rest}});
  }

  int proposing_ = 0;           // the slot of the latest proposal
  std::map<int, int> refused_;  // by slot: the ballot that the latest refusal named
  std::set<std::string> pending_;
  std::map<int, Json> acceptors_;
  std::map<std::pair<int, int>, std::set<std::string>> votes_;  // by slot and ballot
  std::map<int, Value> chosen_;
  int next_ = 1;  // the first slot that is not applied
  // The highest slot in use at each of the last two checks.
  int known_ = 0, overdue_ = 0;
};

}  // namespace lab
