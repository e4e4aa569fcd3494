#include "sim/world/byzantine_nodes.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/core/deviation.h"
#include "sim/fault/byzantine_tactics.h"
#include "sim/fault/sampled_lie.h"
#include "sim/world/handler_call.h"

namespace ordain {
namespace {

bool has_send(const EffectList& list, const Effect& send) {
  return std::any_of(list.effects.begin(), list.effects.end(), [&](const Effect& other) {
    return other.kind == EffectKind::send && other.to == send.to && other.payload == send.payload;
  });
}

}  // namespace

// One step of a faulty server: its copies run, and finish() decides what the world gets to see.
class ByzantineNodes::Step {
  using Choice = ByzantineChoice;

 public:
  Step(ByzantineNodes& nodes, Server& server, const CtxSource& source)
      : nodes_(nodes),
        table_(nodes.inner()),
        server_(server),
        source_(source),
        ctx_(source),
        group_((*source.groups)[source.group]),
        tactics_(*server.fault.behaviours,
                 source.choices->bits(Stream::node, group_.first, kByzantineSite, UINT64_MAX),
                 nodes.steps_++) {}

  void start() {
    const Copies starting = make_twin() == NewTwin::fork ? Copies::both : Copies::first;
    run(starting, [&](uint32_t slot, const CtxSource& own) { table_.start(slot, own); });
    finish();
  }

  bool deliver(const Payload& message, NodeId from) {
    const NodeId sender = (*source_.groups)[source_.heard].outside(from);
    Copies receivers = Copies::first;
    if (sender != server_.node) {
      make_twin();
      server_.memory.add({message, from, ctx_.self(), source_.heard});
      if (server_.twin.runs) receivers = choose(Choice::route, receivers_of(message, sender));
    }
    if (receivers == Copies::twin) note({DeviationKind::diverts, message}).to = sender;
    bool handled = true;
    run(receivers, [&](uint32_t slot, const CtxSource& own) {
      handled = table_.deliver(slot, message, from, own);
    });
    finish();
    return handled;
  }

  void timer(uint8_t name, uint64_t key) {
    Copies owners = Copies::twin;
    if (server_.twin.deadlines.erase({name, key ^ kTwinTimerKey}) > 0) {
      key ^= kTwinTimerKey;
    } else {
      server_.first.deadlines.erase({name, key});
      owners = make_twin() == NewTwin::fork ? Copies::both : Copies::first;
    }
    run(owners, [&](uint32_t slot, const CtxSource& own) { table_.timer(slot, name, key, own); });
    finish();
  }

  void act(const ActionCall* call) {
    make_twin();
    run(Copies::first, [&](uint32_t slot, const CtxSource& own) { table_.act(slot, call, own); });
    finish();
  }

 private:
  template <class T>
  T choose(Choice choice, T sampled) {
    const auto index = static_cast<size_t>(choice);
    const uint64_t value = source_.choices->misbehaves(
        byzantine_site(choice, server_.node, server_.choices[index]++), values_of(choice),
        is_used_up(choice) ? 0 : static_cast<uint64_t>(sampled));
    if (value != 0) ++server_.deviations[index];
    return static_cast<T>(value);
  }

  // Additional messages provoke answers, and so further ones. Without a limit, they could multiply.
  bool is_used_up(Choice choice) const {
    constexpr uint32_t kMostReplays = 300, kMostMessages = 2'000;
    const uint32_t made = server_.deviations[static_cast<size_t>(choice)];
    if (choice == Choice::replay) return made >= kMostReplays;
    return (choice == Choice::equivocate || choice == Choice::lie || choice == Choice::twin_lie) &&
           made >= kMostMessages;
  }

  // A deviation waits for the disk together with its send.
  Effect& note(Deviation deviation, const Effect* send = nullptr) {
    Effect& effect = source_.effects->effects.emplace_back();
    effect.kind = EffectKind::output;
    effect.channel = send != nullptr ? send->channel : source_.heard;
    effect.to = send != nullptr ? send->to : kNoNode;
    effect.urgent = send == nullptr || send->urgent;
    effect.payload = Payload::make(std::move(deviation));
    return effect;
  }

  // --- The copies

