// A client of which you write only what one operation does, as a procedure (procedure.h). Ordain's
// driver does the rest, as for the clients of kv.h: it numbers the operations, shares out the
// workload, records the history, takes a story's requests, and issues further ones after healing.
//
//   struct Client {
//     using Config = MyConfig;   // the protocol's, with its mutants
//     static Procedure<Outcome> perform(Flow<Client>& flow, const Operation& operation);
//   };
//   add_clients<Client>(protocol, Workload::transactions);
//
// A client has no handlers, timers or disk. It may have described members, which flow.call()
// reaches and a crash resets, and a constructor Client(const Config&, NodeId self).
//
// A scenario's "clients" takes `count`, `operations`, `start`, `think` and `outstanding`, which is
// the number of procedures that a client runs at once. The bundled workloads add `keys`, and either
// `reads` and `cas`, or `transaction_keys`. A story that stops waiting ends the procedure, and the
// operation is then indeterminate.
//
// CUSTOM OPERATIONS
//
//   static Add draw(Draw& draw);   // any described type; it may also take a const Config&
//   static Procedure<Outcome> perform(Flow<Client>& flow, const Add& add);
//
// perform() may take the Operation last, for its `client`, `number` and `to`. It also executes
// each action (protocol.h) whose `read` returns an Add. The action's status is "ok" or "failed",
// and with `.returns = ActionReturns::values`, Outcome::ok(7) meets "expect": 7.
//
// PROPERTIES
//
//   linearizable          For registers, and the next for transactions. add_history_check()
//   strict_serializable   replaces either, and Protocol::eventually_consistent removes it.
//   operations_complete   After healing, the operations in flight end, and each client's new ones
//                         succeed. The driver replaces one that has failed or is indeterminate. A
//                         cas or a custom operation may also be refused.
#pragma once

// IWYU pragma: begin_exports
#include <ordain/history.h>
#include <ordain/procedure.h>
#include <ordain/protocol.h>

#include "protocols/kv/actions.h"
#include "protocols/kv/driver.h"
#include "protocols/kv/registration.h"
// IWYU pragma: end_exports

namespace ordain {

// Each has the actions of the same names. In `transactions`, a story's put, get and cas arrive as
// transactions too. No value is written to a key twice, unless a story asks for that.
enum class Workload : uint8_t {
  registers,         // get, put and cas
  reads_and_writes,  // get and put
  transactions,
};

struct Operation {
  Function function = Function::none;  // get, put, cas or txn; `call` for a custom one
  uint64_t key = 0;
  int64_t value = 0;      // that a put writes, or that a cas compares with
  int64_t new_value = 0;  // that a cas writes
  // Of a transaction: reads and compares, followed by writes (sim/core/transaction.h). It writes
  // only if each compared key has the part's value, or none if the part has none.
  Transaction parts{};
  NodeId client{};
  uint64_t number = 0;  // unique for this client, even after it has restarted
  NodeId to{};          // the server that a story's entry names, if any; it must get a request
};
BOOST_DESCRIBE_STRUCT(Operation, (), (function, key, value, new_value, parts, client, number, to))

struct Outcome {
  // It took effect. A get needs the value, which is std::nullopt for a key without one. A
  // transaction that reads needs its parts, with `has_value` and `value` set in each read.
  static Outcome ok() { return {OpPhase::ok}; }
  static Outcome ok(std::optional<int64_t> value) {
    return {OpPhase::ok, true, {kv::Status::ok, value.has_value(), value.value_or(0)}};
  }
  template <class Result>
  requires DescribedStruct<Result> || std::is_same_v<Result, Transaction>
  static Outcome ok(Result result) {
    return {OpPhase::ok, true, {.body = Payload::make(std::move(result))}};
  }
  // It had no effect because of the data, as when a cas or a compare finds another value.
  static Outcome refused() { return {OpPhase::failed, false, {kv::Status::mismatch}}; }
  // It had no effect for another reason, such as a conflict, and never will.
  static Outcome failed() { return {OpPhase::failed, false, {kv::Status::aborted}}; }
  // It may have taken effect, or may do so at any later time.
  static Outcome indeterminate() { return {}; }

