// The coroutines of procedures, and the steps that they take (<ordain/procedure.h>).
#pragma once

#include <coroutine>
#include <exception>
#include <functional>
#include <map>
#include <tuple>

#include "sim/core/procedures.h"

namespace ordain {

// How long a wait for replies lasts, and how often it sends the unanswered requests again.
struct Retry {
  Duration every;
};
struct Timeout {
  Duration after;
  std::optional<Duration> retry_every{};
};

namespace detail {

// type_name() parses its text each time that it is called at run time.
template <class T>
inline constexpr std::string_view kTypeName = type_name<T>();

template <class T>
struct Returns {
  std::optional<T> result;
  void return_value(T value) { result.emplace(std::move(value)); }
  T take() { return std::move(*result); }
};
template <>
struct Returns<void> {
  void return_void() {}
  void take() {}
};

// Falling off the end of a coroutine is undefined behaviour, which compilers do not always report.
[[noreturn]] inline void refuse_missing_result() {
  throw AssertionError("a procedure ends without co_return of its result");
}

}  // namespace detail

// It runs as soon as it is called, until it returns or waits. Nothing ever resumes it.
template <class T = void>
class [[nodiscard("a procedure needs co_await, or start<procedure>()")]] Procedure {
 public:
  struct promise_type : detail::Returns<T> {  // NOLINT(readability-identifier-naming)
    std::exception_ptr error;
    Procedure get_return_object() { return Procedure(Handle::from_promise(*this)); }
    std::suspend_never initial_suspend() { return {}; }
    std::suspend_always final_suspend() noexcept { return {}; }
    void unhandled_exception() { error = std::current_exception(); }
  };

  Procedure(Procedure && other) noexcept : handle_(std::exchange(other.handle_, {})) {}
  ~Procedure() {
    if (handle_) handle_.destroy();
  }

  bool await_ready() const { return handle_.done(); }
  void await_suspend(std::coroutine_handle<> /*caller*/) const {}
  T await_resume() const {
    if (error()) std::rethrow_exception(error());
    if constexpr (!std::is_void_v<T>) {
      if (!handle_.promise().result) detail::refuse_missing_result();
    }
    return handle_.promise().take();
  }
  const std::exception_ptr& error() const { return handle_.promise().error; }

 private:
  using Handle = std::coroutine_handle<promise_type>;
  explicit Procedure(Handle handle) : handle_(handle) {}
  Handle handle_;
};

namespace detail {

template <class T>
struct [[nodiscard("a wait needs co_await")]] Wait {
  std::optional<T> result{};
  bool await_ready() const { return result.has_value(); }
  void await_suspend(std::coroutine_handle<> /*caller*/) const {}
  T await_resume() { return std::move(*result); }
};

// Arguments and results in a journal. Its name is fixed, because compilers spell `T` differently.
struct Values;
template <class... T>
struct Kept {
  std::tuple<T...> values;
  static Payload make(T... given) {
    static_assert(!((std::is_convertible_v<T, std::string_view> && !std::is_class_v<T>) || ...) &&
                      !(std::is_same_v<T, std::string_view> || ...),
                  "a procedure keeps its arguments and results: use a std::string, not a view");
    return Payload::make(Kept{{std::move(given)...}});
  }
  void encode(Encoder& out) const {
    std::apply([&](const T&... value) { (EncodeField{out}({}, value), ...); }, values);
  }
  void write_json(JsonWriter& out) const {
    out.begin_array();
    std::apply([&](const T&... value) { (ordain::write_json(out, value), ...); }, values);
    out.end_array();
  }
};
template <class... T>
struct NamedAfter<Kept<T...>> {
  using Type = Values;
};

template <class... T>
uint64_t hash_of_all(const T&... values) {
  if constexpr (sizeof...(T) == 0) return 0;
  Encoder out;
  (EncodeField{out}({}, values), ...);
  return hash_bytes(out.data(), out.size());
}

template <class Policy>
concept IsPolicy = std::is_same_v<Policy, Retry> || std::is_same_v<Policy, Timeout>;

// What a wait for replies gives: with a timeout, possibly nothing.
template <class Policy, class T>
using Awaited = std::conditional_t<std::is_same_v<Policy, Timeout>, std::optional<T>, T>;

#if defined(__clang__) || __GNUC__ > 12
inline constexpr bool kCopiesAwaitedAggregates = false;
#else  // GCC's bug 99576
inline constexpr bool kCopiesAwaitedAggregates = true;
#endif

template <class Given, class Policy>
constexpr bool check_request() {
  using M = std::remove_cvref_t<Given>;
  static_assert(Request<M>,
                "a request names its reply, a described type, as in `using Reply = Vote;`");
  static_assert(IsPolicy<Policy>, "a wait for replies takes Retry{every} or Timeout{after}");
  static_assert(!kCopiesAwaitedAggregates || std::is_lvalue_reference_v<Given> ||
                    std::is_trivially_destructible_v<M>,
                "GCC 12 destroys the members of this temporary twice: make the request a variable "
                "before the statement with co_await");
  return Request<M> && IsPolicy<Policy>;
}

}  // namespace detail

using detail::flows::Flow;

template <class N>
class detail::flows::Flow {
 public:
  using Config = typename N::Config;

