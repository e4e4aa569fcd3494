// Concurrent clients of a reference store, and the record of what they saw.
#include "tests/property/reference_stores.h"

namespace ordain::check::testing {
namespace {

constexpr size_t kClients = 3;
constexpr uint32_t kRequestsPerPhase = 10;

enum class KeyForm : uint8_t { None, Field, Pair, Group };
enum class TextForm : uint8_t { Edn, Ndjson, JsonArray };

struct StoreCall {
  int64_t process = 0;
  size_t key = 0;
  StoreRequest request;
  bool is_final = false;
  bool applied = false;
  std::optional<Value> response{};
};

struct StoreClient {
  int64_t process = 0;
  size_t seen = 0;  // the newest version of the store that it has read or written
  std::optional<StoreCall> open{};
};

class StoreRun {
 public:
  StoreRun(const ReferenceStore& store, StoreDefect defect, Draws& draws)
      : store_(store),
        object_(store.object),
        defect_(defect),
        draws_(draws),
        key_form_(static_cast<KeyForm>(draws.below(4))),
        text_form_(static_cast<TextForm>(draws.below(3))) {
    const size_t keys = key_form_ == KeyForm::None ? 1 : 2;
    if (draws.one_in(2)) record_.initial = object_.initial(draws);
    for (size_t key = 0; key < keys; ++key)
      initial_.push_back(record_.initial ? *record_.initial : object_.initial(draws));
    versions_.push_back(initial_);
    for (StoreClient& client : clients_) client.process = next_process_++;
  }

  StoreRecord run() {
    // An earlier indeterminate operation could explain the defect.
    random_phase(defect_ == StoreDefect::None);
    const size_t key = draws_.below(initial_.size());
    mark(key, StoreDefect::None);
    const Value before = mark(key, defect_);
    random_phase(true);
    finish(key, before);
    if (text_form_ == TextForm::JsonArray) record_.text = "[" + record_.text + "]";
    return std::move(record_);
  }

 private:
  Value latest(size_t key) const { return versions_.back()[key]; }

  void commit(size_t key, const Value& state) {
    versions_.push_back(versions_.back());
    versions_.back()[key] = state;
  }

  void write_event(std::vector<Value> fields) {
    for (size_t i = 0; i < fields.size(); i += 2) fields[i] = Value::keyword(fields[i].text());
    const Value event = Value::map(std::move(fields));
    if (text_form_ == TextForm::JsonArray && !record_.text.empty()) record_.text += ",";
    record_.text += (text_form_ == TextForm::Edn ? event.edn() : event.json()) + "\n";
  }

  void write(const StoreCall& call, const std::string& type, const Value& value) {
    const auto key = static_cast<int64_t>(call.key);
    std::vector<Value> fields = {"type", Value::keyword(type),          "process", call.process,
                                 "f",    Value::keyword(call.request.f)};
    fields.insert(fields.end(),
                  {"value", key_form_ == KeyForm::Pair ? Value::vector({key, value}) : value});
    // Transactions have their keys inside, so only a group separates them.
    const bool keyed = key_form_ == KeyForm::Field && call.request.f != "txn";
    if (keyed) fields.insert(fields.end(), {"key", key});
    if (key_form_ == KeyForm::Group || (key_form_ == KeyForm::Field && !keyed))
      fields.insert(fields.end(), {"group", key == 0 ? "east" : "west"});
    if (call.is_final) fields.insert(fields.end(), {"final?", Value::boolean(true)});
    if (!record_.initial && type == "invoke")
      fields.insert(fields.end(), {"initial", initial_[call.key]});
    write_event(std::move(fields));
  }

  void write_completion(const StoreCall& call) {
    write(call, call.response ? "ok" : "fail", call.response.value_or(call.request.argument));
  }

  void apply(StoreCall& call, size_t& seen) {
    call.applied = true;
    const bool reads = call.request.f == "read";
    if (store_.freshness == Freshness::Eventual) seen = 0;
    const bool lags = reads && store_.freshness != Freshness::Latest;
    seen = lags ? seen + draws_.below(versions_.size() - seen) : versions_.size() - 1;
    Value state = versions_[seen][call.key];
    call.response = object_.apply(state, call.request);
    if (reads) return;
    commit(call.key, state);
    seen = versions_.size() - 1;
  }

