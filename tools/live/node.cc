#include "tools/live/node.h"

#include <algorithm>
#include <array>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <chrono>
#include <memory>

#include "sim/base/rng.h"
#include "sim/core/disk_misuse.h"
#include "sim/core/output.h"
#include "tools/live/step.h"
#include "tools/live/turn.h"

namespace ordain::live {
namespace {

namespace asio = boost::asio;

constexpr auto kReportEvery = std::chrono::milliseconds(5);
constexpr Duration kShowEvery = milliseconds(80);
constexpr int64_t kShownEachSecond = 25'000;   // bytes: large states are shown more rarely
constexpr uint32_t kLettersPerLife = 1 << 22;  // so that no two lives number letters alike

}  // namespace

Node::Node(asio::io_context& io, const RunSpec& spec, const Catalogue& catalogue,
           const Begin& begin, int socket)
    : io_(io),
      catalogue_(catalogue),
      begin_(begin),
      machine_(spec, begin.node, derive_key(begin.seed, begin.incarnation)),
      orders_(io, asio::local::stream_protocol(), socket),
      reporter_(socket, catalogue_),
      listener_(io, begin.secret, begin.node,
                [this](NodeId from, std::string_view frame) { return hear(from, frame); }),
      mail_({io, catalogue_, begin.node, machine_.nodes(), begin.secret,
             derive_key(begin.seed, begin.incarnation), begin.incarnation * kLettersPerLife,
             [this] { return now(); },
             [this](EventKind kind, uint8_t detail, uint16_t channel, NodeId to, uint64_t number,
                    uint64_t b, const Payload& message) {
               // What is lost is noticed where it would have arrived, as in a simulated run.
               if (begin_.tells_all) tell(kind, detail, channel, to, number, b, message);
             }}),
      timers_({io, begin.node, spec.machines.of(machine_.groups().first_on_host(begin.node)),
               [this] { return now(); }, [this](const Timers::Name& name) { fire(name); }}),
      report_(io) {
  const std::string name = machine_.groups().name(begin.node);
  if (machine_.table().uses_disk()) open_disk(journal_path(begin.folder, name));
  if (begin.records) tape_.emplace(tape_path(begin.folder, name));
  reporter_.tell(Listens{listener_.port()});
  reporter_.flush();
  co_spawn(io, listen(), rethrow);
}

void Node::open_disk(const std::string& path) {
  const Storage::Means means{io_,
                             begin_.node,
                             derive_key(begin_.seed, begin_.incarnation),
                             [this] { return now(); },
                             [this](Effect& effect, const EffectList& list) {
                               release(effect, list);
                               end_turn();
                             },
                             [this](DiskFault fault, uint64_t number) {
                               tell(EventKind::disk_fault, static_cast<uint8_t>(fault), 0, kNoNode,
                                    number, 0, {});
                               if (fault == DiskFault::full || fault == DiskFault::write_error)
                                 reporter_.flush();
                             }};
  storage_.emplace(means, path, catalogue_, begin_.disk_faults, begin_.disk == DiskState::kept);
}

awaitable<void> Node::listen() {
  FrameReader frames;
  std::array<char, 16'384> piece;
  for (;;) {
    const size_t size = co_await orders_.async_read_some(asio::buffer(piece), asio::use_awaitable);
    frames.take({piece.data(), size});
    for (std::string_view frame; frames.next(frame) == Framing::whole;)
      std::visit([this](const auto& order) { on(order); }, read_as<Order>(frame).value());
  }
}

void Node::on(const Go& go) {
  origin_ = go.origin;
  tell(EventKind::start, 0, machine_.group(), kNoNode, begin_.incarnation, 0, {});
  for (Happened& found : std::exchange(found_, {})) {
    found.time = now();
    reporter_.tell(found);
  }
  const Durable& disk = storage_ ? storage_->found() : Durable::none();
  Input start;
  start.key = begin_.incarnation;
  step(start, begin_.disk != DiskState::none ? &disk : nullptr);
  report_.expires_after({});
  keep_reporting();
}

void Node::on(const DiskConfig& faults) {
  if (storage_) storage_->obey(faults);
}

// As of the moment at which it struck: a node that starts later finds its clock as it is by then.
void Node::on(const ClockFault& fault) {
  if (clock_.frozen()) clock_.thaw(fault.at);
  clock_.set_drift(fault.at, fault.drift_ppm);
  clock_.jump(fault.at, Duration{fault.offset} - clock_.offset(fault.at));
  if (fault.change == ClockChange::freeze) clock_.freeze(fault.at);
}

void Node::on(const Slowness& slowness) {
  slowness_ = slowness;
  timers_.slow_down(slowness.speed);
}

void Node::keep_reporting() {
  const MessageCounts& mail = mail_.counts();
  const auto late = std::chrono::steady_clock::now() - report_.expiry();
  reporter_.tell(Reached{now(), mail.sent, delivered_, mail.dropped, mail.duplicated, mail.lost,
                         storage_ ? storage_->writes() : 0, storage_ ? storage_->writing().ns : 0,
                         std::chrono::duration_cast<std::chrono::nanoseconds>(late).count()});
  if (begin_.shows && now() >= next_show_) show();
  end_turn();
  report_.expires_after(kReportEvery);
  report_.async_wait([this](boost::system::error_code) { keep_reporting(); });
}

void Node::show() {
  const uint64_t hash = machine_.state_hash();
  if (std::exchange(shown_, hash) == hash) return;
  Looks looks{now(), machine_.state_json()};
  const auto size = static_cast<int64_t>(looks.state.size());
  next_show_ = looks.time + std::max(kShowEvery, seconds(1) * size / kShownEachSecond);
  reporter_.tell(std::move(looks));
}

Time Node::now() const { return {origin_ ? steady_now() - *origin_ : 0}; }

void Node::step(const Input& input, const Durable* disk) {
  Input whole = input;
  const Time moment = now();
  whole.now = clock_.read(moment);
  // A change of drift applies from a moment in the past, and must not set this clock back.
  monotonic_ = std::max(monotonic_, whole.now - clock_.steps(moment));
  whole.clock_offset = whole.now - monotonic_;
  if (tape_) {
    tape_->record({machine_.state_hash(), derive_key(begin_.seed, begin_.incarnation), whole,
                   disk == nullptr ? std::nullopt : std::optional(*disk)},
                  catalogue_);
  }
  take_step(machine_, whole, disk);
  EffectList& asked = machine_.asked();
  if (storage_) {
    storage_->carry_out(asked);
  } else {
    for (Effect& effect : asked.effects) release(effect, asked);
  }
  end_turn();
}

bool Node::hear(NodeId from, std::string_view frame) {
  std::optional<Letter> letter = read_as<Letter>(frame, catalogue_);
  if (!letter || !letter->message || letter->channel >= machine_.groups().size()) return false;
  if (from.value >= machine_.nodes()) return false;
  if (!origin_) return true;  // it does not run yet: lost
  ++delivered_;
  if (begin_.tells_all) {
    tell(EventKind::deliver, 0, letter->channel, from, letter->number, 0, letter->message);
  }
  take({InputKind::message, 0, letter->channel, from, {}, 0, std::move(letter->message)});
  return true;
}

// A slow node takes its time for each message, one after another.
void Node::take(Input&& message) {
  if (slowness_.service_time.ns == 0 && busy_until_ <= now()) return step(message);
  busy_until_ = std::max(busy_until_, now()) + slowness_.service_time;
  const auto wait =
      std::make_shared<asio::steady_timer>(io_, std::chrono::nanoseconds((busy_until_ - now()).ns));
  wait->async_wait(
      [this, wait, message = std::move(message)](boost::system::error_code) { step(message); });
}

void Node::release(Effect& effect, const EffectList& list) {
  const Timers::Name name{effect.name, effect.number, effect.channel};
  switch (effect.kind) {
    case EffectKind::send:
      return send(effect);
    case EffectKind::set_timer:
      return timers_.set(name, clock_.to_virtual(effect.delay));
    case EffectKind::work:
      return timers_.work(name, effect.delay);
    case EffectKind::read:
      if (!storage_) refuse_missing_disk();
      return timers_.set(name, storage_->reading(static_cast<uint64_t>(effect.delay.ns)));
    case EffectKind::cancel_timer:
      return timers_.cancel(name);
    case EffectKind::fact: {
      const Fact& fact = list.facts[effect.number];
      return reporter_.tell(Told{now(), effect.channel, fact.type->tag, fact.words});
    }
    case EffectKind::operation:
      return reporter_.tell(Did{now(), effect.channel, list.operations[effect.number]});
    case EffectKind::output:
      if (effect.payload.is<LogLine>()) return;  // live mode records no log lines
      return tell(EventKind::output, 0, effect.channel, kNoNode, 0, 0, effect.payload);
    default:
      if (is_write(effect.kind)) refuse_missing_disk();
  }
}

void Node::send(Effect& effect) {
  if (effect.to != begin_.node) return mail_.send(effect.to, effect.channel, effect.payload);
  Input own{InputKind::message, 0, effect.channel, begin_.node, {}, 0, std::move(effect.payload)};
  asio::post(io_, [this, own = std::move(own)] { step(own); });
}

void Node::fire(const Timers::Name& name) {
  const auto [timer, key, channel] = name;
  if (begin_.tells_all) tell(EventKind::timer, timer, channel, kNoNode, key, 0, {});
  step({InputKind::timer, timer, channel, kNoNode, {}, key, {}});
}

void Node::end_turn() {
  if (std::exchange(ending_turn_, true)) return;
  asio::post(io_, [this] {
    ending_turn_ = false;
    reporter_.flush();
    mail_.flush();
  });
}

void Node::tell(EventKind kind, uint8_t detail, uint16_t channel, NodeId peer, uint64_t a,
                uint64_t b, const Payload& payload) {
  const Happened happened{now(), kind, detail, channel, peer, a, b, payload};
  if (!origin_) return found_.push_back(happened);
  reporter_.tell(happened);
  end_turn();
}

}  // namespace ordain::live