  bool is_failed() const { return result.status == kv::Status::aborted; }

  OpPhase phase = OpPhase::indeterminate;
  bool has_result = false;
  kv::Result result{};
};
BOOST_DESCRIBE_STRUCT(Outcome, (), (phase, has_result, result))

namespace detail {
class Driven;
}

class Draw {
 public:
  Draw(detail::Driven& node, kv::DriverCtx& ctx) : node_(node), ctx_(ctx) {}
  // Returns a number in [0, bound). The shrinker prefers the lowest.
  uint64_t pick(uint64_t bound) { return ctx_.pick(kv::ClientPick::part, bound); }
  // Returns a positive value that no other call of the run returns, and that no story has.
  int64_t unique_value();

 private:
  detail::Driven& node_;
  kv::DriverCtx& ctx_;
};

namespace detail {

BOOST_DEFINE_FIXED_ENUM_CLASS(DrivenTimer, uint8_t, think)
static_assert(static_cast<int>(kv::ClientTimer::think) == 0);

// The part of a DrivenClient that does not depend on the author's type.
class Driven {
 public:
  Procedures procedures;

 protected:
  friend Draw;
  Driven(const kv::ClientConfig& config, NodeId self)
      : driver_(config, self), running_(config.outstanding) {}

  Operation operation_of(uint64_t lane) const;
  void finish(uint64_t lane, const Outcome& outcome, kv::DriverCtx& ctx);
  [[noreturn]] static void refuse_other_server(NodeId to);
  [[noreturn]] static void refuse_action(const ActionCall& call, std::string_view wanted);
  void encode(Encoder& out) const;
  void write_fields(JsonWriter& out) const;

  kv::Driver driver_;
  std::vector<uint64_t> running_;  // the number of each lane's procedure, or 0
  uint64_t values_ = 0;            // that Draw has given out in this incarnation
};

template <class Client>
auto draw_of(Draw& draw, const typename Client::Config& config) {
  if constexpr (requires { Client::draw(draw); }) {
    return Client::draw(draw);
  } else if constexpr (requires { Client::draw(draw, config); }) {
    return Client::draw(draw, config);
  } else {
    return Operation();
  }
}

// What the client's perform() takes.
template <class Client>
using OperationOf = decltype(draw_of<Client>(std::declval<Draw&>(),
                                             std::declval<const typename Client::Config&>()));
template <class Client>
inline constexpr bool kDraws = !std::is_same_v<OperationOf<Client>, Operation>;

template <class Client, class... Arguments>
concept Performs = requires(Flow<Client>& flow, const Arguments&... arguments) {
  { Client::perform(flow, arguments...) } -> std::same_as<Procedure<Outcome>>;
};

}  // namespace detail

// The node around a Client. Invariants and scripts ask for this type, and read its `client`.
template <class Client>
class DrivenClient : public detail::Driven {
 public:
  struct Config : Client::Config {
    kv::ClientConfig driver;
  };
  using Ctx = Context<DrivenClient>;
  using Messages = std::variant<>;
  using Timer = detail::DrivenTimer;
  using Pick = kv::ClientPick;
  using Area = kv::ClientArea;
  using Records = std::variant<kv::Incarnation>;
  using Own = detail::OperationOf<Client>;

  Client client;

  DrivenClient(const Config& config, NodeId self)
      : Driven(config.driver, self), client(make_client(config, self)) {}
  static DrivenClient recover(const Config& config, NodeId self, const Durable& disk) {
    DrivenClient node(config, self);
    node.driver_.read_incarnation(disk);
    return node;
  }