  NewTwin sampled_twin() {
    const std::optional<uint64_t> last = std::exchange(server_.epoch, tactics_.epoch());
    if (!server_.fault.twins.empty()) return last ? NewTwin::none : NewTwin::fork;
    return last == server_.epoch ? NewTwin::none : tactics_.twin_of_epoch();
  }

  NewTwin make_twin() {
    if (!server_.first.runs || !table_.copyable()) return NewTwin::none;
    const NewTwin kind = choose(Choice::twin, sampled_twin());
    if (kind == NewTwin::none) return kind;
    note({kind == NewTwin::fork ? DeviationKind::forks : DeviationKind::restarts});
    Copy& twin = server_.twin;
    if (twin.slot < nodes_.size_) twin.slot = table_.size();
    table_.copy_slot(server_.first.slot, twin.slot);
    twin.runs = true;
    Ctx own(source_for(of_twin_));
    for (const auto& [timer, deadline] : twin.deadlines)
      own.cancel_timer(timer.first, timer.second);
    if (kind == NewTwin::fork) {
      for (const auto& [timer, deadline] : server_.first.deadlines)
        own.set_timer(timer.first, deadline - ctx_.monotonic(), timer.second);
    } else {
      run(Copies::twin, [&](uint32_t slot, const CtxSource& source) {
        table_.boot(slot, ctx_.self(), nullptr);
        table_.start(slot, source);
      });
    }
    return kind;
  }

  CtxSource source_for(EffectList& effects) const {
    CtxSource out = source_;
    out.effects = &effects;
    return out;
  }

  template <class Handler>
  void run(Copies copies, const Handler& handler) {
    const auto run_one = [&](Copy& copy, EffectList& effects) {
      const CtxSource own = source_for(effects);
      const auto call = [&](const CtxSource& ctx) { handler(copy.slot, ctx); };
      if (!copy.runs || HandlerCall{table_, copy.slot, own}.survives(call)) return;
      copy.runs = false;
      effects.clear();
      note({DeviationKind::silenced});
    };
    if (copies != Copies::twin) run_one(server_.first, of_first_);
    if (copies != Copies::first) run_one(server_.twin, of_twin_);
  }

  // The world delivers only to the first copy what the server sends to itself. A twin that hears
  // its own lie believes it, and so goes on consistently.
  void complete_twin() {
    constexpr size_t kMostEffects = 10'000;
    Payload truth, told;
    for (size_t i = 0; i < std::min(of_twin_.effects.size(), kMostEffects); ++i) {
      Effect effect = of_twin_.effects[i];
      if (effect.kind != EffectKind::send || !effect.payload) continue;
      if (std::exchange(truth, effect.payload) != effect.payload) {
        const uint64_t sampled = has_send(of_first_, effect) ? tactics_.lie_of_twin(truth) : 0;
        told = altered(truth, choose(Choice::twin_lie, sampled));
      }
      truths_of_twin_[i] = truth;
      of_twin_.effects[i].payload = effect.payload = told;
      if (effect.to != server_.node) continue;
      run(Copies::twin, [&](uint32_t slot, CtxSource own) {
        own.heard = effect.channel;
        table_.deliver(slot, effect.payload, inside(effect, server_.node), own);
      });
    }
  }

  // --- Who talks to which copy

  NodeId inside(const Effect& send, NodeId node) const {
    return (*source_.groups)[send.channel].inside(node);
  }

  const Server* accomplice(NodeId peer) const {
    for (const auto& [slot, other] : nodes_.faulty_) {
      if (other.node == peer) return &other;
    }
    return nullptr;
  }

  Copies chosen_side(NodeId peer) const {
    const auto& sides = server_.fault.twins;
    if (is_listed(peer, sides.front())) return Copies::first;
    return is_listed(peer, sides.back()) ? Copies::twin : Copies::both;
  }

  // Among faulty servers, first copies talk to first copies, and twins to twins.
  Copies receivers_of(const Payload& message, NodeId sender) const {
    if (!server_.fault.twins.empty() || tactics_.uses(ByzantineTactics::Behaviour::equivocate)) {
      const Server* other = accomplice(sender);
      if (other != nullptr && other->authors.contains(message.hash()))
        return other->authors.at(message.hash());
    }
    return server_.fault.twins.empty() ? tactics_.copies_that_hear(sender) : chosen_side(sender);
  }

