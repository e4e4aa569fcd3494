#include "protocols/cluster/story_actions.h"

#include <functional>
#include <utility>

#include "protocols/kv/actions.h"
#include "sim/base/text.h"
#include "sim/story/story.h"

namespace ordain::cluster {
namespace {

using RequestReader = std::function<StoryRequest(ActionReader&)>;

// A client may take 0 or -1 for a missing key, because its own values are positive.
int64_t positive_value(int64_t value, ActionReader& in) {
  if (value < 1) in.expected(in.argument(), "values that are words or numbers from 1");
  return value;
}

StoryRequest read_register_request(const ActionSpec& action, ActionReader& in) {
  const size_t problems = in.reading().count();
  const auto operation = std::any_cast<kv::StoryOperation>(action.read(in));
  if (operation.function == Function::get || in.reading().count() > problems)
    return {operation.key};
  if (operation.function == Function::put)
    return {operation.key, positive_value(operation.value, in)};
  positive_value(std::min(operation.value, operation.new_value), in);
  return {operation.key, check::Value::vector({operation.value, operation.new_value})};
}

void add_request(ActionList& list, ActionSpec action, RequestReader read) {
  action.statuses = {"ok", "failed"};
  action.interrupts = false;
  action.read = [read = std::move(read)](ActionReader& in) {
    StoryRequest out = read(in);
    out.place = in.argument().pointer();
    if (const std::optional<At> timeout = in.option("timeout"))
      out.timeout = parse_duration(timeout->value.text).value_or(out.timeout);
    return out;
  };
  add_action(list, std::move(action));
}

void add_update(ActionList& list, const std::string& name, const char* about) {
  add_request(list, {name, about, "{\"" + name + "\": 1}"}, [](ActionReader& in) {
    return StoryRequest{.value = positive_value(in.value(in.argument()), in)};
  });
}

void add_query(ActionList& list, const std::string& name, const char* about, const char* result) {
  const std::string example = "{\"" + name + R"(": true, "expect": )" + result + "}";
  add_request(list, {name, about, example, {}, ActionReturns::values}, [name](ActionReader& in) {
    if (!in.argument().value.flag) in.expected(in.argument(), "true");
    in.set_text(name);
    return StoryRequest{};
  });
}

}  // namespace

ActionList story_actions() {
  ActionList out;
  for (const auto& action : kv::register_actions())
    add_request(out, *action, std::bind_front(read_register_request, *action));
  add_update(out, "add", "adds a value to a set");
  add_query(out, "read", "returns a set's values, in any order", "[1, 2]");
  add_update(out, "enqueue", "adds a value to a queue");
  add_query(out, "dequeue", "takes a value from a queue, or returns null", "1");
  return out;
}

bool is_scripted(const ClusterPlan& plan) {
  return plan.story && plan.story->has_checks() && plan.clients == plan.story_clients;
}

std::vector<Problem> check_story(const ClusterPlan& plan, bool has_job) {
  if (plan.story_clients == 0) return {};
  if (has_job) {
    return {{"/events", "a job has no client that could send a request", "",
             "remove the requests, or give the cluster file a client"}};
  }
  if (plan.clients == plan.story_clients) return {};
  return {{"/events", "a cluster's story cannot have background clients", "",
           "remove /clients/operations"}};
}

}  // namespace ordain::cluster