  void on_start(Ctx& ctx) {
    Link link(*this, ctx);
    driver_.start(link);
  }
  void on_timer(Timer /*think*/, uint64_t lane, Ctx& ctx) {
    Link link(*this, ctx);
    driver_.invoke(lane, link);
  }
  void on_liveness_phase(Ctx& ctx) {
    Link link(*this, ctx);
    driver_.begin_checks(link);
  }
  void on_action(const ActionCall& call, Ctx& ctx) {
    Link link(*this, ctx);
    using Wanted = std::conditional_t<kDraws, Own, kv::StoryOperation>;
    const auto* argument = std::any_cast<Wanted>(&call.argument);
    if (argument == nullptr) refuse_action(call, kDraws ? type_name<Own>() : "");
    if constexpr (kDraws) return driver_.act(call, link, Payload::make(*argument));
    driver_.act(call, link);
  }
  void on_action_timeout(Ctx& ctx) {
    if (driver_.is_acting()) complete(0, Outcome::indeterminate(), ctx);
  }

  static Procedure<> perform(Flow<DrivenClient>& flow, const Own& argument, uint64_t lane,
                             NodeId to) {
    Flow<Client> own = flow.part(&DrivenClient::client);
    own.unaddressed = to;
    Outcome outcome;
    if constexpr (detail::Performs<Client, Own>) {
      outcome = co_await Client::perform(own, argument);
    } else {
      const Operation& operation = flow.call(&DrivenClient::operation_of, lane);
      outcome = co_await Client::perform(own, argument, operation);
    }
    if (own.unaddressed.valid() && outcome.phase == OpPhase::ok) refuse_other_server(to);
    flow.call(&DrivenClient::complete, lane, outcome);
  }

  void encode(Encoder& out) const {
    Driven::encode(out);
    if constexpr (!std::is_empty_v<Client>) ordain::encode(out, client);
  }
  void write_json(JsonWriter& out) const {
    out.begin_object();
    if constexpr (!std::is_empty_v<Client>) out.field("client", client);
    write_fields(out);
    out.end_object();
  }

 private:
  static constexpr bool kDraws = detail::kDraws<Client>;

  class Link final : public kv::DriverCtx {
   public:
    Link(DrivenClient& node, const DrivenClient::Ctx& ctx)
        : DriverCtx(ctx, ctx.config().driver), node_(node), own_(ctx.config()) {}

    Payload draw_own() override {
      if constexpr (!kDraws) return {};
      Draw draw(node_, *this);
      return Payload::make(detail::draw_of<Client>(draw, own_));
    }
    void perform(uint64_t lane) override {
      release(lane);
      node_.running_[lane] = node_.procedures.template start<&DrivenClient::perform>(
          node_.argument_of(lane), lane, node_.driver_.lanes[lane].addressee);
    }
    void release(uint64_t lane) override {
      node_.procedures.stop(std::exchange(node_.running_[lane], 0));
    }

   private:
    DrivenClient& node_;
    const typename Client::Config& own_;
  };

  static Client make_client(const typename Client::Config& config, NodeId self) {
    if constexpr (requires { Client(config, self); } && !std::is_aggregate_v<Client>) {
      return Client(config, self);
    } else {
      return Client();
    }
  }