  Copies shown_to(NodeId peer) const {
    if (!server_.twin.runs) return Copies::first;
    if (!server_.fault.twins.empty()) return chosen_side(peer);
    const bool shares_all =
        accomplice(peer) != nullptr && tactics_.uses(ByzantineTactics::Behaviour::equivocate);
    return shares_all ? Copies::both : tactics_.copies_shown_to(peer);
  }

  void remember(const Effect& send, Copies author) {
    constexpr size_t kMostAuthors = 1'000;
    server_.memory.add({send.payload, ctx_.self(), inside(send, send.to), send.channel});
    if (!server_.twin.runs || accomplice(send.to) == nullptr) return;
    if (server_.authors.size() == kMostAuthors) server_.authors.clear();
    Copies& known = server_.authors.try_emplace(send.payload.hash(), author).first->second;
    if (known != author) known = Copies::both;
  }

  // --- What leaves the server

  bool is_for_peer(const Effect& effect) const {
    const Group& last = (*source_.groups)[source_.groups->size() - 1];
    return effect.kind == EffectKind::send && effect.payload && effect.to != server_.node &&
           effect.to.value < last.first + last.size;
  }

  void finish() {
    complete_twin();
    for (const Effect& effect : of_first_.effects) {
      if (is_timer(effect.kind)) track_timer(server_.first, effect);
      is_for_peer(effect) ? send_for_first(effect) : ctx_.relay(effect, of_first_);
    }
    for (const auto& [place, truth] : truths_of_twin_) {
      if (server_.twin.runs) send_for_twin(of_twin_.effects[place], truth);
    }
    for (Effect& effect : of_twin_.effects) {
      if (!is_timer(effect.kind)) continue;
      track_timer(server_.twin, effect);
      effect.number ^= kTwinTimerKey;
      ctx_.relay(effect, of_twin_);
    }
    constexpr uint64_t kMostReplays = 4;
    for (uint64_t nth = 0; nth < kMostReplays && replay(tactics_.for_replay(nth));) ++nth;
  }

  void track_timer(Copy& copy, const Effect& effect) const {
    if (effect.kind == EffectKind::cancel_timer) {
      copy.deadlines.erase({effect.name, effect.number});
    } else {
      copy.deadlines[{effect.name, effect.number}] =
          ctx_.monotonic() + std::clamp(effect.delay, Duration{}, kForever);
    }
  }

  void send_for_first(const Effect& send) {
    const bool is_shared = has_send(of_twin_, send);
    remember(send, is_shared ? Copies::both : Copies::first);
    const bool is_hidden = !is_shared && shown_to(send.to) == Copies::twin;
    const bool omits = choose(Choice::omit, is_hidden || tactics_.omits(send.payload, send.to));
    const uint64_t seed = choose(Choice::lie, omits ? 0 : tactics_.lie(send.payload, send.to));
    const bool repeats = choose(Choice::repeat, seed != 0 && tactics_.adds_truth());
    if (omits) {
      note({DeviationKind::omits, send.payload}, &send);
      return;
    }
    const Payload told = altered(send.payload, seed);
    told == send.payload ? ctx_.relay(send, of_first_) : tell(DeviationKind::lies, send, told);
    if (repeats) tell(DeviationKind::replays, send, send.payload);
  }

  void send_for_twin(Effect send, const Payload& truth) {
    if (!is_for_peer(send) || has_send(of_first_, send)) return;
    remember(send, Copies::twin);
    const Payload told = std::exchange(send.payload, truth);
    const bool is_shown = shown_to(send.to) != Copies::first && !tactics_.omits(told, send.to);
    if (choose(Choice::equivocate, is_shown)) tell(DeviationKind::equivocates, send, told);
  }