  Flow(detail::Pass& pass, N& node, const Config& config)
      : pass_(pass), node_(node), config_(config) {}
  Flow(const Flow&) = delete;  // a procedure takes it by reference

  // --- what does not change while the node runs
  NodeId self() const { return pass_.ctx().self(); }
  const Config& config() const { return config_; }
  std::vector<NodeId> servers() const {
    std::vector<NodeId> out(pass_.ctx().servers());
    for (uint32_t i = 0; i < out.size(); ++i) out[i] = NodeId(i);
    return out;
  }
  template <class Kind>
  decltype(auto) servers() const {
    return context().template servers<Kind>();
  }
  // For the procedures of a member, whose Config is a base of the node's.
  template <class Part>
  Flow<Part> part(Part N::*member) const {
    return {pass_, node_.*member, config_};
  }

  // For the clients' driver: a node to which no step has sent anything since this was set.
  NodeId unaddressed{};

  // --- waits
  template <class M, class Policy>
  auto ask(NodeId to, M&& request, Policy policy) {
    if constexpr (detail::check_request<M, Policy>()) {
      using Reply = typename std::remove_cvref_t<M>::Reply;
      return gather<Reply>(
          ask_each("ask", std::array{to}, std::forward<M>(request), policy, 1), policy,
          [](Replies replies) { return detail::reply_from<Reply>(replies.front().message); });
    }
  }
  template <class M, class Policy>
  auto quorum(const std::vector<NodeId>& nodes, M&& request, Policy policy,
              std::optional<size_t> needed = {}) {
    if constexpr (detail::check_request<M, Policy>()) {
      using Reply = typename std::remove_cvref_t<M>::Reply;
      const size_t count = needed.value_or(nodes.size() / 2 + 1);
      return gather<std::map<NodeId, Reply>>(
          ask_each("quorum", nodes, std::forward<M>(request), policy, count), policy,
          [](Replies replies) {
            std::map<NodeId, Reply> out;
            for (const detail::Leg& leg : replies)
              out.emplace(leg.to, detail::reply_from<Reply>(leg.message));
            return out;
          });
    }
  }
  template <class M, class Policy>
  auto all(const std::vector<NodeId>& nodes, M&& request, Policy policy) {
    if constexpr (detail::check_request<M, Policy>()) {
      using Reply = typename std::remove_cvref_t<M>::Reply;
      return gather<std::vector<Reply>>(
          ask_each("all", nodes, std::forward<M>(request), policy, nodes.size()), policy,
          in_order<Reply>);
    }
  }
  template <class Pairs, class Policy>
  auto all(const Pairs& requests, Policy policy) {
    using M = typename Pairs::value_type::second_type;
    if constexpr (detail::check_request<M&, Policy>()) {
      const Step* step = pass_.take({"all", kTypeName<M>, detail::hash_of_all(requests)});
      for (const auto& request : requests) address(request.first);
      if (step == nullptr) {
        for (const auto& [to, request] : requests)
          pass_.ask(to, pass_.new_call(Payload::make(request)));
        step = await(requests.size(), policy);
      }
      return gather<std::vector<typename M::Reply>>(step, policy, in_order<typename M::Reply>);
    }
  }
  detail::Wait<std::monostate> sleep(Duration length) {
    if (pass_.take({"sleep", {}, detail::hash_of_all(length)}) != nullptr)
      return {std::monostate()};
    pass_.sleep(length);
    return {};
  }

