#include "protocols/rdd/client.h"

#include "protocols/mapreduce/submit.h"
#include "protocols/rdd/facts.h"
#include "protocols/rdd/result_lines.h"

namespace ordain::rdd {

void Client::on_action(const ActionCall& call, Ctx& ctx) {
  const JobRange jobs = jobs_of(call, ctx.config());
  if (jobs.first == jobs.end) return finish_action(ctx);
  latest = jobs.end - 1;
  pending.insert(latest);
  ctx.fact(JobSubmitted{latest});
  on_timer(Timer::retry, ctx);
}

void Client::on(const JobReply& reply, NodeId /*from*/, Ctx& ctx) {
  if (pending.erase(reply.job) == 0) return;
  if (pending.empty()) ctx.cancel_timer(Timer::retry);
  if (reply.job == latest) finish_action(ctx, action_result(reply, *ctx.config().plan));
}

void Client::on_timer(Timer /*timer*/, Ctx& ctx) {
  for (const uint32_t job : pending) ctx.send(kDriver, SubmitJob{job});
  ctx.set_timer(Timer::retry, ctx.config().ping);
}

JobRange jobs_of(const ActionCall& call, const Config& config) {
  const auto& submission = call.as<mapreduce::Submission>();
  const size_t end = config.submitted_lines.at(submission.entry);
  const std::vector<uint32_t>& before = config.plan->actions_before;
  return {before.at(end - submission.lines.size()), before.at(end)};
}

ActionResult action_result(const JobReply& reply, const Program& program) {
  const ActionKind kind = program.actions.at(reply.job).kind;
  if (kind == ActionKind::checkpoint || kind == ActionKind::sample_keys) return {};
  std::string lines(lines_of(reply.elements, program).view());
  if (kind == ActionKind::count || kind == ActionKind::reduce)
    lines.insert(0, std::string(enum_name(kind)) + '\t');
  return mapreduce::counts_of(lines);
}

}  // namespace ordain::rdd
