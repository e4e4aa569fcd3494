#include "protocols/adapter/env.h"

#include <algorithm>

namespace ordain::adapter {
namespace {

enum class LibraryPick : uint8_t { random };

struct KeyWritten {
  std::string key;
  std::optional<std::string> bytes;  // none: the key is erased
  BOOST_DESCRIBE_CLASS(KeyWritten, (), (key, bytes), (), ())
};

}  // namespace

void Datagram::write_json(JsonWriter& out) const {
  const auto printable = [](char c) { return c >= ' ' && c <= '~'; };
  out.begin_object();
  if (std::all_of(bytes.begin(), bytes.end(), printable)) {
    out.field("text", bytes);
  } else {
    constexpr std::string_view kDigits = "0123456789abcdef";
    std::string hex;
    for (const char c : bytes) hex += {kDigits[(c >> 4) & 15], kDigits[c & 15]};
    out.field("hex", hex);
  }
  out.end_object();
}

Env::Env(std::shared_ptr<const detail::Boot> boot)
    : boot_(std::move(boot)), records_(boot_->journal.size()) {
  for (const Payload& payload : boot_->journal) load(payload);
}

uint64_t Env::random(uint64_t bound) {
  if (bound <= 1 || !input_.samples) return 0;
  detail::Samples& samples = *input_.samples;
  if (samples.source != nullptr)
    samples.values.push_back(samples.source->pick(LibraryPick::random, bound));
  const uint64_t nth = output_.samples++;
  return nth < samples.values.size() ? samples.values[nth] % bound : 0;
}

void Env::set_timer(uint64_t key, Duration after) {
  output_.actions.push_back({.kind = Kind::set_timer, .number = key, .delay = after});
}

void Env::cancel_timer(uint64_t key) { output_.actions.push_back({Kind::cancel_timer, key}); }

void Env::defer(std::function<void()> callback) { deferred_.push_back(std::move(callback)); }

void Env::run_deferred() {
  while (!deferred_.empty()) {
    const std::function<void()> callback = std::move(deferred_.front());
    deferred_.pop_front();
    callback();
  }
}

void Env::write(std::string key, std::string bytes) {
  record(Payload::make(KeyWritten{std::move(key), std::move(bytes)}));
}

void Env::erase(std::string key) { record(Payload::make(KeyWritten{std::move(key), {}})); }

void Env::record(Payload payload) {
  load(payload);
  unsynced_.push_back({Kind::record, ++records_, std::move(payload)});
}

void Env::load(const Payload& payload) {
  if (!payload.is<KeyWritten>()) return;
  const auto& [key, bytes] = payload.as<KeyWritten>();
  if (bytes) {
    disk_[key] = *bytes;
  } else {
    disk_.erase(key);
  }
}

void Env::fact_after_writes(const Fact& fact) {
  (unsynced_.empty() ? output_.actions : unsynced_)
      .push_back({.kind = Kind::durable_fact, .fact = fact});
}

void Env::sync() { submit(Kind::block); }

void Env::sync(std::function<void()> done) {
  syncs_.emplace_back(records_, std::move(done));
  submit(Kind::sync);
}

// The records come first, because a fact between two of them would split the disk write.
void Env::submit(Kind wait) {
  for (const Kind kind : {Kind::record, Kind::durable_fact}) {
    for (const detail::Action& action : unsynced_) {
      if (action.kind == kind) output_.actions.push_back(action);
    }
  }
  unsynced_.clear();
  output_.actions.push_back({wait, records_});
}

void Env::complete_syncs(uint64_t durable) {
  for (; !syncs_.empty() && syncs_.front().first <= durable; syncs_.pop_front())
    defer(std::move(syncs_.front().second));
}

void Env::log(std::string line) {
  output_.actions.push_back({.kind = Kind::log, .line = std::move(line)});
}

void Env::violate(std::string_view property, std::string reason) {
  if (!output_.failure) output_.failure = {property, std::move(reason)};
}

}  // namespace ordain::adapter
