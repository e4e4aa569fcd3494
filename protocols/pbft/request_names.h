// Lets a violation name a request by what it asks for, where facts have only its digest. No verdict
// depends on this.
#pragma once

#include <ordain/property.h>

#include "protocols/pbft/facts.h"

namespace ordain::bundled_pbft {

class RequestNames {
 public:
  explicit RequestNames(const ClusterPlan& plan) : has_story_(plan.story != nullptr) {}

  void learn(const OpRecord& record);
  void learn(const PrePrepared& fact) { operations_.emplace(fact.digest, fact.operation); }
  // Returns `"put k0 = 7"`. It adds the digest if a story's words do not identify the request.
  std::string of(uint64_t digest) const;

  void encode(Encoder& /*out*/) const {}

 private:
  bool has_story_;
  std::map<uint64_t, kv::Command> invoked_;  // by operation_digest()
  std::map<uint64_t, uint64_t> operations_;  // by the request's digest
};

// A property whose member `requests` learns of every request.
template <class P, class... Facts>
struct NamesRequests : Hears<P, Facts...> {
  std::vector<const FactType*> facts() const override {
    std::vector<const FactType*> out = Hears<P, Facts...>::facts();
    if (!(std::is_same_v<Facts, PrePrepared> || ...)) out.push_back(&kFactType<PrePrepared>);
    return out;
  }
  void on_fact(const FactEvent& event, Report& report) override {
    if (event.fact.is<PrePrepared>())
      static_cast<P&>(*this).requests.learn(event.fact.as<PrePrepared>());
    Hears<P, Facts...>::on_fact(event, report);
  }
  bool wants_operations() const override { return true; }
  void on_operation(const OpRecord& record, Report& /*report*/) override {
    static_cast<P&>(*this).requests.learn(record);
  }
};

}  // namespace ordain::bundled_pbft
