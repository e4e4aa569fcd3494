#include "tests/property/reference_stores.h"

#include <algorithm>
#include <utility>

namespace ordain::check::testing {
namespace {

using Requests = std::vector<StoreRequest>;
using Response = std::optional<Value>;

int64_t small(Draws& draws, uint64_t bound) { return static_cast<int64_t>(draws.below(bound)); }
Value two(Value a, Value b) { return Value::vector({std::move(a), std::move(b)}); }

Value appended(const Value& list, const Value& element) {
  std::vector<Value> items = list.items();
  items.push_back(element);
  return Value::vector(std::move(items));
}

Value nothing(Draws&) { return {}; }
Value some_number(Draws& draws) { return draws.one_in(2) ? 0 : -7; }
Value some_elements(Draws& draws) { return draws.one_in(2) ? Value::vector({}) : two(-1, -2); }
Requests read_once(const Value&, const StoreRequest&) { return {{"read"}}; }
Requests repeat_marker(const Value&, const StoreRequest& marker) { return {marker}; }
StoreRequest write_marker(const Value&, int64_t fresh) { return {"write", 1000 + fresh}; }
StoreRequest add_marker(const Value&, int64_t fresh) { return {"add", 1000 + fresh}; }

Response apply_register(Value& state, const StoreRequest& request) {
  if (request.f == "read") return state;
  if (request.f == "cas" && request.argument.items()[0] != state) return std::nullopt;
  state = request.f == "cas" ? request.argument.items()[1] : request.argument;
  return request.argument;
}

// Few values, so that the initial one is written again.
constexpr ObjectType kRegister = {
    some_number,
    [](Draws& draws, const Value&, int64_t) -> StoreRequest {
      if (draws.one_in(3)) return {"read"};
      if (draws.one_in(2)) return {"write", small(draws, 3)};
      return {"cas", Value::vector({small(draws, 3), small(draws, 3)})};
    },
    write_marker, read_once, apply_register};

constexpr ObjectType kUniqueRegister = {
    some_number,
    [](Draws& draws, const Value&, int64_t fresh) {
      return draws.one_in(2) ? StoreRequest{"read"} : StoreRequest{"write", fresh};
    },
    write_marker, read_once, apply_register};

constexpr ObjectType kVersionedRegister = {
    some_number,
    [](Draws& draws, const Value&, int64_t fresh) {
      return draws.one_in(2) ? StoreRequest{"read", two({}, {})}
                             : StoreRequest{"write", two({}, fresh)};
    },
    [](const Value&, int64_t fresh) {
      return StoreRequest{"write", two({}, fresh)};
    },
    [](const Value&, const StoreRequest&) {
      return Requests{{"read", two({}, {})}};
    },
    [](Value& state, const StoreRequest& request) -> Response {
      if (state.is_int()) state = two(0, state);
      if (request.f == "write")
        state = two(state.items()[0].number() + 1, request.argument.items()[1]);
      return state;
    }};

Value text_of(int64_t fresh) { return {std::string_view("<" + std::to_string(fresh) + ">")}; }

constexpr ObjectType kText = {
    [](Draws& draws) { return Value(draws.one_in(2) ? "a" : "b"); },
    [](Draws& draws, const Value&, int64_t fresh) {
      if (draws.one_in(2)) return StoreRequest{"read"};
      return StoreRequest{draws.one_in(2) ? "put" : "append", text_of(fresh)};
    },
    [](const Value&, int64_t fresh) {
      return StoreRequest{"append", text_of(fresh)};
    },
    read_once,
    [](Value& state, const StoreRequest& request) -> Response {
      if (request.f != "append") return apply_register(state, request);
      state = Value(std::string_view(std::string(state.text()).append(request.argument.text())));
      return request.argument;
    }};

Value part(const char* f, int64_t key, Value value) {
  return Value::vector({Value::keyword(f), key, std::move(value)});
}

// Registers that were not written hold the initial value, which the state keeps under the key nil.
Response apply_parts(Value& state, const StoreRequest& request) {
  if (!state.is_map()) state = Value::map({Value(), state});
  std::vector<Value> parts = request.argument.items();
  for (Value& one : parts) {
    const Value key = one.items()[1];
    if (one.items()[0].text() == "w") state = state.with(key, one.items()[2]);
    const Value* value = state.find(state.find(key) != nullptr ? key : Value());
    one = Value::vector({one.items()[0], key, *value});
  }
  return Value::vector(std::move(parts));
}

constexpr ObjectType kRegisters = {
    [](Draws&) { return Value(-7); },
    [](Draws& draws, const Value&, int64_t fresh) {
      const Value first = part("r", small(draws, 2), {});
      return StoreRequest{"txn", two(first, part("w", small(draws, 2), fresh))};
    },
    [](const Value&, int64_t fresh) {
      return StoreRequest{"txn", Value::vector({part("w", 0, fresh)})};
    },
    [](const Value&, const StoreRequest&) {
      return Requests{{"txn", two(part("r", 0, {}), part("r", 1, {}))}};
    },
    apply_parts};

StoreRequest write_new_key(const Value&, int64_t fresh) {
  return {"write", Value::vector({part("w", fresh, 1)})};
}

StoreRequest read_all_keys() {
  constexpr int64_t kKeys = 32;  // more than a history has requests
  std::vector<Value> parts;
  parts.reserve(kKeys);
  for (int64_t key = 1; key <= kKeys; ++key) parts.push_back(part("r", key, {}));
  return {"read", Value::vector(std::move(parts))};
}

// A lost write: the update is applied to a replica that has none of the earlier ones.
constexpr ObjectType kWriteOnceKeys = {
    nothing,
    [](Draws& draws, const Value& state, int64_t fresh) {
      return draws.one_in(4) ? read_all_keys() : write_new_key(state, fresh);
    },
    write_new_key,
    [](const Value&, const StoreRequest&) { return Requests{read_all_keys()}; },
    apply_parts,
    [](Value& state, const StoreRequest& request) {
      state = Value();
      apply_parts(state, request);
    }};

// Lists, under the names that queues, stacks, logs and sets have for their operations.
Response apply_list(Value& state, const StoreRequest& request) {
  if (request.f == "read") return state;
  if (request.f == "drain") return std::exchange(state, Value::vector({}));
  if (request.f != "dequeue" && request.f != "pop" && request.f != "remove") {
    state = appended(state, request.argument);
    return request.argument;
  }
  std::vector<Value> items = state.items();
  if (items.empty()) return request.argument;
  auto at = request.f == "pop" ? items.end() - 1 : items.begin();
  if (request.f == "remove") at = std::find(items.begin(), items.end(), request.argument);
  if (at == items.end()) return request.argument;
  const Value taken = *at;
  items.erase(at);
  state = Value::vector(std::move(items));
  return taken;
}

enum class ListUse : uint8_t { Queue, Stack, Log, Set, GrowingSet, Broadcast };

StoreRequest put_request(ListUse use, int64_t fresh) {
  constexpr const char* kNames[] = {"enqueue", "push", "append", "add", "add", "broadcast"};
  return {kNames[static_cast<size_t>(use)], 100 + fresh};
}

StoreRequest get_request(ListUse use) {
  return {use == ListUse::Queue ? "dequeue" : use == ListUse::Stack ? "pop" : "read"};
}

template <ListUse Use>
constexpr ObjectType list_type() {
  return {some_elements,
          [](Draws& draws, const Value&, int64_t fresh) {
            if (Use == ListUse::Set && draws.one_in(4))
              return StoreRequest{"remove", small(draws, 8) - 2};
            return draws.one_in(2) ? get_request(Use) : put_request(Use, fresh);
          },
          [](const Value&, int64_t fresh) { return put_request(Use, fresh); },
          [](const Value& state, const StoreRequest&) {
            const bool takes = Use == ListUse::Queue || Use == ListUse::Stack;
            return Requests(takes ? state.items().size() + 2 : 1, get_request(Use));
          },
          apply_list};
}

template <int64_t Least>
constexpr ObjectType counter_type() {
  return {[](Draws& draws) { return Value(7 * small(draws, 2)); },
          [](Draws& draws, const Value&, int64_t) {
            return draws.one_in(2) ? StoreRequest{"read"}
                                   : StoreRequest{"add", Least + small(draws, 7)};
          },
          add_marker, read_once,
          [](Value& state, const StoreRequest& request) -> Response {
            if (request.f == "read") return state;
            state = state.number() + request.argument.number();
            return request.argument;
          }};
}

constexpr ObjectType kLock = {
    [](Draws& draws) { return Value::boolean(draws.one_in(2)); },
    [](Draws& draws, const Value&, int64_t) {
      return StoreRequest{draws.one_in(2) ? "acquire" : "release"};
    },
    [](const Value& held, int64_t) { return StoreRequest{held.is_true() ? "release" : "acquire"}; },
    repeat_marker,
    [](Value& held, const StoreRequest& request) -> Response {
      if (held.is_true() == (request.f == "acquire")) return std::nullopt;
      held = Value::boolean(!held.is_true());
      return Value();
    }};

// The state is [register token held].
constexpr ObjectType kFencedLock = {
    some_number,
    [](Draws& draws, const Value&, int64_t fresh) {
      if (draws.one_in(2))
        return draws.one_in(2) ? StoreRequest{"read"} : StoreRequest{"write", fresh};
      return draws.one_in(2) ? StoreRequest{"acquire"}
                             : StoreRequest{"release", 1 + small(draws, 2)};
    },
    write_marker, read_once,
    [](Value& state, const StoreRequest& request) -> Response {
      std::vector<Value> lock = state.is_int() ? std::vector<Value>{state, 0, 0} : state.items();
      Response response = request.argument;
      if (request.f == "acquire") {
        if (lock[2] == Value(1)) return std::nullopt;
        response = lock[1] = lock[1].number() + 1;
        lock[2] = 1;
      } else if (request.f == "release") {
        if (lock[2] == Value(0) || lock[1] != request.argument) return std::nullopt;
        lock[2] = 0;
      } else {
        response = apply_register(lock[0], request);
      }
      state = Value::vector(std::move(lock));
      return response;
    }};

StoreRequest transfer(int64_t from, int64_t to, int64_t amount) {
  return {"transfer", Value::map({Value::keyword("from"), from, Value::keyword("to"), to,
                                  Value::keyword("amount"), amount})};
}

void book(Value& state, const StoreRequest& request, const char* side, int64_t sign) {
  const Value& account = *request.argument.field(side);
  const int64_t amount = request.argument.field("amount")->number();
  state = state.with(account, state.find(account)->number() + sign * amount);
}

// Account 2 is never short of money. A lost write: only the debit is applied.
constexpr ObjectType kBank = {
    [](Draws& draws) {
      return Value::map({0, small(draws, 6), 1, 4, 2, 1000});
    },
    [](Draws& draws, const Value&, int64_t) {
      const int64_t from = small(draws, 3), to = small(draws, 3), amount = 1 + small(draws, 5);
      return draws.one_in(3) ? StoreRequest{"read"} : transfer(from, to, amount);
    },
    [](const Value&, int64_t) { return transfer(2, 0, 200); },
    read_once,
    [](Value& state, const StoreRequest& request) -> Response {
      if (request.f == "read") return state;
      const Value& payer = *state.find(*request.argument.field("from"));
      if (payer.number() < request.argument.field("amount")->number()) return std::nullopt;
      book(state, request, "from", -1);
      book(state, request, "to", 1);
      return request.argument;
    },
    [](Value& state, const StoreRequest& request) { book(state, request, "from", -1); }};

// A lost write of the last ID returns that ID again.
constexpr ObjectType kIds = {
    nothing, [](Draws&, const Value&, int64_t) { return StoreRequest{"generate"}; },
    [](const Value&, int64_t) { return StoreRequest{"generate"}; }, repeat_marker,
    [](Value& state, const StoreRequest&) -> Response { return state = state.number() + 1; }};

}  // namespace

const std::vector<ReferenceStore>& reference_stores() {
  using Defect = StoreDefect;
  const std::vector<Defect> lost = {Defect::LostWrite};
  const std::vector<Defect> stale_or_lost = {Defect::StaleRead, Defect::LostWrite};
  const std::vector<Defect> all = {Defect::StaleRead, Defect::LostWrite, Defect::Duplicate};
  static const std::vector<ReferenceStore> stores = {
      {"linearizable", "register", kRegister, stale_or_lost},
      {"linearizable", "versioned-register", kVersionedRegister, all},
      {"linearizable", "multi-register", kRegisters, stale_or_lost},
      {"linearizable", "kv", kText, all},
      {"linearizable", "queue", list_type<ListUse::Queue>(), all},
      {"linearizable", "stack", list_type<ListUse::Stack>(), all},
      {"linearizable", "set", list_type<ListUse::Set>(), stale_or_lost},
      {"linearizable", "log", list_type<ListUse::Log>(), all},
      {"linearizable", "counter", counter_type<-3>(), all},
      {"linearizable", "lock", kLock, stale_or_lost},
      {"linearizable", "fenced-lock", kFencedLock, stale_or_lost},
      {"linearizable", "bank", kBank, all},
      {"sequential", "register", kUniqueRegister, stale_or_lost, Freshness::PerClient},
      {"causal", "register", kUniqueRegister, stale_or_lost, Freshness::PerClient},
      {"session", "register", kUniqueRegister, stale_or_lost, Freshness::PerClient},
      {"workload", "bank", kBank, lost, Freshness::Eventual, "read"},
      {"workload", "counter", counter_type<-3>(), all},
      {"workload", "g-counter", counter_type<0>(), all, Freshness::Eventual, "read"},
      {"workload", "pn-counter", counter_type<-3>(), all, Freshness::Eventual, "read"},
      {"workload", "set", list_type<ListUse::GrowingSet>(), stale_or_lost, Freshness::Eventual,
       "read"},
      {"workload", "set-full", list_type<ListUse::GrowingSet>(), all, Freshness::Eventual, "read"},
      {"workload", "broadcast", list_type<ListUse::Broadcast>(), stale_or_lost, Freshness::Eventual,
       "read"},
      {"workload", "long-fork", kWriteOnceKeys, lost},
      {"workload", "unique-ids", kIds, lost},
      {"workload", "total-queue", list_type<ListUse::Queue>(), lost, Freshness::Latest, "drain"}};
  return stores;
}

}  // namespace ordain::check::testing
