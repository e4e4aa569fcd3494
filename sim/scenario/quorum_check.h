// The invariant that a fact, the claim, needs supporting facts about its subject from a quorum.
//
//   add_quorum_check(protocol, {"chosen_by_quorum", "a majority has accepted a chosen ballot"},
//                    &Chosen::ballot, &Accepted::ballot);
//
// The first field is the claim's subject, and each further one that of a supporting fact. Fields
// are as in monotonic_check.h. For a subject with several parts, return a described struct.
//
// The rule: when a node reports the claim, a majority of the servers has already reported one of
// the supporting facts with an equal subject.
//
// - A node counts once, however often it reports. It keeps counting after a crash or a lost disk.
// - A Byzantine server counts for every subject, since its facts are unknown.
// - Report a supporting fact right after its write, and before the reply. It then precedes the
//   claim, also if the write survives a crash. If a node can reply from recovered state that it has
//   never reported, list its recovery fact too. That can happen to the new leader of a replica
//   group, and to a process of `ordain live` that was killed between a write and its fact.
//
// The result has modifiers for other quorums, and a protocol with several kinds of server needs
// one. `quorum` is a function of a fact, like a field, that returns a RequiredQuorum:
//
//   among<Server...>()    A majority of the servers of these kinds, taken together.
//   of(quorum)            It takes the claim, which may list its voters.
//   of(quorum, subject)   It takes an earlier fact, such as one that lists the participants, and
//                         `subject` is a field of that fact. The latest such fact applies; a claim
//                         without one is not checked.
//
// The check remembers at least the latest 100,000 subjects, and only the first 64 nodes. If what it
// has left out could complete a quorum, the run is undecided. A violation has no signature.
#pragma once

#include <map>
#include <memory>
#include <utility>

#include "sim/scenario/fact_field.h"

namespace ordain {

// At least `size` of the nodes in `among`. The default asks for nothing.
struct RequiredQuorum {
  uint32_t size = 0;
  NodeBits among{};

  static RequiredQuorum majority_of(NodeBits nodes) { return {nodes.count() / 2 + 1, nodes}; }
  static RequiredQuorum all_of(NodeBits nodes) { return {nodes.count(), nodes}; }
};

namespace detail {

// What is known about one subject.
struct QuorumSupport {
  NodeBits supporters;
  std::optional<RequiredQuorum> quorum;  // from an earlier fact

  void encode(Encoder& out) const;
};

template <class T>
struct QuorumRule {
  std::string name;
  FactField<T> claim;
  std::vector<FactField<T>> supports;
  std::optional<FactField<RequiredQuorum>> quorum;  // none: a majority of the servers
  std::optional<FactField<T>> quorum_subject;       // none: `quorum` reads the claim
  size_t subjects_per_generation = 100'000;
  std::vector<const std::string_view*> voters{};  // the types of among(); none: all servers
};

// Returns "that needs accepted from 2 of n1, n2, n3, and only n1 has reported it".
std::string shortfall_text(const std::vector<const FactType*>& supports, NodeBits supporters,
                           NodeBits byzantine, const RequiredQuorum& quorum);

// Returns a majority of the servers of these types, or of all. Throws InputError for a type that is
// no kind, and if there are several kinds but no types.
RequiredQuorum majority_among(const std::string& check,
                              const std::vector<const std::string_view*>& types,
                              const ClusterPlan& plan);

// Throws InputError unless a check's quorum and its subject come from one type of fact.
void require_same_fact(const std::string& check, const FactType& quorum, const FactType& subject);

template <class T>
class QuorumProperty final : public PropertyOf<QuorumProperty<T>> {
 public:
  QuorumProperty(std::shared_ptr<const QuorumRule<T>> rule, const ClusterPlan& plan)
      : rule_(std::move(rule)), plan_(std::make_shared<const ClusterPlan>(plan)) {
    if (!rule_->quorum) majority_ = majority_among(rule_->name, rule_->voters, plan);
  }

  std::string_view name() const override { return rule_->name; }
  std::vector<const FactType*> facts() const override {
    std::vector<const FactType*> out{rule_->claim.type};
    add_types_of(rule_->supports, out);
    if (rule_->quorum_subject) add_types_of<T>({*rule_->quorum_subject}, out);
    return out;
  }

  // A claim that is also a supporting fact counts for itself.
  void on_fact(const FactEvent& at, Report& report) override {
    for (const FactField<T>& support : rule_->supports) {
      if (const auto subject = subject_in(support, at)) entry(*subject).supporters.add(at.node);
    }
    if (rule_->quorum_subject) {
      if (const auto subject = subject_in(*rule_->quorum_subject, at)) {
        if (const auto quorum = rule_->quorum->read(at, *plan_)) entry(*subject).quorum = quorum;
      }
    }
    if (const auto subject = subject_in(rule_->claim, at)) check(*subject, at, report);
  }

