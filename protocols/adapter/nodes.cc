#include "protocols/adapter/nodes.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/rng.h"
#include "sim/check/by_node.h"
#include "sim/core/node_error.h"

namespace ordain::adapter::detail {
namespace {

enum class LibraryArea : uint8_t { journal };
enum class LibraryTimer : uint8_t { library };

// After so many steps, a new instance repeats them all. This exposes most globals in a single run.
constexpr uint64_t kEarlyCheck = 4, kLateCheck = 32;

// The first `records` records of the journal are durable.
struct Synced {
  uint64_t records = 0;
  bool blocking = false;
  BOOST_DESCRIBE_CLASS(Synced, (), (records, blocking), (), ())
};

// Gives an input the node's clocks, and lets it sample random numbers while this object lives.
class LiveInput {
 public:
  LiveInput(StepInput& input, Ctx& ctx) : samples_(std::make_shared<Samples>(Samples{&ctx, {}})) {
    input.now = ctx.now();
    input.monotonic = ctx.monotonic();
    input.samples = samples_;
  }
  LiveInput(const LiveInput&) = delete;
  LiveInput& operator=(const LiveInput&) = delete;
  ~LiveInput() { samples_->source = nullptr; }

  uint64_t hash() const { return hash_of(samples_->values); }

 private:
  std::shared_ptr<Samples> samples_;
};

// Failures that differ only in their numbers get the same fingerprint.
[[noreturn]] void throw_failure(const Failure& failure, const Ctx& ctx) {
  std::string signature = failure.reason;
  std::erase_if(signature, [](char c) { return c >= '0' && c <= '9'; });
  throw NodeError(std::string(failure.property), name_of(ctx.self()) + ' ' + failure.reason,
                  signature);
}

}  // namespace

void LibraryNode::load(const Durable& disk) {
  restarted_ = true;
  journal_end_ = disk.read_log(LibraryArea::journal,
                               [&](const Payload& record) { journal_.push_back(record); });
}

void LibraryNode::start(const NodeSetup& setup, Ctx& ctx) {
  if (journal_end_.broken) return ctx.log("does not start: a synced record is unreadable");
  if (journal_end_.torn > 0) ctx.truncate_from(LibraryArea::journal, journal_end_.last + 1);
  nodes_ = setup.nodes;
  input_hash_ = hash_of(journal_);
  SessionDriver driver{
      setup.factory,
      std::make_shared<const Boot>(
          Boot{ctx.self(), ctx.servers(), restarted_, setup.config, std::exchange(journal_, {})}),
      {}};
  {
    const LiveInput live(driver.first, ctx);
    accept(session_.start(std::move(driver)), ctx);
    input_hash_ ^= live.hash();
  }
  resume(ctx);
}

void LibraryNode::deliver(const Payload& message, NodeId from, Ctx& ctx) {
  if (!session_.started()) return;
  if (!message.is<Synced>()) {
    inputs_.push_back({StepInput::Kind::message, from, message});
  } else if (const Synced& synced = message.as<Synced>(); !synced.blocking) {
    inputs_.push_back({.kind = StepInput::Kind::synced, .number = synced.records});
  } else if (blocked_until_ == synced.records) {
    blocked_until_.reset();
  }
  resume(ctx);
}

void LibraryNode::fire(uint64_t key, Ctx& ctx) {
  inputs_.push_back({.kind = StepInput::Kind::timer, .number = key});
  resume(ctx);
}

void LibraryNode::resume(Ctx& ctx) {
  while (!blocked_until_ && !(actions_.empty() && inputs_.empty())) {
    if (actions_.empty()) {
      step(std::move(inputs_.front()), ctx);
      inputs_.pop_front();
    } else {
      perform(actions_.front(), ctx);
      actions_.pop_front();
    }
  }
}

void LibraryNode::step(StepInput input, Ctx& ctx) {
  {
    const LiveInput live(input, ctx);
    const uint64_t given = hash_of(std::array<uint64_t, 5>{
        static_cast<uint64_t>(input.kind), input.from.value, input.message.hash(), input.number,
        static_cast<uint64_t>(input.now.ns)});
    accept(session_.step(std::move(input)), ctx);
    input_hash_ = mix64(input_hash_ + given) ^ live.hash();
  }
  if (session_.steps() == kEarlyCheck || session_.steps() == kLateCheck) session_.recheck();
}

void LibraryNode::accept(StepOutput output, Ctx& ctx) {
  for (Action& action : output.actions) {
    if (!output.failure) {
      actions_.push_back(std::move(action));
    } else if (action.kind == Action::Kind::log) {
      ctx.log(std::move(action.line));
    }
  }
  if (output.failure) throw_failure(*output.failure, ctx);
}

void LibraryNode::perform(Action& action, Ctx& ctx) {
  using Kind = Action::Kind;
  switch (action.kind) {
    case Kind::send:
      // The nodes of other groups have higher numbers.
      if (!action.to.valid() || (action.to.value >= nodes_ && ctx.source().groups->size() == 1)) {
        throw_failure({kNoLibraryError, "sent " + std::string(action.payload.name()) +
                                            " to a node that does not exist"},
                      ctx);
      }
      return ctx.send_payload_urgent(action.to, std::move(action.payload));
    case Kind::set_timer:
    case Kind::cancel_timer:
      // The timer may have expired during a blocking sync.
      std::erase_if(inputs_, [&](const StepInput& input) {
        return input.kind == StepInput::Kind::timer && input.number == action.number;
      });
      if (action.kind == Kind::cancel_timer)
        return ctx.cancel_timer(LibraryTimer::library, action.number);
      return ctx.set_timer(LibraryTimer::library, action.delay, action.number);
    case Kind::record:
      return ctx.append_payload(LibraryArea::journal, action.number, std::move(action.payload));
    case Kind::block:
      blocked_until_ = action.number;
      return ctx.send(ctx.self(), Synced{action.number, true});
    case Kind::sync:
      return ctx.send(ctx.self(), Synced{action.number, false});
    case Kind::fact:
    case Kind::durable_fact:
      return ctx.relay({.kind = EffectKind::fact,
                        .channel = ctx.source().group,
                        .to = ctx.source().node,
                        .payload = {},
                        .delay = {},
                        .urgent = action.kind == Kind::fact},
                       {{}, {action.fact}, {}});
    case Kind::log:
      return ctx.log(std::move(action.line));
  }
}

void LibraryNode::encode(Encoder& out) const {
  out.word(input_hash_);
  out.word(actions_.size());
  out.word(inputs_.size());
}

void LibraryNode::write_json(JsonWriter& out) const {
  out.begin_object();
  if (session_.started()) session_.instance().write_fields(out);
  out.field("blocked_in_sync", blocked_until_.has_value());
  out.end_object();
}

std::unique_ptr<NodeTable> LibraryNodes::clone() const {
  return std::make_unique<LibraryNodes>(*this);
}

void LibraryNodes::copy_slot(uint32_t /*from*/, uint32_t /*to*/) {
  throw InputError("", Problem{"",
                               "the servers are instances of a library, whose states the model "
                               "checker cannot compare",
                               "", "use `fuzz`"});
}

// A running instance keeps its configuration until it restarts.
void LibraryNodes::configure_like(const NodeTable& other) {
  const auto& table = dynamic_cast<const LibraryNodes&>(other);
  setup_ = table.setup_;
  slips_ = table.slips_;
}

void LibraryNodes::boot(uint32_t slot, NodeId /*self*/, const Durable* disk) {
  nodes_[slot] = {};
  if (disk != nullptr) nodes_[slot].load(*disk);
}

void LibraryNodes::start(uint32_t slot, const CtxSource& window) {
  Ctx ctx(window);
  nodes_[slot].start(setup_, ctx);
  befall(window);
}

bool LibraryNodes::deliver(uint32_t slot, const Payload& message, NodeId from,
                           const CtxSource& window) {
  Ctx ctx(window);
  nodes_[slot].deliver(message, from, ctx);
  befall(window);
  return true;
}

void LibraryNodes::timer(uint32_t slot, uint8_t /*timer*/, uint64_t key, const CtxSource& window) {
  Ctx ctx(window);
  nodes_[slot].fire(key, ctx);
  befall(window);
}

}  // namespace ordain::adapter::detail