  Own argument_of(uint64_t lane) const {
    if constexpr (kDraws) {
      return driver_.lanes[lane].command.body.template as<Own>();
    } else {
      return operation_of(lane);
    }
  }
  void complete(uint64_t lane, const Outcome& outcome, Ctx& ctx) {
    Link link(*this, ctx);
    finish(lane, outcome, link);
  }
};

namespace detail {

namespace name_only {
struct DrivenClient;
}
template <class Client>
struct NamedAfter<DrivenClient<Client>> {
  using Type = name_only::DrivenClient;
};

template <class N>
concept IsDrivenClient = Performs<N, OperationOf<N>> || Performs<N, OperationOf<N>, Operation>;

template <class T, IsDrivenClient Client, class... Parameters>
Client* client_of(Procedure<T> (*function)(Flow<Client>&, Parameters...));

// A procedure that a client starts with flow.start() runs in the node around that client.
template <auto kFunction>
requires requires { client_of(kFunction); }
struct Started<kFunction> : StartedAs<kFunction> {
  using Client = std::remove_pointer_t<decltype(client_of(kFunction))>;
  using Node = DrivenClient<Client>;
  static bool repeat(Pass& pass, void* node, const void* config) {
    const typename Client::Config* own = static_cast<const typename Node::Config*>(config);
    return StartedAs<kFunction>::repeat(pass, &static_cast<Node*>(node)->client, own);
  }
  static constexpr ProcedureType kType{StartedAs<kFunction>::kName,
                                       &StartedAs<kFunction>::kNamesake, &kNodeType<Node>, &repeat};
};

template <class Client>
constexpr bool check_client() {
  constexpr bool kIsNode = requires { typename Client::Messages; }
  || HasTimer<Client> || requires { typename Client::Area; }
  || requires { typename Client::Pick; }
  || HasOnStart<Client> || HasOnLivenessPhase<Client> || HasOnAction<Client> ||
      RunsProcedures<Client>;
  constexpr bool kHasState = std::is_empty_v<Client> || DescribedStruct<Client>;
  if constexpr (!requires { typename Client::Config; }) {
    static_assert(kIsCorrect<Client>,
                  "a client names the protocol's settings: using Config = ...;");
  } else if constexpr (kIsNode) {
    static_assert(kIsCorrect<Client>,
                  "a client with perform() has no handlers, Messages, Timer, Pick, Area or "
                  "procedures: remove them, or pass a workload and a Config to add_clients()");
  } else if constexpr (!kHasState) {
    static_assert(kIsCorrect<Client>, "describe the client's members with BOOST_DESCRIBE_CLASS");
  } else if constexpr (!kDraws<Client> && requires { &Client::draw; }) {
    static_assert(kIsCorrect<Client>,
                  "draw is never called: make it a public static YourOperation draw(Draw&)");
  } else if constexpr (!IsDrivenClient<Client>) {
    static_assert(kIsCorrect<Client>,
                  "a client needs a public static Procedure<Outcome> perform(Flow<Client>&, const "
                  "Operation&); for another type of operation, a static draw(Draw&) returns it");
  } else {
    return true;
  }
  return false;
}

// Without a workload, the client draws its operations.
void add_driven_checks(Protocol& protocol, std::optional<Workload> workload);
WorkloadEntry driven_workload(std::optional<Workload> workload);

template <class Client>
void add_driven_clients(Protocol& protocol, std::optional<Workload> workload) {
  using Config = typename Client::Config;
  if (!protocol.config) protocol.config = Table<Config>(protocol.name).share();
  if (dynamic_cast<const Table<Config>*>(protocol.config.get()) == nullptr) {
    protocol.registration.mistakes.insert("the Config of " + std::string(type_name<Client>()) +
                                          " is not the protocol's");
    return;
  }
  add_clients<
      DrivenClient<Client>>(protocol, driven_workload(workload), [](const ClusterPlan& plan) {
    return typename DrivenClient<Client>::Config{plan.config_as<Config>(), kv::client_config(plan)};
  });
  add_driven_checks(protocol, workload);
}

}  // namespace detail

// Adds the clients, with their workload, actions and properties. Call it once, after the servers.
template <class Client>
void add_clients(Protocol& protocol, Workload workload) {
  if constexpr (detail::check_client<Client>()) {
    static_assert(!detail::kDraws<Client>, "a client with draw() takes no Workload");
    detail::add_driven_clients<Client>(protocol, workload);
  }
}
// The workload is the client's draw(), or else Workload::registers.
template <class Client>
void add_clients(Protocol& protocol) {
  if constexpr (detail::check_client<Client>()) {
    detail::add_driven_clients<Client>(
        protocol, detail::kDraws<Client> ? std::nullopt : std::optional(Workload::registers));
  }
}

}  // namespace ordain