  // --- steps that happen once
  template <class Function, class... Arguments>
  decltype(auto) call(Function function, const Arguments&... arguments) {
    static_assert(std::is_scalar_v<Function> || std::is_empty_v<Function>,
                  "call() takes a member of the node, a function or a lambda without captures: "
                  "pass what it needs as further arguments");
    const detail::StepName name{
        "call", {}, identity_of(function) ^ detail::hash_of_all(arguments...)};
    if constexpr (std::is_invocable_v<Function, N&, const Arguments&..., Context<N>&>) {
      return once(name, [&] {
        Context<N> ctx = context();
        return std::invoke(function, node_, arguments..., ctx);
      });
    } else if constexpr (std::is_invocable_v<Function, N&, const Arguments&...>) {
      return once(name, [&] { return std::invoke(function, node_, arguments...); });
    } else {
      static_assert(
          sizeof(Function) == 0,
          "call() passes the node, its arguments by const reference, and optionally a Ctx&");
    }
  }
  template <auto kFunction, class... Arguments>
  void start(const Arguments&... arguments) {
    if constexpr (detail::check_procedure<kFunction>()) {
      once({"start", detail::Started<kFunction>::kName, detail::hash_of_all(arguments...)},
           [&] { pass_.procedures.start<kFunction>(arguments...); });
    }
  }
  template <class M>
  void send(NodeId to, const M& message) {
    address(to);
    once({"send", kTypeName<M>, detail::hash_of_all(to, message)},
         [&] { pass_.ctx().send(to, message); });
  }
  template <class Area, class Record>
  void put(Area area, const Record& record) {
    once({"put", kTypeName<Record>, detail::hash_of_all(area, record)},
         [&] { pass_.ctx().put(area, record); });
  }
  template <class Area, class Record>
  void append(Area area, uint64_t index, const Record& record) {
    once({"append", kTypeName<Record>, detail::hash_of_all(area, index, record)},
         [&] { pass_.ctx().append(area, index, record); });
  }
  template <class F>
  void fact(const F& fact) {
    once({"fact", kTypeName<F>, detail::hash_of_all(fact)}, [&] { pass_.ctx().fact(fact); });
  }
  void log(const std::string& line) {
    once({"log", {}, detail::hash_of_all(line)}, [&] { pass_.ctx().log(line); });
  }
  uint64_t pick(uint64_t bound) {
    return once({"pick", {}, bound}, [&] { return pass_.ctx().pick(pass_.pick(), bound); });
  }
  Duration pick(Duration low, Duration high) {
    SIM_ASSERT(low <= high);
    return low + Duration{static_cast<int64_t>(pick(static_cast<uint64_t>((high - low).ns) + 1))};
  }
  LocalTime now() {
    return once({"now", {}, 0}, [&] { return pass_.ctx().now(); });
  }
  LocalTime monotonic() {
    return once({"monotonic", {}, 0}, [&] { return pass_.ctx().monotonic(); });
  }

 private:
  using Step = detail::Journal::Step;
  using Replies = std::span<const detail::Leg>;

  Context<N> context() const { return {pass_.ctx(), config_}; }
  void address(NodeId to) {
    if (to == unaddressed) unaddressed = kNoNode;
  }

  // It depends on addresses, but is only compared within one process.
  template <class Function>
  static uint64_t identity_of(const Function& function) {
    const auto type = reinterpret_cast<uintptr_t>(&kTypeName<Function>);
    if constexpr (std::is_empty_v<Function>) return type;
    return type ^ hash_bytes(reinterpret_cast<const char*>(&function), sizeof function);
  }

  // Returns a reference into the journal, which is valid until the procedure ends.
  template <class Action>
  decltype(auto) once(const detail::StepName& name, const Action& action) {
    using Result = decltype(action());
    if constexpr (std::is_void_v<Result>) {
      if (pass_.is_unwinding() || pass_.take(name) != nullptr) return;
      action();
      pass_.record({});
    } else {
      using Kept = detail::Kept<Result>;
      const Step* step = pass_.take(name);
      const Payload& kept = step != nullptr ? step->result : pass_.record(Kept::make(action()));
      return std::get<0>(kept.as<Kept>().values);
    }
  }

  // Returns the step's record, or null if it waits.
  template <class Nodes, class M, class Policy>
  const Step* ask_each(std::string_view verb, const Nodes& nodes, M&& request, Policy policy,
                       size_t needed) {
    const detail::StepName name{verb, kTypeName<std::remove_cvref_t<M>>,
                                detail::hash_of_all(nodes, request, needed)};
    for (const NodeId to : nodes) address(to);
    if (const Step* step = pass_.take(name)) return step;
    const Payload call = pass_.new_call(Payload::make(std::as_const(request)));
    for (const NodeId to : nodes) pass_.ask(to, call);
    return await(needed, policy);
  }
  const Step* await(size_t needed, Retry retry) {
    return pass_.await_replies(needed, nullptr, &retry.every);
  }
  const Step* await(size_t needed, Timeout timeout) {
    const Duration* retry = timeout.retry_every ? &*timeout.retry_every : nullptr;
    return pass_.await_replies(needed, &timeout.after, retry);
  }

