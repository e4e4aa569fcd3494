#include "protocols/cluster/story_requests.h"

#include <algorithm>
#include <utility>

#include "protocols/cluster/host_resources.h"
#include "protocols/cluster/messages.h"
#include "protocols/cluster/operation_reader.h"
#include "protocols/cluster/story_actions.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/check/named_call.h"
#include "sim/core/node_undecided.h"
#include "sim/core/run_refused.h"

namespace ordain::cluster {
namespace {

constexpr Duration kPauseBetweenAttempts = milliseconds(100);
constexpr const char* kHowToTakeRequests =
    "use the ordain_client.py that `ordain new --cluster` writes; for other clients, see "
    "\"Stories\" in cluster-files.md";

[[noreturn]] void refuse_client(const std::string& reason) {
  throw RunRefused("the client " + reason + ", so it cannot take a story's requests; " +
                   kHowToTakeRequests);
}

[[noreturn]] void refuse_request(const ActionCall& call, const std::string& reason) {
  throw RunRefused(call.as<StoryRequest>().place + ": the client " + reason);
}

std::vector<std::string> texts_at(const check::Value& greeting, std::string_view key) {
  std::vector<std::string> out;
  if (const check::Value* list = greeting.field(key)) {
    for (const check::Value& item : list->items()) out.emplace_back(item.text());
  }
  return out;
}

// Returns the node of an address in any usual form: "db1", "http://db:80/kv" or "localhost:8001".
NodeId node_of_address(std::string_view address, const HostConfig& config, const Ctx& ctx) {
  constexpr std::string_view kSeparators = ":/@=,;?'\"()[] ";
  NodeId port_owner = kNoNode;
  while (!address.empty()) {
    const std::string word(address.substr(0, address.find_first_of(kSeparators)));
    address.remove_prefix(std::min(word.size() + 1, address.size()));
    for (const auto* hosts : {&config.hosts, &config.layout->role_names}) {
      for (const HostEntry& host : *hosts) {
        if (word == host.name || word == dotted_address(host.address))
          return config.node_at(host.address).value_or(kNoNode);
      }
    }
    for (const LoopbackPort& bound : ctx.program_machine().loopback_ports) {
      if (parse_u64(word) == bound.port)
        port_owner = config.node_at(bound.machine).value_or(kNoNode);
    }
  }
  return port_owner;
}

ActionResult result_of_success(const std::string& action, const check::Value& value) {
  if (!is_listed(action, {"get", "read", "dequeue"}) || value.is_nil()) return {};
  ActionResult out;
  for (const check::Value& item : value.is_sequence() ? value.items() : std::vector{value}) {
    if (!item.is_int()) return {.named = {{shortened(value.json(), 60)}}};  // no story expects it
    out.values.push_back(item.number());
  }
  return out;
}

}  // namespace

bool StoryRequests::takes_greeting(const std::string& line, Ctx& ctx) {
  const std::optional<check::Value> greeting =
      has_greeted_ ? std::nullopt : OperationReader::line_of_type(line, "ready");
  if (!greeting) return false;
  has_greeted_ = true;
  actions_ = texts_at(*greeting, "actions");
  servers_ = texts_at(*greeting, "servers");
  ctx.fact(TakesRequests{});
  ctx.set_timer(HostTimer::poll, Duration{});
  return true;
}

void StoryRequests::require_greeting() const {
  if (!has_greeted_) refuse_client(R"(has printed no line of the type "ready")");
}

void StoryRequests::on_exit() const {
  if (!has_healed_) refuse_client("has exited");
}

void StoryRequests::begin(const ActionCall& call, Ctx& ctx) {
  call_ = std::make_shared<const ActionCall>(call);
  deadline_ = ctx.monotonic() + call.as<StoryRequest>().timeout;
  attempts_ = 0;
  last_error_.clear();
  ctx.set_timer(HostTimer::poll, Duration{});
}

void StoryRequests::give_up(Ctx& ctx) {
  if (attempts_ == 0 && !has_greeted_)
    throw NodeUndecided(R"(a request timed out before its client had started; remove its "at")");
  if (!last_error_.empty()) ctx.remark(Remark::note, "the last attempt was " + last_error_);
  if (attempt_ == Attempt::awaited) attempt_ = Attempt::abandoned;
  call_.reset();
}

void StoryRequests::finish(ActionResult result, Ctx& ctx) {
  attempt_ = Attempt::none;
  give_up(ctx);
  finish_action(ctx, std::move(result));
}

void StoryRequests::heal(Ctx& ctx) {
  has_healed_ = true;
  ctx.set_timer(HostTimer::poll, Duration{});
}

// Returns the addresses to try, in turn. The director has ranked the servers that faults can hit.
std::vector<std::string> StoryRequests::targets(const HostConfig& config, const Ctx& ctx) const {
  std::vector<std::string> out;
  for (const NodeId server : call_->to.valid() ? std::vector{call_->to} : call_->subjects) {
    if (servers_.empty()) out.push_back(config.name(server));
    for (const std::string& address : servers_) {
      if (node_of_address(address, config, ctx) == server) out.push_back(address);
    }
  }
  if (call_->to.valid()) return out;
  for (const std::string& address : servers_) {
    const NodeId node = node_of_address(address, config, ctx);
    if (!node.valid() || node.value >= config.first_client) out.push_back(address);
  }
  return out.empty() ? servers_ : out;
}

std::string StoryRequests::next_line(const HostConfig& config, Ctx& ctx) {
  if (!has_greeted_ || attempt_ != Attempt::none) return "";
  if (has_healed_) return std::exchange(is_released_, true) ? "" : "healed\n";
  if (!call_) return "";
  if (!is_listed(call_->name, actions_)) {
    refuse_request(*call_, "has no function for " + call_->name +
                               (actions_.empty() ? "; only a Register, Set or Queue takes requests"
                                                 : "; it takes " + join(actions_, ", ")));
  }
  const std::vector<std::string> addresses = targets(config, ctx);
  if (addresses.empty()) {
    refuse_request(*call_, "has no address of " + config.name(call_->to) + "; its servers are " +
                               shortened(join(servers_, ", "), 200));
  }
  const auto& request = call_->as<StoryRequest>();
  const int64_t left = (deadline_ - ctx.monotonic()).ns, millisecond = milliseconds(1).ns;
  if (left <= 0) {
    finish({kNoResponse}, ctx);
    return "";
  }
  // A read can be repeated, so one silent server must not use up its time.
  const bool shares_time = addresses.size() > 1 && is_listed(call_->name, {"get", "read"});
  attempt_ = Attempt::awaited;
  return R"({"action": ")" + call_->name + '"' +
         (request.key ? R"(, "key": )" + std::to_string(*request.key) : "") +
         (request.value.is_nil() ? "" : R"(, "value": )" + request.value.json()) +
         R"(, "server": )" + to_json(addresses[attempts_++ % addresses.size()]) +
         R"(, "timeout_ms": )" + std::to_string(left / (shares_time ? 2 : 1) / millisecond + 1) +
         "}\n";
}

// An update with an unknown outcome is not repeated, because it could then take effect twice.
void StoryRequests::on_operation(const OpEvent& op, const HostConfig& config, Ctx& ctx) {
  if (is_released_) return;
  if (attempt_ == Attempt::none) refuse_client("chooses its own operations");
  if (op.phase == OpPhase::invoke) return;
  if (std::exchange(attempt_, Attempt::none) == Attempt::abandoned || has_healed_)
    return ctx.set_timer(HostTimer::poll, Duration{});
  const check::NamedCall& call = *check::named_call(op);
  last_error_ = op.phase == OpPhase::ok || call.error.is_nil() ? "" : call.text;
  if (op.phase == OpPhase::indeterminate) return finish({kNoResponse}, ctx);
  if (!last_error_.empty()) return ctx.set_timer(HostTimer::poll, kPauseBetweenAttempts);
  ActionResult result =
      op.phase == OpPhase::ok ? result_of_success(call_->name, call.value) : ActionResult{"failed"};
  for (uint32_t i = 0; i < config.first_client && call.is_answered; ++i) {
    if (config.hosts[i].name == call.servers.back()) result.server = NodeId(i);
  }
  finish(std::move(result), ctx);
}

}  // namespace ordain::cluster
