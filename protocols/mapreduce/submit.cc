#include "protocols/mapreduce/submit.h"

#include <algorithm>
#include <charconv>
#include <map>

#include "protocols/mapreduce/config.h"
#include "sim/base/json_writer.h"
#include "sim/base/strings.h"

namespace ordain::mapreduce {
namespace {

std::shared_ptr<const void> config_with_submission(const ClusterPlan& plan) {
  const std::vector<Submission> all = submissions(plan);
  if (all.empty()) return plan.config;
  auto out = std::make_shared<Config>(plan.config_as<Config>());
  out->awaits_submission = true;
  out->job = all.front().lines.front();
  out->argument = all.front().argument.value_or(out->argument);
  return out;
}

Value short_text_defaults(const ClusterPlan& plan) {
  if (!has_short_text(plan)) return Value::object();
  return Value::object()
      .with("block", Value::number(1))
      .with("map_speed", Value::number(kShortTextSpeed))
      .with("reduce_speed", Value::number(kShortTextSpeed));
}

}  // namespace

void add_submit_action(Protocol& protocol, const std::vector<std::string>& jobs) {
  const auto read = [jobs](ActionReader& in) {
    const std::string& job =
        jobs[codec::read_choice(in.argument(), jobs, in.reading()).value_or(0)];
    Submission out = read_submission({job}, in);
    if (const std::optional<At> argument = in.option("argument")) {
      out.argument = argument->value.text;
      if (argument->value.text.empty()) in.expected(*argument, "a text or a number");
    }
    return out;
  };
  std::vector<std::string> examples;
  examples.reserve(jobs.size());
  for (const std::string& job : jobs)
    examples.push_back(R"({"submit": )" + to_json(job) + R"(, "text": ["a b", "b c", "c a"]})");
  add_action(protocol.actions,
             {.name = "submit",
              .about = "runs the story's one job, and returns each output key's number, or how "
                       "often each other line occurs. Jobs: " +
                       ordain::join(jobs, ", "),
              .example = R"({"submit": "word_count", "text": ["a b", "a"], "expect": {"a": 2}})",
              .read = read,
              .returns = ActionReturns::named,
              .performer = Performer::last_node,
              .options = {text_option(), {"argument", "the job's parameter, such as grep's text"}},
              .timeout = kSubmitTimeout,
              .is_prepared = true,
              .defaults = short_text_defaults,
              .input = "text",
              .more_examples = std::move(examples)});
  protocol.config_for_story = config_with_submission;
}

std::vector<std::string> read_lines(const At& at, ActionReader& in) {
  std::vector<std::string> out;
  if (at.value.is(Value::Kind::string) && !at.value.text.empty()) {
    out.push_back(at.value.text);
  } else if (at.value.is(Value::Kind::array) && !at.value.items.empty()) {
    Codec<std::vector<std::string>>::read(at, out, {}, in.reading());
  } else {
    in.expected(at, "a text or a list of lines");
  }
  return out;
}

Submission read_submission(std::vector<std::string> lines, ActionReader& in) {
  Submission out{.lines = std::move(lines), .entry = in.argument().pointer()};
  if (!out.lines.empty()) in.set_text("submit " + out.lines.back());
  if (const std::optional<At> every = in.option("every"))
    in.reading().problem(*every, "an entry submits its job only once", "", R"(use "at")");
  if (const std::optional<At> text = in.option("text")) {
    const std::string joined = ordain::join(read_lines(*text, in), "\n");
    out.text = joined.ends_with('\n') ? joined : joined + '\n';
    if (in.plan().inputs.contains("text"))
      in.reading().problem(*text, R"("inputs" also has a "text")", "", "remove one of them");
  }
  return out;
}

NamedEntry text_option() {
  return {"text",
          "the input, as a text or a list of lines; if it is short, each line gets a task that "
          "reads 100 bytes per second"};
}

std::vector<Submission> submissions(const ClusterPlan& plan) {
  std::vector<Submission> out;
  for (const ActionCall& call : story_calls(plan)) {
    if (call.name == "submit") out.push_back(call.as<Submission>());
  }
  return out;
}

Inputs job_inputs(const ClusterPlan& plan) {
  Inputs out = plan.inputs;
  for (const Submission& each : submissions(plan)) {
    if (each.text) out["text"] = std::make_shared<const Input>(Input{{"text", Bytes(*each.text)}});
  }
  return out;
}

bool has_short_text(const ClusterPlan& plan) {
  constexpr size_t kShort = 500;
  const std::vector<Submission> all = submissions(plan);
  return plan.inputs.empty() && std::any_of(all.begin(), all.end(), [](const Submission& each) {
           return each.text && each.text->size() <= kShort;
         });
}

ActionResult counts_of(std::string_view output) {
  std::map<std::string, int64_t> counts;
  while (!output.empty()) {
    const std::string_view line = output.substr(0, output.find('\n'));
    output.remove_prefix(std::min(line.size() + 1, output.size()));
    const size_t tab = line.find('\t');
    const char* end = line.data() + line.size();
    int64_t value = 0;
    const auto read = std::from_chars(tab == line.npos ? end : line.data() + tab + 1, end, value);
    const bool is_count = read.ec == std::errc() && read.ptr == end;
    // A repeated key stays visible as a line of its own.
    if (!is_count || !counts.emplace(line.substr(0, tab), value).second)
      ++counts[replace_all(line, "\t", " ")];
  }
  ActionResult out;
  for (const auto& [name, value] : counts) out.named.push_back({name, value});
  std::stable_sort(out.named.begin(), out.named.end(),
                   [](const NamedValue& a, const NamedValue& b) { return a.value > b.value; });
  return out;
}

}  // namespace ordain::mapreduce