  // Advances the client's open call: it takes effect, fails, times out or returns.
  void advance(StoreClient& client, bool timeouts) {
    StoreCall& call = *client.open;
    // An indeterminate dequeue could explain a lost element.
    const bool harmless = defect_ == StoreDefect::None || !call.request.argument.is_nil();
    if (timeouts && harmless && draws_.one_in(12)) {
      write(call, "info", call.request.argument);
      if (!call.applied) delayed_.push_back(call);
      client.process = next_process_++;
    } else if (!call.applied && !draws_.one_in(12)) {
      return apply(call, client.seen);
    } else {
      write_completion(call);
    }
    client.open.reset();
  }

  void random_phase(bool timeouts) {
    uint32_t invoked = 0;
    for (bool busy = true; busy;) {
      StoreClient& client = clients_[draws_.below(kClients)];
      if (client.open) {
        advance(client, timeouts);
      } else if (invoked < kRequestsPerPhase) {
        ++invoked;
        const size_t key = draws_.below(initial_.size());
        client.open =
            StoreCall{client.process, key, object_.random_request(draws_, latest(key), ++fresh_)};
        write(*client.open, "invoke", client.open->request.argument);
      }
      if (!delayed_.empty() && draws_.one_in(8)) {
        size_t seen = 0;
        apply(delayed_.back(), seen);
        delayed_.pop_back();
      }
      if (draws_.one_in(30))
        write_event({"type", Value::keyword("info"), "process", Value::keyword("nemesis"), "f",
                     Value::keyword("start"), "value", "partition"});
      busy = invoked < kRequestsPerPhase;
      for (const StoreClient& other : clients_) busy |= other.open.has_value();
    }
  }

  // The first client makes one request of `state` while no other is open.
  void call_alone(size_t key, const StoreRequest& request, Value& state, bool is_final = false) {
    StoreCall call{clients_[0].process, key, request, is_final};
    write(call, "invoke", request.argument);
    call.response = object_.apply(state, request);
    write_completion(call);
  }

  // Makes a recognisable update, with the defect, and inspects it. Returns the state before.
  Value mark(size_t key, StoreDefect defect) {
    const Value before = latest(key);
    const StoreRequest marker = object_.marker(before, ++fresh_);
    Value state = before;
    call_alone(key, marker, state);
    if (defect == StoreDefect::Duplicate) object_.apply(state, marker);
    if (defect == StoreDefect::LostWrite) {
      state = before;
      if (object_.lose != nullptr) object_.lose(state, marker);
    }
    Value stale = before;
    for (const StoreRequest& request : object_.inspect(state, marker))
      call_alone(key, request, defect == StoreDefect::StaleRead ? stale : state);
    commit(key, state);
    clients_[0].seen = versions_.size() - 1;
    return before;
  }

  void finish(size_t marked_key, const Value& before_marker) {
    for (size_t key = 0; key < initial_.size(); ++key) {
      Value state =
          defect_ == StoreDefect::StaleRead && key == marked_key ? before_marker : latest(key);
      if (store_.last_request != nullptr) {
        call_alone(key, {store_.last_request}, state, store_.freshness == Freshness::Eventual);
        continue;
      }
      for (const StoreRequest& request : object_.inspect(state, object_.marker(state, ++fresh_)))
        call_alone(key, request, state);
    }
  }

  const ReferenceStore& store_;
  const ObjectType& object_;
  StoreDefect defect_;
  Draws& draws_;
  KeyForm key_form_;
  TextForm text_form_;
  StoreRecord record_;
  std::vector<Value> initial_;                // by key
  std::vector<std::vector<Value>> versions_;  // every state that the store has had, by key
  StoreClient clients_[kClients];
  std::vector<StoreCall> delayed_;  // timed out, and may still take effect
  int64_t next_process_ = 0;
  int64_t fresh_ = 0;
};

}  // namespace

StoreRecord record_history(const ReferenceStore& store, StoreDefect defect, Draws& draws) {
  return StoreRun(store, defect, draws).run();
}

}  // namespace ordain::check::testing
