#include "protocols/rdd/submit.h"

#include "protocols/rdd/client.h"
#include "protocols/rdd/driver.h"
#include "protocols/rdd/program/parse.h"

namespace ordain::rdd {
namespace {

mapreduce::Submission read_statements(ActionReader& in) {
  in.subject(At{Value::string("n1")});  // the driver
  if (in.plan().rules().has(quirk::rdd_jobs_without_client)) in.set_performer(Performer::subject);
  mapreduce::Submission out =
      mapreduce::read_submission(mapreduce::read_lines(in.argument(), in), in);
  if (in.argument().value.text == "word_count")
    out.lines = {"text().flat_map(words).map(one).reduce_by_key(sum).collect()"};
  return out;
}

std::shared_ptr<const void> config_with_statements(const ClusterPlan& plan) {
  const std::vector<mapreduce::Submission> all = mapreduce::submissions(plan);
  const Config usual;
  auto out = std::make_shared<Config>(plan.config_as<Config>());
  if (all.empty() || out->program != usual.program || out->random_program != 0) return out;
  out->program.clear();
  for (const mapreduce::Submission& each : all) {
    out->program.insert(out->program.end(), each.lines.begin(), each.lines.end());
    out->submitted_lines[each.entry] = out->program.size();
  }
  out->has_client = !plan.rules().has(quirk::rdd_jobs_without_client);
  return out;
}

Value short_text_defaults(const ClusterPlan& plan) {
  if (!mapreduce::has_short_text(plan)) return Value::object();
  return Value::object()
      .with("block", Value::number(1))
      .with("parse_speed", Value::number(mapreduce::kShortTextSpeed))
      .with("speed", Value::number(10 * mapreduce::kShortTextSpeed));
}

}  // namespace

void add_submit_action(Protocol& protocol) {
  add_action(
      protocol.actions,
      {.name = "submit",
       .about = "runs \"word_count\", or a statement or list of statements that may use "
                "earlier entries' datasets; returns each key's number, or the value of "
                "\"count\" or \"reduce\". A statement chains these after text(), and persist() is "
                "Spark's cache(): " +
                ordain::join(names_of_links(), ", ") +
                ". The setting \"program\" lists their functions",
       .example = R"j({"submit": "text().count()", "text": ["a", "b"], "expect": {"count": 2}})j",
       .read = read_statements,
       .returns = ActionReturns::named,
       .performer = Performer::last_node,
       .options = {mapreduce::text_option()},
       .timeout = mapreduce::kSubmitTimeout,
       .is_prepared = true,
       .defaults = short_text_defaults,
       .input = "text",
       .more_examples = {
           R"({"submit": "word_count", "text": ["a", "b"]})",
           R"j({"submit": "text().flat_map(words).persist().collect()", "text": ["a", "b"]})j"}});
  protocol.config_for_story = config_with_statements;
}

std::vector<Problem> submission_problems(const ClusterPlan& plan) {
  std::optional<std::string> text;
  for (const mapreduce::Submission& each : mapreduce::submissions(plan)) {
    if (plan.config_as<Config>().submitted_lines.empty())
      return {{each.entry, R"("config" also has a program)", "", "move its statements here"}};
    if (text && each.text && text != each.text) {
      return {{each.entry, "an earlier entry has another text", "",
               R"(put further texts into "inputs", and read them with text(NAME))"}};
    }
    if (each.text) text = each.text;
  }
  return {};
}

std::string submitting_entry(const ClusterPlan& plan, const std::string& place) {
  uint64_t line = place.empty() ? 0 : parse_u64(place.substr(1)).value_or(0);
  for (const mapreduce::Submission& each : mapreduce::submissions(plan)) {
    if (line < each.lines.size()) return each.entry;
    line -= each.lines.size();
  }
  return "";
}

void Driver::on(const SubmitJob& request, NodeId from, Ctx& ctx) {
  if (damage != DiskDamage::none) return;
  if (request.job >= backlog.submitted) return accept_jobs(request.job + 1, ctx);
  const auto result = backlog.results.find(request.job);
  if (result != backlog.results.end()) ctx.send(from, JobReply{request.job, result->second});
}

// Only quirk::rdd_jobs_without_client leads here.
void Driver::on_action(const ActionCall& call, Ctx& ctx) {
  if (damage != DiskDamage::none) return;
  const uint32_t end = jobs_of(call, ctx.config()).end;
  end <= backlog.submitted ? finish_action(ctx) : accept_jobs(end, ctx);
}

void Driver::accept_jobs(uint32_t end, Ctx& ctx) {
  backlog.submitted = end;
  ctx.put(Area::submitted, Submitted{end});
  start_jobs(ctx);
  end_program_if_done(ctx);
  go_on(kNoNode, ctx);
}

void Driver::finish_submission(uint32_t action, const Bytes& elements, Ctx& ctx) {
  const Config& config = ctx.config();
  if (config.has_client) backlog.results[action] = elements;
  if (action + 1 != backlog.submitted) return;  // the client gets an earlier job's when it retries
  if (config.has_client) return ctx.send(config.client(), JobReply{action, elements});
  finish_action(ctx, action_result({action, elements}, *config.plan));
}

}  // namespace ordain::rdd
