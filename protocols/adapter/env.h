// The two sides of an adapter: the user's Instance, and the Env that its callbacks use.
// <ordain/adapter.h> has their contracts.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "protocols/adapter/step.h"

namespace ordain::adapter {

namespace detail {
class Session;
}

// A message that the library has serialised. Timelines call it by its `type`.
struct Datagram {
  std::string type;
  std::string bytes;

  std::string_view message_name() const { return type; }
  void write_json(JsonWriter& out) const;
  BOOST_DESCRIBE_CLASS(Datagram, (), (type, bytes), (), ())
};

// Records the instance's requests as the output of the current step. It never touches the world, so
// a replay has no effects.
class Env {
 public:
  Env(const Env&) = delete;
  Env& operator=(const Env&) = delete;

  NodeId self() const { return boot_->self; }
  uint32_t servers() const { return boot_->servers; }
  bool restarted() const { return boot_->restarted; }
  template <class Config>
  const Config& config() const {
    return *static_cast<const Config*>(boot_->config.get());
  }

  LocalTime now() const { return input_.now; }
  LocalTime monotonic() const { return input_.monotonic; }
  uint64_t random(uint64_t bound);

  template <class Message>
  void send(NodeId to, Message message) {
    output_.actions.push_back({Kind::send, 0, Payload::make(std::move(message)), to});
  }
  void set_timer(uint64_t key, Duration after);
  void cancel_timer(uint64_t key);
  void defer(std::function<void()> callback);

  const std::map<std::string, std::string>& disk() const { return disk_; }
  void write(std::string key, std::string bytes);
  void erase(std::string key);
  void sync();
  void sync(std::function<void()> done);

  template <class F>
  void fact(const F& fact) {
    output_.actions.push_back({.kind = Kind::fact, .fact = Fact::of(fact)});
  }
  void log(std::string line);
  void fail(std::string reason) { violate(detail::kNoLibraryError, std::move(reason)); }

 private:
  friend class detail::Session;
  friend class RaftInstance;
  using Kind = detail::Action::Kind;

  explicit Env(std::shared_ptr<const detail::Boot> boot);
  void violate(std::string_view property, std::string reason);
  void record(Payload payload);
  void load(const Payload& payload);
  // Reports a fact once all earlier writes are durable.
  void fact_after_writes(const Fact& fact);
  void submit(Kind wait);
  void complete_syncs(uint64_t durable);
  void run_deferred();

  std::shared_ptr<const detail::Boot> boot_;
  detail::StepInput input_;
  detail::StepOutput output_;
  std::map<std::string, std::string> disk_;
  uint64_t records_;                      // in the journal, including the unsynced ones
  std::vector<detail::Action> unsynced_;  // records, and the facts that wait for them
  std::deque<std::pair<uint64_t, std::function<void()>>> syncs_;  // by their last record
  std::deque<std::function<void()>> deferred_;
};

class Instance {
 public:
  Instance() = default;
  Instance(const Instance&) = delete;
  Instance& operator=(const Instance&) = delete;
  virtual ~Instance() = default;

  virtual void on_message(NodeId from, const Payload& message) = 0;
  virtual void on_timer(uint64_t /*key*/) {}
  virtual void write_state(JsonWriter& /*out*/) const {}

 private:
  friend class detail::Session;
  // RaftInstance overrides these.
  virtual void route(NodeId from, const Payload& message) { on_message(from, message); }
  virtual void end_step() {}
  virtual void write_fields(JsonWriter& out) const { write_state(out); }
};

using Factory = std::function<std::unique_ptr<Instance>(Env&)>;

// Returns the Env of the instance that this thread is calling, or null.
Env* current_env();

}  // namespace ordain::adapter

// Replacements for the C library's generators, which sample from current_env().
extern "C" {
int ordain_rand() noexcept;
long ordain_random() noexcept;
}
