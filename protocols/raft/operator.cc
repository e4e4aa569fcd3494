#include "protocols/raft/operator.h"

#include <algorithm>
#include <map>
#include <set>

#include "protocols/raft/actions.h"
#include "protocols/raft/facts.h"
#include "sim/base/quirks/simulator.h"

namespace ordain::raft {
namespace {

// What became of a request, from the least to the most that was achieved.
enum class AdminOutcome : uint8_t { not_asked, no_leader, already_so, tested };

// Returns the outcome of each request by its number.
std::map<uint64_t, AdminOutcome> admin_outcomes(const std::vector<FactEvent>& facts) {
  std::map<uint64_t, AdminOutcome> out;
  std::map<uint64_t, uint64_t> open;  // with the numbers of the events that asked
  bool has_leader = false;
  uint64_t last_change = 0;
  for (const FactEvent& event : facts) {
    if (event.fact.is<AdminResumed>()) break;  // the faults have ended
    has_leader |= event.fact.is<Elected>();
    if (event.fact.is<ConfigAppended>()) last_change = event.event;
    if (event.fact.is<AdminAsked>()) open[event.fact.as<AdminAsked>().number] = event.event;
    for (const auto& [number, asked_at] : open)
      out[number] = has_leader ? AdminOutcome::tested : AdminOutcome::no_leader;
    if (!event.fact.is<AdminEnded>()) continue;
    const auto ended = event.fact.as<AdminEnded>();
    if (ended.done && ended.command != AdminCommand::transfer && last_change < open[ended.number])
      out[ended.number] = AdminOutcome::already_so;
    open.erase(ended.number);
  }
  return out;
}

const char* why_idle(AdminOutcome outcome) {
  if (outcome == AdminOutcome::not_asked) return "the faults ended before its turn";
  if (outcome == AdminOutcome::no_leader) return "no leader had been elected yet";
  return outcome == AdminOutcome::already_so ? "the cluster was already in that state" : "";
}

}  // namespace

std::vector<std::string> why_steps_were_idle(const std::vector<AdminStep>& steps,
                                             const std::vector<FactEvent>& facts) {
  if (steps.empty() || steps.front().in_story) return {};
  const std::map<uint64_t, AdminOutcome> outcomes = admin_outcomes(facts);
  auto request = outcomes.begin();
  std::vector<std::string> out;
  std::set<AdminCommand> random;  // that steps without servers have asked for
  for (const AdminStep& step : steps) {
    AdminOutcome best = AdminOutcome::not_asked;
    for (uint32_t n = 0; request != outcomes.end() && (step.times == 0 || n < step.times); ++n)
      best = std::max(best, (request++)->second);
    if (step.servers.empty() && best >= AdminOutcome::already_so) random.insert(step.command);
    if (step.servers.empty() && random.contains(step.command)) best = AdminOutcome::tested;
    out.emplace_back(why_idle(best));
  }
  return out;
}

// Without a no-op, a new leader commits nothing and refuses every change until a client writes.
OperatorConfig operator_config(const Config& config, uint32_t servers, EngineRules rules) {
  return {.servers = servers,
          .steps = config.admin,
          .resumes = config.no_op && !rules.has(quirk::liveness_of_writes_and_reads)};
}

bool OperatorConfig::resumes_with(const std::vector<NodeId>& healthy) const {
  const auto is_transfer = [](const AdminStep& step) {
    return step.command == AdminCommand::transfer;
  };
  return resumes &&
         (healthy.size() == servers || std::all_of(steps.begin(), steps.end(), is_transfer));
}

void Operator::encode(Encoder& out) const {
  for_each_field(*this, [&](std::string_view name, const auto& field) {
    if (name != "abandoned" || abandoned.number != 0) ordain::encode(out, field);
  });
}

void Operator::on_liveness_phase(Ctx& ctx) {
  const std::vector<NodeId> healthy = ctx.healthy_servers();
  if (!ctx.config().resumes_with(healthy)) return;
  const AdminRequest request = asking.empty() ? abandoned : asking.back().request;
  asking.clear();
  ctx.cancel_timer(Timer::wait);
  if (request.number == 0) return;
  const NodeId first = request.servers.front();
  if (std::find(healthy.begin(), healthy.end(), first) == healthy.end()) return;
  ctx.fact(AdminResumed{request.number, request.command, first, NodeBits::of(request.servers)});
  asking.push_back({request, 0, UINT32_MAX, false, server, false});
  try_again(ctx);
}

void Operator::on_timer(Timer timer, Ctx& ctx) {
  timer == Timer::wait ? begin(ctx) : try_again(ctx);
}

void Operator::wait(Ctx& ctx) {
  const auto& config = ctx.config();
  if (step == config.steps.size() || config.steps[step].in_story) return;
  const AdminStep& next = config.steps[step];
  ctx.set_timer(Timer::wait, ctx.pick(Pick::wait_time, next.after_low, next.after_high));
}

void Operator::begin(Ctx& ctx) {
  const auto& config = ctx.config();
  const AdminStep& now = config.steps[step];
  AdminRequest request{++asked, now.command, now.servers};
  if (request.servers.empty()) {
    request.servers = {NodeId(static_cast<uint32_t>(ctx.pick(Pick::server, config.servers)))};
  }
  submit(std::move(request), now.attempts, now.wait, ctx);
  if (!now.wait) go_on(ctx);
}

void Operator::on_action(const ActionCall& call, Ctx& ctx) {
  const AdminStep wanted = story_step(kv::member_request(call));
  submit({++asked, wanted.command, wanted.servers}, UINT32_MAX, false, ctx);
}

void Operator::on_action_timeout(Ctx& ctx) {
  if (!asking.empty()) end(asking.size() - 1, false, ctx);
}

void Operator::submit(AdminRequest request, uint32_t attempts, bool awaited, Ctx& ctx) {
  ctx.fact(AdminAsked{request.number, request.command, request.servers.front()});
  ctx.send(server, request);
  if (asking.empty()) ctx.set_timer(Timer::retry, ctx.config().timeout);
  asking.push_back({std::move(request), 1, attempts, awaited, server, false});
}

void Operator::on(const AdminReply& reply, NodeId from, Ctx& ctx) {
  size_t place = 0;
  while (place < asking.size() && asking[place].request.number != reply.number) ++place;
  if (place == asking.size()) return;  // answered before, or given up
  Asking& now = asking[place];
  switch (reply.status) {
    case AdminStatus::done:
      server = from;
      end(place, true, ctx);
      return finish_action(ctx, {.server = from});
    case AdminStatus::redirect:
      if (!reply.leader.valid() || reply.leader == from || now.followed) return;
      now.followed = true;
      return ctx.send(reply.leader, now.request);
    case AdminStatus::refused:  // perhaps later
      server = now.server = from;
      return;
  }
}

void Operator::try_again(Ctx& ctx) {
  const auto& config = ctx.config();
  for (size_t place = asking.size(); place-- > 0;) {
    if (asking[place].attempts >= asking[place].most) end(place, false, ctx);
  }
  for (Asking& now : asking) {
    ++now.attempts;
    now.followed = false;
    server = now.server = NodeId((now.server.value + 1) % config.servers);
    ctx.send(now.server, now.request);
  }
  if (!asking.empty()) ctx.set_timer(Timer::retry, config.timeout);
}

void Operator::end(size_t place, bool done, Ctx& ctx) {
  const Asking ended = std::move(asking[place]);
  asking.erase(asking.begin() + static_cast<std::ptrdiff_t>(place));
  ctx.fact(AdminEnded{ended.request.number, ended.request.command, done});
  if (!done && ctx.config().resumes) abandoned = ended.request;
  if (asking.empty()) ctx.cancel_timer(Timer::retry);
  if (ended.awaited) go_on(ctx);
}

// To the next time, or the next step.
void Operator::go_on(Ctx& ctx) {
  const AdminStep& now = ctx.config().steps[step];
  ++repeated;
  if (now.times != 0 && repeated >= now.times) {
    ++step;
    repeated = 0;
  }
  wait(ctx);
}

}  // namespace ordain::raft