  // Returns false if there is no further replay in this step.
  bool replay(const ByzantineTactics& tactics) {
    const uint64_t seed = choose(Choice::replay, tactics.replay());
    const MessageMemory::Entry* old = seed != 0 ? sampled_replay(seed, liar()) : nullptr;
    if (old == nullptr) return false;
    const Payload told = altered(replayed_message(*old, seed, liar()),
                                 choose(Choice::replay_lie, tactics.lie_in_replay()));
    const bool is_for_servers = old->to.value < group_.servers;
    for (uint32_t i = 0; i < (is_for_servers ? group_.servers : 1); ++i) {
      Effect send;
      send.channel = source_.group;
      send.to = group_.outside(is_for_servers ? NodeId(i) : old->to);
      send.payload = old->message;
      if (is_for_peer(send) && choose(Choice::replay_to, tactics.replays_to(send.to)))
        tell(DeviationKind::replays, send, told);
    }
    return true;
  }

  Liar liar() const {
    return {{ctx_.self(), source_.group}, group_.servers, group_.clients, server_.memory};
  }

  Payload altered(const Payload& truth, uint64_t seed) {
    if (seed == 0) return truth;
    if (seed != last_lie_.seed || truth != last_lie_.truth)
      last_lie_ = {seed, truth, sampled_lie(truth, seed, liar())};
    return last_lie_.told;
  }

  void tell(DeviationKind kind, Effect send, const Payload& told) {
    note({kind, told != send.payload ? send.payload : Payload(), told}, &send);
    send.payload = told;
    source_.effects->effects.push_back(std::move(send));
  }

  ByzantineNodes& nodes_;
  NodeTable& table_;
  Server& server_;
  const CtxSource& source_;
  Ctx ctx_;
  const Group& group_;
  ByzantineTactics tactics_;
  EffectList of_first_, of_twin_;
  std::map<size_t, Payload> truths_of_twin_;  // by the place of each send
  struct {
    uint64_t seed = 0;
    Payload truth, told;
  } last_lie_;  // the receivers of a broadcast often share it
};

ByzantineNodes::ByzantineNodes(std::unique_ptr<NodeTable> honest)
    : ForwardingTable(std::move(honest)), size_(inner().size()) {}

std::unique_ptr<NodeTable> ByzantineNodes::clone() const {
  return std::make_unique<ByzantineNodes>(*this);
}

void ByzantineNodes::corrupt(uint32_t slot, NodeId node, const faults::Byzantine& fault,
                             Deadlines armed) {
  const Copy first{slot, true, std::move(armed)};
  Server& server = faulty_.try_emplace(slot, Server{.node = node, .first = first}).first->second;
  server.fault = fault;
  if (!fault.behaviours) server.fault.behaviours.emplace();
  if (!server.twin.runs) server.epoch.reset();
}

void ByzantineNodes::rewind() {
  steps_ = 0;
  for (auto& [slot, server] : faulty_)
    server = {server.node, server.fault, {slot}, {server.twin.slot}};
}

ByzantineNodes::Server* ByzantineNodes::find(uint32_t slot) {
  const auto found = faulty_.find(slot);
  return found != faulty_.end() ? &found->second : nullptr;
}

void ByzantineNodes::boot(uint32_t slot, NodeId self, const Durable* disk) {
  Server* server = find(slot);
  if (server == nullptr) return inner().boot(slot, self, disk);
  const auto call = [&](const CtxSource&) { inner().boot(slot, self, disk); };
  server->first = {slot, HandlerCall{inner(), slot, CtxSource{}}.survives(call)};
  server->twin = {server->twin.slot};
  server->epoch.reset();
}

void ByzantineNodes::start(uint32_t slot, const CtxSource& source) {
  Server* server = find(slot);
  server == nullptr ? inner().start(slot, source) : Step(*this, *server, source).start();
}

bool ByzantineNodes::deliver(uint32_t slot, const Payload& message, NodeId from,
                             const CtxSource& source) {
  Server* server = find(slot);
  if (server == nullptr) return inner().deliver(slot, message, from, source);
  return Step(*this, *server, source).deliver(message, from);
}

void ByzantineNodes::timer(uint32_t slot, uint8_t timer, uint64_t key, const CtxSource& source) {
  Server* server = find(slot);
  if (server == nullptr) return inner().timer(slot, timer, key, source);
  Step(*this, *server, source).timer(timer, key);
}

void ByzantineNodes::act(uint32_t slot, const ActionCall* call, const CtxSource& source) {
  Server* server = find(slot);
  server == nullptr ? inner().act(slot, call, source) : Step(*this, *server, source).act(call);
}

}  // namespace ordain