  template <class T, class Policy, class Convert>
  auto gather(const Step* step, Policy /*policy*/, const Convert& convert) const {
    detail::Wait<detail::Awaited<Policy, T>> wait;
    if (step == nullptr) return wait;
    if constexpr (std::is_same_v<Policy, Timeout>) {
      if (step->has_timed_out) {
        wait.result.emplace();
        return wait;
      }
    }
    wait.result.emplace(convert(pass_.replies(*step)));
    return wait;
  }
  template <class Reply>
  static std::vector<Reply> in_order(Replies replies) {
    std::vector<Reply> out;
    out.reserve(replies.size());
    for (const detail::Leg& leg : replies) out.push_back(detail::reply_from<Reply>(leg.message));
    return out;
  }

  detail::Pass& pass_;
  N& node_;
  const Config& config_;
};

namespace detail {

// Returns "propose" for &app::Server::propose, from GCC and Clang alike.
template <auto kFunction>
constexpr std::string_view function_name() {
  std::string_view text = __PRETTY_FUNCTION__;
  text.remove_prefix(text.find('=') + 2);
  text = text.substr(0, text.find_first_of(";]"));
  // Template arguments may follow the name, and those of its class may precede it.
  size_t end = text.size();
  for (int depth = 0; text[end - 1] == '>' || depth > 0; --end)
    depth += text[end - 1] == '>' ? 1 : text[end - 1] == '<' ? -1 : 0;
  text = text.substr(0, end);
  return text.substr(text.find_last_of(":& ") + 1);
}

// Returns whether the procedure has returned. Throws its error.
template <class T>
bool has_returned(Pass& pass, const Procedure<T>& procedure) {
  pass.finish(procedure.await_ready(), procedure.error());
  return procedure.await_ready();
}

template <auto kFunction, class Signature = decltype(kFunction)>
struct StartedAs {};

template <auto kFunction, class T, class N, class... Parameters>
struct StartedAs<kFunction, Procedure<T> (*)(Flow<N>&, Parameters...)> {
  using Arguments = Kept<std::remove_cvref_t<Parameters>...>;

  static Payload keep(std::remove_cvref_t<Parameters>... arguments) {
    if constexpr (sizeof...(Parameters) == 0) return {};
    return Arguments::make(std::move(arguments)...);
  }
  static bool repeat(Pass& pass, void* node, const void* config) {
    Flow<N> flow(pass, *static_cast<N*>(node), *static_cast<const typename N::Config*>(config));
    if constexpr (sizeof...(Parameters) == 0) {
      return has_returned(pass, kFunction(flow));
    } else {
      return std::apply(
          [&](const auto&... arguments) {
            return has_returned(pass, kFunction(flow, arguments...));
          },
          pass.journal().arguments.as<Arguments>().values);
    }
  }
  static constexpr std::string_view kName = function_name<kFunction>();
  static inline const uint64_t kNamesake = next_namesake(&kNodeType<N>, kName);
  static constexpr ProcedureType kType{kName, &kNamesake, &kNodeType<N>, &repeat};
};

template <auto kFunction>
struct Started : StartedAs<kFunction> {};

// The handler of M in N, which is a procedure.
template <class N, class M>
struct Handling {
  static bool repeat(Pass& pass, void* node, const void* config) {
    Flow<N> flow(pass, *static_cast<N*>(node), *static_cast<const typename N::Config*>(config));
    const Journal& journal = pass.journal();
    const auto procedure = N::on(journal.arguments.as<M>(), journal.asker, flow);
    if (!has_returned(pass, procedure)) return false;
    if constexpr (std::is_void_v<decltype(procedure.await_resume())>) {
      static_assert(!Request<M>, "the procedure that handles a request returns its Reply");
    } else {
      send_reply(journal.arguments, journal.asker, reply_payload<M>(procedure.await_resume()),
                 pass.ctx());
    }
    return true;
  }
  static inline const uint64_t kNamesake = next_namesake(&kNodeType<N>, kTypeName<M>);
  static constexpr ProcedureType kType{kTypeName<M>, &kNamesake, &kNodeType<N>, &repeat};
};

}  // namespace detail
}  // namespace ordain