  void on_byzantine(NodeId server) override { byzantine_.add(server); }

  bool encode(Encoder& out) const override {
    ordain::encode(out, recent_);
    ordain::encode(out, older_);
    ordain::encode(out, QuorumSupport{byzantine_, {}});
    ordain::encode(out, has_forgotten_);
    return true;
  }

 private:
  std::optional<T> subject_in(const FactField<T>& field, const FactEvent& at) const {
    return field.type == at.fact.type ? field.read(at, *plan_) : std::nullopt;
  }

  QuorumSupport& entry(const T& subject) {
    if (recent_.size() >= rule_->subjects_per_generation && !recent_.contains(subject)) {
      has_forgotten_ |= !older_.empty();
      older_ = std::exchange(recent_, {});
    }
    if (!older_.empty()) recent_.insert(older_.extract(subject));
    return recent_[subject];
  }

  QuorumSupport known_about(const T& subject) const {
    for (const auto* generation : {&recent_, &older_}) {
      if (const auto found = generation->find(subject); found != generation->end())
        return found->second;
    }
    return {};
  }

  std::optional<RequiredQuorum> quorum_for(const FactEvent& claim,
                                           const QuorumSupport& known) const {
    if (rule_->quorum_subject) return known.quorum;
    if (rule_->quorum) return rule_->quorum->read(claim, *plan_);
    return majority_;
  }

  void check(const T& subject, const FactEvent& at, Report& report) const {
    const QuorumSupport known = known_about(subject);
    const std::optional<RequiredQuorum> quorum = quorum_for(at, known);
    const NodeBits counted{known.supporters.bits | byzantine_.bits};
    if (quorum && (counted & quorum->among).count() >= quorum->size) return;
    if (!quorum && !rule_->quorum_subject) return;
    if (has_forgotten_) return report.undecided(name(), "it has forgotten the oldest subjects");
    if (!quorum) return;
    if (!rule_->quorum && plan_->servers > NodeBits::kMost)
      return report.undecided(name(), "it counts only the first 64 servers");
    std::vector<const FactType*> supports;
    add_types_of(rule_->supports, supports);
    report.violated(name(),
                    reporter_text(at) + std::string(at.fact.type->name) + " for " +
                        field_text(rule_->claim, subject) + ", but " +
                        shortfall_text(supports, known.supporters, byzantine_, *quorum),
                    at);
  }

  std::shared_ptr<const QuorumRule<T>> rule_;
  std::shared_ptr<const ClusterPlan> plan_;
  RequiredQuorum majority_;
  std::map<T, QuorumSupport> recent_, older_;  // a subject is in at most one of them
  NodeBits byzantine_;
  bool has_forgotten_ = false;
};

template <class T>
class QuorumModifiers {
 public:
  explicit QuorumModifiers(std::shared_ptr<QuorumRule<T>> rule) : rule_(std::move(rule)) {}

  template <class Server, class... More>
  void among() {
    rule_->voters = {&kNodeType<Server>, &kNodeType<More>...};
  }
  template <class Quorum>
  void of(Quorum quorum) {
    set_quorum(quorum, rule_->claim);
  }
  template <class Quorum, class Subject>
  void of(Quorum quorum, Subject subject) {
    rule_->quorum_subject = fact_fields<T>(subject).front();
    set_quorum(quorum, *rule_->quorum_subject);
  }

 private:
  template <class Quorum>
  void set_quorum(Quorum quorum, const FactField<T>& subject) {
    if constexpr (std::is_same_v<ValueOfField<Quorum>, RequiredQuorum>) {
      rule_->quorum = fact_field(quorum);
      require_same_fact(rule_->name, *rule_->quorum->type, *subject.type);
    } else {
      static_assert(sizeof(Quorum) == 0,
                    "of() takes a function that returns a RequiredQuorum, such as "
                    "RequiredQuorum::all_of(fact.voters)");
    }
  }

  std::shared_ptr<QuorumRule<T>> rule_;
};

}  // namespace detail

template <class Claim, class Support, class... More>
detail::QuorumModifiers<detail::ValueOfField<Claim>> add_quorum_check(Protocol& protocol,
                                                                      const PropertyText& text,
                                                                      Claim claim, Support support,
                                                                      More... more) {
  using T = detail::ValueOfField<Claim>;
  const auto rule = std::make_shared<detail::QuorumRule<T>>();
  rule->claim = detail::fact_field(claim);
  rule->supports = detail::fact_fields<T>(support, more...);
  detail::add_rule_entry<detail::QuorumProperty<T>>(protocol, text, rule);
  protocol.registration.own_properties[rule->name] = rule->claim.type;
  return detail::QuorumModifiers<T>(rule);
}

}  // namespace ordain
