#include "sim/explore/exhaustive/local_steps.h"

#include <algorithm>
#include <exception>

#include "sim/base/over_budget.h"
#include "sim/base/quirks/simulator.h"
#include "sim/core/disk_misuse.h"
#include "sim/core/node_error.h"
#include "sim/core/node_undecided.h"
#include "sim/run/node_failure_signature.h"
#include "sim/world/handler_call.h"
#include "sim/world/unknown_receiver.h"

namespace ordain {
namespace {

constexpr uint32_t kScratch = 0;

DiskConfig latency_alone(const DiskConfig& config) {
  DiskConfig out;
  // Only whether writes take time matters: when they end is for exploration to say.
  if (!config.latency.instant()) out.latency = Distribution::constant(nanoseconds(1));
  return out;
}

}  // namespace

void LocalEffects::clear() {
  sent.clear();
  seen.clear();
  timers.clear();
  choices.clear();
  write_begun = 0;
  failure.clear();
  failed_property.clear();
  failure_signature.clear();
}

bool LocalSteps::Odometer::answer(const Site& site, uint64_t bound, uint64_t& value) {
  value = 0;
  const bool lost =
      site.stream == Stream::disk && site.aspect == static_cast<uint8_t>(DiskAspect::lost);
  const bool pick = site.stream == Stream::node;
  if (!lost && !pick) return true;
  // A pick among all 64-bit numbers is a coin: its ends stand for its sides.
  const uint64_t values = bound == 0 ? 2 : bound;
  if (lost || is_buggify(site) || (values > 1 && values <= most_picks_)) {
    if (place_ == digits_.size()) digits_.push_back({0, values});
    const uint64_t digit = digits_[place_++].value;
    value = bound == 0 ? ~uint64_t{0} * digit : digit;
  }
  if (record != nullptr) record->push_back({site, bound, value});
  return true;
}

bool LocalSteps::Odometer::advance() {
  while (!digits_.empty()) {
    if (++digits_.back().value < digits_.back().bound) return true;
    digits_.pop_back();
  }
  return false;
}

LocalSteps::LocalSteps(const RunSpec& spec, uint32_t most_picks)
    : cast_(make_cast(spec)),
      disk_config_(latency_alone(spec.disk)),
      rules_(spec.rules()),
      odometer_(most_picks) {
  SIM_ASSERT(cast_.groups.size() == 1);
  if (!spec.buggify.zero()) choices_.delegate_buggify();
  for (size_t t = 0; t < cast_.tables.size(); ++t) {
    SIM_ASSERT(cast_.tables[t]->copyable());
    table_of_.insert(table_of_.end(), cast_.tables[t]->size(), static_cast<uint8_t>(t));
  }
  odometer_.record = &effects_.choices;
  choices_.set_strategy(&odometer_);
}

LocalState LocalSteps::unborn(NodeId node) const {
  LocalState out;
  out.node = node;
  if (table(node).uses_disk()) out.disk = std::make_shared<Barrier>();
  return out;
}

void LocalSteps::keep(LocalState& state) {
  NodeTable& nodes = *cast_.tables[table_of_[state.node.value]];
  const uint32_t place = nodes.size();
  nodes.copy_slot(state.place, place);
  state.place = place;
}

void LocalSteps::each_outcome(const LocalState& before, const LocalEvent& event, const See& see) {
  do {
    odometer_.restart();
    run(before, event);
    see(state_, effects_);
  } while (odometer_.advance());
}

void LocalSteps::run(const LocalState& before, const LocalEvent& event) {
  nodes_ = cast_.tables[table_of_[before.node.value]].get();
  state_ = before;
  state_.place = kScratch;
  own_disk_.reset();
  effects_.clear();
  asked_.clear();  // a step that ended the search may have left these
  own_messages_.clear();
  picks_.assign(nodes_->pick_count(), 0);
  if (before.up && event.kind != LocalEvent::Kind::crash) nodes_->copy_slot(before.place, kScratch);
  switch (event.kind) {
    case LocalEvent::Kind::start:
    case LocalEvent::Kind::restart:
      boot(event.kind == LocalEvent::Kind::restart);
      break;
    case LocalEvent::Kind::deliver:
      handle([&](const HandlerCall& call) { call.deliver(event.message, event.from); });
      break;
    case LocalEvent::Kind::timer:
      cancel_timer(event.timer);
      handle([&](const HandlerCall& call) { call.timer(event.timer.name, event.timer.key); });
      break;
    case LocalEvent::Kind::disk:
      handle([&](const HandlerCall&) {
        complete_write();
        submit_write();
      });
      break;
    case LocalEvent::Kind::crash:
      crash();
      break;
  }
  handle_own_messages();
}

// A node that throws stops, as in the world.
template <class Handler>
void LocalSteps::handle(Handler&& handler) {
  try {
    CtxSource source{&asked_, &choices_, picks_.data(), &cast_.groups, {}, state_.node, 0, 0};
    source.incarnation = state_.incarnation;
    handler(HandlerCall{*nodes_, kScratch, source});
    apply_effects();
  } catch (const std::bad_alloc&) {
    throw;  // no failure of the node: the search is undecided
  } catch (const NodeUndecided& error) {
    throw OverBudget(error.what());
  } catch (const RunAborted&) {
    throw;
  } catch (const std::exception& error) {
    asked_.clear();
    record_failure(error);
    crash();
  }
}

void LocalSteps::record_failure(const std::exception& error) {
  if (!effects_.failure.empty()) return;
  const NodeFailure failure = failure_of(error, state_.node, *nodes_, cast_.groups, {}, 0, rules_);
  effects_.failure = failure.what;
  const bool is_named = !failure.property.empty();
  effects_.failed_property = is_named ? failure.property : "no_exception";
  effects_.failure_signature = signature_of(failure);
}

void LocalSteps::boot(bool again) {
  state_.up = true;
  report({LocalEffects::Seen::Kind::lifecycle,
          state_.node,
          {},
          {},
          again ? Lifecycle::restarted : Lifecycle::started});
  handle([&](const HandlerCall& call) {
    const Durable& disk = state_.disk != nullptr ? state_.disk->disk.contents() : Durable::none();
    call.boot(again ? &disk : nullptr);
  });
}

void LocalSteps::crash() {
  state_.up = false;
  if (runs_procedures(*nodes_)) ++state_.incarnation;
  state_.timers.clear();
  own_messages_.clear();
  if (state_.disk != nullptr) {
    Barrier& barrier = own_disk();
    const uint64_t queued = barrier.disk.last_queued();
    Disk::CrashLoss loss{.lost_unsynced = queued};
    try {
      loss = barrier.disk.crash(state_.node, Time{}, disk_config_, choices_, false);
    } catch (const DiskMisuse& error) {
      record_failure(error);
    }
    if (!rules_.has(quirk::surviving_writes_unreported)) {
      barrier.release_facts_up_to(
          queued - loss.lost_unsynced,
          [this](Effect& fact, const EffectList& list) { release(fact, list); });
    }
    barrier.forget();
  }
  report({LocalEffects::Seen::Kind::lifecycle, state_.node, {}, {}, Lifecycle::crashed});
}

void LocalSteps::report(LocalEffects::Seen seen) { effects_.seen.push_back(seen); }

void LocalSteps::handle_own_messages() {
  constexpr size_t kMostInOneStep = 10'000;
  for (size_t handled = 0; !own_messages_.empty(); ++handled) {
    if (handled == kMostInOneStep) {
      throw OverBudget(cast_.groups.name(state_.node) + " keeps sending messages to itself");
    }
    has_handled_own_message_ = true;
    const LocalEffects::Send next = std::move(own_messages_.front());
    own_messages_.erase(own_messages_.begin());
    handle([&](const HandlerCall& call) { call.deliver(next.message, state_.node); });
  }
}

void LocalSteps::apply_effects() {
  const auto let_go = [this](Effect& effect, const EffectList& list) { release(effect, list); };
  const auto writes = [](const Effect& effect) { return is_write(effect.kind); };
  const std::vector<Effect>& asked = asked_.effects;
  if (state_.disk == nullptr ||
      (state_.disk->disk.idle() && std::none_of(asked.begin(), asked.end(), writes))) {
    for (Effect& effect : asked_.effects) release(effect, asked_);
  } else {
    own_disk().carry_out(asked_, let_go, [this] { submit_write(); });
  }
  asked_.clear();
}

void LocalSteps::release(Effect& effect, const EffectList& list) {
  switch (effect.kind) {
    case EffectKind::send: {
      if (effect.to.value >= nodes()) refuse_receiver(effect);
      LocalEffects::Send send{effect.to, effect.channel, std::move(effect.payload)};
      (send.to == state_.node ? own_messages_ : effects_.sent).push_back(std::move(send));
      return;
    }
    case EffectKind::set_timer:
    case EffectKind::work:
    case EffectKind::read:
      return set_timer(effect);
    case EffectKind::cancel_timer: {
      const LocalTimer timer{effect.name, effect.channel, effect.number};
      effects_.timers.push_back({timer, {}, false});
      return cancel_timer(timer);
    }
    case EffectKind::fact:
      return report({LocalEffects::Seen::Kind::fact,
                     state_.node,
                     list.facts[effect.number],
                     {},
                     Lifecycle::started});
    case EffectKind::operation:
      return report({LocalEffects::Seen::Kind::operation,
                     state_.node,
                     {},
                     list.operations[effect.number],
                     Lifecycle::started});
    case EffectKind::output:
      return;
    default:
      if (is_write(effect.kind)) refuse_missing_disk();
  }
}

void LocalSteps::submit_write() {
  Disk& disk = own_disk().disk;
  while (!disk.writing() && !disk.idle()) {
    const Disk::Batch batch = disk.begin_write(state_.node, disk_config_, choices_);
    if (batch.latency.ns == 0) {
      complete_write();
    } else {
      effects_.write_begun = batch.number;
    }
  }
}

void LocalSteps::complete_write() {
  Barrier& barrier = own_disk();
  barrier.release_up_to(barrier.disk.end_write(Time{}, disk_config_),
                        [this](Effect& effect, const EffectList& list) { release(effect, list); });
}

void LocalSteps::set_timer(const Effect& effect) {
  if (effect.kind == EffectKind::read && state_.disk == nullptr) refuse_missing_disk();
  const LocalTimer timer{effect.name, effect.channel, effect.number,
                         effect.kind != EffectKind::set_timer};
  effects_.timers.push_back({timer, effect.delay, true});
  cancel_timer(timer);
  state_.timers.insert(std::lower_bound(state_.timers.begin(), state_.timers.end(), timer), timer);
}

void LocalSteps::cancel_timer(const LocalTimer& timer) {
  std::erase_if(state_.timers, [&](const LocalTimer& armed) { return armed.shares_slot(timer); });
}

Barrier& LocalSteps::own_disk() {
  if (own_disk_ == nullptr) {
    own_disk_ = std::make_shared<Barrier>(*state_.disk);
    state_.disk = own_disk_;
  }
  return *own_disk_;
}

void LocalSteps::encode(const LocalState& state, Encoder& out) const {
  out.node(state.node);
  out.word(uint64_t{state.incarnation} * 2 + (state.up ? 1 : 0));
  out.word(state.timers.size());
  for (const LocalTimer& timer : state.timers) {
    out.word(timer.name | (uint64_t{timer.channel} << 8) | (timer.ends_work ? 1U << 24 : 0U));
    out.word(timer.key);
  }
  if (state.up) table(state.node).encode(state.place, out);
  if (state.disk != nullptr) state.disk->encode(out);
}

}  // namespace ordain
